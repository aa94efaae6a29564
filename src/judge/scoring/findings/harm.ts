/** Sets `harm` on the findings that no shortened list may leave out: those that put data at risk, stop every guest, or name a hidden dependency. */
import type {Network} from '../../../model/network/network.types.ts';
import type {Harm} from '../../checks/check.types.ts';
import {findCheck} from '../../checks/index.ts';
import type {CheckResult} from '../result.types.ts';
import type {FindingDraft} from './draft.ts';
import {readOutcomeFlags} from '../../checks/_flags.ts';
import {readCheckFigures} from '../../checks/_figures.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {damagesData} from '../../../outcome/severity.ts';
import {dataLostOf} from '../../../outcome/disruptions.ts';
import {countGuestsWith} from '../../../outcome/fates.ts';
import {countLostGuests, takesGuests} from '../../../outcome/rows.ts';

function classifyCheck(check: CheckResult): Harm | undefined {
	const harm = findCheck(check.id)?.harm;
	if (check.status !== 'fail') {
		return check.status === 'unknown' && harm === 'hidden-dependency' ? harm : undefined;
	}
	if (harm === 'data') {
		return harm;
	}
	const {resetsNodes, isEveryLink} = readOutcomeFlags(check);
	if (resetsNodes === true || isEveryLink === true) {
		return 'every-guest';
	}
	return readCheckFigures(check).sharedPort === undefined ? harm : 'hidden-dependency';
}

function classifyRow({workload}: Network, row: Row): Harm | undefined {
	if (damagesData(row) || dataLostOf(row.outcome.disruptions).dataLostUnbounded === true) {
		return 'data';
	}
	// A quick restart of all guests meets the requirements, and still counts here.
	const counts = [takesGuests(row) ? countLostGuests(row) : 0, countGuestsWith(row, 'restarted')];
	const takesAll = counts.some(count => count > 0 && count === workload.services.length);
	return takesAll && row.class !== 'cold-start' ? 'every-guest' : undefined;
}

const WORST_FIRST: readonly Harm[] = ['data', 'every-guest', 'hidden-dependency'];

export function withHarm(
	network: Network,
	drafts: readonly FindingDraft[],
	{rows, results}: {readonly rows: readonly Row[]; readonly results: readonly CheckResult[]},
): readonly FindingDraft[] {
	const harms = new Map([
		...rows.map(row => [row.id, classifyRow(network, row)] as const),
		...results.map(check => [check.id, classifyCheck(check)] as const),
	]);
	return drafts.map(draft => {
		const draftHarms = [
			draft.harm,
			...[...draft.failures, ...draft.checks].map(id => harms.get(id)),
		];
		const harm = WORST_FIRST.find(kind => draftHarms.includes(kind));
		return harm === undefined ? draft : {...draft, harm};
	});
}
