/** Edits that add storage arrays and their controllers, or replace storage servers with an array. */
import {isSubset} from 'es-toolkit/array';
import type {ArraySpec, DesignSpec, ServerSpec} from '../design/design.types.ts';
import type {InterfaceChoice} from '../network/interface-choice.ts';
import {type WrittenDisk, WRITTEN_KINDS, writtenDisks, writtenStores} from '../design/storage.ts';
import {freshSubnet} from './addresses.ts';
import {freeInterface, writeLine} from './cables.ts';
import {setSupplies, suppliesOf} from './power.ts';
import {deviceReferences, dropReferences} from './references.ts';
import {addBox, addServer} from './servers.ts';
import {
	copyOf,
	deviceOfEnd,
	writtenDevices,
	drop,
	endsFrom,
	entryOf,
	freeName,
	isDirect,
	linesAt,
	nextName,
	nicOf,
	refuseEdit,
	applySetting,
} from './spec.ts';

/** The names that a new array or controller cannot have. */
export const takenMachineNames = (spec: DesignSpec): readonly string[] => [
	...writtenDevices(spec),
	...Object.keys(spec.arrays ?? {}),
];

/**
 * Runs an edit with the controllers listed as servers, so that cables, bonds, names and removal treat them like any machine.
 * Controllers are tracked by object identity, so a renamed one returns to its array.
 */
export function withControllersAsServers<Outcome>(spec: DesignSpec, edit: () => Outcome): Outcome {
	const homes = new Map<ServerSpec, ArraySpec>();
	for (const array of Object.values(spec.arrays ?? {})) {
		for (const [name, controller] of Object.entries(array.controllers)) {
			const server = Object.assign(controller, {role: 'bystander'} as const);
			homes.set(server, array);
			spec.servers[name] = server;
			drop(array.controllers, name);
		}
	}
	const outcome = edit();
	for (const [name, server] of Object.entries(spec.servers)) {
		const array = homes.get(server);
		if (array !== undefined) {
			moveInto(spec, array, name);
		}
	}
	return outcome;
}

/** Makes a server a controller of the array. */
export function moveInto(spec: DesignSpec, array: ArraySpec, name: string): void {
	const {interfaces, reliability} = entryOf(spec.servers, name);
	array.controllers[name] = {interfaces, ...(reliability && {reliability})};
	drop(spec.servers, name);
}

/** Adds an array without controllers, at the site and on the power feeds of a server. */
function addEmptyArray(
	spec: DesignSpec,
	beside: ServerSpec,
	capacity?: string,
): readonly [string, ArraySpec] {
	const name = freeName('san', takenMachineNames(spec));
	const array: ArraySpec = copyOf({site: beside.site, capacity, controllers: {}});
	setSupplies(array, suppliesOf(beside));
	(spec.arrays ??= {})[name] = array;
	return [name, array];
}

type NewArray = {readonly like: string; readonly port: string};

/** Adds an array with two controllers, each wired like the node `like` on the network of `port`. Returns the array's name. */
export function addArray(spec: DesignSpec, {like, port}: NewArray): string {
	const [name, array] = addEmptyArray(spec, entryOf(spec.servers, like));
	const controllers = [1, 2].map(() =>
		addBox(spec, {like, port, name: nextName('san1', takenMachineNames(spec)), role: 'bystander'}),
	);
	controllers.forEach(controller => moveInto(spec, array, controller));
	return name;
}

/** Turns a storage server into the first of a new array's two controllers. The array then serves the server's disks and shares. */
function replaceWithArray(spec: DesignSpec, server: string): void {
	const old = entryOf(spec.servers, server);
	const [name, array] = addEmptyArray(spec, old, old.resources?.disk);
	moveInto(spec, array, server);
	for (const {kind, store, holders} of writtenStores(spec)) {
		if (holders.every(holder => holder === server)) {
			const {path, holdersKey} = WRITTEN_KINDS[kind];
			applySetting(spec, {
				path: ['stack', ...path, store.slice(kind.length + 1), holdersKey],
				value: name,
			});
		}
	}
	addController(spec, name);
}

