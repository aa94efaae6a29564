/** Drafts a design from a few answers. Each assumption becomes a question beside the value that it concerns. */
import {mapValues} from 'es-toolkit/object';
import {counted} from '../../core/text.ts';
import type {DesignSpec} from '../design/design.types.ts';
import {shortenDesign} from '../edit/edit-design.ts';
import {createNotes, type Question} from './import-notes.ts';
import {byWeight, writeDesign} from './write.ts';
import {listAdditions} from './additions.ts';
import {type Answers, flagOf, type RiskName} from './answers.types.ts';
import {guestListQuestions, guestListText} from './guest-list.ts';
import {keptRulesText, leftOutRuleQuestions} from './guest-rules.ts';
import {withGuestSize} from './guest-size.ts';
import {draftGuests, nodeResources} from './draft-guests.ts';
import {isTunnelOnly, isUnmanaged, qdeviceHost, spansHosters} from './machines.ts';
import {findDraftObstacle} from './obstacle.ts';
import {portUsesText} from './port-plan.ts';
import {fastestPort} from './ports.ts';
import {rentedPortsText, rentedWiring} from './rented.ts';
import {draftRequirements} from './requirements.ts';
import {draftStorage} from './storage.ts';
import {type JobLimits, draftTraffic} from './traffic.ts';
import {nodeSizeQuestions, type Unanswered, unansweredIn} from './unanswered.ts';
import {ownWiring} from './wiring.ts';

export type Draft = {
	readonly text: string;
	/** The command line that gives the same answers. */
	readonly command: string;
	/** What was read from a list of guests, and what was left out. */
	readonly guests?: string;
	/** A sentence that names the ports of a node, with their speeds and uses. */
	readonly ports?: string;
	/** A sentence for each part that the design has although nobody asked for it. */
	readonly additions: readonly string[];
	/** The questions about what was assumed, the most important first. */
	readonly questions: readonly Question[];
	/** Those of the questions that an option of `init` answers. */
	readonly unanswered: readonly Unanswered[];
	/** The risks that the answer `accept` could settle. The design offers their lines as comments. */
	readonly openRisks: readonly RiskName[];
	/** The reason why these answers cannot give a ready design, or `null` if none is known. */
	readonly obstacle: string | null;
	/** The same reason without the flags that would avoid it. */
	readonly obstacleCause?: string | null;
};

/** What only the compiled network of a draft shows. */
export type DraftSettings = {
	readonly jobLimits?: JobLimits;
	/** Whether idle round trips between the nodes may reach 2 ms. */
	readonly mayMissTwoMs?: boolean;
	/** The most memory that the guests of a list take on one node. */
	readonly busiestNodeGib?: number | undefined;
};

type DraftOptions = DraftSettings & {
	/** Whether the design has no ready verdict until its nodes have places. */
	readonly awaitsPlaces?: boolean;
};

/** Drafts the design. `command` is the command line that would make the same draft again. */
export function draftDesign(
	given: Answers,
	command: string,
	{awaitsPlaces = false, jobLimits = {}, mayMissTwoMs = false, busiestNodeGib}: DraftOptions = {},
): Draft {
	const stated = {...withDerived(given), busiestNodeGib};
	const answers = withGuestSize(stated);
	const notes = createNotes();
	const isRented = answers.where === 'rented';
	const wiringOf = isRented ? rentedWiring : ownWiring;
	const {links, routed, forStorage, forArbitersStorage, access, ...hardware} = wiringOf(
		answers,
		notes,
	);
	const storage = draftStorage(answers, {forStorage, forArbitersStorage}, notes);
	const traffic = withMigrationNetwork(
		draftTraffic(answers, jobLimits, notes),
		answers,
		forStorage[0],
	);
	const host = qdeviceHost(answers);
	const services = draftGuests(answers, {disk: storage.disk, access, taken: partNames(hardware)});
	notes.questions.push(
		...guestListQuestions(answers),
		...leftOutRuleQuestions(answers),
		...nodeSizeQuestions(answers),
	);
	const {requirements, openRisks, offer} = draftRequirements(answers, hardware, mayMissTwoMs);
	const unanswered = byWeight(unansweredIn(stated, awaitsPlaces));
	const questions = byWeight([...unanswered, ...notes.questions]);
	const spec: DesignSpec = {
		schemaVersion: 2,
		name: 'cluster',
		title: answers.title ?? titleOf(answers),
		...recordOf(questions),
		...hardware,
		// A server without a role is a node.
		servers: mapValues(hardware.servers, server =>
			server.role === undefined ? nodeOf(server, answers) : server,
		),
		stack: {
			preset: 'proxmox-ve-9',
			...routed,
			corosync: corosyncOf(links, host),
			...storage.stack,
		},
		services,
		traffic,
		...edgePortsOf(hardware),
		// The offer is appended to the text, so this section comes last.
		requirements,
	};
	const written = Object.fromEntries(
		Object.entries(spec).filter(([, part]) => !isEmpty(part)),
	) as DesignSpec;
	const comments = byWeight([...unanswered.map(withOption), ...notes.questions]);
	const text = writeDesign(written, {...notes, questions: comments}, headOf(command, spec));
	return {
		text: shortenDesign(text) + offer.map(line => `${line}\n`).join(''),
		command,
		...guestsText(answers, services),
		ports: `Ports of each node: ${isRented ? rentedPortsText(answers) : portUsesText(answers)}.`,
		additions: listAdditions(answers, hardware),
		questions,
		unanswered,
		openRisks,
		...findDraftObstacle(answers),
	};
}

