/** The numbered questions of `init`, in their order. */
import {isDeepStrictEqual} from 'node:util';
import {portsMistake} from '../../app/init/init.ts';
import {
	canTie,
	GUESTS_MAX,
	isAsked,
	isNetworkRate,
	isTitle,
	NODES,
	PART_QUESTIONS,
	PLACE_FORMS,
	placeQuestionsFor,
	PURPOSE_QUESTIONS,
	QUESTIONS,
	THIRD_MACHINE_QUESTION,
	VPN_QUESTION,
} from '../../model/draft/answers.types.ts';
import {isHosterName, isTunnelOnly, spansHosters} from '../../model/draft/machines.ts';
import {MESH_NODES, meshPortsMin} from '../../model/draft/mesh.ts';
import {fastestPort, PORT_FORMS, readPorts} from '../../model/draft/ports.ts';
import {distanceKmOf} from '../../model/network/places/distances.ts';
import {readPlace} from '../../model/network/places/read-place.ts';
import {
	type Choice,
	choicesFor,
	mayFailChoices,
	type Replies,
	RESTART_CHOICES,
	withAnyTunnel,
} from './init-choices.ts';
import {listPrompt, readYesOrNo, type InitPrompt, type InitStep} from './init-prompts.ts';
import {spelledMemory, spelledRate} from './init-replies.ts';

/** Asks for the place of one site or rented node, unless an earlier reply was empty or a distance. */
const placeStep = (index: number): InitStep => ({
	isOpen(known) {
		const {where, isSpread, places, placeReplies = []} = known;
		return (
			(where === 'sites' || isSpread === true) &&
			places === undefined &&
			index < placeQuestionsFor(known).length &&
			placeReplies.every(reply => reply !== '' && distanceKmOf(reply) === null)
		);
	},
	prompt: known => ({
		text: `${placeQuestionsFor(known)[index] ?? ''} Give ${PLACE_FORMS}, or press Enter to leave it open.`,
		keepsCase: true,
		parse: reply =>
			placeMistake(reply) === null
				? {placeReplies: [...(known.placeReplies ?? []), reply]}
				: undefined,
		help: reply => placeMistake(reply) ?? '',
	}),
});

/** Returns what is wrong with a reply for a place, or `null`. */
function placeMistake(reply: string): string | null {
	if (!isTitle(reply)) {
		return reply === '' ? null : `Give ${PLACE_FORMS}.`;
	}
	const reading = distanceKmOf(reply) === null ? readPlace(reply) : null;
	if (reading === null || 'location' in reading) {
		return null;
	}
	const {message, remedy} = 'doubt' in reading ? reading.doubt : reading.mistake;
	return `${message} ${remedy}`;
}

const choiceStep = (name: 'where' | 'network' | 'storage'): InitStep => ({
	isOpen: known => known[name] === undefined,
	prompt(known, before) {
		const prompt = choicePrompt({...QUESTIONS[name], name}, choicesFor(name, known), before);
		return name === 'storage' ? withWordsOf(name, prompt) : prompt;
	},
});

