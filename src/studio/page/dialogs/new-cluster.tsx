/** The questions of `ringproof init`, as a form. */
import {compact, dropRightWhile} from 'es-toolkit/array';
import {useEffect, useState} from 'preact/hooks';
import {capital} from '../../../core/text.ts';
import {
	type Answers,
	GUEST_SIZE,
	GUESTS_MAX,
	isAsked,
	mayHaveTunnel,
	NODES,
	offeredChoices,
	PART_QUESTIONS,
	PLACE_FORMS,
	placeQuestionsFor,
	PURPOSE_QUESTIONS,
	QUESTIONS,
	RATES,
	VPN_QUESTION,
} from '../../../model/draft/answers.types.ts';
import {hosterNames, isHosterName} from '../../../model/draft/machines.ts';
import {impliedBy} from '../../../model/draft/mesh.ts';
import {PORT_FORMS, readPorts} from '../../../model/draft/ports.ts';
import {distanceKmOf} from '../../../model/network/places/distances.ts';
import {Prose} from '../prose.tsx';
import {chooseGuestFile} from '../store.ts';
import {createCluster} from '../work/opening.ts';
import {Dialog, type DialogProps} from './dialog.tsx';
import {GuestListField, useGuestList} from './guest-list.tsx';
import {useKeptForm} from './kept-form.ts';

const NUMBERS = [
	{name: 'nodes', title: 'Nodes', min: NODES.min, max: NODES.max, usual: NODES.usual, unit: ''},
	{name: 'guests', title: 'Guests', min: 1, max: GUESTS_MAX, usual: 6, unit: ''},
	{
		name: 'guestCores',
		title: 'Cores of a guest',
		min: 1,
		max: 512,
		usual: GUEST_SIZE.guestCores,
		unit: '',
	},
	{
		name: 'guestMemory',
		title: 'Its memory, GiB',
		min: 1,
		max: 16_384,
		usual: Number.parseInt(GUEST_SIZE.guestMemory),
		unit: 'GiB',
	},
	{
		name: 'guestDisk',
		title: 'Its disk, GiB',
		min: 1,
		max: 1_000_000,
		usual: Number.parseInt(GUEST_SIZE.guestDisk),
		unit: 'GiB',
	},
];

/** Left empty, the nodes are sized for the guests. */
const NODE_SIZES = [
	{name: 'nodeCores', title: 'Cores of a node', max: 4096, unit: ''},
	{name: 'nodeMemory', title: 'Node memory, GiB', unit: 'GiB'},
	{name: 'nodeDisk', title: 'Node disks, GiB', unit: 'GiB'},
];

const {purpose: _, ...OTHER_QUESTIONS} = QUESTIONS;

const MAIN_QUESTIONS = Object.entries({...OTHER_QUESTIONS, ...PURPOSE_QUESTIONS});

const ALL_QUESTIONS = Object.keys({...QUESTIONS, vpn: VPN_QUESTION, ...PART_QUESTIONS});

/** Only the questions that are shown have a value. */
const choicesIn = (form: FormData): Partial<Answers> =>
	Object.fromEntries([
		...ALL_QUESTIONS.map(name => [name, textIn(form, name)] as const).filter(
			([, text]) => text !== '',
		),
		// The two answers together are the purpose's name, such as `company` and `-ha`.
		['purpose', textIn(form, 'mayFail') + textIn(form, 'restart')] as const,
	]);

/** A click on the mesh also picks the answers that it takes for granted. */
function pickImplied(form: HTMLFormElement): void {
	for (const [name, value] of Object.entries(impliedBy(choicesIn(new FormData(form))))) {
		(form.elements.namedItem(name) as RadioNodeList).value = value;
	}
}

function textIn(form: FormData, name: string): string {
	const value = form.get(name);
	return typeof value === 'string' ? value.trim() : '';
}

/** The places up to the last one that is given. */
const placesIn = (form: FormData): readonly string[] =>
	dropRightWhile(
		form.getAll('places').map(place => (place as string).trim()),
		place => place === '',
	);