/** Adds the answers that follow from others. */
function withDerived(given: Answers): Answers {
	const {guestList, rate = fastestPort(given)} = given;
	return {
		...given,
		...(rate !== undefined && {rate}),
		...(guestList && {guests: guestList.guests.length}),
	};
}

/** A fault's target is a bare name, so a guest must not have that of another part. */
const partNames = (hardware: Partial<DesignSpec>): readonly string[] => [
	...Object.values(hardware).flatMap(section => Object.keys(section ?? {})),
	...Object.values(hardware.arrays ?? {}).flatMap(({controllers}) => Object.keys(controllers)),
];

function guestsText(
	answers: Answers,
	services: NonNullable<DesignSpec['services']>,
): Pick<Draft, 'guests'> {
	const {length} = Object.values(services).filter(({title}) => title !== undefined);
	const renamed =
		length === 0 ? [] : [`${counted(length, 'name')} had to change; \`title\` keeps the original.`];
	const {guestList} = answers;
	return guestList
		? {guests: [guestListText(guestList), ...keptRulesText(answers), ...renamed].join(' ')}
		: {};
}

/** The runbook makes the nodes' ports on a switch with RSTP edge ports. */
const edgePortsOf = ({switches = {}}: Pick<DesignSpec, 'switches'>): Pick<DesignSpec, 'times'> =>
	Object.values(switches).some(({spanningTree}) => spanningTree === 'rstp')
		? {times: {edgePort: '0s'}}
		: {};

/** Puts migration, and replication with it, on `over` where the address of a node's name is public, or is slow beside a mesh. */
function withMigrationNetwork(
	traffic: DesignSpec['traffic'],
	answers: Answers,
	over: string,
): DesignSpec['traffic'] {
	const isNeeded =
		answers.where === 'rented' || isTunnelOnly(answers) || answers.network === 'mesh';
	return isNeeded ? {...traffic, migration: {over, ...traffic?.migration}} : traffic;
}

function corosyncOf(
	links: readonly string[],
	host: string | null,
): DesignSpec['stack']['corosync'] {
	return {
		links: links.map(over => ({over})),
		...(host !== null && {quorum: {device: {net: {host}}}}),
	};
}

type ServerSpec = DesignSpec['servers'][string];

/** Adds a node's resources. An unmanaged switch has no VLANs to keep the node's subnets apart, so there each NIC answers ARP only for its own. */
function nodeOf(server: ServerSpec, answers: Answers): ServerSpec {
	const subnets = Object.values(server.interfaces).filter(({address}) => address !== undefined);
	return {
		resources: nodeResources(answers),
		...(isUnmanaged(answers) && subnets.length > 1 && {strictArp: true}),
		...server,
	};
}

const headOf = (command: string, spec: DesignSpec): readonly string[] => [
	`Made by \`${command}\`. Change what is different; \`ringproof check\` says at once what it means.`,
	'Reports repeat what `assumptions` and `unconfirmed` list. An entry ends once the design says otherwise; delete it if it is right.',
	'NICs are called eth0, eth1 and so on. Real names differ; the first step of the exported runbook maps them.',
	...(hasBond(spec) ? ['Where a server has two cards, give each bond a port on both.'] : []),
	'',
];

const hasBond = ({servers}: DesignSpec): boolean =>
	Object.values(servers).some(({interfaces}) =>
		Object.values(interfaces).some(({kind}) => kind === 'bond'),
	);

const withOption = (question: Unanswered): Question => ({
	...question,
	text: `${question.text} \`init ${flagOf(question.answer)}\` sets it.`,
});

/** Records the guesses in the design, so that every report shows them until the owner confirms or deletes them. */
function recordOf(questions: readonly Question[]): Pick<DesignSpec, 'assumptions' | 'unconfirmed'> {
	const isJudged = ({assumption, holdsVerdict}: Question): boolean =>
		assumption !== undefined || holdsVerdict === true;
	return {
		assumptions: questions.filter(question => !isJudged(question)).map(({text}) => text),
		unconfirmed: questions.filter(isJudged).map(({assumption, text}) => ({
			kind: 'guessed' as const,
			...(assumption !== undefined && {assumption}),
			text,
		})),
	};
}

const isEmpty = (part: unknown): boolean =>
	part instanceof Object && Object.keys(part).length === 0;

const PLACES = {
	room: 'in one room',
	rooms: 'in two rooms',
	sites: 'at two sites',
	rented: 'at a hosting company',
} as const;

const titleOf = (answers: Answers): string =>
	`${answers.nodes} nodes ${spansHosters(answers) ? 'at several hosters' : PLACES[answers.where]}`;