export const STEPS: readonly InitStep[] = [
	{
		isOpen: ({nodes}) => nodes === undefined,
		prompt: ({network}, before) =>
			nodesPrompt(before.nodes ?? NODES.usual, network === 'mesh' ? MESH_NODES : NODES),
	},
	choiceStep('where'),
	{
		isOpen: ({wantsHosters, hoster}) => wantsHosters === true && hoster === undefined,
		prompt: hostersPrompt,
	},
	choiceStep('network'),
	{isOpen: ({wantsTunnel, vpn}) => wantsTunnel === true && vpn === undefined, prompt: vpnPrompt},
	choiceStep('storage'),
	{
		isOpen: ({purpose}) => purpose === undefined,
		prompt: (_, before) =>
			withWordsOf('purpose', choicePrompt(PURPOSE_QUESTIONS.restart, RESTART_CHOICES, before)),
	},
	{
		isOpen: ({purpose}) => purpose === undefined,
		prompt: (known, before) =>
			choicePrompt(PURPOSE_QUESTIONS.mayFail, mayFailChoices(known), before),
	},
	// A rented server has the ports that its hoster gives it.
	{isOpen: ({ports, where}) => ports === undefined && where !== 'rented', prompt: portsPrompt},
	{
		isOpen: known => known.rate === undefined && fastestPort(known) === undefined,
		prompt: ratePrompt,
	},
	{
		isOpen: known =>
			known.hoster === undefined && isAsked('hoster', known) && !isTunnelOnly(withAnyTunnel(known)),
		prompt: hosterPrompt,
	},
	...[0, 1, 2].map(placeStep),
	// Scripts reply to the questions in order. So add a question only where a newly added choice leads to it, which no existing script takes.
	{isOpen: ({guests, guestList}) => (guests ?? guestList) === undefined, prompt: guestsPrompt},
	{isOpen: ({nodeMemory}) => nodeMemory === undefined, prompt: memoryPrompt},
	{
		isOpen: known => known.thirdMachine === undefined && canTie(known),
		prompt: thirdMachinePrompt,
	},
];

function choicePrompt(
	{text: question, name}: {readonly text: string; readonly name?: keyof typeof QUESTIONS},
	choices: readonly Choice[],
	before: Replies,
): InitPrompt<Replies> {
	const chosen = choices.findIndex(({replies}) => isDeepStrictEqual(replies, before));
	return listPrompt(
		question,
		// The text of a choice may begin with yes or no.
		choices.map(({text, replies}) => ({
			text,
			word: name === undefined ? /^(yes|no)\b/.exec(text)?.[0] : replies[name],
			value: replies,
		})),
		Math.max(0, chosen),
	);
}

/** Also takes the words of a flag that the list does not offer. */
const withWordsOf = (
	name: 'storage' | 'purpose',
	prompt: InitPrompt<Replies>,
): InitPrompt<Replies> => ({
	...prompt,
	parse: reply =>
		prompt.parse(reply) ??
		(Object.hasOwn(QUESTIONS[name].choices, reply) ? {[name]: reply} : undefined),
});

const nodesPrompt = (
	usual: number,
	{min, max}: Readonly<Record<'min' | 'max', number>>,
): InitPrompt<Replies> => ({
	text: `How many nodes run guests? [${usual}]`,
	parse(reply) {
		const nodes = reply === '' ? usual : Number(/^\d+$/.exec(reply)?.[0]);
		return nodes >= min && nodes <= max ? {nodes} : undefined;
	},
	help: `Give a whole number from ${min} to ${max}.`,
});

const NOT_KNOWN = 'not known yet';

function portsPrompt(known: Replies, before: Replies): InitPrompt<Replies> {
	const fits = (ports: Replies['ports']): boolean =>
		ports !== undefined && readPorts(ports) !== null && portsMistake({...known, ports}) === null;
	const usual = fits(before.ports) ? before : {};
	return {
		text: `How many network ports does a node have? Add speeds if they differ, such as 2x1G+2x10G. [${usual.ports ?? NOT_KNOWN}]`,
		parse: reply => (reply === '' ? usual : fits(reply) ? {ports: reply} : undefined),
		help: [
			`Give ${PORT_FORMS}.`,
			...portsNeeded(known),
			...(known.rate === undefined ? [] : [`The fastest has ${known.rate}.`]),
		].join(' '),
	};
}

function portsNeeded(known: Replies): readonly string[] {
	if (known.network === 'mesh') {
		return [`This mesh needs at least ${meshPortsMin(known)}.`];
	}
	return known.network === 'single' ? [] : ['Two switches need at least two ports.'];
}

function ratedPorts(known: Replies): string {
	if (known.network === 'mesh') {
		return 'the direct cables';
	}
	const hasPrivateNetwork = known.where === 'rented' && !isTunnelOnly(known);
	return hasPrivateNetwork ? 'the ports to the private network' : 'the ports';
}