/** Returns what `init` would refuse in the words of a program, or take for other nodes than were meant. */
function findMistake(form: FormData): string | undefined {
	const [ports, places] = [textIn(form, 'ports'), placesIn(form)];
	if (ports !== '' && readPorts(ports) === null) {
		return `Write the ports as ${PORT_FORMS}.`;
	}
	if (textIn(form, 'hoster') === '' && textIn(form, 'hoster2') + textIn(form, 'hoster3') !== '') {
		return 'Name the hoster of the first node too.';
	}
	const odd = HOSTER_FIELDS.map(([name]) => textIn(form, name)).find(
		name => name !== '' && !isHosterName(name),
	);
	if (odd !== undefined) {
		return `“${odd}” cannot be a hoster’s name in a design. Write another, in Latin letters.`;
	}
	const [first = '', ...others] = places;
	// Distances count from a first site that has no place.
	const areDistances = others.length > 0 && others.every(place => distanceKmOf(place) !== null);
	if (areDistances && distanceKmOf(first) !== null) {
		return 'Distances count from the first place. Name it, or leave it empty.';
	}
	return (areDistances ? others : places).includes('')
		? 'A place is empty, although a later one is given. Fill it in too.'
		: undefined;
}

/** Returns the answer `hoster` as an entry, if a further node has another one than the node before it. */
function hostersIn(form: FormData): readonly (readonly [string, readonly string[]])[] {
	const first = textIn(form, 'hoster');
	const second = textIn(form, 'hoster2') || first;
	const all = [first, second, textIn(form, 'hoster3') || second].slice(
		0,
		Number(form.get('nodes')),
	);
	return new Set(hosterNames({hoster: all})).size === 1 ? [] : [['hoster', all]];
}

const answersIn = (form: FormData): Partial<Answers> =>
	Object.fromEntries([
		...Object.entries(choicesIn(form)),
		...(placesIn(form).length > 0 ? [['places', compact(placesIn(form))] as const] : []),
		...hostersIn(form),
		// Each of these choices says "I accept that".
		['accept', ['firewall', 'uplinks', 'power'].filter(name => form.get(name) === 'one')],
		...(form.has('backup') ? [['backupEvery', '1d'] as const] : []),
		...['ports', 'rate'].map(name => [name, textIn(form, name)]).filter(([, text]) => text !== ''),
		...[...NUMBERS, ...NODE_SIZES]
			.filter(({name}) => textIn(form, name) !== '')
			.map(({name, unit}) => {
				const number = Number(form.get(name));
				return [name, unit === '' ? number : `${number}${unit}`] as const;
			}),
	] as (readonly [string, unknown])[]);

const SIZING_HINT =
	'Give the size of nodes that you own; others are sized for the guests with one node down. Everything can be changed afterwards.';

export function NewCluster({onClose}: DialogProps) {
	const [choices, setChoices] = useState<Partial<Answers>>({});
	const [refusal, setRefusal] = useState('');
	const kept = useKeptForm('new-cluster');
	const list = useGuestList();
	const {guestList} = list;
	// A refusal may have been that of an earlier list.
	useEffect(() => setRefusal(''), [list.refusal, guestList]);
	const create = async (form: FormData): Promise<void> => {
		const why =
			list.refusal ??
			findMistake(form) ??
			(await createCluster({...answersIn(form), ...(guestList && {guestList})}));
		if (why === null) {
			kept.forget();
			chooseGuestFile(null);
			onClose();
		} else {
			setRefusal(why);
		}
	};
	return (
		<Dialog title="New cluster" onClose={onClose}>
			<form
				ref={kept.ref}
				onInput={kept.save}
				onChange={({currentTarget, target}) => {
					if (target instanceof HTMLInputElement && target.name === 'network') {
						pickImplied(currentTarget);
					}
					const form = new FormData(currentTarget);
					setChoices({...choicesIn(form), nodes: Number(form.get('nodes'))});
					kept.save();
				}}
				onSubmit={event => {
					event.preventDefault();
					void create(new FormData(event.currentTarget));
				}}
			>
				<GuestListField {...list} />
				<Numbers hasList={guestList !== undefined} />
				<Hardware />
				<div class="columns">
					{MAIN_QUESTIONS.map(([name, question]) => (
						<fieldset key={name}>
							<legend>{question.text}</legend>
							{offeredChoices(question).map(([value, words], index) => (
								<label key={value} class="choice">
									<input type="radio" name={name} value={value} defaultChecked={index === 0} />
									{capital(words)}
								</label>
							))}
						</fieldset>
					))}
				</div>
				<div class="parts">
					{choices.where === 'rented' && <Hosters nodes={choices.nodes} />}
					<Places choices={choices} />
					<Parts choices={choices} />
				</div>
				<label class="choice">
					<input type="checkbox" name="backup" />A backup server, with a backup every day
				</label>
				<div class="footer">
					<p class={refusal === '' ? 'hint' : 'fail'} role="status">
						<Prose text={refusal || SIZING_HINT} />
					</p>
					<button type="submit" class="primary">
						Create
					</button>
				</div>
			</form>
		</Dialog>
	);
}

