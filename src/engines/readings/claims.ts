/** Describes claims about a single moment, and checks them against the cluster's state. */
import {difference, isSubset, uniq} from 'es-toolkit/array';
import {isQuorate} from '../interface/beliefs.ts';
import {memoize} from '../../core/memoize.ts';
import type {DeviceId} from '../../core/ids.ts';
import {formatDurationMs} from '../../core/units.ts';
import type {Claim, Expectation} from '../interface/expectation.types.ts';
import {disjointGroups} from '../interface/quorum-time.ts';
import {sharedStoresOf} from '../interface/workload-state.ts';
import type {Network} from '../../model/network/network.types.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {guestNamed} from '../../model/network/queries/moved-guests.ts';
import {counted, oneOrMany} from '../../core/text.ts';
import {startedOn} from './harm/guest-places.ts';
import {type RunningGuest, whyCutOff} from './harm/reach.ts';
import type {RunSituation} from './situation.ts';
import {formatNameList} from './words.ts';
import {commandWords} from './commands.ts';

/** A claim that is true or false at a single moment. The other claims are about a span of time. */
export type MomentaryClaim = Extract<
	Claim,
	{kind: 'quorate' | 'service' | 'address' | 'storage' | 'users'}
>;

export function isMomentary(claim: Claim): claim is MomentaryClaim {
	return ['quorate', 'service', 'address', 'storage', 'users'].includes(claim.kind);
}

const LIMITS = [
	'reset',
	'memberships',
	'without-quorum',
	'downtime',
	'stall',
	'split-brain',
] as const;

/** A limit, which is about all the time since the first step. */
export type CountedClaim = Extract<Claim, {kind: (typeof LIMITS)[number]}>;

export const isCountedClaim = (claim: Claim): claim is CountedClaim =>
	LIMITS.some(kind => kind === claim.kind);

/** A limit on the writes that guests lose. */
export type DataClaim = Extract<Claim, {kind: 'downtime' | 'stall'}> & {
	readonly lostWritesOf: readonly string[];
};

export const limitsData = (claim: Claim): claim is DataClaim =>
	'lostWritesOf' in claim && claim.lostWritesOf !== undefined;

/** What a claim is about. Claims with the same subject speak of the same harm. */
export const subjectOf = (claim: Claim): string =>
	'name' in claim ? `${claim.kind}:${claim.name}` : limitsData(claim) ? 'lost-writes' : claim.kind;

/** A step `run` is judged like an expectation, but it is no `expect`. */
export const isRunStep = (expectation: Expectation | undefined): boolean =>
	expectation?.claims.some(claim => claim.kind === 'command' && claim.way === 'once') === true;

/** Whether a claim is about a state in which something works. */
export const expectsHealth = (claim: Claim): boolean =>
	claim.kind === 'quorate'
		? claim.nodes.length > 0
		: claim.kind === 'links' || ('at' in claim && claim.at !== 'none');

/** Whether a claim names nodes that are left, so that the end of a fault can make it false. */
export function describesOutage(network: Network, claim: Claim): boolean {
	return claim.kind === 'quorate'
		? claim.nodes.length < memberIds(network).length
		: 'at' in claim && claim.at !== 'any';
}

/** Describes how the situation contradicts the claim, or returns `null` if the claim holds. */
export function describeContradiction(
	network: Network,
	claim: MomentaryClaim,
	situation: RunSituation,
): string | null {
	switch (claim.kind) {
		case 'quorate':
			return quorumInstead(claim.nodes, situation);
		case 'service':
			return holdersInstead(claim, guestHosts(network, claim.name, situation), {
				held: `${claim.name} runs on`,
				free: whyNotRunning(claim.name, situation),
			});
		case 'address':
			return holdersInstead(claim, holdersOf(`address:${claim.name}`, situation), {
				held: `${claim.name} is held by`,
				free: `nobody holds ${claim.name}`,
			});
		case 'storage':
			return storageInstead(network, claim, situation);
		case 'users':
			return usersInstead(network, claim, situation);
	}
}

