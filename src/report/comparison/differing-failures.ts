/** Lists the failures that do different things in two designs, each in the words of the designs' own tables. Parts are matched by their names. */
import {groupBy} from '../../core/group-by.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {failureKind} from '../../model/network/failure-ids.ts';
import {list} from '../document/blocks.ts';
import type {ListItem} from '../document/document.types.ts';
import {shortTone} from '../summary/findings.ts';
import type {ComparedPair, Side} from './comparison.types.ts';
import {describeMissingLine, type Outcome, outcomeOf, outsideKindsOf} from './failure-kinds.ts';
import {failuresText} from '../../outcome/words/failure-names.ts';

export function listDifferingFailures(
	{comparison, changes, pair}: ComparedPair,
	names: Side<string>,
) {
	const toItem = (
		text: string,
		outcomes: readonly (Outcome | null)[],
		describeMissing: (result: Result) => Pick<ListItem, 'text' | 'tone'>,
	): ListItem => ({
		text,
		details: [
			list(
				pair.map(({result}, side) => ({
					label: names[side],
					...(outcomes[side]
						? {tone: shortTone(outcomes[side].tone), text: outcomes[side].effect}
						: {tone: null, ...describeMissing(result)}),
				})),
			),
		],
	});
	const costlier = new Set(
		changes.flatMap(change => (change.kind === 'failure' ? change.row.id : [])),
	);
	// Leave out a part that only one design has, if it was only renamed or that design survives its loss.
	const telling = comparison.failures.filter(
		({id, consequence}) => !consequence.includes(null) || costlier.has(id),
	);
	const groups = groupBy(telling, failure =>
		JSON.stringify([failureKind(failure), failure.consequence, failure.violated]),
	);
	const inVerdict = [...groups.values()].map(failures => {
		const ids = new Set(failures.map(({id}) => id));
		const outcomes = pair.map(({result}) => {
			const rows = result.consequences.filter(({id}) => ids.has(id));
			return rows.length === 0 ? null : outcomeOf(rows, result);
		});
		const isAlike = outcomes[0]?.effect === outcomes[1]?.effect;
		const detail = isAlike ? ' (alike at worst, but not in every detail)' : '';
		return toItem(failuresText(failures, []) + detail, outcomes, () => ({text: 'not there'}));
	});
	const outside = outsideKindsOf(pair).map(({part, outcomes}) =>
		toItem(part, outcomes, result => describeMissingLine(part, result)),
	);
	return {inVerdict, outside};
}
