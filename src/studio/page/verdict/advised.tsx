/** Repairs that turn the verdict or remove a risk, each to be applied by a click, with what it costs and the lines that it changes. */
import {joined} from '../../../core/text.ts';
import type {TriedSet, Unrepaired} from '../../../app/advise/advice.types.ts';
import {lineDiff} from '../../../app/advise/suggestions/line-diff.ts';
import {describeVerdict} from '../../../report/words.ts';
import {repairTradeOffTexts} from '../../../report/summary/trade-off.ts';
import {Paragraph, Prose} from '../prose.tsx';
import {opened} from '../store.ts';
import {applyText} from '../work/editing.ts';
import {draft} from '../work/history.ts';
import {advised, requestJudging, work} from './judging.ts';
import {Button} from '../button.tsx';

export function AdvisedRepairs() {
	const found = advised.value;
	if (found === null) {
		return (
			<Button
				class="primary"
				disabled={work.value !== null || draft.value !== null}
				onClick={() => requestJudging('advise')}
			>
				Find what would help
			</Button>
		);
	}
	const {advice, changedTexts} = found;
	const repairs = [...advice.turning, ...advice.improving];
	return repairs.length === 0 ? (
		<NoRepair unrepaired={advice.unrepaired} />
	) : (
		<>
			{repairs.map((repair, index) => (
				<Repair key={index} repair={repair} number={index + 1} text={changedTexts[index] ?? ''} />
			))}
		</>
	);
}

export const formatToBuy = (toBuy: readonly string[]): string =>
	toBuy.length === 0 ? 'Nothing to buy.' : `To buy: ${joined(toBuy)}.`;

type RepairProps = {readonly repair: TriedSet; readonly number: number; readonly text: string};

function Repair({repair, number, text}: RepairProps) {
	const {changes, toBuy, tradeOff, downtimeReason} = repair;
	const patch = lineDiff(opened.value?.design ?? '', text).filter(line => /^[-+]/.test(line));
	return (
		<section class="advice" aria-label={`Repair ${number}`}>
			<h2>
				Repair {number}: {describeVerdict(repair).toLowerCase()} <span class="tag">simulated</span>
			</h2>
			<ul>
				{changes.map(({id, title, weakens}) => (
					<li key={id}>
						<Prose text={title} />{' '}
						<span class="hint">
							<Prose text={weakens ?? ''} />
						</span>
					</li>
				))}
			</ul>
			<p>{formatToBuy(toBuy)}</p>
			{repairTradeOffTexts(tradeOff).map(line => (
				<p key={line}>{line}</p>
			))}
			{downtimeReason !== undefined && <p>{downtimeReason}</p>}
			<details>
				<summary>What changes in the file</summary>
				<pre>{patch.join('\n')}</pre>
			</details>
			<Button class="primary" onClick={() => applyText(text)}>
				Apply
			</Button>
		</section>
	);
}

function NoRepair({unrepaired}: {readonly unrepaired: readonly Unrepaired[]}) {
	return (
		<section class="notice">
			<h2>No repair that Ringproof knows is enough</h2>
			{unrepaired.length === 0 && <p>Follow the advice at each finding, or accept its risk.</p>}
			{unrepaired.map(({check, reason, why}) => (
				<Paragraph key={check} text={`${reason} ${why}`} />
			))}
		</section>
	);
}
