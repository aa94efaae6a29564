/**
 * Which switches stand below their servers. With one switch on each side, every cable is a straight line that crosses no other:
 *
 *   [      switch1      ]──[      switch3      ]
 *    │   │ │     │ │        │   │ │     │ │
 *    │ [node1] [node2]      │ [node3] [node4]
 *    │   │ │     │ │        │   │ │     │ │
 *   [      switch2      ]──[      switch4      ]
 */
import {groupBy} from '../../core/group-by.ts';
import {naturalOrder} from '../../core/name-ranges.ts';
import {memoize} from '../../core/memoize.ts';
import type {Device, Network} from '../../model/network/network.types.ts';
import {deviceOf} from '../../model/network/queries/lookup.ts';
import type {Group} from './picture.types.ts';

export const isGateway = (device: Device): boolean =>
	device.kind === 'server' && device.forwards && device.role === 'bystander';

const isHost = (device: Device): boolean => device.kind === 'server' && !isGateway(device);

export const isMember = (device: Device): boolean =>
	device.kind === 'server' && device.role === 'member';

/** The devices at the other ends of a device's cables. */
export const neighboursIn = memoize((network: Network) => {
	const ends = groupBy(
		network.cables.flatMap(({a, b}) => [
			[a.device, b.device] as const,
			[b.device, a.device] as const,
		]),
		([own]) => own,
	);
	return ({id}: Device): readonly Device[] =>
		(ends.get(id) ?? []).map(([, other]) => deviceOf(network, other));
});

/** Sites without nodes that are cabled to the sites with nodes. They stand above those, in the middle. */
export const witnessSites = memoize((network: Network): ReadonlySet<string> => {
	const rooms = new Set(network.devices.filter(isMember).map(({site}) => site));
	const isWitness = (own: readonly Device[]): boolean =>
		own.length <= 3 &&
		own.some(isHost) &&
		own.flatMap(neighboursIn(network)).some(({site}) => site !== null && rooms.has(site));
	return new Set(
		[...groupBy(network.devices, ({site}) => site)].flatMap(([site, own]) =>
			rooms.size > 1 && site !== null && !rooms.has(site) && isWitness(own) ? [site] : [],
		),
	);
});

export function lowerSwitches(network: Network, groups: readonly Group[]): ReadonlySet<string> {
	const neighbours = neighboursIn(network);
	const switches = network.devices
		.filter(({kind}) => kind !== 'server')
		.toSorted((a, b) => naturalOrder(a.id, b.id));
	const access = switches.filter(one =>
		neighbours(one).some(other => isHost(other) && other.site === one.site),
	);
	// Cables from a core switch would have to pass the servers.
	const hasCore = switches.some(
		one =>
			one.kind === 'switch' &&
			!access.includes(one) &&
			neighbours(one).filter(other => access.includes(other)).length > 2,
	);
	const lowerOf = (own: readonly [Device, ...Device[]]): readonly Device[] => {
		if (witnessSites(network).has(own[0].site ?? '')) {
			return own;
		}
		const isMultiHomed = (host: Device): boolean =>
			own.filter(one => neighbours(host).includes(one)).length > 1;
		if (hasCore || !network.devices.filter(isHost).some(isMultiHomed)) {
			return [];
		}
		if (own.length === 2) {
			return own.toSorted((a, b) => Number(isUplinked(b)) - Number(isUplinked(a))).slice(1);
		}
		const leavesSite = (unit: readonly Device[]): number =>
			Number(
				unit.some(one => isUplinked(one) || neighbours(one).some(({site}) => site !== one.site)),
			);
		const units = [
			...groupBy(own, one => groups.find(({members}) => members.includes(one.id)) ?? one).values(),
		];
		return units
			.toSorted((a, b) => leavesSite(b) - leavesSite(a) || b.length - a.length)
			.slice(Math.ceil(units.length / 2))
			.flat();
	};
	const isUplinked = (one: Device): boolean =>
		neighbours(one).some(other => other.kind === 'router' || isGateway(other));
	return new Set(
		[...groupBy(access, ({site}) => site).values()].flatMap(lowerOf).map(({id}) => id),
	);
}