function quorumInstead(
	wanted: readonly DeviceId[],
	{beliefs}: Pick<RunSituation, 'beliefs'>,
): string | null {
	const quorate = [...beliefs].filter(([, belief]) => isQuorate(belief));
	const nodes = quorate.map(([node]) => node);
	const [first, ...further] = new Set(quorate.map(([, {members}]) => idsOf(members)));

	if (further.length > 0 && disjointGroups(quorate.map(([, belief]) => belief)).length > 1) {
		return `${formatNameList(nodes)} have quorum in separate partitions`;
	}
	if (nodes.length !== wanted.length || !isSubset(wanted, nodes)) {
		return nodes.length === 0
			? 'no node has quorum'
			: `${formatNameList(nodes)} ${oneOrMany(nodes, 'is', 'are')} quorate, but ${differenceOf(nodes, wanted)}`;
	}
	// A membership that still lists a dead or unreachable node has not noticed the fault yet.
	const joined = [...beliefs.values()].filter(
		({state, members}) => state === 'running' && idsOf(members) === first,
	);
	return further.length === 0 && joined.length === (quorate[0]?.[1].members.length ?? 0)
		? null
		: 'corosync has not noticed yet who is gone';
}

function differenceOf(quorate: readonly DeviceId[], wanted: readonly DeviceId[]): string {
	const missing = difference(wanted, quorate);
	return missing.length > 0
		? `${formatNameList(missing)} ${oneOrMany(missing, 'is', 'are')} not`
		: `${formatNameList(difference(quorate, wanted))} should not be`;
}

const idsOf = memoize((members: readonly number[]): string =>
	members.toSorted((a, b) => a - b).join(' '),
);

/** A claim about something that is at a place. */
export type PlacedClaim = Exclude<MomentaryClaim, {kind: 'quorate'}>;

function holdersInstead(
	{at}: PlacedClaim,
	holders: readonly DeviceId[],
	words: {readonly held: string; readonly free: string},
): string | null {
	if (holders.length === 0) {
		return at === 'none' ? null : words.free;
	}
	const [holder] = holders;
	const isRight =
		holders.length === 1 &&
		at !== 'none' &&
		(at === 'any' || (holder !== undefined && at.includes(holder)));
	return isRight ? null : `${words.held} ${formatNameList(holders)}`;
}

/** Returns the nodes on which a guest works. It does not while its disk does not answer, after a failed write, or while its node has booted without quorum. */
export function guestHosts(
	network: Network,
	name: string,
	situation: RunSituation,
): readonly DeviceId[] {
	const guest = guestNamed(network, name);
	if (guest === undefined) {
		return [];
	}
	const {workload, idle, failedWrites} = situation;
	// A local disk has no views, and neither has a store that the engine leaves out.
	const views = workload.stores.get(guest.storage);
	const hasDisk = (host: DeviceId): boolean =>
		views === undefined || views.get(host)?.state === 'available';
	return startedOn(network, guest, situation).filter(
		host => !idle.has(host) && hasDisk(host) && failedWrites.get(name) !== host,
	);
}

function whyNotRunning(name: string, {failedWrites}: RunSituation): string {
	return failedWrites.has(name)
		? `${name}’s writes have failed, so its file system is read-only until it is restarted`
		: `${name} does not run`;
}

/** A guest with its current node, or `null` if it does not run. */
export function runningGuest(
	network: Network,
	name: string,
	situation: RunSituation,
): RunningGuest | null {
	const guest = guestNamed(network, name);
	const [server] = guestHosts(network, name, situation);
	return guest === undefined || server === undefined ? null : {guest, server};
}

function usersInstead(
	network: Network,
	{name, at}: PlacedClaim,
	situation: RunSituation,
): string | null {
	const guest = runningGuest(network, name, situation);
	if (guest === null) {
		return at === 'none' ? null : whyNotRunning(name, situation);
	}
	const why = whyCutOff(network, guest, situation);
	if (at === 'none') {
		return why === null ? `users reach ${name}` : null;
	}
	return why === null ? null : `users do not reach ${name}: ${why}`;
}

