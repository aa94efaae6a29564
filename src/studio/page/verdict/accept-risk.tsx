/** Writes the entries that accept a finding under `requirements`, with the owner's reason, and takes them out again. */
import {useState} from 'preact/hooks';
import type {Network} from '../../../model/network/network.types.ts';
import {Paragraph} from '../prose.tsx';
import {edit} from '../work/editing.ts';
import {keep, recall} from '../work/saved.ts';
import type {Finding} from '../../../judge/scoring/findings/read.ts';
import {coveringFailureId, entryOfCheck} from '../../../model/network/failure-ids.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {Button} from '../button.tsx';
import type {EntriesToAccept} from '../../../judge/checks/_acceptance.schema.ts';

type Props = {readonly network: Network; readonly finding: Finding; readonly rows: readonly Row[]};

const PROFILE_HINT =
	'The platform tolerates this round trip. Its own limits then replace the default, and a risk may remain to accept.';

export function AcceptRisk({network, finding, rows}: Props) {
	const {id, accepted, acceptance, toAccept, missesTwoMs} = finding;
	if (accepted === undefined) {
		if (toAccept === undefined) {
			// A mandatory limit is changed, and not waived.
			return acceptance === undefined ? null : <Paragraph class="hint" text={acceptance} />;
		}
		return toAccept.accept === undefined ? (
			<>
				<Paragraph
					class="hint"
					text={toAccept.profile === undefined ? (acceptance ?? '') : PROFILE_HINT}
				/>
				<Button onClick={() => void writeEntries(network, toAccept)}>
					{toAccept.profile === undefined
						? 'Accept this risk'
						: `Use the limits of ${toAccept.profile}`}
				</Button>
			</>
		) : (
			<ReasonForm key={toAccept.accept.join()} network={network} entries={toAccept} />
		);
	}
	const ofCheck = entryOfCheck(missesTwoMs === true ? 'ring-latency' : id);
	const ids = (rows.length === 0 ? [ofCheck] : rows.map(row => coveringFailureId(row.id))).filter(
		entry => Object.hasOwn(network.requirements.survival.accepted, entry),
	);
	return ids.length === 0 ? (
		<p class="hint">
			{accepted.by === 'purpose' ? 'The purpose allows it.' : 'The requirements allow it.'}
		</p>
	) : (
		<p class="accept">
			<span>Accepted: {accepted.because}</span>
			<Button onClick={() => void withdraw(ids)}>Withdraw</Button>
		</p>
	);
}

const focus = (input: HTMLInputElement | null): void => input?.focus();

function ReasonForm({
	network,
	entries,
}: {
	readonly network: Network;
	readonly entries: EntriesToAccept;
}) {
	// The form is drawn anew with each tab and each result, so the browser's tab keeps a reason that is half written.
	const name = `reason.${entries.accept?.join() ?? ''}`;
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
		if (await writeEntries(network, entries, reason.trim())) {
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

function writeEntries(
	network: Network,
	{accept = [], survive = {}, lines, profile}: EntriesToAccept,
	reason = '',
): Promise<boolean> {
	const written = network.requirements.lines
		.filter(({origin}) => origin === 'design-line')
		.map(({text}) => text);
	const settings = [
		...accept.map(id => ({path: ['accept', id], value: reason})),
		...Object.entries(survive).map(([kind, value]) => ({path: ['survive', kind], value})),
		...(lines === undefined ? [] : [{path: ['lines'], value: [...written, ...lines]}]),
		...(profile === undefined ? [] : [{path: ['profile'], value: profile}]),
	];
	return edit({
		kind: 'set',
		settings: settings.map(({path, value}) => ({path: ['requirements', ...path], value})),
	});
}

const withdraw = (ids: readonly string[]): Promise<boolean> =>
	edit({
		kind: 'set',
		settings: ids.map(id => ({path: ['requirements', 'accept', id], value: undefined})),
	});
