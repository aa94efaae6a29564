/** Power feeds, and the supplies that devices have on them. */
import type {DesignSpec} from '../design/design.types.ts';
import {drop, entryOf, nextName, writtenNodes, applySetting} from './spec.ts';

type Powered = {site?: string | undefined; power?: string | string[] | undefined};

/** What has a plug: servers that are no guests, switches and arrays. */
export function poweredDevices(spec: DesignSpec): ReadonlyMap<string, Powered> {
	const virtual = new Set(Object.values(spec.services ?? {}).map(({machine}) => machine));
	const devices = Object.entries<Powered>({...spec.servers, ...spec.switches, ...spec.arrays});
	return new Map(devices.filter(([name]) => !virtual.has(name)));
}

export const suppliesOf = ({power = []}: Powered): readonly string[] => [power].flat();

export function setSupplies(device: Powered, feeds: readonly string[]): void {
	const [first, second] = feeds;
	if (first === undefined) {
		drop(device, 'power');
	} else {
		device.power = second === undefined ? first : [first, second];
	}
}

/** Returns its name. Nothing is plugged into it yet. */
function addPowerFeed(spec: DesignSpec): string {
	const name = nextName('ups1', Object.keys({...spec.power, ...spec.sharedRisks}));
	applySetting(spec, {path: ['power', name], value: {}});
	return name;
}

/** Adds a UPS for the site whose nodes have the fewest feeds: every device there gets a supply on it, unless it has two. */
export function addUps(spec: DesignSpec): string {
	const [{site} = {site: undefined}] = writtenNodes(spec)
		.map(name => entryOf(spec.servers, name))
		.toSorted((a, b) => suppliesOf(a).length - suppliesOf(b).length);
	const name = addPowerFeed(spec);
	const plugged = [...poweredDevices(spec).values()].filter(
		device => device.site === site && suppliesOf(device).length < 2,
	);
	const seconds = plugged.filter(device => suppliesOf(device).length === 1).length;
	plugged.forEach(device => setSupplies(device, [...suppliesOf(device), name]));
	if (plugged.length === 0) {
		return `Added ${name}. Click a device to plug it in.`;
	}
	const where = site === undefined ? '' : ` in ${site}`;
	return seconds === 0
		? `Added ${name}, and plugged ${plugged.length} devices${where} into it.`
		: `Added ${name}. ${seconds} devices${where} now have a second power supply on it; click one that has only one to correct that.`;
}

export function removePowerFeed(spec: DesignSpec, name: string): string {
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
