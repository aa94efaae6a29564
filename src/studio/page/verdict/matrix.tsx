/** What can fail, and what that costs whom. A click on a line plays that failure in the picture. */
import {shortTone} from '../../../report/summary/findings.ts';
import type {ShortLine, ShortTable} from '../../../report/summary/short-table.ts';
import {BUYER_STATUS_WORDS, TONE_MARKS} from '../../../report/words.ts';
import type {SilentRow} from '../../../outcome/row.schema.ts';
import {listSilentSteps, listStepsOfFailure} from '../../play/failure-modes.ts';
import {Prose} from '../prose.tsx';
import {playAlone} from '../visitor-actions.ts';
import {stage} from '../store.ts';
import {Button} from '../button.tsx';

export function Matrix({
	columns,
	lines,
	outsideLines,
	outsideKey,
}: ShortTable & {readonly outsideKey: string | null}) {
	return lines.length === 0 ? null : (
		<section>
			<h2>If this fails</h2>
			<table class="matrix">
				<thead class="hidden">
					<tr>
						<th scope="col">Failure and its cost</th>
						<th scope="col">Outcome</th>
					</tr>
				</thead>
				<tbody>
					{[...lines, ...outsideLines].map(line => (
						<Line key={line.cells[0]} columns={columns} {...line} />
					))}
				</tbody>
			</table>
			<p class="hint">
				Click a failure to see it happen.
				{outsideKey !== null && <Prose text={` ${outsideKey}`} />}
			</p>
		</section>
	);
}

function Line({
	columns,
	tone,
	rows,
	cells,
	evidence,
	isSilent,
}: ShortLine & Pick<ShortTable, 'columns'>) {
	const network = stage.value?.network;
	const [row] = rows;
	const harms =
		network === undefined || row === undefined
			? []
			: isSilent
				? listSilentSteps(network, row as SilentRow)
				: listStepsOfFailure(network, row.id);
	const [title, ...costs] = cells;
	return (
		<tr>
			<th scope="row">
				<Button class="quiet" disabled={harms.length === 0} onClick={() => playAlone(harms)}>
					{title}
				</Button>
				<p class="hint">
					{costs.map((cost, index) => `${columns[index + 1]}: ${cost}.`).join(' ')}
				</p>
			</th>
			<td>
				<strong class={shortTone(tone)}>
					{TONE_MARKS[shortTone(tone)]} {BUYER_STATUS_WORDS[tone]}
				</strong>
				<p class="hint">{evidence}</p>
			</td>
		</tr>
	);
}
