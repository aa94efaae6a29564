/** Resolves a scenario's expectations for a network. Selectors become servers, and `running` becomes a claim about each guest. */
import {difference, intersection, uniq} from 'es-toolkit/array';
import type {Place} from '../../core/errors.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {DocumentPath} from '../../core/places.ts';
import {formatDurationMs} from '../../core/units.ts';
import {namesIn} from '../faults/_selectors.ts';
import type {Claim, ClaimBody, Expectation, WrittenClaim} from '../interface/expectation.types.ts';
import {sharedStoresOf} from '../interface/workload-state.ts';
import type {Network} from '../../model/network/network.types.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {nodesOf} from '../../model/workload/participants.ts';
import {type CommandAim, expectedCommand} from './commands/plan-commands.ts';
import {missingPart} from '../readings/missing-parts.ts';
import {type Expected, OTHERS} from './expect.schema.ts';
import {unknownNameError} from '../faults/_unknown-name.ts';
import {listGuestNames} from '../faults/_named-guests.ts';

export type ExpectedAim = CommandAim & {
	readonly network: Network;
	/** The servers and other devices that a selector finds. An error offers `words`, which the key takes too. */
	readonly devicesOf: (selector: string, words?: readonly string[]) => readonly DeviceId[];
	/** The devices that the scenario's faults target. */
	readonly hit: ReadonlySet<DeviceId>;
	/** Whether `others` leaves out only those that a fault still hits when the step is reached. In `reset` it never does. */
	readonly waitsForStep: boolean;
	/** Where a key of the expectation stands in its file. */
	readonly placeOf: (path: DocumentPath) => Place | undefined;
};

type Written = Omit<WrittenClaim, 'place'> & {
	readonly path: DocumentPath;
	readonly claims: readonly Claim[];
};

/** @throws RingproofError (65) for a name that the network does not have */
export function planExpected(
	expected: Expected,
	aim: ExpectedAim,
): Pick<Expectation, 'withinMs' | 'since' | 'claims' | 'written'> {
	const claimFor = <Name extends keyof Expected>(
		key: Name,
		claimOf: (value: NonNullable<Expected[Name]>) => readonly [text: string, claim: Claim | null],
	): readonly Written[] => {
		const value = expected[key];
		if (value === undefined) {
			return [];
		}
		const [text, claim] = claimOf(value);
		const isJudged = claim !== null && missingPart(aim.network, key) === null;
		return [{key, text: `${key}: ${text}`, path: [key], claims: isJudged ? [claim] : []}];
	};
	const nodes = (key: 'quorate' | 'reset'): readonly Written[] =>
		claimFor(key, value => {
			const keyAim = key === 'reset' ? {...aim, waitsForStep: false} : aim;
			const members = membersIn(value, keyAim, key);
			// Selectors that find no node would otherwise mean the same as `none`.
			const isEmpty = members.length === 0 && !value.includes('none');
			return [
				listText(value),
				isEmpty ? null : {kind: key, nodes: members, ...pendingOthers(value, keyAim)},
			];
		});
	const guestsMax = (key: 'downtimeMax' | 'stallMax', kind: 'downtime' | 'stall') =>
		claimFor(key, durationMsMax => [formatDurationMs(durationMsMax), {kind, durationMsMax}]);
	const all = [
		...nodes('quorate'),
		...KINDS.flatMap(kind => placeClaims(expected[kind.key], kind, aim)),
		...nodes('reset'),
		...claimFor('splitBrain', text => [text, {kind: 'split-brain'}]),
		...claimFor('membershipsMax', countMax => [String(countMax), {kind: 'memberships', countMax}]),
		...claimFor('withoutQuorumMax', durationMsMax => [
			formatDurationMs(durationMsMax),
			{kind: 'without-quorum', durationMsMax},
		]),
		...guestsMax('downtimeMax', 'downtime'),
		...claimFor('stopMax', durationMsMax => [
			formatDurationMs(durationMsMax),
			{kind: 'downtime', durationMsMax, isOfStops: true},
		]),
		...guestsMax('stallMax', 'stall'),
		...dataClaims(expected.dataLostMax, aim.network),
		...claimFor('config', state => [state, {kind: 'config', isApplied: state === 'applied'}]),
		...claimFor('links', text => [text, {kind: 'links'}]),
		...claimFor('mtu', text => [text, {kind: 'mtu'}]),
		...expectedCommand(expected, aim).map(command => ({...command, path: [command.key]})),
		...claimFor('roundTripMax', rttMsMax => [`${rttMsMax} ms`, {kind: 'round-trip', rttMsMax}]),
	];
	return {
		withinMs: expected.within ?? null,
		...(expected.since !== undefined && {since: expected.since}),
		claims: all.flatMap(({key, claims}) => claims.map(claim => ({...claim, key}))),
		written: all.map(({key, text, path}) => ({key, text, place: aim.placeOf(path) ?? null})),
	};
}

const listText = (selectors: readonly string[]): string =>
	selectors.length === 1 ? selectors.join('') : `[${selectors.join(', ')}]`;

type Kind = Extract<ClaimBody, {at: unknown}>['kind'];
type Key = 'services' | 'users' | 'addresses' | 'storage';

