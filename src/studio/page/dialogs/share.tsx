/** The dialog with the link that holds the design and the clicks, and with everything that can be downloaded. */
import {useEffect, useState} from 'preact/hooks';
import {PAUSE_MS_MAX} from '../../play/pauses.ts';
import {shownRun} from '../work/shown-run.ts';
import {hasLab} from '../live.ts';
import {pictureFile} from '../picture/picture-file.ts';
import {allClicks, nowMs, stage} from '../store.ts';
import {download} from '../work/download.ts';
import {currentWork, draft} from '../work/history.ts';
import {readOwnFile, wasEditedOutside} from '../work/own-file.ts';
import {fragmentOf} from '../work/link.ts';
import {Dialog, type DialogProps} from './dialog.tsx';
import {Button} from '../button.tsx';

export function Share({onClose}: DialogProps) {
	const [copyName, setCopyName] = useState<string | null>(null);
	const drawn = stage.value;
	if (drawn === null) {
		return (
			<Dialog title="Share" onClose={onClose}>
				<Draft name="design" text="The YAML has a mistake, so there is no link yet." />
			</Dialog>
		);
	}
	const {design, network} = drawn;
	const [{name}, clicks] = [network, allClicks.value];
	// A download under the file's own name would replace an edit that was made outside.
	const downloadDesign = async (): Promise<void> => {
		const [work, onDisk] = [currentWork.value, await readOwnFile().catch(() => null)];
		const copy =
			work !== null && wasEditedOutside(work, onDisk) ? `${name}-from-studio.yaml` : null;
		setCopyName(copy);
		download(copy ?? `${name}.yaml`, design);
	};
	return (
		<Dialog title="Share" onClose={onClose}>
			<Draft
				name={name}
				text="The YAML has a mistake. The link and the files below hold the design as it was before that."
			/>
			<Link design={design} />
			<h3>Download</h3>
			<div class="row">
				<Button onClick={() => void downloadDesign()}>Design (YAML)</Button>
				<Download title="Picture (SVG)" file={`${name}.svg`} write={pictureFile} />
				<Download
					title="List to order from (CSV)"
					file={`${name}-order.csv`}
					disabled={draft.value !== null}
					write={async () => (await import('../../../report/formats/order.ts')).orderCsv(network)}
				/>
				<Download
					title="What was broken, as a chaos test"
					file="broken-by-hand.yaml"
					disabled={clicks.length === 0}
					write={async () =>
						(await import('../../play/saved-test.ts')).savedTest(network, {
							clicks,
							atMs: nowMs.peek(),
						})
					}
				/>
			</div>
			{copyName !== null && (
				<p class="footer fail" role="alert">
					Your file has changed on disk, and this design lacks that edit. To keep both, it was
					downloaded as {copyName}.
				</p>
			)}
		</Dialog>
	);
}

function Draft({name, text}: {readonly name: string; readonly text: string}) {
	const typed = draft.value;
	return typed === null ? null : (
		<p class="draft fail" role="alert">
			{text}{' '}
			<Download title="Download it as typed" file={`${name}-draft.yaml`} write={() => typed} />
		</p>
	);
}

type DownloadProps = {
	readonly title: string;
	readonly file: string;
	readonly disabled?: boolean;
	readonly write: () => string | Promise<string>;
};

function Download({title, file, disabled = false, write}: DownloadProps) {
	return (
		<Button
			disabled={disabled}
			onClick={() => void Promise.resolve(write()).then(text => download(file, text))}
		>
			{title}
		</Button>
	);
}

function Link({design}: {readonly design: string}) {
	const [link, setLink] = useState<string | null>('');
	const [feedback, setFeedback] = useState('');
	useEffect(() => void linkTo(design).then(setLink), [design]);
	if (link === null) {
		return <p class="fail">This is too much for a link. Download the files instead.</p>;
	}
	const copy = async (): Promise<void> => {
		try {
			await navigator.clipboard.writeText(link);
			setFeedback('Copied. ');
		} catch {
			setFeedback('The browser does not allow copying: copy the link from the field. ');
		}
	};
	return (
		<>
			<div class="link">
				<input
					aria-label="Link"
					readOnly
					value={link}
					onFocus={({currentTarget}) => currentTarget.select()}
				/>
				<Button class="primary" disabled={link === ''} onClick={() => void copy()}>
					Copy link
				</Button>
			</div>
			<p class="hint" role="status">
				<strong>{feedback}</strong>The link holds the design and what was broken, in the part that
				browsers send to no server.
				{nowMs.peek() > PAUSE_MS_MAX &&
					' It shortens each pause between two clicks to two simulated hours at most.'}
				{hasLab && ' It has no access to the live lab. On another machine, paste it into a studio.'}
			</p>
		</>
	);
}

function linkTo(design: string): Promise<string | null> {
	// The path under which `ringproof studio` serves this page is its secret.
	const page = location.origin + (hasLab ? '/shared/' : location.pathname);
	return fragmentOf(shownRun(design)).then(fragment =>
		fragment === null ? null : page + fragment,
	);
}
