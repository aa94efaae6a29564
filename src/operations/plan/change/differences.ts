/** Lists every difference between two designs, and whether a step of the plan makes it. */
import {isSameJson} from '../../../core/merge-patch.ts';
import {isMapping} from '../../../core/ranges.ts';
import {intersects} from '../../../core/lists.ts';
import {
	listDesignDifferences,
	effectOfKey,
	type KeyDifference,
} from '../../../model/design/differences.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {isReplicationPlanned} from './replicas.ts';
import type {Hardware, ChangeScope} from './scope.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {namesOf} from '../../procedures/servers.ts';

export type DesignDifference = KeyDifference & {
	/**
	 * The kind of difference. `hardware` comes or goes with a node, a link or the QDevice, and `list` adds such hardware
	 * to a list or removes it, as with the clients of a storage. `address` changes a link's address. `guest` moves a
	 * guest or its replica off a removed node. The plan has no step for `other`.
	 */
	readonly kind: 'hardware' | 'address' | 'role' | 'mtu' | 'list' | 'guest' | 'other';
};

/** Lists the differences, except in corosync's section and the nodeids, which are compared in compiled form. */
export function differencesOf(scope: ChangeScope): readonly DesignDifference[] {
	const isIndivisible = (found: KeyDifference): boolean =>
		[found.before, found.after].some(Array.isArray) ||
		(found.path.length > 1 && kindOf(scope, found) !== null);
	return listDesignDifferences({before: scope.old.spec, after: scope.next.spec}, isIndivisible)
		.filter(found => !isLeftOut(found.path) && !isUnusedNicsOnly(scope, found))
		.map(found => ({...found, kind: kindOf(scope, found) ?? 'other'}));
}

function isLeftOut(path: readonly string[]): boolean {
	const [section, name, key] = path;
	return (
		effectOfKey(path) !== undefined ||
		(section === 'stack' && name === 'corosync') ||
		(section === 'servers' && key === 'nodeid')
	);
}

/** The kind of a difference, or `null` if no step makes that change as a whole. */
function kindOf(scope: ChangeScope, found: KeyDifference): DesignDifference['kind'] | null {
	const {path} = found;
	const [section, name = '', ...rest] = path;
	if (isComingOrGoing(scope, found)) {
		return 'hardware';
	}
	if (section === 'servers') {
		return kindAtServer(scope, name, rest);
	}
	if (section === 'switches' || section === 'cables') {
		return rest.join() === 'mtu' ? 'mtu' : null;
	}
	if (section === 'services') {
		return followsRemoval(scope, found) ? 'guest' : null;
	}
	return followsHardware(scope, found) ? 'list' : null;
}

const followsHardware = (scope: ChangeScope, found: KeyDifference): boolean =>
	isList(found.path) ? differsInNamesOnly(scope, found) : isClientsOnly(scope, found);

function isComingOrGoing(scope: ChangeScope, {path, before, after}: KeyDifference): boolean {
	const hardware = before === undefined ? scope.coming : after === undefined ? scope.going : null;
	return hardware !== null && isPartOf(hardware, path);
}

function isList(path: readonly string[]): boolean {
	const mayListHardware =
		['overlays', 'hosts', 'sharedRisks', 'power', 'traffic'].includes(path[0] ?? '') ||
		path.join('.') === 'stack.routing';
	return (mayListHardware && path.length === 2) || (path[1] === 'fencing' && path.length === 3);
}

function isPartOf(
	{machines, ports, cables, forwarders, overlays}: Hardware,
	path: readonly string[],
): boolean {
	const [section, name = '', key, port, ...rest] = path;
	if (section === 'servers' && key === 'interfaces') {
		return rest.length === 0 && ports.has(`${name}.${port ?? ''}`);
	}
	const names: Partial<Record<string, ReadonlySet<string>>> = {
		servers: machines,
		hosts: machines,
		cables,
		uplinks: cables,
		switches: forwarders,
		providers: forwarders,
		overlays,
	};
	return key === undefined && names[section ?? '']?.has(name) === true;
}

