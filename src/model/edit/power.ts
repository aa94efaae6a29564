/** Edits of power feeds (UPSs and circuits). A device has up to two power supplies, and its `power` names the feed of each. */
import type {DesignSpec} from '../design/design.types.ts';
import {drop, entryOf, nextName, virtualServers, writtenNodes} from './spec.ts';

type Powered = {site?: string | undefined; power?: string | string[] | undefined};

/** Returns the switches, arrays and physical servers by name. A server that is some guest's `machine` is virtual, and is left out. */
export function poweredDevices(spec: DesignSpec): ReadonlyMap<string, Powered> {
	const guestMachines = virtualServers(spec);
	const devices = Object.entries<Powered>({...spec.servers, ...spec.switches, ...spec.arrays});
	return new Map(devices.filter(([name]) => !guestMachines.has(name)));
}

/** Returns the name of the feed that each of the device's supplies is plugged into. */
export const suppliesOf = ({power = []}: Powered): readonly string[] => [power].flat();

/** Writes `power` as one name or as a list of two, or removes it. Further feeds are ignored. */
export function setSupplies(device: Powered, feeds: readonly string[]): void {
	const [first, second] = feeds;
	if (first === undefined) {
		drop(device, 'power');
	} else {
		device.power = second === undefined ? first : [first, second];
	}
}

/** Adds a feed with nothing plugged in, and returns its name. A feed is also a shared risk, so the name is free among those too. */
function addPowerFeed(spec: DesignSpec): string {
	const name = nextName('ups1', Object.keys({...spec.power, ...spec.sharedRisks}));
	(spec.power ??= {})[name] = {};
	return name;
}

/**
 * Adds a UPS at the site of the node with the fewest supplies, and returns a message for the studio's user. Every device at that site gets a
 * supply on it, unless it has two. If that node has no site, the same goes for the devices without one.
 */
export function addUps(spec: DesignSpec): string {
	const [{site} = {site: undefined}] = writtenNodes(spec)
		.map(name => entryOf(spec.servers, name))
		.toSorted((a, b) => suppliesOf(a).length - suppliesOf(b).length);
	const name = addPowerFeed(spec);
	const toPlugIn = [...poweredDevices(spec).values()].filter(
		device => device.site === site && suppliesOf(device).length < 2,
	);
	const secondSupplyCount = toPlugIn.filter(device => suppliesOf(device).length === 1).length;
	toPlugIn.forEach(device => setSupplies(device, [...suppliesOf(device), name]));
	if (toPlugIn.length === 0) {
		return `Added ${name}. Click a device to plug it in.`;
	}
	const where = site === undefined ? '' : ` in ${site}`;
	return secondSupplyCount === 0
		? `Added ${name}, and plugged ${toPlugIn.length} devices${where} into it.`
		: `Added ${name}. ${secondSupplyCount} devices${where} now have a second power supply on it; click one that has only one to correct that.`;
}

/** Removes a feed, the supplies on it, and the acceptance of its failure. Returns a message for the studio's user. */
export function removePowerFeed(spec: DesignSpec, name: string): string {
	// This refuses the edit if there is no such feed.
	entryOf(spec.power, name);
	for (const device of Object.values<Powered>({
		...spec.servers,
		...spec.switches,
		...spec.arrays,
	})) {
		if (suppliesOf(device).includes(name)) {
			setSupplies(
				device,
				suppliesOf(device).filter(feed => feed !== name),
			);
		}
	}
	drop(spec.power, name);
	drop(spec.requirements?.accept, `shared-risk:${name}`);
	return `Removed ${name}.`;
}
