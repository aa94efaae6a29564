/** Above the picture: the verdict, the way to the report, and the four answers. */
import {TONE_MARKS, VERDICT_TONES} from '../../../report/words.ts';
import type {Tone} from '../../../report/summary/answer.types.ts';
import type {ResultForPage} from '../../play/assessment.ts';
import {Prose} from '../prose.tsx';
import {showTab} from '../show-tab.ts';
import {isForecastOld, problems, stage} from '../store.ts';
import {draft} from '../work/history.ts';
import {requestJudging, assessment, cancel, proved, work} from './judging.ts';
import {Button} from '../button.tsx';

export function VerdictBar() {
	const hasMistake = problems.value.length > 0;
	const now = hasMistake ? null : assessment.value;
	const isOld = proved.value === null && isForecastOld.value;
	return (
		<div class="standing" aria-busy={isOld}>
			<section class="verdict" aria-label="Verdict">
				{hasMistake ? (
					<Tile tone="unknown" label="No verdict" text="The YAML has a mistake" tab="yaml" />
				) : now === null ? (
					<Tile tone="unknown" label="Verdict" text="Checking …" />
				) : (
					<Tile {...verdictTile(now)} />
				)}
				<TestButtons />
			</section>
			<section class="answers" aria-label="Answers">
				{now?.answers.map(({id, tone, label, word, cause}) => (
					<Tile key={id} tone={tone} label={`${label}: ${word}`} text={cause} />
				))}
			</section>
		</div>
	);
}

type TileProps = {
	readonly tone: Tone;
	readonly label: string;
	readonly text: string;
	readonly tab?: 'findings' | 'yaml';
};

function verdictTile({result: {verdict, score, engine}, verdict: text}: ResultForPage): TileProps {
	return {
		tone: VERDICT_TONES[verdict],
		label:
			engine.kind === 'static'
				? 'Forecast, not tested yet'
				: `Simulated, ${Math.round(score)} of 100`,
		text,
	};
}

function Tile({tone, label, text, tab = 'findings'}: TileProps) {
	return (
		<Button class={`tile ${tone}`} onClick={() => showTab(tab)}>
			<span class="badge" aria-hidden="true">
				{TONE_MARKS[tone]}
			</span>
			<small>{label}</small>{' '}
			<strong>
				<Prose text={text} />
			</strong>
		</Button>
	);
}

/** Test, Report and Stop. During a test that the page began by itself, Report keeps its place, so that a click meant for it cannot land on Stop. */
function TestButtons() {
	const now = work.value;
	const lacksDesign = stage.value === null || draft.value !== null;
	return (
		<div class="asking">
			{now !== null && (
				<p class="progress">
					<progress aria-label="The simulator is working" />
					<Prose text={now.now} />
				</p>
			)}
			{now === null && proved.value === null && (
				<Button
					disabled={lacksDesign}
					title="Run every failure in the simulator"
					onClick={() => requestJudging('prove')}
				>
					Test
				</Button>
			)}
			{now === null || now.isUnasked ? (
				<Button
					key="report"
					class="primary"
					disabled={lacksDesign}
					title="Test the design and download its report"
					onClick={() => requestJudging('report')}
				>
					Report
				</Button>
			) : (
				<Button key="stop" onClick={cancel}>
					Stop
				</Button>
			)}
		</div>
	);
}
