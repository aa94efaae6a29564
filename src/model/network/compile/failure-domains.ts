/** Compiles the sets of parts that fail together: every device, cable, site, provider, the hub of every star, and what the design declares. */
import {uniq} from 'es-toolkit/array';
import {cableId, deviceId, type CableId, type DeviceId} from '../../../core/ids.ts';
import type {
	Cable,
	Device,
	FailureDomain,
	Overlay,
	PowerFeed,
	Site,
	Network,
} from '../network.types.ts';
import {linesOnNic} from '../queries/lines-on-nic.ts';
import {unpoweredBy} from '../queries/power.ts';
import {isKnown, type Compilation} from './compilation.ts';
import {reliabilityOf} from './reliability.ts';

type Parts = Pick<Network, 'sites' | 'devices' | 'cables' | 'overlays' | 'power'>;

type Members = 'devices' | 'cables' | 'overlays';

type Draft = Omit<FailureDomain, 'reliability' | Members> & Partial<Pick<FailureDomain, Members>>;

export function compileFailureDomains(
	compilation: Compilation,
	parts: Parts,
): readonly FailureDomain[] {
	const {sites, devices, cables, overlays, power} = parts;
	const domains = [
		...devices.filter(device => !isProvider(compilation, device)).map(deviceDomain),
		...cables.map(cable => cableDomain(devices, cable)),
		...devices
			.filter(device => isProvider(compilation, device) && !isInternet(device))
			.map(device => providerDomain(device, cables)),
		...sites
			.map(site => siteDomain(site, devices, cables))
			.filter(({devices: inside = []}) => inside.length > 0),
		...overlays.flatMap(overlay => hubDomain(overlay)),
		...stacks(devices),
		...sharedRisks(compilation),
		...power.map(feed => feedDomain(feed, power)),
	];
	return domains.map(domain => ({
		devices: [],
		cables: [],
		overlays: [],
		...domain,
		reliability: reliabilityOf(compilation, domain.id),
	}));
}

function isProvider({spec}: Compilation, device: Device): boolean {
	return Object.hasOwn(spec.providers ?? {}, device.id);
}

/** Whether a device is the internet, whose networks have many owners and do not fail together. */
function isInternet(device: Device): boolean {
	return device.kind !== 'server' && device.scope === 'internet';
}

function deviceDomain(device: Device): Draft {
	return {
		id: `${device.kind}:${device.id}`,
		kind: 'device',
		title: `${device.kind === 'server' && device.isFirewall ? 'firewall' : device.kind} ${device.id}`,
		devices: [device.id],
	};
}

function cableDomain(devices: readonly Device[], cable: Cable): Draft {
	return {
		id: `${cable.kind}:${cable.id}`,
		kind: 'cable',
		title: `${cable.kind} ${cable.id}`,
		cables: [cable.id, ...linesOnNic(devices, cable)],
	};
}

function providerDomain(device: Device, cables: readonly Cable[]): Draft {
	return {
		id: `provider:${device.id}`,
		kind: 'provider',
		title: `the provider network ${device.id}`,
		devices: [device.id],
		cables: cablesAt(new Set([device.id]), cables),
	};
}

function siteDomain(site: Site, devices: readonly Device[], cables: readonly Cable[]): Draft {
	const inside = devices.filter(device => device.site === site.id).map(({id}) => id);
	return {
		id: `site:${site.id}`,
		kind: 'site',
		title: `site ${site.id}`,
		devices: inside,
		cables: cablesAt(new Set(inside), cables),
	};
}

/** The daemon in the middle of a star: its device runs on, every tunnel is gone. */
function hubDomain(overlay: Overlay): readonly Draft[] {
	const hub = overlay.members.find(({role}) => role === 'server');
	if (hub === undefined) {
		return [];
	}
	return [
		{
			id: `overlay-server:${overlay.id}`,
			kind: 'overlay',
			title: `${overlay.kind} server of ${overlay.id} on ${hub.device}`,
			overlays: [overlay.id],
		},
	];
}

/** The switches of a stack run one software: an update or a crash of it takes all of them. */
function stacks(devices: readonly Device[]): readonly Draft[] {
	const members = devices.filter(device => device.kind === 'switch');
	const names = members.flatMap(({union}) => (union?.kind === 'stack' ? [union.name] : []));
	return uniq(names).map(name => ({
		id: `shared-risk:stack-${name}`,
		kind: 'shared-risk',
		risk: 'stack',
		title: `the whole stack ${name}`,
		devices: members
			.filter(({union}) => union?.kind === 'stack' && union.name === name)
			.map(({id}) => id),
	}));
}

function feedDomain({id, title, domain}: PowerFeed, power: readonly PowerFeed[]): Draft {
	return {
		id: domain,
		kind: 'shared-risk',
		title: title === id ? `power feed ${id}` : title,
		devices: unpoweredBy({power}, [domain]),
	};
}

function sharedRisks(compilation: Compilation): readonly Draft[] {
	const {sharedRisks: specs = {}, servers, switches, providers, cables, uplinks} = compilation.spec;
	const namesOf = (...parts: readonly (object | undefined)[]) =>
		parts.flatMap(part => Object.keys(part ?? {}));
	const devices = namesOf(servers, switches, providers);
	const lines = namesOf(cables, uplinks);
	return Object.entries(specs).map(([name, spec]) => {
		const known = (part: 'devices' | 'cables', what: string, candidates: readonly string[]) =>
			(spec[part] ?? []).filter((member, index) =>
				isKnown(compilation, {
					name: member,
					path: ['sharedRisks', name, part, index],
					what,
					candidates,
				}),
			);
		const failing = known('devices', 'a server, switch or provider', devices).map(deviceId);
		const cut = known('cables', 'a cable or uplink', lines).map(cableId);
		return {
			id: `shared-risk:${name}`,
			kind: 'shared-risk' as const,
			...(spec.kind !== undefined && {risk: spec.kind}),
			title: spec.title ?? name,
			devices: failing,
			cables: cut,
		};
	});
}

function cablesAt(devices: ReadonlySet<DeviceId>, cables: readonly Cable[]): readonly CableId[] {
	return cables
		.filter(({a, b}) => devices.has(a.device) || devices.has(b.device))
		.map(({id}) => id);
}
