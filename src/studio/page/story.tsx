/** What happened, in sentences, the newest first; each names the rule behind it. */
import {useState} from 'preact/hooks';
import {counted} from '../../core/text.ts';
import {foldLines} from '../story/fold-lines.ts';
import {findUpstreamSource} from '../story/sources.ts';
import type {StoryLine} from '../story/line.types.ts';
import {stopwatchText} from '../../core/units.ts';
import {expected} from './expected.ts';
import {Invitation} from './invitation.tsx';
import {lab} from './live.ts';
import {Prose} from './prose.tsx';
import {lines} from './store.ts';

/** Earlier lines are drawn only when asked for, since the list is redrawn with each new one. */
const SHOWN_AT_FIRST = 60;
/** No tick: that is kept for a failure that is survived. */
const MARKS = {broken: '✕', repaired: '↺', bad: '▼', good: '▲', plain: '·'} as const;

export function StoryPanel() {
	const shown = lines.value;
	const isLive = lab.value === 'running';
	return (
		<section class="story" aria-labelledby="story-title">
			<h2 id="story-title">{isLive ? 'What the real daemons do' : 'What happens'}</h2>
			{shown.length === 0 && !isLive && <Invitation />}
			<Sentences lines={shown} isNews />
			{isLive && (
				<>
					<h2>What the simulator expected</h2>
					<Sentences lines={expected.present.value?.lines ?? []} />
				</>
			)}
		</section>
	);
}

function Sentences({lines: all, isNews = false}: {lines: readonly StoryLine[]; isNews?: boolean}) {
	const [showsAll, setShowsAll] = useState(false);
	const folded = foldLines(all);
	const hidden = showsAll ? 0 : Math.max(0, folded.length - SHOWN_AT_FIRST);
	return (
		<>
			<ol reversed aria-live={isNews ? 'polite' : 'off'} aria-relevant="additions">
				{folded
					.slice(hidden)
					.reverse()
					.map(line => (
						<Sentence key={line.key} line={line} />
					))}
			</ol>
			{hidden > 0 && (
				<button type="button" onClick={() => setShowsAll(true)}>
					Show {counted(hidden, 'earlier event')}
				</button>
			)}
		</>
	);
}

function Sentence({line: {tone, text, atMs, source}}: {readonly line: StoryLine}) {
	const readOn = source === null ? null : findUpstreamSource(source);
	return (
		<li class={tone}>
			<span class="mark" aria-hidden="true">
				{MARKS[tone]}
			</span>
			<time>{stopwatchText(atMs)}</time>
			<p>
				<Prose text={text} />
				{readOn !== null && (
					<>
						{' '}
						<a href={readOn.url} rel="noreferrer" target="_blank">
							{readOn.title}
						</a>
					</>
				)}
			</p>
		</li>
	);
}
