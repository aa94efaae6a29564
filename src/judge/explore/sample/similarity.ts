/**
 * Groups failures of the same kind of part at the same kind of position in the cabling. Similar pairs also have the
 * same parts in common. They may still behave differently, because corosync's token visits the nodes in a fixed order.
 */
import {difference, uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {cableOf, memberIds} from '../../../model/network/queries/lookup.ts';
import {tunnelName} from '../../../model/network/queries/removal.ts';
import {refineColours} from '../../../model/network/symmetry/colours.ts';
import {buildSymmetryGraph, vertexKey} from '../../../model/network/symmetry/graph.ts';
import {namelessForm} from '../../../model/network/symmetry/nameless.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import type {Failure} from '../../../outcome/catalogue/failure.types.ts';
import {devicesJoinedBy} from '../../../model/network/queries/cable-ends.ts';
import {cablesAt} from '../../../model/network/queries/cards.ts';
import {getOrCreate} from '../../../core/get-or-create.ts';

/** In each function, `failing` holds one or two indices into the list of failures. */
export type Similarity = {
	/** A key that is equal for similar failures or pairs of failures, in either order. */
	readonly keyOf: (failing: readonly number[]) => string;
	/** Whether the token passes directly between a node of one failure and a node of the other. */
	readonly areNeighbours: (failing: readonly number[]) => boolean;
	/** Counts the special roles of the affected nodes that the key ignores: lowest node id, Ceph monitor, and first Ceph monitor. */
	readonly rolesAt: (failing: readonly number[]) => number;
};

/** A device, cable, overlay or site (as its `vertexKey`), and how a failure involves it, such as `dead` or `cut`. */
type Involved = readonly [name: string, part: string];

export function similarityOf(network: Network, elements: readonly Failure[]): Similarity {
	const graph = buildSymmetryGraph(withoutRoles(network));
	// Parts get the same colour when the cabling around them looks the same.
	const colours = refineColours(graph);
	const colourOf = (name: string): number => colours[graph.names.get(name) ?? -1] ?? -1;
	const members = memberIds(network);
	const monitors = (network.workload.ceph?.monitors ?? []).map(({device}) => device);
	const roles = [...members.slice(0, 1), ...monitors.slice(0, 1), ...monitors];
	// A failure's shape is its kind, with the colour and involvement of each part. Equal shapes get the same number.
	const shapes = new Map<string, number>();
	const described = elements.map(element => {
		const involved = involvedIn(network, element);
		const parts = new Map<string, string>();
		for (const [name, part] of [...involved, ...surroundings(network, involved)]) {
			parts.set(name, `${parts.get(name) ?? colourOf(name)} ${part}`);
		}
		const text = `${element.kind}: ${[...parts.values()].sort().join()}`;
		const shape = getOrCreate(shapes, text, () => shapes.size);
		const isInvolved = (id: DeviceId): boolean =>
			involved.some(([name]) => name === vertexKey('device', id));
		// These are the positions of the failure's nodes in the token's ring.
		const positions = [...members.entries()].flatMap(([at, id]) => (isInvolved(id) ? [at] : []));
		return {shape, parts, positions, roles: roles.filter(isInvolved).length};
	});
	type Described = (typeof described)[number];
	const descriptionsOf = (failing: readonly number[]): readonly Described[] =>
		failing.flatMap(number => described[number] ?? []);
	// A pair's key has both shapes, and the parts that both failures involve.
	const pairKey = (first: Described, second: Described): string => {
		const common = [...first.parts].flatMap(([name, part]) =>
			second.parts.has(name) ? [`${part}/${second.parts.get(name) ?? ''}`] : [],
		);
		return `${first.shape} ${second.shape} ${common.sort().join()}`;
	};
	return {
		keyOf: failing => {
			const [first, second] = descriptionsOf(failing).toSorted((a, b) => a.shape - b.shape);
			return first === undefined || second === undefined
				? String(first?.shape)
				: pairKey(first, second);
		},
		areNeighbours: failing => {
			const [first, second] = descriptionsOf(failing);
			const steps = first?.positions.flatMap(
				a => second?.positions.map(b => Math.abs(a - b)) ?? [],
			);
			return steps?.some(step => step === 1 || step === members.length - 1) === true;
		},
		rolesAt: failing => descriptionsOf(failing).reduce((sum, failure) => sum + failure.roles, 0),
	};
}

/**
 * Strips the differences between nodes that the forecast already accounts for: monitors, sizes and guests. Two roles
 * stay: the lowest node id where it breaks ties, and writing to a store whose copies may diverge.
 */
function withoutRoles(network: Network): object {
	const {cluster, devices, workload} = network;
	const diverging = sharedStores(network).filter(({mayDiverge}) => mayDiverge);
	const form = namelessForm({
		...network,
		devices: devices.map(device =>
			device.kind === 'server' ? {...device, resources: null, monthlyPriceEur: null} : device,
		),
		workload: {...workload, services: [], ceph: workload.ceph && {...workload.ceph, monitors: []}},
	}) as {readonly cluster: object | null};
	const breaksTies =
		cluster !== null && (cluster.qdevice !== null || cluster.quorum.autoTieBreaker);
	return {
		...form,
		cluster: breaksTies ? form.cluster : {...form.cluster, lowest: null},
		writers: diverging.map(({name}) => {
			const guests = workload.services.filter(({storage}) => storage === name);
			return {devices: uniq(guests.map(({server}) => server))};
		}),
	};
}

function involvedIn(network: Network, {damage}: Failure): readonly Involved[] {
	const named = (kind: string, part: string, ids: Iterable<string> = []): readonly Involved[] =>
		[...ids].map(id => [vertexKey(kind, id), part]);
	const tunnels = new Set(damage.tunnels);
	return [
		...named('device', 'dead', damage.devices),
		...named('device', 'multicast', damage.multicastBlockedAt),
		...named('overlay', 'dead', damage.overlays),
		...(['corosync', 'qdevice', 'monitors', 'glusterd'] as const).flatMap(daemon =>
			named('device', daemon, damage[daemon]),
		),
		...[...(damage.cables ?? [])].flatMap(id => {
			return [
				...named('cable', 'cut', [id]),
				...named('device', 'end', devicesJoinedBy(network, id)),
			];
		}),
		...[...(damage.oneWayCuts ?? [])].flatMap(([id, direction]) => {
			const {a, b} = cableOf(network, id);
			const [from, to] = direction === 'aToB' ? [a, b] : [b, a];
			return [
				...named('cable', 'cut', [id]),
				...named('device', 'sender', [from.device]),
				...named('device', 'receiver', [to.device]),
			];
		}),
		...network.overlays.flatMap(({id, tunnels: all}) =>
			all
				.filter(tunnel => tunnels.has(tunnelName(id, tunnel)))
				.flatMap(({a, b}) => [
					...named('overlay', 'tunnel', [id]),
					...named('device', 'tunnel', [a, b]),
				]),
		),
	];
}

/** The sites of the involved servers and the devices cabled to them. They tell a pair in one rack from a pair in two. */
function surroundings(network: Network, involved: readonly Involved[]): readonly Involved[] {
	const names = new Set(involved.map(([name]) => name));
	return network.devices
		.filter(({id, kind}) => kind === 'server' && names.has(vertexKey('device', id)))
		.flatMap(({id, site, ports}): readonly Involved[] => [
			...(site === null ? [] : [[vertexKey('site', site), 'site'] as const]),
			...cablesAt(ports)
				.flatMap(cable => difference(devicesJoinedBy(network, cable), [id]))
				.map(far => [vertexKey('device', far), 'cabled'] as const),
		]);
}