const KINDS: readonly {
	readonly kind: Kind;
	readonly key: Key;
	/** The word for the healthy state, followed by that for the failed state. */
	readonly yes: string;
	readonly no: string;
	readonly namesOf: (network: Network) => readonly string[];
}[] = [
	{
		kind: 'service',
		key: 'services',
		yes: 'running',
		no: 'stopped',
		namesOf: listGuestNames,
	},
	{
		kind: 'users',
		key: 'users',
		yes: 'reached',
		no: 'cut-off',
		namesOf: listGuestNames,
	},
	{
		kind: 'address',
		key: 'addresses',
		yes: 'held',
		no: 'free',
		namesOf: ({workload}) => workload.addresses.map(({name}) => name),
	},
	{
		kind: 'storage',
		key: 'storage',
		yes: 'usable',
		no: 'lost',
		namesOf: network => sharedStoresOf(network).map(({store}) => store),
	},
];

function placeClaims(
	written: Expected[Key],
	{kind, key, yes, no, namesOf}: (typeof KINDS)[number],
	aim: ExpectedAim,
): readonly Written[] {
	if (written === undefined) {
		return [];
	}
	const names = namesOf(aim.network);
	if (typeof written === 'string') {
		const at = written === yes ? 'any' : 'none';
		const claims = names.map((name): ClaimBody => ({kind, name, at}));
		return [{key, text: `${key}: ${written}`, path: [key], claims}];
	}
	return byName(written, {key, names, network: aim.network}, (place, wanted) => {
		const places = [place].flat();
		const at = place === yes ? 'any' : place === no ? 'none' : serversIn(places, aim, [yes, no]);
		return [
			listText(places),
			at.length === 0 ? [] : wanted.map(name => ({kind, name, at, ...pendingOthers(places, aim)})),
		];
	});
}

function dataClaims(written: Expected['dataLostMax'], network: Network): readonly Written[] {
	const key = 'dataLostMax';
	const names = listGuestNames(network);
	const claimsOf = (lostWritesOf: readonly string[], durationMsMax: number): readonly Claim[] =>
		lostWritesOf.length === 0
			? []
			: [{kind: 'downtime', durationMsMax, lostWritesOf: [...lostWritesOf]}];
	if (typeof written === 'number') {
		const text = `${key}: ${formatDurationMs(written)}`;
		return [{key, text, path: [key], claims: claimsOf(names, written)}];
	}
	return written === undefined
		? []
		: byName(written, {key, names, network}, (limitMs, wanted) => [
				formatDurationMs(limitMs),
				claimsOf(wanted, limitMs),
			]);
}

type Named = {readonly key: string; readonly names: readonly string[]; readonly network: Network};

/** Resolves a key whose value is given for each name or range. */
function byName<Value>(
	written: Readonly<Record<string, Value>>,
	{key, names, network}: Named,
	claimsOf: (
		value: Value,
		names: readonly string[],
	) => readonly [text: string, claims: readonly Claim[]],
): readonly Written[] {
	if (Object.keys(written).length === 0) {
		return [{key, text: `${key}: {}`, path: [key], claims: []}];
	}
	return Object.entries(written).map(([range, value]) => {
		const wanted = namesIn(range);
		const [stranger] = difference(wanted, names);
		if (stranger !== undefined) {
			throw unknownNameError(
				`\`${key}\`: the design "${network.name}" has no "${stranger}".`,
				stranger,
				names,
			);
		}
		const [text, claims] = claimsOf(value, wanted);
		return {
			key: `${key}.${range}`,
			text: `${key}: {${range}: ${text}}`,
			path: [key, range],
			claims,
		};
	});
}

function membersIn(
	selectors: readonly string[],
	aim: ExpectedAim,
	key: string,
): readonly DeviceId[] {
	const members = memberIds(aim.network);
	const found = serversIn(
		selectors.filter(selector => selector !== 'none'),
		aim,
		['none'],
	);
	const stranger = found.find(device => !members.includes(device));
	if (
		stranger !== undefined &&
		selectors.some(selector => selector.replace(/^(node|server):/, '') === stranger)
	) {
		throw unknownNameError(
			`\`${key}\`: "${stranger}" is not a node of the cluster.`,
			stranger,
			members,
		);
	}
	return intersection(members, found);
}

function serversIn(
	selectors: readonly string[],
	{network, devicesOf, hit, waitsForStep}: ExpectedAim,
	words: readonly string[],
): readonly DeviceId[] {
	const others = (): readonly DeviceId[] =>
		nodesOf(network).filter(device => waitsForStep || !hit.has(device));
	return uniq(
		selectors.flatMap(selector =>
			selector === OTHERS ? others() : devicesOf(selector, [...words, OTHERS]),
		),
	);
}

/** Lists the fault targets that only `others` names. The driver takes them out of the claim if a fault still hits them at the step. */
function pendingOthers(selectors: readonly string[], aim: ExpectedAim): Pick<Claim, 'unlessHit'> {
	if (!aim.waitsForStep || !selectors.includes(OTHERS)) {
		return {};
	}
	const named = selectors
		.filter(selector => selector !== OTHERS && selector !== 'none')
		.flatMap(selector => aim.devicesOf(selector));
	return {unlessHit: difference([...aim.hit], named)};
}
