/** What is plugged into which power feed, and where the devices that a repair adds are plugged in. */
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import {intersects} from '../../../core/lists.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {poweredDevices, setSupplies, suppliesOf} from '../../../model/edit/power.ts';
import {deviceOfEnd, drop} from '../../../model/edit/spec.ts';
import {isSwitch, leadsAt} from '../cabling/_cabling.ts';
import {asName, joined} from '../../../core/text.ts';
import {hasKey, listEntries} from '../_sections.ts';

const poweredDevicesByName = (spec: DesignSpec) => Object.fromEntries(poweredDevices(spec));

export const isPowerRisk = ({sharedRisks = {}}: DesignSpec, name: string): boolean =>
	sharedRisks[name]?.kind === 'power';

/** Returns, for each power feed, the devices that have no other feed. A feed is listed under `power` or written as a shared risk. */
export function singlyFed(spec: DesignSpec): ReadonlyMap<string, readonly string[]> {
	const devices = Object.entries(poweredDevicesByName(spec));
	const on = (feed: string): readonly string[] =>
		devices.filter(([, device]) => String(uniq(suppliesOf(device))) === feed).map(([name]) => name);
	return new Map([
		...Object.keys(spec.power ?? {}).map(feed => [feed, on(feed)] as const),
		...listEntries(spec.sharedRisks)
			.filter(([name]) => isPowerRisk(spec, name))
			.map(([name, risk]) => [name, risk.devices ?? []] as const),
	]);
}

export const hasTwoSupplies = (spec: DesignSpec, device: string): boolean =>
	suppliesOf(poweredDevices(spec).get(device) ?? {}).length > 1;

/** The feeds that supply this site, and those that supply nothing yet. */
export function feedsAt(spec: DesignSpec, site: string | undefined): readonly string[] {
	const supplied = poweredDevicesByName(spec);
	return [...singlyFed(spec)].flatMap(([feed, single]) => {
		const plugged = Object.keys(supplied).filter(
			name => single.includes(name) || [supplied[name]?.power].flat().includes(feed),
		);
		return plugged.length === 0 || plugged.some(name => supplied[name]?.site === site)
			? [feed]
			: [];
	});
}

/**
 * Plugs a device into these feeds. A feed that is written as a shared risk lists only the devices that depend on it alone, so one with two
 * feeds is in neither list.
 */
export function plugInto(draft: DesignSpec, device: string, feeds: readonly string[]): void {
	const [first = ''] = feeds;
	if (hasKey(draft.power, first)) {
		setSupplies(poweredDevices(draft).get(device) ?? {}, feeds);
		return;
	}
	for (const [name, risk] of listEntries(draft.sharedRisks)) {
		if (isPowerRisk(draft, name)) {
			const others = (risk.devices ?? []).filter(other => other !== device);
			risk.devices = String(feeds) === name ? [...others, device] : others;
			if (risk.devices.length === 0 && risk.cables === undefined) {
				drop(draft.sharedRisks, name);
			}
		}
	}
}

/** Returns `switch`, `array`, `firewall` or a server's role. Devices of the same kind can stand in for each other. */
export function deviceKindInSpec(spec: DesignSpec, device: string): string {
	const {role = 'member', forwards} = spec.servers[device] ?? {};
	if (isSwitch(spec, device)) {
		return 'switch';
	}
	if (!Object.hasOwn(spec.servers, device)) {
		return 'array';
	}
	return forwards === true ? 'firewall' : role;
}

const nounOf = (spec: DesignSpec, device: string): string =>
	({member: 'node', arbiter: 'server', bystander: 'server'})[deviceKindInSpec(spec, device)] ??
	deviceKindInSpec(spec, device);

/**
 * Runs an edit, and plugs the devices that it adds into a feed, since they would otherwise survive every feed for no reason.
 * Returns the sentence that says where.
 */
export function powerNewDevices(draft: DesignSpec, edit: () => void): string | null {
	const before = singlyFed(draft).size === 0 ? null : poweredDevices(draft);
	edit();
	const added = before ? [...poweredDevices(draft).keys()].filter(name => !before.has(name)) : [];
	const plugs = added.flatMap(device => {
		const feed = bestFeed(draft, device);
		if (feed === undefined) {
			return [];
		}
		plugInto(draft, device, [feed]);
		return {device, feed};
	});
	const clauses = [...groupBy(plugs, ({device}) => nounOf(draft, device))].flatMap(
		([noun, same]) => {
			const [{feed: first}, ...others] = same;
			if (same.every(({feed}) => feed === first)) {
				return `${others.length === 0 ? 'the' : 'each'} new ${noun} from ${asName(first)}`;
			}
			return same.map(({device, feed}) => {
				const {site} = poweredDevices(draft).get(device) ?? {};
				return `one new ${noun}${site === undefined ? '' : ` at ${asName(site)}`} from ${asName(feed)}`;
			});
		},
	);
	return plugs.length === 0 ? null : `Power ${joined(clauses)}.`;
}

/**
 * Picks the feed that has the fewest devices of the same kind for a switch or firewall, and the fewest nodes for anything else, such as a
 * QDevice. Above all, a switch avoids the feed of the one that it stands in for. Returns `undefined` if the device has two supplies, or its site has no feed.
 */
function bestFeed(draft: DesignSpec, device: string): string | undefined {
	const {power, site} = poweredDevicesByName(draft)[device] ?? {};
	const kind = deviceKindInSpec(draft, device);
	const kindToAvoid = kind === 'switch' || kind === 'firewall' ? kind : 'member';
	const single = singlyFed(draft);
	const countOn = (feed: string): number =>
		(single.get(feed) ?? []).filter(
			other => other !== device && deviceKindInSpec(draft, other) === kindToAvoid,
		).length;
	const partners = listSwitchPairs(draft, Object.keys(draft.switches ?? {})).flatMap(pair =>
		pair.includes(device) ? pair.filter(other => other !== device) : [],
	);
	const hasPartner = (feed: string): number => Number(intersects(single.get(feed) ?? [], partners));
	return [power].flat().length > 1
		? undefined
		: feedsAt(draft, site).toSorted(
				(a, b) => hasPartner(a) - hasPartner(b) || countOn(a) - countOn(b),
			)[0];
}

/** Two switches are a pair if a bond spans them, or else if they alone serve the same machines, as the two paths to an array do. */
export function listSwitchPairs(spec: DesignSpec, devices: readonly string[]) {
	const switches = devices.filter(device => isSwitch(spec, device));
	const ofBonds = Object.entries(spec.servers).flatMap(([server, {interfaces}]) =>
		Object.values(interfaces)
			.filter(({kind}) => kind === 'bond')
			.map(({ports = []}) => ports.flatMap(port => leadsAt(spec, `${server}.${port}`)))
			.map(leads => switches.filter(name => leads.some(({far}) => far === name))),
	);
	const listMachinesAt = (name: string): readonly string[] =>
		uniq(leadsAt(spec, name).map(({far}) => deviceOfEnd(far))).filter(far => !isSwitch(spec, far));
	const unbonded = switches.filter(
		name => !ofBonds.some(spanned => spanned.length > 1 && spanned.includes(name)),
	);
	const ofMachines = groupBy(unbonded, name => String(listMachinesAt(name).toSorted())).values();
	return [...ofBonds, ...ofMachines].flatMap(([first, second, ...others]) =>
		first === undefined || second === undefined || others.length > 0
			? []
			: [[first, second] as const],
	);
}
