/** What happened, in sentences, the newest first; each names the rule behind it. */
import {useState} from 'preact/hooks';
import {counted} from '../../core/text.ts';
import {foldLines} from '../story/fold-lines.ts';
import {findUpstreamSource} from '../story/sources.ts';
import type {StoryLine} from '../story/line.types.ts';
import {stopwatchText} from '../../core/units.ts';
import {Invitation} from './invitation.tsx';
import {lab} from './live.ts';
import {Prose} from './prose.tsx';
import {lines} from './store.ts';
import {Button} from './button.tsx';

/** Earlier lines are drawn only when asked for, since the list is redrawn with each new one. */
const SHOWN_AT_FIRST = 60;
/** No tick: that is kept for a failure that is survived. */
const MARKS = {broken: '✕', repaired: '↺', bad: '▼', good: '▲', plain: '·'} as const;

export function StoryPanel() {
	const [showsAll, setShowsAll] = useState(false);
	const folded = foldLines(lines.value);
	const hidden = showsAll ? 0 : Math.max(0, folded.length - SHOWN_AT_FIRST);
	const isLive = lab.value === 'running';
	return (
		<section class="story" aria-labelledby="story-title">
			<h2 id="story-title">{isLive ? 'What the real daemons do' : 'What happens'}</h2>
			{folded.length === 0 && !isLive && <Invitation />}
			<ol reversed aria-live="polite" aria-relevant="additions">
				{folded
					.slice(hidden)
					.reverse()
					.map(line => (
						<Sentence key={line.key} line={line} />
					))}
			</ol>
			{hidden > 0 && (
				<Button onClick={() => setShowsAll(true)}>Show {counted(hidden, 'earlier event')}</Button>
			)}
		</section>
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
