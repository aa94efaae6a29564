/** The page's header, with the actions on the whole design, such as opening another, undo and sharing. */
import {useEffect, useState} from 'preact/hooks';
import {Brand} from './brand.tsx';
import {CompareDialog, OpenDialog, ShareDialog} from './dialogs/index.tsx';
import {isWriting} from './openers.ts';
import {SavedState} from './saved-state.tsx';
import {showsNewCluster, showsWelcome, stage} from './store.ts';
import {canStep, stepThroughVersions} from './work/editing.ts';
import {currentWork} from './work/history.ts';
import {Button} from './button.tsx';

const DIALOGS = [
	{title: 'Open', view: OpenDialog},
	{title: 'Compare', view: CompareDialog},
	{title: 'Share', view: ShareDialog},
];

export function Header() {
	const [shown, show] = useState<(typeof DIALOGS)[number] | null>(null);
	useEffect(() => {
		document.addEventListener('keydown', undoByKey);
		return () => document.removeEventListener('keydown', undoByKey);
	}, []);
	return (
		<header>
			<Button
				class="quiet"
				title="Go to the start page"
				onClick={() => {
					showsWelcome.value = true;
				}}
			>
				<Brand />
			</Button>
			<h1>{stage.value?.network.title ?? currentWork.value?.title ?? 'Studio'}</h1>
			<SavedState />
			<nav aria-label="Design">
				<div class="joined">
					<Step title="Undo" by={-1} />
					<Step title="Redo" by={1} />
				</div>
				<Button
					onClick={() => {
						showsNewCluster.value = true;
					}}
				>
					New cluster
				</Button>
				{DIALOGS.map(dialog => (
					<Button key={dialog.title} onClick={() => show(dialog)}>
						{dialog.title}
					</Button>
				))}
				<a href="docs/studio.html" target="_blank">
					Help
				</a>
			</nav>
			{shown !== null && <shown.view onClose={() => show(null)} />}
		</header>
	);
}

function Step({title, by}: {readonly title: string; readonly by: -1 | 1}) {
	return (
		<Button
			class="icon"
			aria-label={title}
			title={title}
			data-repeats
			disabled={!canStep(by)}
			onClick={() => stepThroughVersions(by)}
		>
			<svg viewBox="-8 -8 16 16" width={16} height={16} aria-hidden="true">
				<path transform={`scale(${-by} 1)`} d="M-3-6l-3 3 3 3M-6-3h8a4 4 0 0 1 0 8h-4" />
			</svg>
		</Button>
	);
}

/** Handles the usual shortcuts for undo and redo, except in text fields, which have their own, and behind a dialog. */
function undoByKey(event: KeyboardEvent): void {
	const key = event.key.toLowerCase();
	const isTyping = isWriting(event.target) && !(event.target instanceof HTMLSelectElement);
	if (
		(event.ctrlKey || event.metaKey) &&
		(key === 'z' || key === 'y') &&
		!isTyping &&
		document.querySelector('dialog') === null
	) {
		event.preventDefault();
		stepThroughVersions(event.shiftKey || key === 'y' ? 1 : -1);
	}
}
