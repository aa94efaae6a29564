/** The notice at the top of the panel, which says what is being played or what had to be assumed. */
import type {ComponentChildren} from 'preact';
import type {Incident} from '../play/incident.ts';
import type {WorkerReply} from '../play/messages.types.ts';
import type {ReplayedOutage} from '../play/outage.types.ts';
import {Paragraph, Prose} from './prose.tsx';
import {showTab} from './show-tab.ts';
import {notice} from './store.ts';

const QUESTIONS_MAX = 4;

export function Notice() {
	const now = notice.value;
	if (now === null) {
		return null;
	}
	switch (now.kind) {
		case 'incident':
			return <IncidentNotice {...now.incident} />;
		case 'explained':
			return <Explained {...now.outage} />;
		case 'assumed':
			return <Assumed {...now} />;
	}
}

type FrameProps = {
	readonly label: string;
	readonly title: string;
	readonly children: ComponentChildren;
};

function Frame({label, title, children}: FrameProps) {
	const dismiss = (): void => {
		notice.value = null;
	};
	return (
		<aside class="notice" aria-label={label}>
			<div class="heading">
				<h2>{title}</h2>
				<button type="button" class="quiet" aria-label="Close this note" onClick={dismiss}>
					×
				</button>
			</div>
			{children}
		</aside>
	);
}

function Explained({title, lost, first, line, nextTime, unread}: ReplayedOutage) {
	return (
		<Frame label="What the logs show" title={title}>
			<Paragraph text={lost.join(' ')} />
			{first !== null && (
				<p>
					The first thing that went wrong: <Prose text={first} />
				</p>
			)}
			{line !== null && <pre>{line}</pre>}
			<Items items={nextTime} />
			{unread.length > 0 && <h3>Not understood, so not cleared</h3>}
			{unread.map(part => (
				<div key={part.text}>
					<p>{part.text}</p>
					{part.line !== null && <pre>{part.line}</pre>}
				</div>
			))}
		</Frame>
	);
}

function IncidentNotice({title, told: account, lesson, source}: Incident) {
	return (
		<Frame label="What is played" title={title}>
			<p>
				<Prose text={account} />{' '}
				<a href={source} rel="noreferrer" target="_blank">
					Source
				</a>
			</p>
			<Paragraph class="lesson" text={lesson} />
		</Frame>
	);
}

function Assumed({by, questions, obstacle}: WorkerReply & {readonly kind: 'assumed'}) {
	const rest = questions.length - QUESTIONS_MAX;
	const title =
		by === 'init' ? 'Your new cluster' : 'This is your cluster, as far as the files show';
	return questions.length === 0 && obstacle === null ? null : (
		<Frame label="What was assumed" title={title}>
			{obstacle !== null && (
				<p class="lesson">
					<Prose text={obstacle} />{' '}
					<button type="button" onClick={() => showTab('findings')}>
						See what to do
					</button>
				</p>
			)}
			<details open={by === 'import'}>
				<summary>What was assumed</summary>
				<Items items={questions.slice(0, QUESTIONS_MAX)} />
				{rest > 0 && <p>{rest} more questions are in the YAML.</p>}
			</details>
		</Frame>
	);
}

function Items({items}: {readonly items: readonly string[]}) {
	return (
		<ul>
			{items.map(item => (
				<li key={item}>
					<Prose text={item} />
				</li>
			))}
		</ul>
	);
}
