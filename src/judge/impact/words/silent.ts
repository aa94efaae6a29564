/** The words for what cables and switches cost if they fail with their links up. */
import {groupBy} from '../../../core/group-by.ts';
import {maxOf} from '../../../core/lists.ts';
import {capital, joined, oneOrMany} from '../../../core/text.ts';
import type {Row} from '../consequence.types.ts';
import {failuresText} from './failure-names.ts';
import {compareHarm} from '../silent/harm.ts';
import type {SilentCost, SilentRemedy} from '../silent/silent.types.ts';
import {countGuests} from './amounts.ts';
import {interruptionText} from './interruption.ts';

type SilentRow = Row & {readonly silent: SilentCost};

/** Failures of one way that cost the same, apart from their counts. The worst comes first. */
export type SilentGroup = readonly [SilentRow, ...SilentRow[]];

type Topic = SilentCost['worseFor'][number];

const WAYS: Readonly<Record<SilentCost['way'], string>> = {
	'silent-cable': 'fails but keeps its link',
	'one-way-cable': 'fails one way but keeps its link',
	'hung-switch': 'hangs with its links up',
};

/** Groups the rows whose silent failure is worse for one of these topics, or for any if none are given. The worst group comes first. */
export function groupSilentRows(
	rows: readonly Row[],
	topics?: readonly Topic[],
): readonly SilentGroup[] {
	const chosen = rows
		.filter(
			(row): row is SilentRow =>
				row.silent?.worseFor.some(topic => topics?.includes(topic) !== false) === true,
		)
		.sort((a, b) => compareHarm(a.silent, b.silent));
	return [...groupBy(chosen, ({silent}) => keyOf(silent)).values()];
}

/**
 * Returns a key that is equal for the costs of one group. Costs that are worse only by a pause are told apart just by cable or switch. A run tries
 * one cable of many, and its pause must share a group with the forecast ones, or only that cable would be named.
 */
function keyOf({
	way,
	quorum,
	guests,
	pause,
	worseFor,
	stopsStorage,
	dependsOnChance,
}: SilentCost): string {
	const losses = Object.values(guests).map(count => count > 0);
	const manner = worseFor.every(topic => topic === 'pause')
		? [way === 'hung-switch']
		: [way, dependsOnChance];
	return [...manner, quorum, pause !== undefined, stopsStorage, ...losses].join();
}

function describeWay(group: SilentGroup): string {
	const [{silent: worst}] = group;
	return WAYS[group.every(({silent}) => silent.way === worst.way) ? worst.way : 'silent-cable'];
}

/** Returns `switch1 hangs`. Several cables have no names here, which would mean little. */
export function describeSilentCause(group: SilentGroup, all: readonly Row[]): string {
	const [{silent}] = group;
	const isNamed = group.length === 1 || (silent.way === 'hung-switch' && group.length === 2);
	if (silent.way === 'hung-switch') {
		return `${isNamed ? failuresText(group, all) : 'a switch'} hangs`;
	}
	return `${isNamed ? failuresText(group, all) : 'a cable'} ${describeWay(group)}`;
}

/** Returns `if switch1 hangs with its links up`. It is for a sentence, which has room to say what a hang is. */
export const explainSilentCause = (group: SilentGroup, all: readonly Row[]): string =>
	`if ${describeSilentCause(group, all)}${group[0].silent.way === 'hung-switch' ? ' with its links up' : ''}`;

/** Returns `lost`, or what happens to single nodes while the others keep quorum. */
export function describeSilentQuorum([{silent}]: SilentGroup): string {
	const {quorum, nodesCutOff, dependsOnChance = false} = silent;
	if (quorum === 'holds') {
		const verb = dependsOnChance ? 'may drop' : oneOrMany(nodesCutOff, 'drops', 'drop');
		return `${oneOrMany(nodesCutOff, 'a node', `${nodesCutOff} nodes`)} ${verb} out`;
	}
	return quorum === 'split' ? 'split brain' : `${dependsOnChance ? 'may be ' : ''}${quorum}`;
}

const GUEST_VERBS = [
	['stopped', 'stops', 'stop', 'may stop'],
	['unreachable', 'is unreachable', 'are unreachable', 'may be unreachable'],
	['restarted', 'restarts', 'restart', 'may restart'],
] as const;

