/** The dialog that puts the output of a real ping into the design. */
import {uniq} from 'es-toolkit/array';
import {useState} from 'preact/hooks';
import {TONE_MARKS} from '../../../report/words.ts';
import {Html, Paragraph, Prose} from '../prose.tsx';
import {latestForecast, isForecastOld, opened} from '../store.ts';
import {submitPing} from '../work/editing.ts';
import type {Answer} from '../work/turns.ts';
import {Dialog, type DialogProps} from './dialog.tsx';
import {useKeptForm} from './kept-form.ts';

export function PastePing({onClose}: DialogProps) {
	const [answer, setAnswer] = useState<Answer | null>(null);
	const kept = useKeptForm('ping');
	const add = async (form: FormData): Promise<void> => {
		const [output = '', first = '', second = '', over = ''] = [
			'output',
			'one',
			'other',
			'over',
		].map(name => form.get(name) as string);
		const between = [first, second].filter(name => name !== '');
		const reply = await submitPing({
			output,
			between: between.length === 0 ? undefined : between,
			over: over === '' ? undefined : over,
		});
		setAnswer(reply);
		if (reply.isDone) {
			kept.forget();
		}
	};
	return (
		<Dialog title="Paste a ping" onClose={onClose}>
			<form
				ref={kept.ref}
				class="ping"
				onInput={kept.save}
				onSubmit={event => {
					event.preventDefault();
					void add(new FormData(event.currentTarget));
				}}
			>
				<label>
					The output of ping, fping, mtr or omping
					<textarea name="output" rows={9} wrap="off" spellcheck={false} required autofocus />
				</label>
				<Places />
				<div class="footer">
					<p class="hint">
						It replaces the design’s own delays on that path. Similar pings of one path count
						together.
					</p>
					<button type="submit" class="primary">
						Add to the design
					</button>
				</div>
			</form>
			{answer !== null && <Outcome {...answer} />}
		</Dialog>
	);
}

function Places() {
	const {devices = [], sites = [], overlays = []} = opened.value?.network ?? {};
	const servers = devices.filter(({kind}) => kind === 'server');
	const ends = [...servers, ...sites].map(({id}) => id);
	const interfaces = servers
		.flatMap(({ports}) => ports)
		.filter(({addresses, overlay}) => addresses.length > 0 && overlay === null);
	const paths = uniq([...overlays.map(({id}) => id), ...interfaces.map(({name}) => name)]);
	const fields = [
		{name: 'one', title: 'From', choices: ends},
		{name: 'other', title: 'To', choices: ends},
		{name: 'over', title: 'Over', choices: paths},
	];
	return (
		<div class="parts">
			{fields.map(({name, title, choices}) => (
				<label key={name}>
					{title}
					<select name={name}>
						<option value="">By the addresses</option>
						{choices.map(choice => (
							<option key={choice}>{choice}</option>
						))}
					</select>
				</label>
			))}
		</div>
	);
}

function Outcome({isDone, note}: Answer) {
	if (!isDone) {
		return <Paragraph class="pinged fail" role="alert" text={note} />;
	}
	const latency = isForecastOld.value
		? undefined
		: latestForecast.value?.answers.find(({id}) => id === 'latency');
	return (
		<div class="pinged" role="status">
			<Html html={note} />
			{latency !== undefined && (
				<p class={latency.tone}>
					<strong>
						{TONE_MARKS[latency.tone]} {latency.label}
					</strong>{' '}
					<Prose text={latency.text} />
				</p>
			)}
		</div>
	);
}
