/** The panel that explains the verdict: the next steps, the findings with their remedies, the four questions, and each failure. */
import {signal} from '@preact/signals';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {type Finding, formatRemedyWithDrawback} from '../../../judge/scoring/findings/read.ts';
import type {Result} from '../../../judge/scoring/result.types.ts';
import {findingTone, fixLabel, scoreCostText} from '../../../report/summary/findings.ts';
import {TONE_MARKS} from '../../../report/words.ts';
import {PastePing} from '../dialogs/paste-ping.tsx';
import {CheckField, setTo} from '../properties/fields.tsx';
import {Html, Paragraph, Prose, withoutPingCommand} from '../prose.tsx';
import {isForecastOld, problems, type DrawnDesign} from '../store.ts';
import {DRAFT_IN_THE_WAY, edit} from '../work/editing.ts';
import {AcceptRisk} from './accept-risk.tsx';
import {AdvisedRepairs, formatToBuy} from './advised.tsx';
import {assessment, proved} from './judging.ts';
import {Matrix} from './matrix.tsx';
import {Button} from '../button.tsx';
import {EVIDENCE_TAGS} from '../../../outcome/words/evidence.ts';

function PasteButton() {
	return (
		<Button
			onClick={() => {
				isPasting.value = true;
			}}
		>
			Paste a ping
		</Button>
	);
}

/** The dialog outlasts the finding from which it was opened, since the ping may settle that. */
const isPasting = signal(false);

function stopPasting(): void {
	isPasting.value = false;
}

/** Shows the slowest path beneath the answer on latency, and the real pings that replace its figures. */
function SlowestPath({
	drawing,
	pings = [],
}: {
	readonly drawing: string;
	readonly pings: DesignSpec['pings'];
}) {
	const remove = (index: number): void => {
		const left = pings.toSpliced(index, 1);
		void edit(setTo(['pings'], left.length === 0 ? undefined : left));
	};
	return (
		<div class="beneath-answer">
			<Html html={drawing} />
			<ul class="pings" aria-label="Pings">
				{pings.map(({between, over, mean}, index) => {
					const title = `${between.join(' to ')}${over === undefined ? '' : ` over ${over}`}: ${mean}`;
					return (
						<li key={index}>
							{title}
							<Button
								class="remove"
								aria-label={`Remove the ping from ${title}`}
								onClick={() => remove(index)}
							>
								Remove
							</Button>
						</li>
					);
				})}
			</ul>
			<PasteButton />
			{isPasting.value && <PastePing onClose={stopPasting} />}
		</div>
	);
}

export function Findings({network, spec}: DrawnDesign) {
	if (problems.value.length > 0) {
		return <p class="hint">{DRAFT_IN_THE_WAY}</p>;
	}
	if (assessment.value === null) {
		return <p class="hint">Checking …</p>;
	}
	const {result, answers, table, latencyDrawings, steps, findings, verdictMeaning, toActOn} =
		assessment.value;
	return (
		<>
			<Paragraph text={verdictMeaning} />
			<section aria-label="Next steps">
				<Html html={steps} />
			</section>
			{toActOn > 0 && <AdvisedRepairs />}
			{findings.map(([heading, group]) => (
				<section key={heading}>
					<h2>{heading}</h2>
					<ul class="checks">
						{group.map(finding => (
							<Entry key={finding.id} network={network} result={result} finding={finding} />
						))}
					</ul>
				</section>
			))}
			{answers.map(({id, question, tone, text}) => (
				<section key={id}>
					<h2>{question}</h2>
					<Paragraph class={tone} text={`${TONE_MARKS[tone]} ${text}`} />
					{id === 'latency' && <SlowestPath drawing={latencyDrawings} pings={spec.pings} />}
				</section>
			))}
			<Matrix {...table} />
			<Assumed {...network} />
		</>
	);
}

const asksForPing = (remedy: string | null): boolean =>
	remedy !== null && withoutPingCommand(remedy) !== remedy;

type EntryProps = {
	readonly network: DrawnDesign['network'];
	readonly result: Result;
	readonly finding: Finding;
};

/** Shows one finding. Of an accepted risk, the title is enough. */
function Entry({network, result, finding}: EntryProps) {
	const {id, state, title, text, evidence, checks, repair, toBuy, alternative, failures} = finding;
	const tone = findingTone(finding);
	// The score of a forecast says little.
	const cost = proved.value && scoreCostText(finding, result);
	const remedy = formatRemedyWithDrawback(finding);
	return (
		<li class={`is-${tone}`}>
			<h3>
				<span class={tone}>{TONE_MARKS[tone]}</span>{' '}
				<Prose text={failures.length > 0 && id !== checks[0] ? `Loss of ${title}` : title} />{' '}
				<span class="tag">{EVIDENCE_TAGS[evidence]}</span>{' '}
				{cost !== null && <span class="tag">{cost}</span>}
			</h3>
			{state !== 'accepted' && <Paragraph text={text} />}
			{remedy !== null && (
				<p class="remedy">
					{repair !== undefined && `${fixLabel(finding, result)}: `}
					<Prose text={remedy} />{' '}
					{toBuy !== undefined && <span class="hint">{formatToBuy(toBuy)}</span>}
				</p>
			)}
			{alternative !== undefined && (
				<p class="hint">
					<Prose text={`Alternative: ${formatRemedyWithDrawback(alternative)}`} />{' '}
					{formatToBuy(alternative.toBuy)}
				</p>
			)}
			<div class="row">
				{repair !== undefined && (
					<Button
						class="primary"
						disabled={isForecastOld.value}
						onClick={() => void edit({kind: 'repair', ids: repair})}
					>
						Repair
					</Button>
				)}
				{asksForPing(remedy) && <PasteButton />}
				<AcceptRisk
					network={network}
					finding={finding}
					rows={result.consequences.filter(row => failures.includes(row.id))}
				/>
			</div>
		</li>
	);
}

/** What an import guessed keeps the verdict open until somebody confirms it. */
function Assumed({assumptions, unconfirmed}: DrawnDesign['network']) {
	return assumptions.length + unconfirmed.length === 0 ? null : (
		<section>
			<h2>Assumed</h2>
			<ul class="checks">
				{unconfirmed.map(({text, confirmed}, index) => (
					<li key={text}>
						<Paragraph text={text} />
						<CheckField
							title="I have checked this"
							value={String(confirmed)}
							toEdit={isOn => setTo(['unconfirmed', index, 'confirmed'], isOn || undefined)}
						/>
					</li>
				))}
				{assumptions.map(text => (
					<li key={text}>
						<Paragraph text={text} />
					</li>
				))}
			</ul>
		</section>
	);
}
