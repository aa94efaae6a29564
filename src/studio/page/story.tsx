/** The timeline, and its events in sentences, the newest first. Each names the rule behind it. */
import {useState} from 'preact/hooks';
import {counted} from '../../core/text.ts';
import {testTimeText} from '../../engines/readings/faults/fault-words.ts';
import type {StoryEvent} from '../story/events.ts';
import {sourceOf} from '../story/sources.ts';
import {Prose} from './prose.tsx';
import {view} from './store.ts';
import {Timeline} from './timeline.tsx';
import {Button} from './button.tsx';

/** Earlier events are drawn only when asked for, since the list is redrawn with each new one. */
const SHOWN_AT_FIRST = 60;
/** No tick: that is kept for a failure that is survived. */
const MARKS = {fault: '✕', repair: '↺', begin: '▼', end: '▲'} as const;

export function Story() {
	const [showsAll, setShowsAll] = useState(false);
	const story = view.value?.story ?? [];
	const hidden = showsAll ? 0 : Math.max(0, story.length - SHOWN_AT_FIRST);
	return (
		<>
			<Timeline />
			<ol reversed aria-live="polite" aria-relevant="additions">
				{story
					.slice(hidden)
					.reverse()
					.map(event => (
						<Sentence key={`${event.atMs} ${event.kind} ${event.title}`} event={event} />
					))}
			</ol>
			{hidden > 0 && (
				<Button onClick={() => setShowsAll(true)}>Show {counted(hidden, 'earlier event')}</Button>
			)}
		</>
	);
}

function Sentence({event: {kind, title, text, atMs, source}}: {readonly event: StoryEvent}) {
	const readOn = source === null ? null : sourceOf(source);
	return (
		<li class={kind}>
			<span class="mark" aria-hidden="true">
				{MARKS[kind]}
			</span>
			<time>{testTimeText(atMs)}</time>
			<p>
				<strong>{title}.</strong> <Prose text={text} />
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
