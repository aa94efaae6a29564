/** The kinds of claim, and their names. */
import {formatDurationMs} from '../../core/units.ts';
import type {Claim, Expectation} from '../interface/expectation.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {counted} from '../../core/text.ts';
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
export function subjectOf(claim: Claim): string {
	if ('name' in claim) {
		return `${claim.kind}:${claim.name}`;
	}
	return limitsData(claim) ? 'lost-writes' : 'isOfStops' in claim ? 'stop' : claim.kind;
}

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

/** A claim about something that is at a place. */
export type PlacedClaim = Exclude<MomentaryClaim, {kind: 'quorate'}>;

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
			return `no guest is ${claim.isOfStops === true ? 'stopped' : 'down'} for more than ${formatDurationMs(claim.durationMsMax)}`;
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
