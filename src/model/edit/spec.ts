/** Helpers that all edits share. They read and change a design whose ranges are expanded. A "line" is a cable or an uplink. */
import {invalidInput, RingproofError} from '../../core/errors.ts';
import type {DesignSpec, InterfaceSpec, ServerSpec} from '../design/design.types.ts';

/** `value: undefined` takes the key out. */
export type DesignSetting = {readonly path: readonly (string | number)[]; readonly value: unknown};

type Holder = Record<string | number, unknown>;

export function refuseEdit(message: string): never {
	throw invalidInput([{code: 'edit-refused', message}]);
}

/** Returns `null` if the design does not allow the edit. */
export function unlessRefused<Result>(edit: () => Result): Result | null {
	try {
		return edit();
	} catch (error) {
		if (error instanceof RingproofError) {
			return null;
		}
		throw error;
	}
}

/** The servers that can run guests. */
export const writtenNodes = ({servers}: DesignSpec): readonly string[] =>
	Object.keys(servers).filter(name => (servers[name]?.role ?? 'member') === 'member');

export const writtenDevices = ({servers, switches, providers}: DesignSpec): readonly string[] =>
	Object.keys({...servers, ...switches, ...providers});

export const isSwitch = ({switches = {}}: DesignSpec, name: string): boolean =>
	Object.hasOwn(switches, name);

export const isProvider = ({providers = {}}: DesignSpec, name: string): boolean =>
	Object.hasOwn(providers, name);

/** The servers that are guests, and so have neither hardware nor real cables. */
export const virtualServers = ({services = {}}: DesignSpec): ReadonlySet<string | undefined> =>
	new Set(Object.values(services).map(({machine}) => machine));

/** The interfaces that a VLAN, bond or bridge is made of. */
export const portsUnder = ({
	of,
	ports = of === undefined ? [] : [of],
}: InterfaceSpec = {}): readonly string[] => ports;

/** An address without its prefix length. */
export const hostOf = (address = ''): string => address.replace(/\/.*/, '');

export function entryOf<Entry>(entries: Record<string, Entry> | undefined, name: string): Entry {
	const entry = entries !== undefined && Object.hasOwn(entries, name) ? entries[name] : undefined;
	return entry ?? refuseEdit(`The design has no \`${name}\`.`);
}

/** The name itself, or with a number behind it. */
export function freeName(wanted: string, taken: readonly string[]): string {
	let name = wanted;
	for (let number = 2; taken.includes(name); number += 1) {
		name = `${wanted}${/\d$/.test(wanted) ? '-' : ''}${number}`;
	}
	return name;
}

/** `node4` after `node3`, `vm010` after `vm009`, `web2` after `web`. */
export function nextName(like: string, taken: readonly string[]): string {
	const [, word = like, digits = '1'] = /^(.*?)(\d+)$/.exec(like) ?? [];
	for (let number = Number(digits); ; number += 1) {
		const name = word + String(number).padStart(digits.length, '0');
		if (!taken.includes(name) && (like.endsWith(digits) || number > 1)) {
			return name;
		}
	}
}

/** Returns a deep copy without the keys whose value is `undefined`. */
export const copyOf = <Value>(value: Value): Value => JSON.parse(JSON.stringify(value)) as Value;

export function drop(holder: object | undefined, key: string | number): void {
	if (Array.isArray(holder)) {
		holder.splice(Number(key), 1);
	} else if (holder !== undefined) {
		Reflect.deleteProperty(holder, key);
	}
}

/** Renames a key and keeps its position, because the order of servers gives the node ids. */
export function renameKey(holder: object, from: string, to: string): void {
	const entries: readonly (readonly [string, unknown])[] = Object.entries(holder);
	entries.forEach(([key]) => drop(holder, key));
	Object.assign(
		holder,
		Object.fromEntries(entries.map(([key, value]) => [key === from ? to : key, value])),
	);
}

