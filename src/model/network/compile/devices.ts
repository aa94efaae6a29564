/** Compiles servers, switches and providers' networks into devices. A switched provider becomes a switch. */
import {deviceId, siteId, type SiteId} from '../../../core/ids.ts';
import type {DocumentPath} from '../../../core/places.ts';
import {parseMemoryBytes, parseSizeBytes} from '../../../core/units.ts';
import type {ProviderSpec, ServerSpec, SwitchSpec} from '../../design/design.types.ts';
import {
	PROVIDER_PRESETS,
	providerKind,
	type ProviderPreset,
	providerScope,
} from '../../design/presets/providers.ts';
import type {Resources, Site, StormControl} from '../network.types.ts';
import {interfacePort} from './addresses.ts';
import {type Compilation, isKnown, reportKey} from './compilation.ts';
import type {DraftDevice, DraftDevices} from './draft.types.ts';
import {DEFAULT_BRIDGE_PRIORITY} from './stacks.ts';
import {unionOf} from './switch-union.ts';
import {locate} from './locations.ts';

export function compileSites(compilation: Compilation): readonly Site[] {
	return Object.entries(compilation.spec.sites ?? {}).map(([name, site]) => ({
		id: siteId(name),
		title: site.title ?? name,
		...locate(compilation, name),
	}));
}

export function draftDevices(compilation: Compilation): DraftDevices {
	const {spec} = compilation;
	const devices = new Map<string, DraftDevice>();
	const add = (name: string, path: DocumentPath, make: () => DraftDevice): void => {
		if (devices.has(name)) {
			reportKey(compilation, path, {
				code: 'duplicate-name',
				message: `\`${name}\` is already the name of another server, switch or provider.`,
				remedy: 'Give each of them a name of its own.',
			});
			return;
		}
		devices.set(name, make());
	};
	for (const [name, server] of Object.entries(spec.servers)) {
		add(name, ['servers', name], () => draftServer(compilation, name, server));
	}
	for (const [name, aSwitch] of Object.entries(spec.switches ?? {})) {
		add(name, ['switches', name], () => draftSwitch(compilation, name, aSwitch));
	}
	const providers = Object.entries(spec.providers ?? {});
	// Switched providers are listed with the switches, before the routers.
	for (const kind of ['switched', 'routed'] as const) {
		for (const [name, provider] of providers) {
			if (providerKind(provider) === kind) {
				add(name, ['providers', name], () => draftProvider(compilation, name, provider));
			}
		}
	}
	return devices;
}

function draftServer(compilation: Compilation, name: string, spec: ServerSpec): DraftDevice {
	const path = ['servers', name];
	const role = spec.role ?? (compilation.spec.stack.preset === 'none' ? 'bystander' : 'member');
	const isFirewall = role === 'firewall';
	if (role !== 'member' && (spec.nodeid !== undefined || spec.votes !== undefined)) {
		reportKey(compilation, [...path, spec.nodeid === undefined ? 'votes' : 'nodeid'], {
			code: 'not-a-member',
			message: `\`${name}\` is not a cluster node (role \`${role}\`), yet it has a nodeid or votes.`,
			remedy: 'Remove them, or set `role: member`.',
		});
	}
	return {
		kind: 'server',
		id: deviceId(name),
		title: spec.title ?? name,
		site: siteOf(compilation, spec.site, path),
		role: isFirewall ? 'bystander' : role,
		forwards: spec.forwards ?? isFirewall,
		strictArp: spec.strictArp === true,
		isFirewall,
		routes: [],
		resources: spec.resources === undefined ? null : resources(spec.resources),
		monthlyPriceEur: spec.monthlyPriceEur ?? null,
		ports: Object.entries(spec.interfaces).map(([port, written]) => {
			const mtu = nicMtu(written.mtu, bondMtu(spec, port));
			const complete = {...written, ...(mtu !== undefined && {mtu})};
			return interfacePort(compilation, complete, [...path, 'interfaces', port]);
		}),
		path,
	};
}

/**
 * Returns the smaller of a NIC's own MTU and its bond's. On a real node, either can win, depending on the order in
 * which they are set.
 */
const nicMtu = (ofNic: number | undefined, ofBond: number | undefined): number | undefined =>
	ofNic === undefined ? ofBond : Math.min(ofNic, ofBond ?? ofNic);

/**
 * Returns the MTU that a NIC gets from its bond (Documentation/networking/bonding.rst). A bond without one takes the
 * smallest of its NICs'.
 */
