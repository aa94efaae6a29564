import {tunnelWithGroup} from '../../checks/recovery/_lost-group.ts';
import type {RepairKind, Repair} from '../_change.ts';
import {proposeUnicast} from './_unicast.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import {applyEditToDesign} from '../_edited.ts';
import {changeKey, followedBy, ONE_COROSYNC_LINE} from '../_repair.ts';

/** This timeout outlasts pauses of servers and short outages of lines, and still expires well before a watchdog of 60 s. */
const LONGER_TOKEN_MS = 10_000;

/**
 * Raises the token timeout. Over a tunnel with multicast, it also switches to unicast: a token that outlasts the restart of the tunnel's
 * daemon would keep corosync out of its multicast group.
 */
export const longerToken: RepairKind = design => {
	const {cluster} = design.network;
	if (cluster === null || cluster.totem.effectiveTokenMs >= LONGER_TOKEN_MS) {
		return [];
	}
	const change: Repair['change'] = changeKey(
		['stack', 'corosync', 'totem', 'token'],
		LONGER_TOKEN_MS,
	);
	const longer = applyEditToDesign(design, {change})?.network.cluster;
	if (!longer) {
		return [];
	}
	const token: Repair = {
		id: 'longer-token',
		title: 'Raise the token to 10 s.',
		costs: ONE_COROSYNC_LINE,
		weakens: `The loss of a node then stalls the cluster for ${stallText(longer)} instead of ${stallText(cluster)}.`,
		change,
	};
	if (tunnelWithGroup(design.network) === undefined) {
		return [token];
	}
	return proposeUnicast(design).map(unicast => ({
		...token,
		...followedBy(unicast, {change, title: 'With that, raise the token to 10 s.'}),
		id: token.id,
		costs: 'Two lines in corosync.conf.',
	}));
};

/** The others wait for the token, and then for the consensus timeout, before they form a new membership. */
const stallText = ({totem}: Cluster): string =>
	`${Math.round((totem.effectiveTokenMs + totem.consensusMs) / 1000)} s`;
