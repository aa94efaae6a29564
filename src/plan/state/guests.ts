/** Where a running cluster has the design's guests, which are matched by name. */
import {groupBy} from '../../core/group-by.ts';
import type {DeviceId} from '../../core/ids.ts';
import {plainName} from '../../interop/cluster/names.ts';
import type {Facts, Guest} from '../../interop/facts.types.ts';
import type {Network} from '../../network/network.types.ts';
import type {Live} from './live.types.ts';
import {serverAt} from './members.ts';

const OFF = /^(stopped|disabled|error)$/;

/** @param reports the facts of each server that gave its own */
export function readGuests(
	design: Network,
	facts: Facts,
	reports: ReadonlyMap<DeviceId, Facts>,
): Pick<Live, 'guests' | 'otherGuests'> {
	const designed = new Map(
		design.workload.services.map(({name}) => [name.replaceAll('_', '-'), name]),
	);
	const managed = new Map(facts.haServices.map(({value}) => [value.id.slice(3), value]));
	const stopped = new Set(facts.stoppedGuests);
	const reporters = new Map(
		[...reports].flatMap(([node, own]) => own.guests.map(guest => [guest, node] as const)),
	);
	const nodeOf = (guest: Guest): DeviceId | undefined => {
		const host = managed.get(guest.id)?.node ?? guest.node;
		return host === null ? reporters.get(guest) : serverAt(design, host);
	};
	const found = [...new Map(facts.guests.map(guest => [guest.id, guest])).values()].map(guest => {
		const {id, kind} = guest;
		const own = plainName(guest.name).replaceAll('_', '-');
		// The names that `import` gives.
		const names = [`${own}-${id}`, own, `guest-${id}`, `${kind === 'vm' ? 'vm' : 'ct'}-${id}`];
		return {
			label: own === '' ? id : own,
			name: names.map(name => designed.get(name)).find(Boolean),
			node: nodeOf(guest),
			isOff: stopped.has(id) || OFF.test(managed.get(id)?.state ?? ''),
		};
	});
	const guests = new Map<string, DeviceId | null>();
	const others: {readonly label: string; readonly node: DeviceId}[] = [];
	// Of two guests with one name, such as a stopped clone, the running one is the design's.
	for (const {label, name, node, isOff} of found.toSorted(
		(a, b) => Number(a.isOff) - Number(b.isOff),
	)) {
		if (node !== undefined && name !== undefined && !guests.has(name)) {
			guests.set(name, isOff ? null : node);
		} else if (node !== undefined && !isOff) {
			others.push({label, node});
		}
	}
	const byNode = [...groupBy(others, ({node}) => node)];
	return {
		guests,
		otherGuests: new Map(byNode.map(([node, some]) => [node, some.map(({label}) => label)])),
	};
}
