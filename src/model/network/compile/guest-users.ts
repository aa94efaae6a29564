/** Where the users of a guest are, and by which interfaces and gateways they get to it. */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import type {DocumentPath} from '../../../core/places.ts';
import {parseDurationMs} from '../../../core/units.ts';
import type {ServiceSpec} from '../../design/design.types.ts';
import type {PortRef} from '../network.types.ts';
import type {GuestGateway, GuestUsers} from '../workload.types.ts';
import {type Compilation, isKnown, reportMistake} from './compilation.ts';
import type {DraftDevices, DraftServer} from './draft.types.ts';
import {portOn} from '../interface-choice.ts';
import {draftServers} from './drafts.ts';

type Written = {
	readonly spec: ServiceSpec;
	readonly path: DocumentPath;
	/** The servers that may run it. */
	readonly hosts: readonly DeviceId[];
};

const KEYS = ['users', 'network', 'gateway', 'addressMovesIn'] as const;

/** Returns `null` if the design says nothing about the guest's users. What it leaves out is guessed by `accessOf`. */
export function guestUsers(
	compilation: Compilation,
	devices: DraftDevices,
	{spec, path, hosts}: Written,
): GuestUsers | null {
	if (KEYS.every(key => spec[key] === undefined)) {
		return null;
	}
	const candidates = [...devices.keys()];
	const what = 'a provider, switch or server';
	const at = uniq([spec.users ?? []].flat()).flatMap(name =>
		isKnown(compilation, {name, path: [...path, 'users'], what, candidates})
			? (devices.get(name)?.id ?? [])
			: [],
	);
	const needsPorts = spec.users !== undefined || spec.network !== undefined;
	return {
		at,
		ports: needsPorts
			? hosts.flatMap(host => portAt(compilation, devices, {host, spec, path}) ?? [])
			: [],
		gateway: gatewayOf(compilation, devices, {spec, path}),
		addressMovesMs:
			spec.addressMovesIn === undefined ? null : (parseDurationMs(spec.addressMovesIn) ?? 0),
	};
}

function portAt(
	compilation: Compilation,
	devices: DraftDevices,
	{host, spec, path}: Pick<Written, 'spec' | 'path'> & {readonly host: DeviceId},
): PortRef | null {
	const server = devices.get(host);
	if (server?.kind !== 'server') {
		return null;
	}
	const {network} = spec;
	const name = network === undefined ? ownNetworkOf(server) : portOn(network, host);
	const port = server.ports.find(port => port.name === name || port.overlay === name);
	if (port !== undefined) {
		return {device: host, port: port.name};
	}
	reportMistake(compilation, [...path, network === undefined ? 'users' : 'network'], {
		code: 'no-network-for-service',
		message:
			name === undefined
				? `No interface of \`${host}\` is named for the guest’s network.`
				: `\`${host}\` has no interface \`${name}\`.`,
		remedy: `Write \`network\`: one of ${server.ports.map(({name: portName}) => `\`${portName}\``).join(', ')}, and for each server its own where they differ.`,
	});
	return null;
}

/** Finds the guests' network as Proxmox VE's installer does. It is that of the default gateway, or vmbr0, or the only one. */
function ownNetworkOf({ports}: DraftServer): string | undefined {
	const [only, ...others] = ports;
	const routed = ports.find(({gateway}) => gateway !== null);
	const bridge = ports.find(({name}) => name === 'vmbr0');
	return (routed ?? bridge ?? (others.length === 0 ? only : undefined))?.name;
}

function gatewayOf(
	compilation: Compilation,
	devices: DraftDevices,
	{spec: {gateway}, path}: Pick<Written, 'spec' | 'path'>,
): GuestGateway | null {
	if (gateway === undefined) {
		return null;
	}
	const addresses = Object.keys(compilation.spec.addresses ?? {});
	const servers = draftServers(devices).map(({id}) => id);
	const server = servers.find(id => id === gateway);
	if (server !== undefined) {
		return {kind: 'server', device: server};
	}
	const what = 'a moving address or a server';
	const candidates = [...addresses, ...servers];
	return isKnown(compilation, {name: gateway, path: [...path, 'gateway'], what, candidates})
		? {kind: 'address', address: gateway}
		: null;
}
