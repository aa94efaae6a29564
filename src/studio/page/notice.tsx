/** The notice at the top of the panel, which says what is being played or what had to be assumed. */
import type {ComponentChildren} from 'preact';
import type {Incident} from '../play/incident.ts';
import type {WorkerReply} from '../play/messages.types.ts';
import {Html, Paragraph, Prose} from './prose.tsx';
import {showTab} from './show-tab.ts';
import {notice} from './store.ts';
import {Button, Heading} from './button.tsx';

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
			return (
				<Frame label="What the logs show" title={now.title}>
					<Html html={now.html} />
				</Frame>
			);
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
			<Heading title={title} label="Close this note" onLeave={dismiss} />
			{children}
		</aside>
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
					<Button onClick={() => showTab('findings')}>See what to do</Button>
				</p>
			)}
			<details open={by === 'import'}>
				<summary>What was assumed</summary>
				<ul>
					{questions.slice(0, QUESTIONS_MAX).map(text => (
						<li key={text}>
							<Prose text={text} />
						</li>
					))}
				</ul>
				{rest > 0 && <p>{rest} more questions are in the YAML.</p>}
			</details>
		</Frame>
	);
}
