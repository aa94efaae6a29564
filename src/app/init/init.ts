/** Drafts a first design from a few answers. Missing answers take their defaults. */
import * as z from 'zod';
import {usage} from '../../core/errors.ts';
import {counted} from '../../core/text.ts';
import {parseSizeBytes} from '../../core/units.ts';
import {
	type Answers,
	flagOf,
	GUESTS_MAX,
	isBackupInterval,
	isLimit,
	isNetworkRate,
	isTitle,
	NODES,
	PART_CONDITIONS,
	PART_QUESTIONS,
	QUESTIONS,
	RISKS,
	TITLE_RULE,
	VPN_QUESTION,
	YES_OR_NO,
} from '../../model/draft/answers.types.ts';
import {lengthBetweenRooms, sitePlaces} from '../../model/draft/distance.ts';
import {type Draft, draftDesign} from '../../model/draft/draft.ts';
import {hosterOf} from '../../model/draft/hosters.ts';
import {isHosterName, needsTunnel} from '../../model/draft/machines.ts';
import {impliedBy, meshPortsMin} from '../../model/draft/mesh.ts';
import {networkMisfit} from '../../model/draft/misfits.ts';
import {bpsOf, fastestPort, PORT_FORMS, readPorts} from '../../model/draft/ports.ts';
import {DEFAULT_TUNNEL} from '../../model/draft/tunnel.ts';
import {distanceKmOf, DISTANCES_MAX} from '../../model/network/places/distances.ts';
import {readPlace} from '../../model/network/places/read-place.ts';
import {readArguments} from '../arguments.ts';
import {shellLine} from '../shell-line.ts';
import {fittedDraft} from './fitted-draft.ts';

const DEFAULTS: Answers = {
	nodes: NODES.usual,
	where: 'room',
	network: 'single',
	storage: 'local',
	purpose: 'home',
};

const size = z
	.string()
	.refine(text => (parseSizeBytes(text) ?? 0) > 0, 'expected a size such as 8GiB');

const choices = Object.entries({...QUESTIONS, ...PART_QUESTIONS, vpn: VPN_QUESTION}).map(
	([name, question]) => [name, z.enum(Object.keys(question.choices))] as const,
);

const hoster = z.string().refine(isHosterName, 'expected a hoster’s name, such as hetzner');

const listedGuest = z.object({
	name: z.string().min(1),
	memoryMib: z.int().min(1),
	cpuCores: z.int().min(1).optional(),
	diskMib: z.int().min(1).optional(),
	highlyAvailable: z.boolean().optional(),
});

const guestList = z.object({
	file: z.string(),
	clusters: z.array(z.string()).optional(),
	guests: z.array(listedGuest).min(1).max(GUESTS_MAX),
	rules: z
		.array(z.object({name: z.string(), keepsApart: z.boolean(), guests: z.array(z.int().min(0))}))
		.optional(),
});

const answersSchema = z
	.strictObject({
		nodes: z.int().min(NODES.min).max(NODES.max),
		...Object.fromEntries(choices),
		hoster: z.union([hoster, z.array(hoster).min(1)], {
			error: 'expected a hoster’s name such as hetzner, or a list of them',
		}),
		title: z.string().refine(isTitle, `expected ${TITLE_RULE}`),
		places: z.array(z.string().refine(isTitle, `expected ${TITLE_RULE}`)),
		guests: z.int().min(1).max(GUESTS_MAX),
		guestList,
		thirdMachine: z.enum(YES_OR_NO),
		accept: z.array(z.enum(Object.keys(RISKS))),
		guestCores: z.int().min(1),
		guestMemory: size,
		guestDisk: size,
		ports: z
			.union([z.number(), z.string()])
			.refine(ports => readPorts(ports) !== null, `expected ${PORT_FORMS}`),
		rate: z.string().refine(isNetworkRate, 'expected a speed from 100Mbit, such as 10Gbit'),
		nodeCores: z.int().min(1).max(4096),
		nodeMemory: size,
		nodeDisk: size,
		backupEvery: z.string().refine(isBackupInterval, 'expected a duration from 1min, such as 1d'),
		migrationLimit: z.string().refine(isLimit, 'expected a rate such as 500Mbit'),
	})
	.partial();

/** @throws RingproofError (64) for an answer that is not among the choices */
export function init(given: Partial<Answers> = {}): Draft {
	return draftFrom(given, false);
}