function kindAtServer(
	{coming, going}: ChangeScope,
	server: string,
	[key, port, setting]: readonly string[],
): DesignDifference['kind'] | null {
	if (key === 'role') {
		return coming.machines.has(server) || going.machines.has(server) ? 'role' : null;
	}
	if (key !== 'interfaces') {
		return null;
	}
	const isOnLink = [coming, going].some(({ports}) => ports.has(`${server}.${port ?? ''}`));
	return setting === 'mtu' ? 'mtu' : setting === 'address' && isOnLink ? 'address' : null;
}

/** `import` keeps the lines of a NIC without a use under `extraStanzas`. They leave that list when a link takes the NIC. */
function isUnusedNicsOnly(
	{coming, going}: ChangeScope,
	{path, before, after}: KeyDifference,
): boolean {
	const [section, server = '', key] = path;
	const otherLines = (stanzas: unknown): readonly unknown[] =>
		[stanzas ?? []].flat().filter(stanza => {
			const [, nic] =
				/^(?:auto \S+\s+)?iface (\S+) inet6? manual\s*$/.exec(
					typeof stanza === 'string' ? stanza : '',
				) ?? [];
			return ![coming, going].some(({ports}) => ports.has(`${server}.${nic ?? ''}`));
		});
	return (
		section === 'servers' &&
		key === 'extraStanzas' &&
		isSameJson(otherLines(before), otherLines(after))
	);
}

/** The stores on which one of these nodes has data or a vote. */
export const storesServedBy = (network: Network, nodes: readonly string[]): readonly string[] =>
	namesOf(
		sharedStores(network).filter(
			({dataHosts, isReplicated, status, voters = isReplicated ? status.nodes : []}) =>
				intersects([...dataHosts, ...voters], nodes),
		),
	);

/** Whether a store differs only in that the new nodes use it, and the removed ones no longer do. */
function isClientsOnly(scope: ChangeScope, {path, before, after}: KeyDifference): boolean {
	const {old, next, added, removed} = scope;
	const store = path.slice(1).join(':');
	const nodes = new Set<string>([...added, ...removed]);
	return (
		path[0] === 'stack' &&
		sharedStores(old).some(({name}) => name === store) &&
		![...storesServedBy(old, removed), ...storesServedBy(next, added)].includes(store) &&
		isSameJson(without(before, nodes), without(after, nodes))
	);
}

/** Whether a key of a guest differs only because the guest ran on a removed node, had a replica there, or named it in its rules. */
function followsRemoval(scope: ChangeScope, {path, before, after}: KeyDifference): boolean {
	const [, name = '', key, ...rest] = path;
	if (key === undefined || rest.length > 0) {
		return false;
	}
	if (key === 'server') {
		return scope.removed.some(node => node === before);
	}
	return key === 'replication'
		? isReplicationPlanned(scope, name)
		: isSameJson(without(before, new Set(scope.removed)), after);
}

function differsInNamesOnly({coming, going}: ChangeScope, {before, after}: KeyDifference): boolean {
	const names = new Set([coming, going].flatMap(({machines, cables}) => [...machines, ...cables]));
	return isSameJson(without(before, names), without(after, names));
}

/** Removes the list items and keys that are one of these names, or a port of one. */
function without(value: unknown, names: ReadonlySet<string>): unknown {
	const isOneOfNames = (item: unknown): boolean =>
		typeof item === 'string' && names.has(item.split('.')[0] ?? '');
	if (Array.isArray(value)) {
		return value.filter(item => !isOneOfNames(item)).map(item => without(item, names));
	}
	return isMapping(value)
		? Object.fromEntries(
				Object.entries(value)
					.filter(([key]) => !isOneOfNames(key))
					.map(([key, inner]) => [key, without(inner, names)]),
			)
		: value;
}

/** Whether a key or a value, at any depth, is one of these names or a port of one. */
export function mentions(value: unknown, names: readonly string[]): boolean {
	if (typeof value === 'string') {
		return names.includes(value.split('.')[0] ?? '');
	}
	return (
		typeof value === 'object' &&
		value !== null &&
		Object.entries(value).some(entry => entry.some(part => mentions(part, names)))
	);
}
