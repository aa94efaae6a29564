/**
 * Every form in which the answers and the cells of the first screen say something. A form takes typed facts, and nothing edits or extends its text.
 * `reports/forms.txt` has each with an example.
 */
import {uniq} from 'es-toolkit/array';
import {formatRoundTrips} from '../../core/quantity-text.ts';
import {capital, counted, joined, oneOrMany} from '../../core/text.ts';
import {formatDurationMs} from '../../core/units.ts';
import {
	CAUSES,
	PLAIN_EFFECTS,
	QUORUM_STATES,
	type Reason,
	REASONS,
	type Remark,
	REMARKS,
	type ShownCause,
	SILENT_WAYS,
	type Traffic,
	TRAFFIC,
	WARNINGS,
} from './form-values.ts';
import {
	type Count,
	describeDataLost,
	describeGuests,
	describeHitGuests,
	nameGuests,
	describeGuestsInFull,
} from './guest-names.ts';
import {describePause, interruptionText, interruptionTime, roughTime} from './interruption.ts';
import type {Interruption} from '../fates.ts';

/** A text that a form has written. Joining it with another gives a plain string, which no answer or cell takes. */
export type FormText = string & {readonly isFormText: true};

const form = <Facts>(write: (facts: Facts) => string) => write as (facts: Facts) => FormText;

type Range = {readonly lowMs: number; readonly highMs: number | null};

/** What kind of figure a round trip is. Only a ping is a measurement. */
export type Basis = 'estimated' | 'stated' | 'pinged' | 'partly stated' | 'partly pinged';

type Figure = Range & {readonly basis: Basis};

/** The idle round trip, and the slower one that decides the answer. */
type Figures = {readonly idle: Figure; readonly slower: Figure};

type Load = {
	readonly traffic: Traffic;
	readonly link: 'the link' | 'the spare link';
	readonly isAfterFailure: boolean;
	readonly peaksAfterFailure?: boolean | undefined;
};

type Pair = {readonly from: string; readonly to: string};

type Group = {
	readonly count: Count;
	readonly causes?: readonly ShownCause[] | undefined;
	readonly dependsOnChance?: boolean | undefined;
};

/** The failures that decide an answer. A cold start is no failure of a part, and has its own title. */
export type Culprit = {readonly name: string; readonly isColdStart: boolean};

type LimitOwner = 'Your limit is' | 'The limit is' | 'The storage’s limit is' | 'Proxmox VE allows';

type Survives = `${'it' | 'quorum'} holds` | `${'they' | 'guests'} keep running or restart`;

type Scope = {readonly isOutright: boolean};

/** `parts` counts those whose failure was judged. */
type Judged = Scope & {readonly parts: number};

const range = ({lowMs, highMs}: Range): string => formatRoundTrips(lowMs, highMs);

const upTo = (figure: Range): string =>
	figure.highMs === null ? range(figure) : `up to ${formatRoundTrips(figure.highMs)}`;

/** The basis stands once if both figures have the same. */
const besideIdle = ({idle, slower}: Figures, text: string): string =>
	`${range(idle)} idle${idle.basis === slower.basis ? '' : ` (${idle.basis})`}, ${text} (${slower.basis})`;

/** It is set where traffic can take a spare link beyond the figure. */
type MainLink = {readonly isOfMainLink?: boolean};

const onLink = ({isOfMainLink}: MainLink): string =>
	isOfMainLink === true ? ' on the main link' : '';

const ifFills = ({traffic, link, isAfterFailure, peaksAfterFailure}: Load): string =>
	`if ${TRAFFIC[traffic]} ${link}${isAfterFailure ? ' after a failure' : ''}${peaksAfterFailure === true ? ' after a failure, less without one' : ''}`;

const between = ({from, to}: Pair): string => `between ${from} and ${to}`;

const ifFails = ({name, isColdStart}: Culprit): string =>
	isColdStart ? `in a ${name}` : `if ${name} fails`;

const withLinksDown = (isOutright: boolean): string => (isOutright ? ' with its links down' : '');

const ifAnyFails = ({parts, isOutright}: Judged): string =>
	`if ${parts === 1 ? 'its only part' : `any one of ${parts} parts`} fails${withLinksDown(isOutright)}`;

function because(causes: readonly ShownCause[] = []): string {
	const texts = uniq(causes.map(cause => CAUSES[cause]));
	return texts.length === 0 ? '' : ` (${joined(texts, 'or')})`;
}

/** A count says of how many guests it is a part. */
const ofTotal = (count: Count): string =>
	nameGuests(count) !== null || [0, count.total].includes(count.most) ? '' : ` of ${count.total}`;

type Loss = keyof typeof LOSS_VERBS;