/** Checks the answers, and drafts the design. With `awaitsPlaces`, a design whose rented nodes have no places cannot get a ready verdict. */
export function draftFrom(given: Partial<Answers>, awaitsPlaces: boolean): Draft {
	readArguments('init', {answers: answersSchema}, [given]);
	const stated = Object.entries<unknown>(given).filter(([, value]) => value !== undefined);
	const answers: Answers = {
		...DEFAULTS,
		...impliedBy(given),
		...(needsTunnel(given) && {vpn: DEFAULT_TUNNEL}),
		...Object.fromEntries(stated),
	};
	const misfit = networkMisfit(answers);
	if (misfit !== undefined) {
		throw usage('usage', misfit.message, misfit.remedy);
	}
	for (const [name, {text, holds}] of Object.entries(PART_CONDITIONS)) {
		if (name in answers && !holds(answers)) {
			throw usage(
				'usage',
				`\`${flagOf(name)}\` takes ${text}.`,
				'Leave it out, or change that answer.',
			);
		}
	}
	checkPlaces(answers);
	const mistake = portsMistake(answers);
	if (mistake !== null) {
		throw usage('usage', ...mistake);
	}
	const {file = [], clusters = []} = answers.guestList ?? {};
	const flags = Object.entries({...answers, guestList: file, cluster: clusters}).flatMap(
		([name, value]) => flagWords(name, [value].flat().map(String)),
	);
	const command = shellLine(['ringproof', 'init', ...flags]);
	// Nodes in several data centres may be any distance apart.
	const isDistanceOpen = awaitsPlaces && answers.places === undefined;
	return fittedDraft(answers, settings =>
		draftDesign(answers, command, {
			awaitsPlaces,
			...settings,
			...(isDistanceOpen && {mayMissTwoMs: true}),
		}),
	);
}

/** `--places` is repeated for each value, so that a southern latitude is not taken for a flag. */
const flagWords = (name: string, values: readonly string[]): readonly string[] =>
	values.flatMap(value => [flagOf(name), value]);

/** Returns why the ports do not fit the other answers and what to do, or `null` if they fit. */
export function portsMistake(given: Partial<Answers>): readonly [string, string] | null {
	const answers = {...DEFAULTS, ...given};
	const {count} = readPorts(answers.ports) ?? {};
	const fastest = fastestPort(answers);
	if (fastest !== undefined && bpsOf(answers.rate ?? fastest) !== bpsOf(fastest)) {
		return [
			`The fastest port has ${fastest}, which is not the network’s speed.`,
			'Give only one of the two.',
		];
	}
	if (count === undefined) {
		return null;
	}
	if (answers.where !== 'rented') {
		return tooFewPorts(count, answers);
	}
	const delivered = hosterOf(answers).sharesNic ? 1 : 2;
	return count === delivered
		? null
		: [
				`At this hoster, a draft has ${counted(delivered, 'port')} in each node.`,
				'Give that number or another hoster, and add further ports in the file.',
			];
}

function tooFewPorts(count: number, answers: Answers): readonly [string, string] | null {
	if (answers.network === 'mesh' && count < meshPortsMin(answers)) {
		return [
			`This mesh needs ${meshPortsMin(answers)} ports in each node: one for each other node, and one for each switch.`,
			'Give more ports, or take another network.',
		];
	}
	return count === 1 && answers.network !== 'single'
		? [
				'Two switches need at least two ports in each node.',
				'Give more ports, or take one network.',
			]
		: null;
}

function checkPlaces(answers: Answers): void {
	const {where, nodes} = answers;
	const isGiven = (answers.places ?? []).length > 0;
	if (where === 'rooms' && isGiven && lengthBetweenRooms(answers) === undefined) {
		throw usage(
			'usage',
			'With `--where rooms`, `--places` takes the length of the cables between them.',
			'Give one such as 300m, or take `--where sites` for towns.',
		);
	}
	const places = sitePlaces(answers);
	const placesMax = {room: 0, rooms: 0, sites: 2, rented: nodes}[where];
	if (places.length > placesMax) {
		throw usage(
			'usage',
			'`--places` takes one place for each site with `--where sites`, one for each node with `--where rented`, or a length with `--where rooms`.',
			'Put a place of several words in quotes, or change that answer.',
		);
	}
	const named = [...new Set(places)].filter(place => place !== null);
	const towns = named.filter(place => distanceKmOf(place) === null);
	if (named.length - towns.length > DISTANCES_MAX) {
		throw usage(
			'usage',
			'Three distances do not say where the nodes are.',
			'Give towns or coordinates.',
		);
	}
	for (const reading of towns.map(readPlace)) {
		if ('mistake' in reading) {
			const {code, message, remedy} = reading.mistake;
			throw usage(code, message, remedy);
		}
	}
}
