/** What can fail, and what that costs whom. A click on a line plays that failure in the picture. */
import {ASPECT_WORDS, cellText, cellsWorthShowing} from '../../../judge/impact/words/index.ts';
import type {Result} from '../../../judge/scoring/result.types.ts';
import {TONE_MARKS} from '../../../report/words.ts';
import {
	type FailureLine,
	failureTable,
	describeTableMarks,
} from '../../../report/summary/failure-table.ts';
import {listSilentNotes} from '../../../report/summary/silent-failures.ts';
import {listStepsOfFailure} from '../../play/failure-modes.ts';
import {playAlone} from '../visitor-actions.ts';
import {Prose} from '../prose.tsx';
import {stage} from '../store.ts';

export function Matrix({result}: {readonly result: Result}) {
	const {lines, omission} = failureTable(result);
	const heading = <h2>If this fails</h2>;
	const omissionNote = omission === null ? null : <p>{omission}</p>;
	if (lines.length === 0) {
		return (
			omissionNote && (
				<section>
					{heading}
					{omissionNote}
				</section>
			)
		);
	}
	return (
		<section>
			{heading}
			<table class="matrix">
				<thead class="hidden">
					<tr>
						<th scope="col">Failure and its cost</th>
						<th scope="col">Outcome</th>
					</tr>
				</thead>
				<tbody>
					{lines.map(line => (
						<Line key={line.rows[0]?.id} {...line} />
					))}
				</tbody>
			</table>
			{omissionNote}
			{listSilentNotes(result).map(({text}) => (
				<p key={text}>
					<Prose text={text} />
				</p>
			))}
			<p class="hint">Click a failure to see it happen. {describeTableMarks(lines)}</p>
		</section>
	);
}

function Line({title, tone, outcome, rows, cells, evidence}: FailureLine) {
	const network = stage.value?.network;
	const harms = network === undefined ? [] : listStepsOfFailure(network, rows[0]?.id ?? '');
	const costs = cellsWorthShowing(cells).map(
		cell => `${ASPECT_WORDS[cell.aspect]}: ${cellText(cell)}.`,
	);
	return (
		<tr>
			<th scope="row">
				<button
					type="button"
					class="quiet"
					disabled={harms.length === 0}
					onClick={() => playAlone(harms)}
				>
					{title}
				</button>
				<p class="hint">{costs.join(' ') || 'Everything keeps running.'}</p>
			</th>
			<td>
				<strong class={tone}>
					{TONE_MARKS[tone]} {outcome}
				</strong>
				<p class="hint">{evidence}</p>
			</td>
		</tr>
	);
}
