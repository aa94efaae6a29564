/** Where a design names a device, an interface, a cable or a guest. A server may be called `ceph` or `eth0`, so a name is recognised by its path. */
import type {DesignSpec} from '../design/design.types.ts';
import {WRITTEN_KINDS} from '../design/storage.ts';
import {deviceOfEnd, drop, renameKey} from './spec.ts';

export type Reference = {
	readonly holder: Record<string, unknown>;
	readonly key: string;
	/** The path of the holder and the key, joined by dots, without the indices of lists. */
	readonly path: string;
	/** The name is the key itself, an item of a list, or the value of the key. */
	readonly as: 'key' | 'item' | 'value';
};

const ANY = '[^.]+';
const pathPattern = (...paths: readonly string[]): RegExp => new RegExp(`^(?:${paths.join('|')})$`);

const storeAt = (path: readonly string[]): string => ['stack', ...path, ANY].join('\\.');
const STORE = `(?:${Object.values(WRITTEN_KINDS)
	.map(({path}) => storeAt(path))
	.join('|')})`;
const MIRROR = `arrays\\.${ANY}\\.mirror`;

/** The paths of keys such as `over`, whose value is one interface for all servers, or a mapping from each server to its own. */
const OVER = [
	`stack\\..*\\.(?:over|cluster_network)`,
	`${MIRROR}\\.(?:over|witnessOver)`,
	`addresses\\.${ANY}\\.(?:over|track)`,
	`services\\.${ANY}\\.network`,
	`traffic\\.${ANY}\\.over`,
	`overlays\\.${ANY}\\.underlay`,
].join('|');

/** The paths whose last key is a device's name, such as `stack.ceph.osds.pve1`. */
const DEVICE_KEYS = pathPattern(
	`${STORE}\\.zoning\\.${ANY}`,
	`(?:servers|switches|providers|hosts|hosts\\.${ANY}\\.except|${OVER})\\.${ANY}`,
	`stack\\.(?:ceph\\.osds|sanlock\\.hosts|routing\\.addresses|fencing\\.(?:at|pcmk_delay_(?:base|max)))\\.${ANY}`,
	`(?:addresses\\.${ANY}\\.holders|services\\.${ANY}\\.group|overlays\\.${ANY}\\.(?:addresses|connectTo|pingRestart))\\.${ANY}`,
);

/** The paths whose value, or whose list's items, name a device or its interface, such as `services.web.server` and `cables.c1.ends`. */
const DEVICE_VALUES = pathPattern(
	`traffic\\.backup\\.to`,
	`(?:cables|uplinks|sharedRisks)\\.${ANY}\\.(?:ends|from|to|devices)`,
	`services\\.${ANY}\\.(?:server|machine|group|users|gateway|replication\\.to)`,
	`overlays\\.${ANY}\\.(?:server|clients|members|between|connectTo\\.${ANY})`,
	`stack\\.(?:ceph\\.(?:monitors|tiebreaker_mon)|corosync\\.quorum\\.device\\.net\\.host|fencing\\.at(?:\\.${ANY})?)`,
	...Object.values(WRITTEN_KINDS).map(
		({path, holdersKey, clientsKey}) => `${storeAt(path)}\\.(?:${holdersKey}|${clientsKey})`,
	),
	`${STORE}\\.zoning\\.${ANY}`,
	`${MIRROR}\\.(?:with|witness)`,
);

const INTERFACE_VALUES = pathPattern(`(?:${OVER})(?:\\.${ANY})?`, 'pings\\.over');
const GUEST_ITEMS = pathPattern(`services\\.${ANY}\\.(?:apartFrom|togetherWith)`);
const CABLE_ITEMS = pathPattern(`sharedRisks\\.${ANY}\\.cables`);

export const deviceReferences = (spec: DesignSpec, device: string): readonly Reference[] =>
	find(spec, {
		isKey: (path, key) => key === device && DEVICE_KEYS.test(path),
		isValue: (path, value) =>
			deviceOfEnd(value) === device &&
			// A ping names servers and sites, and a switch may have the name of its site.
			(path === 'pings.between' ? Object.hasOwn(spec.servers, device) : DEVICE_VALUES.test(path)),
	});

export const interfaceReferences = (spec: DesignSpec, name: string): readonly Reference[] =>
	find(spec, {isValue: (path, value) => value === name && INTERFACE_VALUES.test(path)});

export const guestReferences = (spec: DesignSpec, name: string): readonly Reference[] =>
	find(spec, {
		isKey: path => path === `services.${name}`,
		isValue: (path, value) => value === name && GUEST_ITEMS.test(path),
	});

export const cableReferences = (spec: DesignSpec, name: string): readonly Reference[] =>
	find(spec, {
		isKey: path => path === `cables.${name}` || path === `uplinks.${name}`,
		isValue: (path, value) => value === name && CABLE_ITEMS.test(path),
	});

type Wanted = {
	readonly isKey?: (path: string, key: string) => boolean;
	readonly isValue: (path: string, value: string) => boolean;
};

/** Returns the wanted references with the last one first, so that dropping an item of a list does not shift those still to come. */
function find(spec: DesignSpec, {isKey, isValue}: Wanted): readonly Reference[] {
	const found: Reference[] = [];
	const walk = (holder: Record<string, unknown>, above: string): void => {
		const isList = Array.isArray(holder);
		for (const [key, value] of Object.entries(holder)) {
			const path = isList ? above : `${above}.${key}`.replace(/^\./, '');
			if (!isList && isKey?.(path, key) === true) {
				found.push({holder, key, path, as: 'key'});
			}
			if (typeof value === 'string' && isValue(path, value)) {
				found.push({holder, key, path, as: isList ? 'item' : 'value'});
			} else if (typeof value === 'object' && value !== null) {
				walk(value as Record<string, unknown>, path);
			}
		}
	};
	walk(spec, '');
	return found.reverse();
}

/** Renames `from` to `to` in these references. A value keeps what follows the name, so `from.eth0` becomes `to.eth0`. */
export function replaceAll(references: readonly Reference[], from: string, to: string): void {
	for (const {holder, key, as} of references) {
		if (as === 'key') {
			renameKey(holder, from, to);
		} else {
			holder[key] = to + String(holder[key]).slice(from.length);
		}
	}
}

export function dropReferences(references: readonly Reference[]): void {
	references.forEach(({holder, key}) => drop(holder, key));
}

/** Replaces a name in the ids of failures, such as `switch:core1` or `daemon:pve1/corosync`. If `to` is `null`, they are dropped. */
export function replaceInFailures(spec: DesignSpec, from: string, to: string | null): void {
	const named = new RegExp(`(?<=:)${from}(?=$|[/+])`, 'g');
	const replaced = (id: string): readonly string[] =>
		id.search(named) === -1 ? [id] : to === null ? [] : [id.replace(named, to)];
	if (spec.requirements?.accept !== undefined) {
		spec.requirements.accept = Object.fromEntries(
			Object.entries(spec.requirements.accept).flatMap(([id, why]) =>
				replaced(id).map(name => [name, why]),
			),
		);
	}
	for (const question of spec.unconfirmed ?? []) {
		if (question.failures !== undefined) {
			question.failures = question.failures.flatMap(replaced);
		}
	}
}
