import {maxBy, uniq} from 'es-toolkit/array';
import {counted, listed} from '../../../core/text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {movedGuests} from '../../../model/network/queries/moved-guests.ts';
import type {Check} from '../check.types.ts';
import {evidenceOfReadings, failed, passed, untested} from '../_outcome.ts';
import {listGuestDowntimes, type GuestDowntimeInFault} from './_guest-downtime.ts';
import {guestsText} from '../../../engines/readings/words.ts';
import {describeRowFindings} from '../_row-findings.ts';
import {roundedMs, nameTests, describeWorstRun} from '../_words.ts';
import {joinRowTitles} from '../storage/_storage-outages.ts';
import {clusterHasFormed} from '../_premises.ts';
import {groupRowsIntoFindings} from '../../impact/findings.ts';
import {buildImpactTable} from '../../impact/table.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {isCombination, isForbidden, stopsService} from '../../../outcome/rows.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {onlyFor} from '../../../outcome/disruptions.ts';
import {guestsWith} from '../../../outcome/fates.ts';
import type {Disruption} from '../../../outcome/outcome.types.ts';
import {isFrozen} from '../../../outcome/quorum.ts';
import {longestMsOf} from '../../../engines/interface/spans.ts';
import {NO_MOVED_GUESTS} from '../_nothing-to-check.ts';
import {leftToSimulator} from '../_simulated-guests.ts';
import {labelResets, listWatchdogResets, type WatchdogReset} from './_resets.ts';

const TEXT = {
	stranded: (guests: string, test: string, {waitsForRepair}: GuestDowntimeInFault) =>
		`In ${test}, ${guests} did not restart ${waitsForRepair ? 'even after' : 'before'} the repair.`,
	longest: ({guest, longestMs, run, waitsForRepair}: GuestDowntimeInFault, faults: number) =>
		`The longest downtime is at most ${formatDurationMs(longestMs)}${waitsForRepair ? ' after the repair' : ''} ` +
		`(${guest}, in ${nameTests([run])}). ${counted(faults, 'fault')} tested`,
};

export const servicesComeBack: Check = {
	id: 'services-come-back',
	titles: {
		pass: 'HA guests restart after every required failure',
		fail: 'HA guests stay down after a single failure',
	},
	category: 'recovery',
	source:
		'pve-ha-manager 5.2.0: a dead node’s lock runs out after 120 s, then its guests start on another node; pve-docs, ha-manager: about 2 minutes.',
	gate: false,
	premises: [clusterHasFormed],
	costs: 'rows',
	judge({network, runs}) {
		if (movedGuests(network).length === 0) {
			return NO_MOVED_GUESTS;
		}
		const rows = buildImpactTable(network, runs) ?? [];
		// Another check reports the loss of storage, without which no guest restarts.
		const withoutStorage = new Set(
			rows.flatMap(row => (stopsService(row, 'storage') ? row.runs : [])),
		);
		const downtimes = listGuestDowntimes(network, runs);
		const restarts = downtimes.filter(
			({run, isBack, waitsForRepair}) => isBack || waitsForRepair || !withoutStorage.has(run.id),
		);
		const longest = maxBy(restarts, ({longestMs}) => longestMs) ?? downtimes[0];
		const fenced = listWatchdogResets(network, runs);
		const values = {...downtimeByRun(downtimes), reset: labelResets(fenced).join(', ')};
		const down = rows.filter(row => keepsHaGuestsDown(network, row));
		if (down[0] !== undefined) {
			return failed(
				{reason: describeRowFindings(groupRowsIntoFindings(down, rows))},
				values,
				down[0].evidence,
			);
		}
		if (longest === undefined) {
			return leftToSimulator(network);
		}
		const evidence = evidenceOfReadings(downtimes);
		// The impact table has not reported these guests: it allows the failure, or they stayed down after the repair, which the table does not cover.
		const stranded = restarts.filter(({isBack}) => !isBack);
		if (stranded.length > 0) {
			return failed(
				{
					reason: describeWorstRun(stranded, (cases, test) =>
						TEXT.stranded(
							guestsText(
								network,
								cases.map(({guest}) => guest),
							),
							test,
							cases[0],
						),
					),
					remedy:
						'Let another node run them: add it to their `group`, with access to their storage and enough resources.',
				},
				values,
				evidence,
			);
		}
		const faults = new Set(downtimes.map(({run}) => run.id)).size;
		const lasting = rows.filter(
			row => !isCombination(row) && haGuestsDown(network, row).length > 0,
		);
		const required = lasting.filter(({status}) => status === 'violated' || status === 'unclear');
		const exceptions =
			lasting.length === 0
				? ''
				: ` They stay down if ${joinRowTitles(lasting)} fails, which breaks no requirement.`;
		const outcome = passed(
			`${TEXT.longest(longest, faults)}; ${describeResets(fenced)}.${exceptions}`,
			values,
			evidence,
		);
		return required.length === 0
			? outcome
			: untested(
					outcome,
					`the table already shows that they stay down if ${joinRowTitles(required)} fails`,
				);
	},
};

/** Whether a failure leaves HA guests down although quorum and storage survive. Other checks report the loss of those. */
const keepsHaGuestsDown = (network: Network, row: Row): boolean =>
	!isCombination(row) &&
	!(isFrozen(row) || stopsService(row, 'storage') || stopsService(row, 'addresses')) &&
	haGuestsDown(network, row).some(entry => isForbidden(entry) && !('canMove' in entry.cause));

function haGuestsDown(network: Network, row: Row): readonly Disruption[] {
	const stopped = row.class === 'cold-start' ? [] : guestsWith(row, 'stopped');
	const moved = new Set(stopped.length === 0 ? [] : movedGuests(network).map(({name}) => name));
	return onlyFor(stopped, name => moved.has(name));
}

function describeResets(fenced: readonly WatchdogReset[]): string {
	const nodes = uniq(fenced.map(({node}) => node)).sort();
	return nodes.length === 0
		? 'no watchdog fired'
		: `watchdogs fired ${counted(fenced.length, 'time')}, on ${listed(nodes)}`;
}

/** Returns the longest time for which any guest did not run in each run, with that run's own timing. */
function downtimeByRun(
	downtimes: readonly GuestDowntimeInFault[],
): Readonly<Record<string, number>> {
	const longest: Record<string, number> = {};
	for (const {run, outages} of downtimes) {
		const key = `awayMs ${run.id}`;
		longest[key] = Math.max(longest[key] ?? 0, roundedMs(longestMsOf(outages)));
	}
	return longest;
}
