/**
 * Builds the staging design, on which a change is simulated: the old one, with all hardware that the plan adds already in place. Its corosync
 * section only has to name every node and the QDevice, since the scenario says what corosync.conf holds at each step.
 */
import {uniqWith} from 'es-toolkit/array';
import {valueAt} from '../../../core/shape-problems.ts';
import {isSameJson, keysOf, mergePatch, ownValueOf} from '../../../core/merge-patch.ts';
import {isMapping, type Mapping} from '../../../core/ranges.ts';
import {NAMED_KINDS} from '../../../model/design/storage.ts';
import {lookupOf} from '../../../model/network/queries/lookup.ts';
import {type DesignDifference, mentions} from './differences.ts';
import {nodeidsOf} from './not-planned.ts';
import type {ChangeScope, ChangeSide} from './scope.ts';

type Setting = readonly [path: readonly string[], value: unknown];

const STORAGE = ['ceph', ...NAMED_KINDS, 'sanlock'];

export function buildStagingDesign(
	scope: ChangeScope,
	differences: readonly DesignDifference[],
): Mapping {
	const {old, next} = scope;
	const settings: readonly Setting[] = [
		...(['schemaVersion', 'name', 'title', 'builtBy', 'remarks', 'assumptions'] as const).map(
			(key): Setting => [[key], next.spec[key]],
		),
		// Risks that the owner accepts may name parts that only one design has, and a plan's proof does not ask for them.
		[
			['requirements'],
			isSameJson(old.spec.requirements, next.spec.requirements) ? old.spec.requirements : undefined,
		],
		...differences.flatMap(difference => settingsFor(scope, difference)),
		...emptiedNodes(scope),
		...nodeidSettings(scope),
		[['stack', 'corosync'], corosyncOf(scope)],
	];
	return settings.reduce<Mapping>(
		(stage, [path, value]) => withValue(stage, path, value),
		old.spec,
	);
}

function withValue(
	holder: unknown,
	[key = '', ...rest]: readonly string[],
	value: unknown,
): Mapping {
	const inner = rest.length === 0 ? value : withValue(ownValueOf(holder, key), rest, value);
	const entries = keysOf(holder, {[key]: inner}).map(
		entryKey => [entryKey, entryKey === key ? inner : ownValueOf(holder, entryKey)] as const,
	);
	return Object.fromEntries(entries.filter(([, kept]) => kept !== undefined));
}

function settingsFor(scope: ChangeScope, difference: DesignDifference): readonly Setting[] {
	const {path, before, after, kind} = difference;
	switch (kind) {
		case 'hardware':
		case 'list':
			return [[path, union(before, after)]];
		case 'address':
			return bothAddresses(scope, difference);
		case 'role':
			return [[path, roleOnStage(before, after)]];
		case 'mtu':
			return mtuBytesAt(scope.next, path) > mtuBytesAt(scope.old, path) ? [[path, after]] : [];
		case 'guest':
			return [];
		case 'other':
			return isNeededToLoad(scope, difference) ? [[path, union(before, after)]] : [];
	}
}

/** Whether a difference is a new site or a new node's fence device. The staging design would not load without them. */
function isNeededToLoad({added}: ChangeScope, {path, before, after}: DesignDifference): boolean {
	return path[0] === 'sites'
		? before === undefined
		: path[1] === 'fencing' && (mentions(path, added) || mentions(after, added));
}

/** A server whose role changes is a member in the staging design if it is one in either design, and otherwise an arbiter. */
function roleOnStage(before: unknown, after: unknown): unknown {
	const roles = [before ?? 'member', after ?? 'member'];
	return roles.includes('member') ? 'member' : 'arbiter';
}

function union(before: unknown, after: unknown): unknown {
	if (Array.isArray(before) && Array.isArray(after)) {
		return uniqWith([before, after].flat<unknown[]>(), isSameJson);
	}
	return isMapping(before) && isMapping(after)
		? Object.fromEntries(
				keysOf(before, after).map(key => [
					key,
					union(ownValueOf(before, key), ownValueOf(after, key)),
				]),
			)
		: (before ?? after);
}

