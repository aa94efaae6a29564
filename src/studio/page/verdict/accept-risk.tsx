/** Writes failures or a check under `requirements.accept` with the owner's reason, and takes them out again. */
import {useState} from 'preact/hooks';
import type {Network} from '../../../model/network/network.types.ts';
import {entryOfCheck} from '../../../judge/scoring/findings/accepted-checks.ts';
import {setTo} from '../properties/fields.tsx';
import {Paragraph} from '../prose.tsx';
import {edit} from '../work/editing.ts';
import {keep, recall} from '../work/saved.ts';
import type {Finding} from '../../../judge/scoring/findings/read.ts';
import {coveringFailureId} from '../../../model/network/failure-ids.ts';
import {acceptableIds} from '../../../outcome/words/remedies.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {Button} from '../button.tsx';

type Props = {readonly network: Network; readonly finding: Finding; readonly rows: readonly Row[]};

export function AcceptRisk({network, finding, rows}: Props) {
	const {id, state, accepted, acceptance} = finding;
	// `rows` are the finding's failures, so one without any is about a check. `acceptance` is the text on how to accept it.
	const isOfCheck = rows.length === 0;
	if (accepted === undefined) {
		if (acceptance === undefined) {
			return null;
		}
		const ofCheck = state === 'to-decide' ? [entryOfCheck(id)] : [];
		const ids = isOfCheck ? ofCheck : acceptableIds(network, rows);
		if (ids.length > 0) {
			return <ReasonForm key={ids.join()} ids={ids} />;
		}
		// A mandatory limit is changed, and not waived.
		return isOfCheck || rows.some(row => row.class !== 'cold-start') ? (
			<Paragraph class="hint" text={acceptance} />
		) : (
			<Button onClick={() => void acceptColdStarts()}>Accept this risk</Button>
		);
	}
	const ids = (isOfCheck ? [entryOfCheck(id)] : rows.map(row => coveringFailureId(row.id))).filter(
		entry => Object.hasOwn(network.requirements.survival.accepted, entry),
	);
	return ids.length === 0 ? (
		<p class="hint">
			{accepted.by === 'purpose' ? 'The purpose allows it.' : 'The requirements allow it.'}
		</p>
	) : (
		<p class="accept">
			<span>Accepted: {accepted.because}</span>
			<Button onClick={() => void writeReason(ids, undefined)}>Withdraw</Button>
		</p>
	);
}

const focus = (input: HTMLInputElement | null): void => input?.focus();

function ReasonForm({ids}: {readonly ids: readonly string[]}) {
	// The form is drawn anew with each tab and each result, so the browser's tab keeps a reason that is half written.
	const name = `reason.${ids.join()}`;
	const [kept] = useState(() => recall(name) ?? '');
	const [reason, showReason] = useState(kept === '' ? null : kept);
	const setReason = (text: string | null): void => {
		showReason(text);
		keep(name, text ?? '');
	};
	if (reason === null) {
		return <Button onClick={() => setReason('')}>Accept this risk</Button>;
	}
	const submit = async (event: Event): Promise<void> => {
		event.preventDefault();
		if (await writeReason(ids, reason.trim())) {
			setReason(null);
		}
	};
	return (
		<form class="accept" onSubmit={event => void submit(event)}>
			<label>
				Why can you live with it?
				<input
					ref={kept === '' ? focus : null}
					value={reason}
					onInput={({currentTarget}) => setReason(currentTarget.value)}
				/>
			</label>
			<button type="submit" class="primary" disabled={reason.trim() === ''}>
				Accept
			</button>
			<Button onClick={() => setReason(null)}>Cancel</Button>
		</form>
	);
}

const writeReason = (ids: readonly string[], value: string | undefined): Promise<boolean> =>
	edit({kind: 'set', settings: ids.map(id => ({path: ['requirements', 'accept', id], value}))});

const acceptColdStarts = (): Promise<boolean> =>
	edit(setTo(['requirements', 'survive', 'cold-start'], 'accept'));