/** A list replaces the number of guests and their memory. The other sizes are then for guests that it gives none for. */
function Numbers({hasList}: {readonly hasList: boolean}) {
	const asked = NUMBERS.filter(({name}) => !hasList || !['guests', 'guestMemory'].includes(name));
	return (
		<div class="numbers">
			{asked.map(({name, title, min, max, usual}) => (
				<label key={name}>
					{hasList && name !== 'nodes' ? UNLISTED[name] : title}
					<input name={name} type="number" min={min} max={max} defaultValue={usual} required />
				</label>
			))}
		</div>
	);
}

const UNLISTED: Readonly<Record<string, string>> = {
	guestCores: 'Cores, if not listed',
	guestDisk: 'Disk in GiB, if not listed',
};

const HOSTER_FIELDS = [
	['hoster', 'Who hosts the first node?', 'such as Hetzner, OVHcloud or any other'],
	['hoster2', 'Who hosts the second node?', 'the hoster of the first'],
	['hoster3', 'Who hosts the other nodes?', 'the hoster of the second'],
] as const;

function Hosters({nodes}: {readonly nodes: number | undefined}) {
	return (
		<>
			{HOSTER_FIELDS.slice(0, nodes).map(([name, question, placeholder]) => (
				<label key={name}>
					{question}
					<input
						name={name}
						list="hosters"
						placeholder={placeholder}
						maxLength={40}
						spellcheck={false}
					/>
				</label>
			))}
			<datalist id="hosters">
				{Object.entries(PART_QUESTIONS.hoster.choices).map(([value, words]) => (
					<option key={value} value={value} label={words} />
				))}
			</datalist>
		</>
	);
}

function Places({choices}: {readonly choices: Partial<Answers>}) {
	if (choices.where === 'rooms') {
		return (
			<label>
				How long are the cables between the rooms?
				<input name="places" placeholder="such as 300 m" maxLength={100} spellcheck={false} />
			</label>
		);
	}
	return placeQuestionsFor(choices).map(question => (
		<label key={question} title={capital(PLACE_FORMS)}>
			{question}
			<input
				name="places"
				placeholder="such as Munich, fsn1 or 15 km"
				maxLength={100}
				spellcheck={false}
			/>
		</label>
	));
}

/** The questions that depend on other answers. An empty value leaves one unanswered. */
function Parts({choices}: {readonly choices: Partial<Answers>}) {
	const isRented = choices.where === 'rented';
	const vpn = {
		...VPN_QUESTION,
		choices: {
			'': isRented ? 'none, or WireGuard between several hosters' : 'none',
			...VPN_QUESTION.choices,
		},
	};
	const {hoster: _hoster, ...others} = PART_QUESTIONS;
	return Object.entries({...(mayHaveTunnel(choices) && {vpn}), ...others})
		.filter(([name]) => isAsked(name, choices))
		.map(([name, question]) => (
			<label key={name}>
				{question.text}
				<select name={name}>
					{Object.entries<string>(question.choices).map(([value, words]) => (
						<option key={value} value={value}>
							{capital(words)}
						</option>
					))}
				</select>
			</label>
		));
}

function Hardware() {
	return (
		<div class="numbers">
			<label title={capital(PORT_FORMS)}>
				Ports of a node
				<input name="ports" placeholder="2, or 2x1G+2x10G" spellcheck={false} />
			</label>
			<label>
				Network speed
				<select name="rate">
					<option value="">Not known yet</option>
					{RATES.map(rate => (
						<option key={rate} value={rate}>
							{rate.replace('Gbit', ' Gbit/s')}
						</option>
					))}
				</select>
			</label>
			{NODE_SIZES.map(({name, title, max}) => (
				<label key={name}>
					{title}
					<input name={name} type="number" min={1} max={max} placeholder="as needed" />
				</label>
			))}
		</div>
	);
}