export function applySetting(spec: DesignSpec, {path, value}: DesignSetting): void {
	let holder: Holder = spec;
	for (const step of path.slice(0, -1)) {
		if (holder[step] === undefined && value === undefined) {
			return;
		}
		holder = (holder[step] ??= {}) as Holder;
	}
	const key = path.at(-1) ?? '';
	if (value === undefined) {
		drop(holder, key);
	} else {
		holder[key] = value;
	}
}

export function dropEmptySections(spec: DesignSpec): void {
	for (const holder of [spec.requirements, spec.traffic, spec.stack.corosync, spec.stack, spec]) {
		for (const [key, value] of Object.entries<unknown>(holder ?? {})) {
			if (key !== 'servers' && JSON.stringify(value) === '{}') {
				drop(holder, key);
			}
		}
	}
}

/** A cable or an uplink. */
export type CableOrUplink = {
	readonly name: string;
	readonly section: 'cables' | 'uplinks';
	/** `server.nic`, a switch or a provider. */
	readonly ends: readonly [string, string];
	/** Rate, delay and whatever else is written of it. */
	readonly settings: Readonly<Record<string, unknown>>;
};

export function writtenCablesAndUplinks({
	cables = {},
	uplinks = {},
}: DesignSpec): readonly CableOrUplink[] {
	return [
		...Object.entries(cables).map(([name, {ends, ...settings}]): CableOrUplink => {
			return {name, section: 'cables', ends: [ends[0] ?? '', ends[1] ?? ''], settings};
		}),
		...Object.entries(uplinks).map(([name, {from, to, ...settings}]): CableOrUplink => {
			return {name, section: 'uplinks', ends: [from, to], settings};
		}),
	];
}

export const lineNames = ({cables, uplinks}: DesignSpec): readonly string[] =>
	Object.keys({...cables, ...uplinks});

/** `node1` of `node1.eth0`. */
export const deviceOfEnd = (end: string): string => end.replace(/\..*$/, '');

export const nicOf = (end: string): string => end.slice(end.indexOf('.') + 1);

export const linesAt = (spec: DesignSpec, device: string): readonly CableOrUplink[] =>
	writtenCablesAndUplinks(spec).filter(({ends}) => ends.some(end => deviceOfEnd(end) === device));

/** Whether a cable runs from server to server. */
export const isDirect = ({servers}: DesignSpec, {ends}: CableOrUplink): boolean =>
	ends.every(end => Object.hasOwn(servers, deviceOfEnd(end)));

/** Returns a line's two ends, the one at this device first. */
export const endsFrom = (
	{ends: [a, b]}: CableOrUplink,
	device: string,
): readonly [string, string] => (deviceOfEnd(a) === device ? [a, b] : [b, a]);

/** What corosync or a storage can run over: overlays, and interfaces with an address on every node. */
export function networksOf(spec: DesignSpec): readonly string[] {
	const servers = writtenNodes(spec).map(name => entryOf(spec.servers, name));
	return [
		...Object.keys(servers[0]?.interfaces ?? {}).filter(name =>
			servers.every(({interfaces}) => interfaces[name]?.address !== undefined),
		),
		...Object.entries(spec.overlays ?? {}).flatMap(([name, {subnet}]) =>
			subnet === undefined ? [] : [name],
		),
		...(spec.stack.routing === undefined ? [] : ['lo']),
	];
}

export function isSingleNic({interfaces}: ServerSpec, nic: string): boolean {
	return (
		Object.hasOwn(interfaces, nic) &&
		(interfaces[nic]?.kind ?? 'card') === 'card' &&
		!Object.values(interfaces).some(({kind, ports = []}) => kind === 'bond' && ports.includes(nic))
	);
}

/** The other switches of its MLAG pair or stack. */
export function matesOf({switches = {}}: DesignSpec, id: string): readonly string[] {
	const {mlag, stack} = entryOf(switches, id);
	return Object.entries(switches)
		.filter(([name, other]) => name !== id && other.mlag === mlag && other.stack === stack)
		.flatMap(([name]) => ((mlag ?? stack) === undefined ? [] : [name]));
}
