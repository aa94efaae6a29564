import {set} from '../../../model/edit/spec.ts';
import {tunnelWithGroup} from '../../checks/recovery/_lost-group.ts';
import type {Change, Proposal} from '../_change.ts';
import {toUnicast} from './_unicast.ts';

/** Outlasts pauses of servers and short outages of lines, and still answers well before a watchdog of 60 s. */
const LONGER_TOKEN_MS = 10_000;

/** A token that outlasts the restart of a tunnel's daemon keeps corosync out of its multicast group. There it comes only with unicast. */
export const longerToken: Change = {
	id: 'longer-token',
	propose(design) {
		const {cluster} = design.network;
		if (cluster === null || cluster.totem.effectiveTokenMs >= LONGER_TOKEN_MS) {
			return [];
		}
		const token: Proposal = {
			id: 'longer-token',
			title: 'Raise the token to 10 s.',
			costs: 'One line in corosync.conf.',
			monthlyEur: 0,
			weakens: `Every failure is noticed after 10 s instead of ${cluster.totem.effectiveTokenMs / 1000} s.`,
			change: draft =>
				set(draft, {path: ['stack', 'corosync', 'totem', 'token'], value: LONGER_TOKEN_MS}),
		};
		if (tunnelWithGroup(design.network) === undefined) {
			return [token];
		}
		return toUnicast(design).map(unicast => ({
			...token,
			title: `${unicast.title} With that, raise the token to 10 s.`,
			costs: 'Two lines in corosync.conf.',
			change(draft) {
				unicast.change(draft);
				token.change(draft);
			},
		}));
	},
};