function bondMtu(spec: ServerSpec, nic: string): number | undefined {
	const bonds = Object.values(spec.interfaces).filter(({kind}) => kind === 'bond');
	const bond = bonds.find(({ports}) => ports?.includes(nic) === true);
	const ofNics = (bond?.ports ?? []).map(nic => spec.interfaces[nic]?.mtu);
	return (
		bond?.mtu ??
		(ofNics.some(mtu => mtu !== undefined)
			? Math.min(...ofNics.map(mtu => mtu ?? 1500))
			: undefined)
	);
}

function resources(spec: NonNullable<ServerSpec['resources']>): Resources {
	return {
		cpuCores: spec.cpuCores ?? null,
		memoryBytes: parseMemoryBytes(spec.memory ?? '') ?? null,
		hostMemoryBytes: parseMemoryBytes(spec.hostMemory ?? '') ?? null,
		diskBytes: parseSizeBytes(spec.disk ?? '') ?? null,
	};
}

function draftSwitch(compilation: Compilation, name: string, spec: SwitchSpec): DraftDevice {
	const path = ['switches', name];
	checkUnmanaged(compilation, spec, path);
	return {
		kind: 'switch',
		id: deviceId(name),
		title: spec.title ?? name,
		site: siteOf(compilation, spec.site, path),
		scope: 'private',
		isEncrypted: false,
		implementation: 'linux-bridge',
		managed: spec.kind !== 'unmanaged',
		union: unionOf(compilation, spec, path),
		spanningTree: spec.spanningTree ?? 'none',
		bridgePriority: spec.priority ?? DEFAULT_BRIDGE_PRIORITY,
		stormControl: stormControl(spec.stormControl),
		carriesMulticast: spec.multicast ?? true,
		igmpSnooping: spec.igmpSnooping ?? false,
		igmpQuerier: spec.igmpQuerier ?? false,
		mtuBytes: spec.mtu ?? 1500,
		ports: [],
		path,
	};
}

/** The keys that need a managed switch. */
const MANAGED_KEYS = [
	'spanningTree',
	'priority',
	'igmpSnooping',
	'igmpQuerier',
	'stormControl',
	'stack',
	'mlag',
] as const;

function checkUnmanaged(compilation: Compilation, spec: SwitchSpec, path: DocumentPath): void {
	for (const key of spec.kind === 'unmanaged' ? MANAGED_KEYS : []) {
		if (spec[key] !== undefined && spec[key] !== false && spec[key] !== 'none') {
			reportKey(compilation, [...path, key], {
				code: 'unmanaged-switch',
				message: `An unmanaged switch has no \`${key}\`.`,
				remedy: 'Remove the key, or buy a managed switch: `kind: managed`.',
			});
		}
	}
}

function stormControl(spec: SwitchSpec['stormControl']): StormControl | null {
	if (spec === undefined) {
		return null;
	}
	const {broadcast = null, multicast = null} = spec;
	return {broadcastPacketsPerSecond: broadcast, multicastPacketsPerSecond: multicast};
}

function draftProvider(compilation: Compilation, name: string, spec: ProviderSpec): DraftDevice {
	const path = ['providers', name];
	const preset: ProviderPreset = PROVIDER_PRESETS[spec.preset];
	const base = {
		id: deviceId(name),
		title: spec.title ?? preset.title,
		site: siteOf(compilation, spec.site, path),
		scope: providerScope(name, spec),
		isEncrypted: spec.encrypted ?? false,
		carriesMulticast: spec.multicast ?? preset.carriesMulticast,
		ports: [],
		path,
	};
	if (providerKind(spec) === 'routed') {
		return {...base, kind: 'router', provider: name};
	}
	return {
		...base,
		kind: 'switch',
		implementation: 'linux-bridge',
		managed: true,
		...(preset.macsPerPortMax !== undefined && {macsPerPortMax: preset.macsPerPortMax}),
		...(preset.carriesPublicSubnets && {carriesPublicSubnets: true}),
		union: null,
		spanningTree: 'none',
		bridgePriority: DEFAULT_BRIDGE_PRIORITY,
		stormControl: null,
		igmpSnooping: false,
		igmpQuerier: false,
		mtuBytes: spec.mtu ?? preset.mtuBytes,
	};
}

function siteOf(
	compilation: Compilation,
	site: string | undefined,
	path: DocumentPath,
): SiteId | null {
	if (site === undefined) {
		return null;
	}
	const candidates = Object.keys(compilation.spec.sites ?? {});
	const known = isKnown(compilation, {
		name: site,
		path: [...path, 'site'],
		what: 'a site',
		candidates,
	});
	return known ? siteId(site) : null;
}