/** Returns `all 3 stop`, or `2 stop and 1 restarts`. With `namesGuests`, the first count has its noun. */
export function describeSilentWorkload(
	group: SilentGroup,
	{total, namesGuests = false}: {readonly total: number; readonly namesGuests?: boolean},
): string {
	const costs = group.map(({silent}) => silent);
	const isUncertain = group[0].silent.dependsOnChance === true;
	const losses = GUEST_VERBS.map(([key, singular, plural, uncertain]) => ({
		counts: costs.map(({guests}) => guests[key]),
		verbFor: (most: number) => (isUncertain ? uncertain : oneOrMany(most, singular, plural)),
	}));
	const pauses = {
		counts: costs.map(({pause}) => pause?.guests ?? 0),
		verbFor: (most: number) => describePause(group, most),
	};
	const clauses = [...losses, pauses]
		.filter(({counts}) => counts.some(count => count > 0))
		.map(({counts, verbFor}, index) => {
			const most = maxOf(counts, 0);
			const isSame = counts.every(count => count === most);
			const form = namesGuests && index === 0 ? 'long' : 'short';
			return `${countGuests({most, isSame}, total, form)} ${verbFor(most)}`;
		});
	return clauses.length === 0 ? 'storage stops' : joined(clauses);
}

/** Returns the longest pause of a group, such as `pause for 2 min`. */
function describePause(group: SilentGroup, guestCount: number): string {
	const lengthOf = ({silent}: SilentRow): number => silent.pause?.lastsMs ?? 0;
	const [longest = group[0]] = group.toSorted((a, b) => lengthOf(b) - lengthOf(a));
	const pause = {lastsMs: lengthOf(longest), restarts: false, evidence: longest.silent.evidence};
	return group.some(({silent}) => silent.dependsOnChance === true)
		? `may ${interruptionText(pause)}`
		: interruptionText(pause, guestCount);
}

/** Whether guests only wait for their disks. Such a group is worth naming even beside a more severe failure of another part. */
export const onlyPauses = ([{silent}]: SilentGroup): boolean =>
	silent.pause !== undefined && !silent.worseFor.includes('guests');

/** Says all that a group costs, in one sentence. */
export function describeSilentGroup(
	group: SilentGroup,
	all: readonly Row[],
	total: number,
): string {
	const topics = new Set(group.flatMap(({silent}) => silent.worseFor));
	const {quorum, dependsOnChance} = group[0].silent;
	const state = `quorum ${dependsOnChance === true ? 'may be' : 'is'} ${quorum}`;
	const ofQuorum = {
		holds: describeSilentQuorum(group),
		unstable: state,
		lost: state,
		split: 'both sides keep quorum',
	}[quorum];
	const costs = [
		...(topics.has('quorum') || topics.has('nodes') ? [ofQuorum] : []),
		...(topics.has('guests') || topics.has('pause') || topics.has('storage')
			? [describeSilentWorkload(group, {total, namesGuests: true})]
			: []),
	];
	return `If ${failuresText(group, all)} ${describeWay(group)}, ${costs.join(', and ')}`;
}

const watchOrPair = (bonds: string): string =>
	'monitor the loss on these ports, and shut a silent one down' +
	(bonds === ''
		? ''
		: `, or run ${bonds} with fast LACP, which needs managed switches in one MLAG pair or stack`);

const REMEDIES: Readonly<Record<SilentRemedy['kind'], (bonds: string) => string>> = {
	lacp: bonds => `run ${bonds} with LACP at the fast rate, at both ends`,
	'fast-lacp': bonds => `set \`lacpRate: fast\` on ${bonds}, at both ends`,
	// Only the results of earlier releases have these two.
	'arp-monitor': watchOrPair,
	'linux-bond': watchOrPair,
	probe: () =>
		'let the holders of the shared address `probe` their path, and not only track its link',
	rstp: () => 'use RSTP on every bridge and switch of the loop',
	routing: () => 'shorten the hello timers in `stack.routing`',
	watch: watchOrPair,
};

/** A server's bond goes by its interface. A LAG has only a label on its cables, so it is named with its switches. */
const nameBonds = ({bonds, lags = []}: SilentRemedy): readonly string[] => [
	...bonds,
	...lags.map(({name, switches}) => `the LAG ${name} between ${joined(switches)}`),
];

/** Names the cheapest remedy for all these failures, in one sentence. */
export function describeSilentRemedies(rows: readonly SilentRow[]): string {
	const byKind = groupBy(
		rows.flatMap(({silent}) => silent.remedies),
		({kind}) => kind,
	);
	const steps = [...byKind].map(([kind, remedies]) =>
		REMEDIES[kind](joined([...new Set(remedies.flatMap(nameBonds))].sort())),
	);
	return `${capital(oneOrMany(steps.length, 'cheapest remedy', 'cheapest remedies'))}: ${steps.join('; ')}.`;
}
