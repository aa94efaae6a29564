/** Finds the failures and combinations that cost more than the requirements allow, and that the table of `prove` does not report. */
import {uniq, uniqBy} from 'es-toolkit/array';
import type {Network} from '../../../model/network/network.types.ts';
import {type TaskResults, simulatedRow} from '../run/tasks.ts';
import type {EventCuts} from './cut-sets.ts';
import type {Failure} from '../../../outcome/catalogue/failure.types.ts';
import {judgeCombinations, judgeExploredFailure} from '../../impact/explored-rows.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {severityOf} from '../../../outcome/severity.ts';

export type SearchEvidence = {
	readonly network: Network;
	readonly elements: readonly Failure[];
	readonly answers: TaskResults;
	readonly cuts: readonly EventCuts[];
	readonly table: readonly Row[];
};

/** Lists single failures and then combinations, each the most severe first. A combination is left out if one of its failures costs too much alone. */
export function findFurtherViolations({
	network,
	elements,
	answers,
	cuts,
	table,
}: SearchEvidence): readonly Row[] {
	const isViolated = ({status}: Row): boolean => status === 'violated';
	const required = new Set(table.map(({id}) => id));
	const known = new Set(table.filter(isViolated).map(({id}) => id));
	const singles = elements
		.flatMap(({id}, index) => {
			const simulated = simulatedRow(answers, index);
			return (
				simulated ?? (required.has(id) ? undefined : judgeExploredFailure(network, id, [])) ?? []
			);
		})
		.filter(isViolated);
	const fatal = new Set([...known, ...singles.map(({id}) => id)]);
	const distinct = uniq(cuts.map(eventCuts => eventCuts.cuts)).flat();
	const sets = uniqBy(
		distinct.map(cut => cut.elements),
		String,
	)
		.map(numbers => numbers.flatMap(number => elements[number]?.id ?? []))
		.filter(ids => ids.length > 1 && !ids.some(id => fatal.has(id)));
	return [singles, judgeCombinations(network, sets).filter(isViolated)].flatMap(rows =>
		rows.filter(({id}) => !known.has(id)).sort((a, b) => severityOf(b) - severityOf(a)),
	);
}