/** Enter leaves the question open, so that the design lists its layout as an assumption. */
function hosterPrompt(_: Replies, before: Replies): InitPrompt<Replies> {
	const prompt = wordPrompt('hoster', PART_QUESTIONS.hoster, before);
	const named = (hoster: string) => (isHosterName(hoster) ? {hoster} : undefined);
	return {
		text: `${prompt.text}\n  or type the name of another hoster`,
		parse: reply => (reply === '' ? before : (prompt.parse(reply) ?? named(reply))),
		help: 'Give one of the numbers, or a hoster’s name.',
	};
}

function hostersPrompt({nodes = NODES.usual}: Replies): InitPrompt<Replies> {
	return {
		text: 'Who hosts each node? Give a name for each, such as: hetzner hetzner ovh',
		parse(reply) {
			const hoster = reply.split(/[\s,]+/);
			return hoster.every(isHosterName) && hoster.length <= nodes && spansHosters({hoster})
				? {hoster, network: 'single', wantsTunnel: true}
				: undefined;
		},
		help: `Give up to ${nodes} names, not all the same.`,
	};
}

function vpnPrompt(_: Replies, before: Replies): InitPrompt<Replies> {
	return wordPrompt('vpn', VPN_QUESTION, before);
}

function wordPrompt(
	name: 'hoster' | 'vpn',
	{text, choices}: {readonly text: string; readonly choices: Readonly<Record<string, string>>},
	before: Replies,
): InitPrompt<Replies> {
	const entries = Object.entries(choices).map(([word, choice]) => ({
		text: choice,
		word,
		value: {[name]: word},
	}));
	const chosen = entries.findIndex(({word}) => word === before[name]);
	return listPrompt(text, entries, Math.max(0, chosen));
}

type OpenQuestion = {
	readonly text: string;
	/** Returns the answer that a reply stands for, if it is one. */
	readonly read: (reply: string) => string | number | null | undefined;
	readonly help: string;
};

/** A question that Enter leaves open, or as it was answered before a step back. */
function openPrompt(
	name: 'rate' | 'guests' | 'nodeMemory' | 'thirdMachine',
	before: Replies,
	{text, read, help}: OpenQuestion,
): InitPrompt<Replies> {
	return {
		text: `${text} [${before[name] ?? NOT_KNOWN}]`,
		parse(reply) {
			const answer = read(reply) ?? null;
			return reply === '' ? before : answer === null ? undefined : {[name]: answer};
		},
		help,
	};
}

function ratePrompt(known: Replies, before: Replies): InitPrompt<Replies> {
	return openPrompt('rate', before, {
		text: `How fast are ${ratedPorts(known)}, in Gbit/s?`,
		read(reply) {
			const rate = spelledRate(reply).replace(
				/([gm])bit(?:\/s)?$/,
				(_, prefix: string) => `${prefix.toUpperCase()}bit`,
			);
			return isNetworkRate(rate) ? rate : null;
		},
		help: 'Give a speed such as 1, 2.5 or 10.',
	});
}

function guestsPrompt(_: Replies, before: Replies): InitPrompt<Replies> {
	return openPrompt('guests', before, {
		text: 'How many guests (VMs and containers) are there?',
		read(reply) {
			const guests = Number(/^\d+$/.exec(reply)?.[0]);
			return guests >= 1 && guests <= GUESTS_MAX ? guests : null;
		},
		help: `Give a whole number from 1 to ${GUESTS_MAX}.`,
	});
}

function memoryPrompt(_: Replies, before: Replies): InitPrompt<Replies> {
	return openPrompt('nodeMemory', before, {
		text: 'How much memory does a node have, in GiB?',
		read: spelledMemory,
		help: 'Give a size such as 32, 256 or 1.5 TiB.',
	});
}

function thirdMachinePrompt(_: Replies, before: Replies): InitPrompt<Replies> {
	return openPrompt('thirdMachine', before, {
		text: `${THIRD_MACHINE_QUESTION} Give yes or no.`,
		read: readYesOrNo,
		help: 'Give yes or no.',
	});
}
