import {counted} from '../../../core/text.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {fenceAgentOf, isFencedFirst} from '../../../model/network/queries/fencing.ts';
import {movedGuests} from '../../../model/network/queries/moved-guests.ts';
import type {Check, CheckOutcome} from '../check.types.ts';
import {evidenceOf, failed, passed} from '../_outcome.ts';
import {findPossibleSplit} from '../_possible-split.ts';
import {NO_MOVED_GUESTS} from '../_nothing-to-check.ts';
import {joinSentences} from '../_sentences.ts';
import {runsWithGuests} from '../_simulated-guests.ts';
import {judgeGuestOverlaps} from './_guests-twice.ts';

const TEXT = {
	oneQuorum:
		'Let only one side have quorum: use a QDevice in place of `two_node`, `last_man_standing` or a lowered `expected_votes`.',
	waitLonger: 'Set `stonith-watchdog-timeout` to twice `SBD_WATCHDOG_TIMEOUT`.',
	remedy: 'Enable fencing: give every node a watchdog, or a device that reliably powers it off.',
};

export const servicesRunOnce: Check = {
	id: 'services-run-once',
	titles: {
		pass: 'HA guests run on one node at a time',
		fail: 'An HA guest can run on two nodes at once',
	},
	category: 'split-brain',
	source:
		'pve-ha-manager 5.2.0: a watchdog resets a node 70 s after it last had its lock (watchdog-mux.c), ' +
		'and others may take the lock after 120 s (pve-cluster, memdb.c). ' +
		'Without the watchdog nothing ends the guests of a node that was cut off.',
	gate: true,
	costs: 'runs',
	judge({network, runs}) {
		if (movedGuests(network).length === 0) {
			return NO_MOVED_GUESTS;
		}
		const guestRuns = runsWithGuests(runs);
		const judgeRuns = (remedy: string) =>
			judgeGuestOverlaps({network, runs: guestRuns}, 'service', remedy);
		const {cluster} = network;
		if (isUnfenced(network)) {
			return describeMissingFencing(judgeRuns(TEXT.remedy));
		}
		const split =
			cluster?.haFencing === true && !isFencedFirst(cluster) ? findPossibleSplit(cluster) : null;
		const shown = judgeRuns(split === null ? adviseOnFencing(network) : TEXT.oneQuorum);
		if (shown !== null) {
			return shown;
		}
		return split === null || split.takes === 'series'
			? judgeWithoutOverlap(network, guestRuns)
			: failed(
					{
						reason: `${split.reason} A watchdog resets only a node without quorum, so each side starts the guests of the other.`,
						remedy: TEXT.oneQuorum,
					},
					{twice: 0},
				);
	},
};

const isUnfenced = ({cluster}: Network): boolean =>
	cluster?.haFencing !== true &&
	!isFencedFirst(cluster) &&
	fenceAgentOf(cluster) !== 'fence_watchdog';

const waitsTooBriefly = ({cluster}: Network): boolean =>
	fenceAgentOf(cluster) === 'fence_watchdog' && !isFencedFirst(cluster);

/** The remedy for a cluster whose fencing is on. */
const adviseOnFencing = (network: Network): string =>
	waitsTooBriefly(network)
		? TEXT.waitLonger
		: 'Fencing is on, but did not stop that node in time. Check its timeouts, and that it works while the node is cut off.';

function judgeWithoutOverlap(network: Network, guestRuns: readonly ScenarioRun[]): CheckOutcome {
	const values = {twice: 0, scenarios: guestRuns.length};
	if (waitsTooBriefly(network)) {
		return failed(
			{
				reason: 'The others take over a lost node’s guests before its watchdog has reset it.',
				remedy: TEXT.waitLonger,
			},
			{twice: 0},
		);
	}
	return guestRuns.length === 0
		? passed(
				isFencedFirst(network.cluster)
					? 'Others start a lost node’s guests only after it has been fenced.'
					: 'An isolated node is reset within 70 s; other nodes take its guests after 120 s.',
				values,
			)
		: passed(
				`No guest ran on two nodes in ${counted(guestRuns.length, 'scenario')}.`,
				values,
				evidenceOf(guestRuns),
			);
}

/** No change to the votes makes up for missing fencing, so this outcome is not merged into another check's finding. */
function describeMissingFencing(shown: CheckOutcome | null): CheckOutcome {
	const reason = joinSentences(
		'Nothing fences an isolated node: it keeps running its guests while others start them.',
		shown?.reason,
	);
	const values = {twice: 0, ...shown?.values};
	return failed({reason, remedy: TEXT.remedy, flaw: 'ha-without-fencing'}, values, shown?.evidence);
}
