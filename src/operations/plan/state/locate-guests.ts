/** Finds where a running cluster has the design's guests, which are matched by VMID or by name. */
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {plainName} from '../../import/cluster/names.ts';
import type {MachineFacts, GuestConfig} from '../../import/facts.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Live} from './live.types.ts';
import {serverAt} from './members.ts';
import {type GuestOnNode, type Ties, tiesOf} from './ties.ts';
import type {MachineFiles} from '../../import/input/collect.ts';
import {guestsOf} from '../../procedures/servers.ts';

const OFF = /^(stopped|disabled|error)$/;

/** Matches the running guests to the design's. `reports` has the facts of each server that sent its own report. */
export function readGuests(
	design: Network,
	{facts, machines}: {readonly facts: MachineFacts; readonly machines: readonly MachineFiles[]},
	reports: ReadonlyMap<DeviceId, MachineFacts>,
): Pick<Live, 'guests' | 'otherGuests'> & Ties {
	const designed = new Map(
		guestsOf(design)
			.filter(({vmid}) => vmid === undefined)
			.map(({name}) => [name.replaceAll('_', '-'), name]),
	);
	// The id of an HA service is `vm:` or `ct:`, and then the VMID.
	const managed = new Map(facts.haServices.map(service => [service.id.slice(3), service]));
	const stopped = new Set(guestIds(facts, 'stopped'));
	const running = new Set(guestIds(facts, 'running'));
	const reporters = new Map(
		[...reports].flatMap(([node, report]) => report.guests.map(guest => [guest, node] as const)),
	);
	const nodeOf = (guest: GuestConfig): DeviceId | undefined => {
		const host = managed.get(guest.id)?.node ?? guest.node;
		return host === null ? reporters.get(guest) : serverAt(design, host);
	};
	const found = [...new Map(facts.guests.map(guest => [guest.id, guest])).values()].map(guest => {
		const {id, kind} = guest;
		const normalizedName = plainName(guest.name).replaceAll('_', '-');
		// These are the names that `import` gives.
		const names = [
			`${normalizedName}-${id}`,
			normalizedName,
			`guest-${id}`,
			`${kind === 'vm' ? 'vm' : 'ct'}-${id}`,
		];
		const byId = guestsOf(design).find(({vmid}) => vmid === Number(id))?.name;
		return {
			guest,
			label: normalizedName === '' ? id : normalizedName,
			name: byId ?? names.map(name => designed.get(name)).find(Boolean),
			node: nodeOf(guest),
			isOff: !running.has(id) && (stopped.has(id) || OFF.test(managed.get(id)?.state ?? '')),
		};
	});
	const guests = new Map<string, DeviceId | null>();
	const matched = new Map<string, GuestOnNode>();
	const others: {readonly label: string; readonly node: DeviceId}[] = [];
	// If two guests share a name, as a stopped clone may, the running one is taken for the design's.
	for (const {guest, label, name, node, isOff} of found.toSorted(
		(a, b) => Number(a.isOff) - Number(b.isOff),
	)) {
		if (node !== undefined && name !== undefined && !guests.has(name)) {
			guests.set(name, isOff ? null : node);
			matched.set(name, {guest, node});
		} else if (node !== undefined && !isOff) {
			others.push({label, node});
		}
	}
	// A guest that only `qm list` shows could be any guest of the design that has not been found.
	const isAllFound = guestsOf(design).every(({name}) => guests.has(name));
	const listedOnly = [...reports].flatMap(([node, report]) =>
		guestIds(report, 'running')
			.filter(id => isAllFound && !found.some(({guest}) => guest.id === id))
			.map(label => ({label, node})),
	);
	const byNode = [...groupBy([...others, ...listedOnly], ({node}) => node)];
	return {
		guests,
		...tiesOf(matched, {design, facts, reports}, machines),
		otherGuests: new Map(byNode.map(([node, some]) => [node, some.map(({label}) => label)])),
	};
}

const guestIds = ({listedGuests}: MachineFacts, wanted: string): readonly string[] =>
	listedGuests.flatMap(({id, status}) => (status === wanted ? id : []));