const LOSS_VERBS = {
	stop: ['stops', 'stop'],
	'stay down': ['stays down', 'stay down'],
	unreachable: ['is unreachable', 'are unreachable'],
} as const;

/** Such as `7 of 11 guests are unreachable`, where no column's title says that they are guests. */
export const describeLoss = ({count, outcome, causes}: Group & {outcome: Loss}): string =>
	`${describeGuestsInFull(count)} ${LOSS_VERBS[outcome][count.most === 1 ? 0 : 1]}${because(causes)}`;

const group = (verbs: readonly [single: string, plural: string, uncertain: string]) =>
	form(({count, causes, dependsOnChance}: Group) => {
		const verb = dependsOnChance === true ? verbs[2] : oneOrMany(count.most, verbs[0], verbs[1]);
		return `${describeHitGuests(count)} ${verb}${because(causes)}${describeDataLost({}, count.members)}`;
	});

export const FORMS = {
	// The latency answer
	idleAndWorst: form((figures: Figures & MainLink) =>
		besideIdle(
			figures,
			`at most ${formatRoundTrips(figures.slower.highMs ?? Infinity)}${onLink(figures)}`,
		),
	),
	underLoad: form((facts: Figures & Load) =>
		besideIdle(facts, `${upTo(facts.slower)} ${ifFills(facts)}`),
	),
	afterFailure: form((facts: Figures & {part: string}) =>
		besideIdle(facts, `${range(facts.slower)} if ${facts.part} fails`),
	),
	onSpareLink: form((figures: Figures) =>
		besideIdle(figures, `${range(figures.slower)} on the spare link`),
	),
	idleAlone: form(
		(idle: Figure & MainLink & {when: 'idle' | 'idle or under load'}) =>
			`${range(idle)} ${idle.when}${onLink(idle)} (${idle.basis})`,
	),
	idleOfPair: form((idle: Figure & Pair) => `${range(idle)} idle ${between(idle)} (${idle.basis})`),
	slowReplies: form(
		(idle: Figure & Pair & {usualMs: number}) =>
			`usually ${formatRoundTrips(idle.usualMs)} ${between(idle)}, but slow replies take ${range(idle)} (${idle.basis})`,
	),

	// The other answers
	anyPart: form(ifAnyFails),
	anyKind: form(
		({
			survives,
			kinds,
			isOutright,
		}: Scope & {
			survives: Survives;
			kinds: readonly string[];
		}) => `${survives} if any ${joined(kinds, 'or')} fails${withLinksDown(isOutright)}`,
	),
	culprit: form(ifFails),
	guestsLost: form(
		({count, causes, culprit}: Group & {culprit: Culprit}) =>
			`${describeGuests(count)}${ofTotal(count)}${because(causes)}, ${ifFails(culprit)}`,
	),
	restartWithPart: form(
		(restart: Interruption & Scope & {culprit: Culprit; bootFollows: boolean}) =>
			`${interruptionTime(restart)}${restart.bootFollows ? ' plus boot' : ''} ` +
			`${ifFails(restart.culprit)}${withLinksDown(restart.isOutright)}${describeDataLost(restart)}`,
	),
	worstPause: form(
		(pause: Interruption & Scope) =>
			`${interruptionTime(pause)} in the worst single failure${pause.isOutright ? ' that takes links down' : ''}`,
	),
	fullLink: form(
		({traffic}: {traffic: Traffic}) => `nodes can be reset when ${TRAFFIC[traffic]} the link`,
	),
	reason: form((reason: Reason) => REASONS[reason]),
	unsettled: form(({question}: {question: string}) => `nothing shows ${question}`),
	/** The words of a check, which are listed with it, or those that a result has stored. */
	quoted: form(({text}: {text: string}) => text),

	// The sentences that may follow an answer
	remark: form((remark: Remark) => REMARKS[remark]),
	limit: form(
		({whose, limitMs}: {whose: LimitOwner; limitMs: number}) =>
			`${whose} ${formatRoundTrips(limitMs)}.`,
	),
	toleratedLimit: form(
		({limitMs, toleratedMs}: {limitMs: number; toleratedMs: number}) =>
			`Proxmox VE asks for ${formatRoundTrips(limitMs)}, and tolerates about ${formatRoundTrips(toleratedMs)} in a cluster this small.`,
	),
	typically: form(
		(facts: {typicalMs: number; limitMs: number; stays: 'within' | 'but it may exceed'}) =>
			`Typically ${formatRoundTrips(facts.typicalMs)}, ${facts.stays} the limit of ${formatRoundTrips(facts.limitMs)}.`,
	),
	slowestPart: form(({part}: {part: string}) => `Most of that comes from ${part}.`),
	openParts: form(
		({parts}: {parts: readonly string[]}) =>
			`It depends on ${joined(parts)}, which a ping would settle.`,
	),
	unstated: form(({what}: {what: string}) => `The design does not state ${what}.`),
	otherPairs: form((others: Range) => `Other pairs may take ${upTo(others)}.`),
	otherLoad: form(
		(load: Range & {which: 'Other' | 'Unplanned'}) =>
			`${load.which} traffic can raise that to ${load.highMs === null ? range(load) : formatRoundTrips(load.highMs)}.`,
	),
	slowerIf: form(
		(slower: Range & (Load | {part: string}) & {isOnlyEstimate: boolean}) =>
			`${capital(upTo(slower))} ${'part' in slower ? `if ${slower.part} fails` : ifFills(slower)}${slower.isOnlyEstimate ? ' (estimated)' : ''}.`,
	),
	spareLink: form((spare: Range) => `The spare link takes ${range(spare)}.`),
	missedPair: form((pair: Pair) => `You have no ping ${between(pair)}.`),
	warning: form(({text}: {text: string}) => `${capital(text)}.`),
	othersRestart: form(
		({culprit, ...restart}: Interruption & {culprit?: Culprit}) =>
			`${culprit === undefined ? 'Those with HA' : `${capital(ifFails(culprit))}, they`} ${interruptionText(restart)}${describeDataLost(restart)}.`,
	),
	alsoLost: form(
		({lost, culprit}: {lost: string; culprit: Culprit | null}) =>
			`${culprit === null ? 'Also' : capital(ifFails(culprit))}, ${lost}.`,
	),
	moreFailures: form(
		({count}: {count: number}) =>
			`${counted(count, 'other failure')} also ${oneOrMany(count, 'stops or cuts', 'stop or cut')} off guests.`,
	),

	// The cells of the table
	silentPart: form(
		({part, way}: {part: string; way: keyof typeof SILENT_WAYS}) => `${part} ${SILENT_WAYS[way]}`,
	),
	quorum: form((state: keyof typeof QUORUM_STATES) => QUORUM_STATES[state]),
	nodesDropOut: form(
		({nodes, dependsOnChance}: {nodes: number; dependsOnChance: boolean}) =>
			`${oneOrMany(nodes, 'a node', `${nodes} nodes`)} ${dependsOnChance ? 'may drop' : oneOrMany(nodes, 'drops', 'drop')} out`,
	),
	withCauses: form(
		({what, causes}: Pick<Group, 'causes'> & {what: 'data at risk' | 'stops'}) =>
			`${what}${because(causes)}`,
	),
	stop: group([...LOSS_VERBS.stop, 'may stop']),
	stayDown: group([...LOSS_VERBS['stay down'], 'may stay down']),
	unreachable: group([...LOSS_VERBS.unreachable, 'may be unreachable']),
	interrupted: form(({count, causes, dependsOnChance, ...facts}: Group & Interruption) => {
		const verb =
			dependsOnChance === true
				? `may ${interruptionText(facts, 0)}`
				: interruptionText(facts, count.most);
		return `${describeHitGuests(count)} ${verb}${because(causes)}${describeDataLost(facts, count.members)}`;
	}),
	othersPause: form(
		(pause: Interruption) =>
			`others ${describePause(pause.states)} ${pause.isUntimed ? 'for an unknown time' : interruptionTime(pause, 'for up to')}`,
	),
	briefly: form(({verb, lastsMs}: {verb: string; lastsMs: number | null}) =>
		lastsMs === null ? 'may pause for an unknown time' : `${verb} for up to ${roughTime(lastsMs)}`,
	),
	effect: form((effect: keyof typeof PLAIN_EFFECTS) => PLAIN_EFFECTS[effect]),

	// What checks add to a cell
	cellWarning: form((warning: keyof typeof WARNINGS) => WARNINGS[warning]),
	atRiskFor: form(
		({ms, isSilent}: {ms: number; isSilent: boolean}) =>
			`at risk for ${formatDurationMs(ms)}${isSilent ? ' if it fails with its link up' : ''}`,
	),
	recoversIn: form(({ms}: {ms: number}) => `holds: ${formatDurationMs(ms)} to recover`),
	slowDetour: form(
		(detour: Range & {of: 'holds;' | 'storage'}) => `${detour.of} round trips ${range(detour)}`,
	),
	lossyDetour: form(
		({of, loss}: {of: 'holds;' | 'storage'; loss: string}) => `${of} packet loss ${loss}`,
	),
	twoHolders: form(({ms}: {ms: number}) => `may have two holders for ${formatDurationMs(ms)}`),
};
