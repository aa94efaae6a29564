/** Reports what the design leaves out, so that no engine can judge it. Each gap ends as a risk (`unknown-answers.ts`). */
import type {Network} from '../../../model/network/network.types.ts';
import {lacksLinkInUse} from '../../../model/network/delays/open-path.ts';
import {ADD_THE_LINK} from '../../checks/_words.ts';
import {whyNoOsds} from '../../../model/network/queries/ceph-pool.ts';
import {feedsOf} from '../../../model/network/queries/power.ts';
import {type FindingDraft, QUESTION_DEFAULTS} from './draft.ts';
import {NO_GUEST_NETWORK, usersBasisOf} from '../../impact/users-summary.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {isPauseUnknown} from '../../../outcome/fates.ts';

export const isGap = ({id}: Pick<FindingDraft, 'id'>): boolean => id.startsWith('gap:');

export const LINK_GAP: FindingDraft = {
	...QUESTION_DEFAULTS,
	id: 'gap:corosync-link',
	state: 'blocks',
	title: 'whether the nodes have quorum',
	text: 'Whether the nodes have quorum is not known, because the link that corosync uses was left out.',
	remedy: ADD_THE_LINK,
	questions: ['quorum', 'users'],
};

export function gapDrafts(network: Network, rows: readonly Row[]): readonly FindingDraft[] {
	const gap = {...QUESTION_DEFAULTS, state: 'note'} as const;
	const drafts: FindingDraft[] = lacksLinkInUse(network) ? [LINK_GAP] : [];
	if (network.workload.services.length === 0) {
		drafts.push({
			...gap,
			id: 'gap:guests',
			title: 'what failures do to guests',
			text: 'What a failure does to guests is not known, because the design has none.',
			remedy: 'List the guests under `services`.',
		});
	} else if (usersBasisOf(network).basis === 'unknown') {
		drafts.push({
			...gap,
			id: 'gap:guest-network',
			title: 'whether users reach the guests',
			text: NO_GUEST_NETWORK,
			remedy: 'Add the guests’ bridge to the nodes, or name their `network`.',
			questions: ['users'],
			// The gap costs as much as if one switch carried all guests.
			riskPoints: 1,
		});
	}
	if (rows.some(isPauseUnknown)) {
		drafts.push({
			...gap,
			id: 'gap:storage',
			title: 'how long Ceph pauses in a failure',
			text: `How long Ceph pauses in a failure is not known: ${whyNoOsds(network) ?? ''}`,
			remedy: 'Time the pause on the real cluster: switch one node off while a guest writes.',
			riskPoints: 0.25,
		});
	}
	return [...drafts, ...bmcPowerDrafts(network)];
}

/** Without feeds in the design, no failure takes a node's power, and its BMC answers after every crash. */
function bmcPowerDrafts(network: Network): readonly FindingDraft[] {
	const isUntested = (network.cluster?.fencing?.devices ?? []).some(
		({member, sharesPower}) => sharesPower && feedsOf(network, member).length === 0,
	);
	const draft: FindingDraft = {
		...QUESTION_DEFAULTS,
		id: 'gap:bmc-power',
		state: 'note',
		title: 'whether a node without power can be fenced',
		text: 'The table has each node’s crash. A node that loses all power takes its BMC with it, so it cannot be fenced and its guests stay down.',
		remedy:
			'Give each node two supplies and name their feeds under `power`, or fence with sbd. If the fence device has its own power, set `independentPower: true`.',
	};
	return isUntested ? [draft] : [];
}
