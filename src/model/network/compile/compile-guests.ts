/** Compiles virtual IPs and guests. */
import type {DocumentPath} from '../../../core/places.ts';
import {parseDurationMs, parseMemoryBytes, parseSizeBytes} from '../../../core/units.ts';
import type {FloatingAddressSpec, ServiceSpec} from '../../design/design.types.ts';
import type {AddressHolder, FloatingAddress, Guest, StackEnd} from '../workload.types.ts';
import {hostAddress} from './addresses.ts';
import {
	type Compilation,
	entryAt,
	isAlreadyReported,
	isKnown,
	numberClaims,
	reportKey,
	reportMistake,
} from './compilation.ts';
import type {DraftDevices, DraftPort} from './draft.types.ts';
import {resolveEnds, resolveServers} from './ends.ts';
import {affinityOf} from './affinity.ts';
import {placesOf} from './places.ts';
import {replicationOf} from './replication.ts';
import {guestUsers} from './guest-users.ts';
import {storageName} from './storage-name.ts';
import {compileGuestMachine} from './guest-machines.ts';
import {portOn} from '../interface-choice.ts';
import {draftServers, portNamed} from './drafts.ts';

/** The defaults of priority and advert_int in keepalived.conf(5), and of --advskew and --advbase in ucarp(8). */
const PRIORITY = 100;
const ADVSKEW = 0;
const INTERVAL = '1s';

export function compileFloatingAddresses(
	compilation: Compilation,
	devices: DraftDevices,
): readonly FloatingAddress[] {
	const claimRouterId = numberClaims(compilation, {
		code: 'duplicate-router-id',
		what: 'group number',
		remedy: 'Groups of one number hear each other: give each its own `routerId`.',
	});
	return Object.entries(compilation.spec.addresses ?? {}).flatMap(([name, spec], index) => {
		const path = ['addresses', name];
		const address = hostAddress(compilation, spec.address, [...path, 'address']);
		checkIsFree(compilation, devices, {address: address?.address, path: [...path, 'address']});
		const routerId = spec.routerId ?? index + 1;
		claimRouterId(name, routerId, [...path, spec.routerId === undefined ? 'address' : 'routerId']);
		const holders = holdersOf(compilation, devices, {spec, path});
		checkInterval(compilation, spec, path);
		const intervalMs = parseDurationMs(spec.interval ?? INTERVAL) ?? 0;
		return address === null
			? []
			: [
					{
						name,
						kind: spec.kind,
						routerId,
						intervalMs,
						holders,
						unicast: spec.unicast ?? false,
						address: address.address,
						prefixLength: address.prefixLength,
					},
				];
	});
}

/** Reports a virtual IP that a device also has as a permanent address. */
function checkIsFree(
	compilation: Compilation,
	devices: DraftDevices,
	{address, path}: {address: string | undefined; path: DocumentPath},
): void {
	for (const {id, ports} of devices.values()) {
		if (ports.some(port => port.addresses.some(held => held.address === address))) {
			reportMistake(compilation, path, {
				code: 'duplicate-address',
				message: `\`${id}\` has the address ${address ?? ''} all the time.`,
				remedy: 'An address that moves belongs to no interface: choose a free one.',
			});
		}
	}
}

function holdersOf(
	compilation: Compilation,
	devices: DraftDevices,
	{spec, path}: {spec: FloatingAddressSpec; path: DocumentPath},
): readonly AddressHolder[] {
	const names = Object.keys(spec.holders);
	if (names.length < 2) {
		reportMistake(compilation, [...path, 'holders'], {
			code: 'too-few-holders',
			message: `An address that moves needs at least two servers; this one has ${names.length}.`,
			remedy: 'Name the servers that may hold it.',
		});
	}
	checkHolderKeys(compilation, spec, path);
	const servers = resolveServers(compilation, devices, {
		names: spec.holders,
		path: [...path, 'holders'],
	});
	return resolveEnds(compilation, servers, {over: spec.over, path: [...path, 'over']}).map(end => {
		const {priority = PRIORITY, advskew = ADVSKEW} = entryAt(spec.holders, end.device) ?? {};
		const tracked = trackedPorts(compilation, devices, {end, spec, path});
		// The second tracked interface is the one under `track`.
		const line = portNamed(devices.get(end.device), tracked[1]);
		const probe = spec.probe === true ? probeOver(compilation, line, path) : null;
		return {...end, priority, advskew, tracked, probe};
	});
}

function probeOver(
	compilation: Compilation,
	line: DraftPort | undefined,
	path: DocumentPath,
): AddressHolder['probe'] {
	if (line !== undefined && line.gateway !== null) {
		return {port: line.name, address: line.gateway, intervalMs: 2000, count: 3};
	}
	if (!isAlreadyReported(compilation, path)) {
		reportKey(compilation, [...path, 'probe'], {
			code: 'holder-key',
			message: '`probe` pings the gateway of the interface under `track`, and there is none.',
			remedy: 'Under `track`, name each holder’s interface with the `gateway` of its line.',
		});
	}
	return null;
}

type Tracking = {
	readonly end: StackEnd;
	readonly spec: FloatingAddressSpec;
	readonly path: DocumentPath;
};