function bothAddresses(
	{old}: ChangeScope,
	{path, before, after}: DesignDifference,
): readonly Setting[] {
	const hostOf = (address: unknown): string | undefined => String(address).split('/')[0];
	if (before === undefined || after === undefined || hostOf(before) === hostOf(after)) {
		return [[path, before ?? after]];
	}
	const more = [...path.slice(0, -1), 'moreAddresses'];
	return [[more, union(valueAt(old.spec, more), [after])]];
}

/** Returns the MTU of an interface, a switch or a cable. A cable that states none sets no limit. */
function mtuBytesAt(side: ChangeSide, path: readonly string[]): number {
	const [section, name = '', , port = ''] = path;
	const written = valueAt(side.spec, path);
	if (section === 'servers') {
		return lookupOf(side).ports.get(`${name}.${port}`)?.mtuBytes ?? 0;
	}
	return typeof written === 'number' ? written : section === 'cables' ? Infinity : 1500;
}

/** Returns the settings that move guests and storage off the removed nodes. A guest that goes to a new node is left out of the simulation. */
function emptiedNodes({old, next, added, removed}: ChangeScope): readonly Setting[] {
	const guests = Object.entries(old.spec.services ?? {}).filter(([, guest]) =>
		mentions(guest, removed),
	);
	return [
		...guests.map(([name]): Setting => {
			const after = ownValueOf(next.spec.services, name);
			return [['services', name], mentions(after, added) ? undefined : after];
		}),
		...storageOn(old, removed).map((path): Setting => [path, valueAt(next.spec, path)]),
	];
}

/** The sections of storage and moving addresses that name one of these nodes. */
export function storageOn(
	{spec}: ChangeSide,
	nodes: readonly string[],
): readonly (readonly string[])[] {
	return [...STORAGE.map(kind => ['stack', kind]), ['addresses']].filter(path =>
		mentions(valueAt(spec, path), nodes),
	);
}

function nodeidSettings(scope: ChangeScope): readonly Setting[] {
	const {next, removed} = scope;
	const nodeids = nodeidsOf(scope);
	const matchesNewDesign =
		removed.length === 0 &&
		next.corosync.members.every(({device, nodeid}) => nodeids.get(device) === nodeid);
	return [...nodeids].map(([node, nodeid]): Setting => {
		const path = ['servers', node, 'nodeid'];
		return [path, matchesNewDesign ? valueAt(next.spec, path) : nodeid];
	});
}

function corosyncOf(scope: ChangeScope): Mapping | undefined {
	const {old, next, added, removed} = scope;
	const [before, after] = [old.spec.stack.corosync, next.spec.stack.corosync];
	const device = qdeviceOnStage(scope);
	const firstLinks = [...old.corosync.rings.slice(0, 1), ...next.corosync.rings.slice(0, 1)];
	// If nodes both come and go, neither design's links cover all of them. Each node then gets its port on the first link, the old one if it has both.
	const over = Object.fromEntries(
		firstLinks
			.flatMap(({addresses}) => addresses.map(end => [end.device, end.port] as const))
			.reverse(),
	);
	const links = removed.length === 0 ? after?.links : added.length === 0 ? before?.links : [{over}];
	const section = mergePatch(before, {
		links: links ?? null,
		quorum: {two_node: null, expected_votes: null, device: null},
	});
	const stage = mergePatch(section, device === undefined ? {} : {quorum: {device}});
	const kept = mergePatch(stage, keysOf(stage['quorum']).length === 0 ? {quorum: null} : {});
	return keysOf(kept).length === 0 ? undefined : kept;
}

function qdeviceOnStage({old, next}: ChangeScope): unknown {
	const [before, after] = [old.spec.stack.corosync, next.spec.stack.corosync];
	const {quorum} = old.corosync;
	const refusesQdevice = quorum.autoTieBreaker || quorum.lastManStanding || quorum.allowDownscale;
	return refusesQdevice ? undefined : (after?.quorum?.device ?? before?.quorum?.device);
}
