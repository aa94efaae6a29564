/** What the design leaves out, so that no engine can judge it. What is not known is never good news, so each gap is at least a risk. */
import {ADD_THE_LINK} from '../../checks/_words.ts';
import {FORMS} from '../../../outcome/words/forms.ts';
import {LINK_GAP} from '../findings/read.ts';
import {NO_GUEST_NETWORK, usersBasisOf} from '../../impact/users-summary.ts';
import type {Rule} from './rule.types.ts';
import {feedsOf} from '../../../model/network/queries/power.ts';
import {isPauseUnknown} from '../../../outcome/fates.ts';
import {lacksLinkInUse} from '../../../model/network/delays/open-path.ts';
import {question} from '../findings/flaw.ts';
import {whyNoOsds} from '../../../model/network/queries/ceph-pool.ts';

export const linkDescribed: Rule = {
	id: 'gap:corosync-link',
	titles: {pass: 'The design has the link that corosync uses'},
	category: 'reachability',
	source: 'What an import left out, under `unconfirmed`.',
	gate: true,
	find: ({network, consequences}) =>
		lacksLinkInUse(network)
			? [
					question({
						id: LINK_GAP,
						cause: 'no-corosync-link',
						state: 'blocks',
						title: 'whether the nodes have quorum',
						reason:
							'Whether the nodes have quorum is not known, because the link that corosync uses was left out.',
						remedy: ADD_THE_LINK,
						caveats: [
							{
								failures: consequences.map(({id}) => id),
								cells: {quorum: FORMS.quorum('unknown')},
								cutsOffNodes: true,
							},
						],
					}),
				]
			: [],
};

export const guestsDescribed: Rule = {
	id: 'gap:guests',
	titles: {pass: 'The design has guests, and their network'},
	category: 'reachability',
	source: 'Without them, no run shows what users notice.',
	gate: false,
	find({network}) {
		if (network.workload.services.length === 0) {
			return [NO_GUESTS];
		}
		return usersBasisOf(network).basis === 'unknown' ? [NO_NETWORK] : [];
	},
};

const NO_GUESTS = question({
	id: 'gap:guests',
	cause: 'no-guests',
	state: 'to-decide',
	title: 'what failures do to guests',
	reason: 'What a failure does to guests is not known, because the design has none.',
	remedy: 'List the guests under `services`.',
});

const NO_NETWORK = question({
	id: 'gap:guest-network',
	cause: 'no-guest-network',
	state: 'to-decide',
	title: 'whether users reach the guests',
	reason: NO_GUEST_NETWORK,
	remedy: 'Add the guests’ bridge to the nodes, or name their `network`.',
});

export const pauseTimed: Rule = {
	id: 'gap:storage',
	titles: {pass: 'It is known how long Ceph pauses in a failure'},
	category: 'storage',
	source: 'Only OSDs that an engine runs show a pause.',
	gate: false,
	find: ({network, consequences}) =>
		consequences.some(isPauseUnknown)
			? [
					question({
						id: 'gap:storage',
						cause: 'untimed-pause',
						state: 'to-decide',
						title: 'how long Ceph pauses in a failure',
						reason: `How long Ceph pauses in a failure is not known: ${whyNoOsds(network) ?? ''}`,
						remedy: 'Time the pause on the real cluster: switch one node off while a guest writes.',
					}),
				]
			: [],
};

/** Without feeds in the design, no failure takes a node's power, and its BMC answers after every crash. */
export const fencedWithoutPower: Rule = {
	id: 'gap:bmc-power',
	titles: {pass: 'A node that has lost its power can be fenced'},
	category: 'recovery',
	source: 'Pacemaker Explained, Fencing: a device that shares power with its node fails with it.',
	gate: false,
	find: ({network}) =>
		(network.cluster?.fencing?.devices ?? []).some(
			({member, sharesPower}) => sharesPower && feedsOf(network, member).length === 0,
		)
			? [BMC_WITHOUT_POWER]
			: [],
};

const BMC_WITHOUT_POWER = question({
	id: 'gap:bmc-power',
	cause: 'bmc-without-power',
	state: 'to-decide',
	title: 'whether a node without power can be fenced',
	reason:
		'If a node loses all power, so does its BMC. The node then cannot be fenced, and its guests stay down. The table shows only a crash.',
	remedy:
		'Give each node two supplies and name their feeds under `power`, or fence with sbd. If the fence device has its own power, set `independentPower: true`.',
});
