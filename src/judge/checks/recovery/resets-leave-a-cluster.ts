import {movedGuests} from '../../../model/network/queries/moved-guests.ts';
import type {Check, CheckOutcome} from '../check.types.ts';
import {
	evidenceOf,
	evidenceOfReadings,
	failed,
	notApplicable,
	passed,
	withOutcomeTitle,
} from '../_outcome.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {nodesText} from '../../../engines/readings/words.ts';
import {listed} from '../../../core/text.ts';
import {describeWorstRun} from '../_words.ts';
import {clusterHasFormed} from '../_premises.ts';
import {buildImpactTable} from '../../impact/table.ts';
import {uniq} from 'es-toolkit/array';
import {withStatus} from '../../../core/named-items.ts';
import {leftToSimulator, runsWithGuests} from '../_simulated-guests.ts';
import {labelResets, listWatchdogResets, type WatchdogReset} from './_resets.ts';

const TEXT = {
	allowed: (resets: string) =>
		`Fencing reset ${resets}, with no node left to take the guests over. That breaks no requirement.`,
	useless: (resets: string) =>
		`Fencing reset ${resets}: guests are killed with no node left to take them over.`,
};

export const resetsLeaveACluster: Check = {
	id: 'resets-leave-a-cluster',
	titles: {
		pass: 'Nodes are reset only while others have quorum',
		fail: 'Fencing kills guests with no node left to run them',
	},
	category: 'recovery',
	source:
		'pve-docs, pvecm and ha-manager: nodes with active guests fence themselves when they lose quorum, all of them if nobody has it.',
	gate: false,
	premises: [clusterHasFormed],
	costs: 'runs',
	judge({network, runs}) {
		const {haFencing = false, fencing = null} = network.cluster ?? {};
		if (movedGuests(network).length === 0 || (!haFencing && fencing === null)) {
			return notApplicable(
				fencing?.agent
					? 'The design has no HA guests that another node would take over.'
					: 'Nothing resets nodes of this design.',
			);
		}
		const guestRuns = runsWithGuests(runs);
		if (guestRuns.length === 0) {
			return leftToSimulator(network, 'No scenario tested the fencing.');
		}
		const all = listWatchdogResets(network, runs);
		const rows = buildImpactTable(network, runs) ?? [];
		const accepted = new Set(withStatus(rows, 'accepted').flatMap(row => row.runs));
		const useless = all.filter(
			({othersHadQuorum, run}) => !othersHadQuorum && !accepted.has(run.id),
		);
		const values = {
			resets: all.length,
			inVain: useless.length,
			nodes: labelResets(useless).join(', '),
		};
		const seenIn = rows.filter(row => useless.some(({run}) => row.runs.includes(run.id)));
		return useless.length === 0
			? {...describePass(network, all), evidence: evidenceOf(guestRuns), values}
			: failed(
					{
						reason: describeResets(network, {all, found: useless}, TEXT.useless),
						remedy: remedyFor(network),
						failures: seenIn.map(({id}) => id),
					},
					values,
					evidenceOfReadings(useless),
				);
	},
};

/** The check passes even if a failure resets every node, provided that the design accepts that failure. The title then says so. */
function describePass(network: Network, all: readonly WatchdogReset[]): CheckOutcome {
	const allowed = all.filter(({othersHadQuorum}) => !othersHadQuorum);
	return allowed.length > 0
		? withOutcomeTitle(
				'No required failure resets nodes without a cluster left',
				passed(describeResets(network, {all, found: allowed}, TEXT.allowed)),
			)
		: passed(
				all.length === 0
					? 'No single failure that was tested had a node reset.'
					: `Each time a node was reset, other nodes had quorum: ${listed(labelResets(all))}.`,
			);
}

function remedyFor({cluster}: Network): string {
	const disarm =
		cluster?.preset === 'proxmox-ve-9'
			? ' Before work on the network, run `ha-manager crm-command disarm-ha freeze`.'
			: '';
	return `Fix the loss of quorum first. Until then, guests are safer without HA.${disarm}`;
}

const describeResets = (
	network: Network,
	{all, found}: Readonly<Record<'all' | 'found', readonly WatchdogReset[]>>,
	sentence: (resets: string) => string,
): string =>
	describeWorstRun(found, ([{run}], test) =>
		sentence(
			`${nodesText(network, uniq(all.flatMap(reset => (reset.run === run ? reset.node : []))))} in ${test}`,
		),
	);