function holdersOf(of: string, {workload, idle}: RunSituation): readonly DeviceId[] {
	return [...(workload.holders.get(of) ?? [])].filter(node => !idle.has(node)).sort();
}

function storageInstead(
	network: Network,
	{name, at}: PlacedClaim,
	{workload, idle}: RunSituation,
): string | null {
	const views = workload.stores.get(name);
	// Ceph also has clients on nodes without a monitor.
	const daemons = sharedStoresOf(network).find(({store}) => store === name)?.nodes ?? [];
	const users = uniq([...daemons, ...(views?.keys() ?? [])]);
	const usable = users.filter(node => !idle.has(node) && views?.get(node)?.state === 'available');
	if (at === 'none') {
		return usable.length === 0 ? null : `${formatNameList(usable)} can use ${name}`;
	}
	const asked = at === 'any' ? users.filter(node => !idle.has(node)) : at;
	const without = difference(asked, usable);
	if (asked.length === 0) {
		return `no server that uses ${name} is up`;
	}
	return without.length === 0 ? null : `${formatNameList(without)} cannot use ${name}`;
}

const PLACE_WORDS = {
	service: ['runs', 'runs on', 'does not run'],
	address: ['is held', 'is held by', 'is held by nobody'],
	storage: ['can be used', 'can be used from', 'cannot be used'],
	users: ['is reached by its users', 'is reached on', 'is cut off from its users'],
} as const;

/** Words a claim as a test's name: `web runs on pve2`. */
export function claimWords(claim: Claim): string {
	if (limitsData(claim)) {
		const who = formatNameList(claim.lostWritesOf);
		return `at most ${formatDurationMs(claim.durationMsMax)} of the writes of ${who} are lost`;
	}
	if ('at' in claim) {
		return placeWords(claim, PLACE_WORDS[claim.kind]);
	}
	if (claim.kind === 'config') {
		return `the new corosync.conf is ${claim.isApplied ? 'applied' : 'pending'}`;
	}
	return claim.kind === 'command' ? commandWords(claim) : clusterWords(claim);
}

function clusterWords(claim: Exclude<Claim, PlacedClaim | {kind: 'command' | 'config'}>): string {
	switch (claim.kind) {
		case 'quorate':
			return `quorate: ${formatNameList(claim.nodes)}`;
		case 'reset':
			return `reset by a watchdog: ${formatNameList(claim.nodes)}`;
		case 'memberships':
			return `at most ${counted(claim.countMax, 'new membership')}`;
		case 'without-quorum':
			return `at most ${formatDurationMs(claim.durationMsMax)} without quorum`;
		case 'downtime':
			return `no guest is down for more than ${formatDurationMs(claim.durationMsMax)}`;
		case 'stall':
			return `no guest waits more than ${formatDurationMs(claim.durationMsMax)} for its disk`;
		case 'split-brain':
			return 'no split brain';
		case 'links':
			return 'all corosync links are connected';
		case 'mtu':
			return 'packets fit the path MTU';
		case 'round-trip':
			return `round trips of at most ${formatDurationMs(claim.rttMsMax)}`;
	}
}

function placeWords(
	{kind, name, at}: PlacedClaim,
	[anywhere, on, nowhere]: readonly [string, string, string],
): string {
	if (at === 'any' || at === 'none') {
		return `${name} ${at === 'any' ? anywhere : nowhere}`;
	}
	return `${name} ${on} ${formatNameList(at, kind === 'storage' ? 'and' : 'or')}`;
}

/** Whether a claim is about one guest, or about its users. */
export const isAboutGuest = (
	claim: Claim,
): claim is PlacedClaim & {readonly kind: 'service' | 'users'} =>
	claim.kind === 'service' || claim.kind === 'users';

/** Whether a claim says that a guest, an address or a store is nowhere to be had. */
export const expectsAbsence = (claim: Claim): boolean => 'at' in claim && claim.at === 'none';

/** The longest that the figure of a claim about time may be. */
export const timeLimitOf = (claim: Claim, {withinMs}: Expectation): number | null =>
	'durationMsMax' in claim ? claim.durationMsMax : withinMs;
