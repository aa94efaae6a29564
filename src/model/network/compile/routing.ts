/** Servers that route for each other: each gets a loopback port with the address that the others have a route to. */
import {uniq} from 'es-toolkit/array';
import {addressBits} from '../../../core/address-family.ts';
import type {DocumentPath} from '../../../core/places.ts';
import {parseDurationMs} from '../../../core/units.ts';
import type {StackSpec} from '../../design/design.types.ts';
import {LOOPBACK, type Routing, type RoutingServer} from '../routing.types.ts';
import {hostAddress} from './addresses.ts';
import {type Compilation, isKnown, reportKey} from './compilation.ts';
import type {DraftDevices, DraftServer} from './draft.types.ts';
import {resolveServers} from './ends.ts';
import {newPort} from './drafts.ts';

type RoutingSpec = NonNullable<StackSpec['routing']>;

const PATH: DocumentPath = ['stack', 'routing'];

/**
 * FRR's own: hellos of IS-IS every 3 s, of which ten may be missed (isisd/isisd.h, DEFAULT_HELLO_INTERVAL and
 * DEFAULT_HELLO_MULTIPLIER), and of OSPF every 10 s, with four times as long until a neighbour is dead (RFC 2328, C.3).
 */
const DEFAULTS = {
	openfabric: {helloMs: 3000, missed: 10},
	ospf: {helloMs: 10_000, missed: 4},
} as const;

export function compileRouting(compilation: Compilation, devices: DraftDevices): Routing | null {
	const {routing: spec} = compilation.spec.stack;
	if (spec === undefined) {
		return null;
	}
	checkTimers(compilation, spec);
	const servers = resolveServers(compilation, devices, {
		names: spec.addresses,
		path: [...PATH, 'addresses'],
	});
	checkInterfaces(compilation, spec, servers);
	return {
		protocol: spec.protocol,
		servers: servers.flatMap(server => joinServer(compilation, spec, server) ?? []),
		...timersOf(spec),
	};
}

function timersOf(spec: RoutingSpec): Pick<Routing, 'helloMs' | 'deadMs'> {
	if (spec.protocol === 'static') {
		return {helloMs: 0, deadMs: Infinity};
	}
	const {helloMs: usualMs, missed} = DEFAULTS[spec.protocol];
	const helloMs = parseDurationMs(spec.helloInterval ?? '') ?? usualMs;
	const deadMs = parseDurationMs(spec.deadInterval ?? '');
	return {helloMs, deadMs: deadMs ?? helloMs * (spec.helloMultiplier ?? missed)};
}

/** Each protocol has its own way to say how long a neighbour may be silent. */
function checkTimers(compilation: Compilation, {protocol, ...spec}: RoutingSpec): void {
	const foreign = {
		static: ['helloInterval', 'helloMultiplier', 'deadInterval'],
		openfabric: ['deadInterval'],
		ospf: ['helloMultiplier'],
	} as const;
	for (const key of foreign[protocol]) {
		if (spec[key] !== undefined) {
			reportKey(compilation, [...PATH, key], {
				code: 'key-out-of-place',
				message: `\`${key}\` means nothing with \`protocol: ${protocol}\`.`,
				remedy: 'Remove it, or choose the protocol that has it.',
			});
		}
	}
}

function checkInterfaces(
	compilation: Compilation,
	{over}: RoutingSpec,
	servers: readonly DraftServer[],
): void {
	const candidates = uniq(servers.flatMap(({ports}) => ports.map(({name}) => name)));
	over.forEach((name, index) => {
		const path = [...PATH, 'over', index];
		isKnown(compilation, {name, path, what: 'an interface of these servers', candidates});
	});
}

function joinServer(
	compilation: Compilation,
	{over, addresses}: RoutingSpec,
	server: DraftServer,
): RoutingServer | null {
	const path = [...PATH, 'addresses', server.id];
	const serverAddress = addresses[server.id] ?? '';
	const address = hostAddress(compilation, `${serverAddress}/${addressBits(serverAddress)}`, path);
	const nics = server.ports.filter(({name}) => over.includes(name));
	if (address === null) {
		return null;
	}
	if (nics.length === 0) {
		reportKey(compilation, path, {
			code: 'no-interface-for-routing',
			message: `\`${server.id}\` has none of the interfaces that lead to the others.`,
			remedy: 'Add one of its interfaces to `over`.',
		});
		return null;
	}
	server.ports.push(
		newPort({
			name: LOOPBACK,
			// What leaves by a NIC has to fit there.
			mtuBytes: Math.min(...nics.map(({mtuBytes}) => mtuBytes)),
			addresses: [address],
			path,
		}),
	);
	return {device: server.id, address: address.address, ports: nics.map(({name}) => name)};
}