/** Replaces servers that serve the same disks with one array. The array's chassis replaces the risks that only they shared. */
export function replaceAllWithArray(spec: DesignSpec, servers: readonly string[]): void {
	const [first = '', ...others] = servers;
	for (const [name, {devices = [], cables}] of Object.entries(spec.sharedRisks ?? {})) {
		if (cables === undefined && devices.length > 1 && isSubset(servers, devices)) {
			drop(spec.sharedRisks, name);
		}
	}
	for (const other of others) {
		linesAt(spec, other).forEach(({name}) => drop(spec.cables, name));
		drop(spec.servers, other);
		dropReferences(deviceReferences(spec, other));
	}
	replaceWithArray(spec, first);
}

/** Adds a controller that is wired like the array's last one. */
export function addController(spec: DesignSpec, name: string): string {
	const array = entryOf(spec.arrays, name);
	const like =
		Object.keys(array.controllers).at(-1) ?? refuseEdit(`\`${name}\` has no controller.`);
	const added = nextName(like, [...takenMachineNames(spec), ...Object.keys(array.controllers)]);
	const note = withControllersAsServers(spec, () => {
		const lines = linesAt(spec, like);
		const isAttached = lines.length > 0 && lines.every(line => isDirect(spec, line));
		return isAttached
			? attachController(spec, {array: name, like, added})
			: addServer(spec, like, added);
	});
	moveInto(spec, array, added);
	return note;
}

/** Cables a new controller directly to the hosts. Each host gets one more port, which becomes another path to the array's disks. */
function attachController(
	spec: DesignSpec,
	{array, like, added}: Readonly<Record<'array' | 'like' | 'added', string>>,
): string {
	const byHost = new Map(
		linesAt(spec, like).map(line => [deviceOfEnd(endsFrom(line, like)[1]), line]),
	);
	const [hostEnd = ''] = [...byHost.values()].map(line => endsFrom(line, like)[1]);
	const hostPort = freeInterface(spec, [...byHost.keys()], nicOf(hostEnd));
	spec.servers[added] = {interfaces: {}};
	for (const [host, line] of byHost) {
		const port = nicOf(endsFrom(line, like)[0]);
		const {kind, mtu, address} = entryOf(entryOf(spec.servers, like).interfaces, port);
		const subnet = freshSubnet(spec);
		const portAt = (last: number) =>
			copyOf({kind, mtu, ...(address !== undefined && {address: `${subnet}.${last}/24`})});
		entryOf(spec.servers, host).interfaces[hostPort] = portAt(1);
		entryOf(spec.servers, added).interfaces[port] = portAt(2);
		writeLine(spec, {
			ends: [`${host}.${hostPort}`, `${added}.${port}`],
			settings: copyOf(line.settings),
		});
	}
	for (const {disk} of writtenDisks(spec).filter(written => written.disk.target === array)) {
		addDiskPath(disk, hostPort);
	}
	return `Added ${added}, with a cable to a new port in each host.`;
}

/** Adds a path to a disk, and removes `replacement_timeout` because multipathd sets it. */
export function addDiskPath(disk: WrittenDisk['disk'], over: InterfaceChoice): void {
	disk.over = [disk.over, over].flat();
	drop(disk, 'replacement_timeout');
}

/** Returns a view of the design in which the controllers are listed as servers too. */
export function listingControllers(spec: DesignSpec): DesignSpec {
	const controllers = Object.values(spec.arrays ?? {}).flatMap(({site, controllers: ofArray}) =>
		Object.entries(ofArray).map(
			([name, controller]) => [name, {...controller, site, role: 'bystander'}] as const,
		),
	);
	return {...spec, servers: {...spec.servers, ...Object.fromEntries(controllers)}};
}