/**
 * Returns the interfaces that a holder tracks. They always include the one that it advertises on (keepalived.conf(5),
 * dont_track_primary).
 */
function trackedPorts(
	compilation: Compilation,
	devices: DraftDevices,
	{end, spec: {track}, path}: Tracking,
): readonly string[] {
	const name = portOn(track, end.device);
	const candidates = devices.get(end.device)?.ports.map(port => port.name) ?? [];
	const exists =
		name !== undefined &&
		isKnown(compilation, {
			name,
			path: [...path, 'track'],
			what: `an interface of \`${end.device}\``,
			candidates,
		});
	return exists ? [end.port, name] : [end.port];
}

/** ucarp ranks holders by `advskew` and keepalived by `priority`. The wrong key would silently do nothing. */
function checkHolderKeys(
	compilation: Compilation,
	spec: FloatingAddressSpec,
	path: DocumentPath,
): void {
	const {kind, holders} = spec;
	const [foreign, right] =
		kind === 'ucarp' ? (['priority', 'advskew'] as const) : (['advskew', 'priority'] as const);
	for (const key of kind === 'ucarp' ? (['unicast', 'track', 'probe'] as const) : []) {
		if (spec[key] !== undefined) {
			reportKey(compilation, [...path, key], {
				code: 'holder-key',
				message: `ucarp has no \`${key}\`.`,
				remedy: 'Leave it out, or use keepalived.',
			});
		}
	}
	for (const [name, holder] of Object.entries(holders)) {
		if (holder[foreign] !== undefined) {
			reportKey(compilation, [...path, 'holders', name, foreign], {
				code: 'holder-key',
				message: `${kind} has no \`${foreign}\`.`,
				remedy: `Write \`${right}\`.`,
			});
		}
	}
}

/** Checks the advertisement interval. ucarp(8) allows whole seconds from 1 to 255, and VRRP version 3 hundredths up to 40.95 s. */
function checkInterval(
	compilation: Compilation,
	{kind, interval = INTERVAL}: FloatingAddressSpec,
	path: DocumentPath,
): void {
	const ms = parseDurationMs(interval) ?? 0;
	const fits =
		kind === 'ucarp' ? ms >= 1000 && ms <= 255_000 && ms % 1000 === 0 : ms >= 10 && ms <= 40_950;
	if (!fits) {
		reportMistake(compilation, [...path, 'interval'], {
			code: 'interval-out-of-range',
			message: `${kind} cannot advertise every ${interval}.`,
			remedy:
				kind === 'ucarp' ? 'Write whole seconds from `1s` to `255s`.' : 'Write `10ms` to `40.95s`.',
		});
	}
}

export function compileGuests(compilation: Compilation, devices: DraftDevices): readonly Guest[] {
	const members = draftServers(devices)
		.filter(({role}) => role === 'member')
		.map(({id}) => id);
	// Without a cluster, the nodes that can restart a guest are sanlock's hosts.
	const leaseHosts = [...devices.values()]
		.map(({id}) => id)
		.filter(id => Object.hasOwn(compilation.spec.stack.sanlock?.hosts ?? {}, id));
	const claimVmid = numberClaims(compilation, {
		code: 'duplicate-vmid',
		what: 'VMID',
		remedy: 'Give each guest its own, as `qm list` and `pct list` show them.',
	});
	return Object.entries(compilation.spec.services ?? {}).flatMap(([name, spec]) => {
		const path = ['services', name];
		claimVmid(name, spec.vmid, [...path, 'vmid']);
		const [server] = resolveServers(compilation, devices, {
			names: spec.server,
			path: [...path, 'server'],
		});
		const storage = storageName(compilation, spec.storage ?? 'local', [...path, 'storage']);
		const replication = replicationOf(compilation, devices, {spec, path});
		if (server === undefined) {
			// The group is still resolved, so that its unknown names are reported in the same run.
			resolveServers(compilation, devices, {names: spec.group ?? [], path: [...path, 'group']});
			return [];
		}
		const places = placesOf(compilation, devices, {
			spec,
			path,
			server: server.id,
			members: (members.length === 0 && spec.highlyAvailable === true
				? leaseHosts
				: members
			).filter(id => id !== spec.machine),
		});
		return [
			{
				name,
				server: server.id,
				...figures(spec),
				title: spec.title ?? name,
				machine: compileGuestMachine(compilation, devices, name),
				storage,
				...places,
				...(spec.vmid !== undefined && {vmid: spec.vmid}),
				maxRestart: spec.maxRestart ?? null,
				maxRelocate: spec.maxRelocate ?? null,
				...affinityOf(compilation, {name, path}),
				replication,
				users: guestUsers(compilation, devices, {spec, path, hosts: places.group}),
			},
		];
	});
}

function figures(
	spec: ServiceSpec,
): Pick<Guest, 'kind' | 'cpuCores' | 'memoryBytes' | 'diskBytes' | 'highlyAvailable'> {
	return {
		kind: spec.kind ?? 'vm',
		cpuCores: spec.cpuCores ?? 0,
		memoryBytes: parseMemoryBytes(spec.memory ?? '') ?? 0,
		diskBytes: parseSizeBytes(spec.disk ?? '') ?? 0,
		highlyAvailable: spec.highlyAvailable ?? false,
	};
}
