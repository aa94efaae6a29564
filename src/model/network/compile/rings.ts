/** corosync's links: the port and address of every member on each. */
import {uniq} from 'es-toolkit/array';
import {familyOf, isIpv6} from '../../../core/address-family.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {DocumentPath} from '../../../core/places.ts';
import type {StackSpec} from '../../design/design.types.ts';
import type {ClusterMember, Ring} from '../cluster.types.ts';
import {parseAddress} from '../subnet.ts';
import {type Compilation, isAlreadyReported, isKnown, reportMistake} from './compilation.ts';
import type {DraftDevices, DraftPort, DraftServer} from './draft.types.ts';
import {publicPort} from './overlays.ts';
import {portOn} from '../interface-choice.ts';
import {portOver} from './ends.ts';

type LinkSpec = NonNullable<NonNullable<StackSpec['corosync']>['links']>[number];
type RingAddress = Ring['addresses'][number];

export function compileRings(
	compilation: Compilation,
	devices: DraftDevices,
	members: readonly ClusterMember[],
): readonly Ring[] {
	const servers = members.flatMap(member => {
		const server = devices.get(member.device);
		return server?.kind === 'server' ? [server] : [];
	});
	const links = compilation.spec.stack.corosync?.links;
	if (links === undefined) {
		return [defaultRing(compilation, servers)];
	}
	return links.map((link, linkNumber) => {
		const path = ['stack', 'corosync', 'links', linkNumber];
		const addresses = servers.flatMap(
			server => ringAddress(compilation, server, {link, path}) ?? [],
		);
		checkFamilies(compilation, addresses, [...path, 'over']);
		return ring(compilation, {link, linkNumber, path, addresses});
	});
}

/**
 * Without a configured address corosync binds what the node's own name resolves to: on a rented server that is the
 * public interface.
 */
function defaultRing(compilation: Compilation, servers: readonly DraftServer[]): Ring {
	const path = ['stack', 'corosync', 'links'];
	const addresses = servers.flatMap(server => {
		const port = publicPort(server);
		if (port === undefined) {
			reportNoAddress(compilation, path, {
				server,
				message: `\`${server.id}\` has no interface with an address for corosync.`,
				remedy: 'Give one an address, or list `links`.',
			});
			return [];
		}
		return addressOf(server.id, port);
	});

	checkFamilies(compilation, addresses, path);
	return ring(compilation, {link: {over: {}}, linkNumber: 0, path, addresses});
}

type WrittenRing = {
	readonly link: LinkSpec;
	readonly linkNumber: number;
	readonly path: DocumentPath;
	readonly addresses: readonly RingAddress[];
};

function ring(compilation: Compilation, parts: WrittenRing): Ring {
	const {link, linkNumber, addresses} = parts;
	return {
		linkNumber,
		over:
			typeof link.over === 'string' ? link.over : uniq(addresses.map(({port}) => port)).join('/'),
		addresses,
		multicastAddress: multicastAddress(compilation, parts),
		// corosync.conf(5): 5405, and one more for each further link.
		udpPort: link.mcastport ?? 5405 + linkNumber,
		// exec/totemconfig.c: the default is 1, and 0 counts as unset.
		knetLinkPriority: Math.max(1, link.knet_link_priority ?? 1),
		heartbeat: {
			intervalMs: link.knet_ping_interval ?? null,
			timeoutMs: link.knet_ping_timeout ?? null,
			pongCount: link.knet_pong_count ?? null,
			precision: link.knet_ping_precision ?? null,
		},
	};
}

function ringAddress(
	compilation: Compilation,
	server: DraftServer,
	{link, path}: {link: LinkSpec; path: DocumentPath},
): RingAddress | null {
	const where = [...path, 'over', ...(typeof link.over === 'string' ? [] : [server.id])];
	const name = portOn(link.over, server.id);
	if (name === undefined) {
		reportMistake(compilation, [...path, 'over'], {
			code: 'ring-without-member',
			message: `The link names no interface for the node \`${server.id}\`.`,
			remedy: `Add \`${server.id}\` with one of its interfaces.`,
		});
		return null;
	}
	const overlays = Object.keys(compilation.spec.overlays ?? {});
	const port = portOver(server, name);
	if (port === undefined) {
		if (overlays.includes(name)) {
			reportNoMember(compilation, where, {name, server});
			return null;
		}
		reportUnknown(compilation, where, {name, server});
		return null;
	}
	const [address] = addressOf(server.id, port);
	if (address === undefined) {
		reportNoAddress(compilation, where, {
			server,
			message: `\`${server.id}.${port.name}\` has no address for corosync.`,
			remedy: 'Give it one, or run the link over another interface.',
		});
		return null;
	}
	return address;
}

/** Reports nothing if an interface of the server was already refused, because that explains the missing address. */
function reportNoAddress(
	compilation: Compilation,
	path: DocumentPath,
	{server, ...words}: {server: DraftServer; message: string; remedy: string},
): void {
	if (!isAlreadyReported(compilation, ['servers', server.id, 'interfaces'])) {
		reportMistake(compilation, path, {code: 'ring-without-address', ...words});
	}
}

/** A name that no member knows is reported once. */
function reportUnknown(
	compilation: Compilation,
	path: DocumentPath,
	{name, server}: {name: string; server: DraftServer},
): void {
	if (!isAlreadyReported(compilation, path)) {
		const overlays = Object.keys(compilation.spec.overlays ?? {});
		const interfaces = server.ports.map(candidate => candidate.name);
		const candidates = uniq([...overlays, ...interfaces]);
		isKnown(compilation, {
			name,
			path,
			what: `an overlay or an interface of \`${server.id}\``,
			candidates,
		});
	}
}

/** Reports nothing if the overlay itself could not be compiled, because its own mistakes have been reported. */
function reportNoMember(
	compilation: Compilation,
	path: DocumentPath,
	{name, server}: {name: string; server: DraftServer},
): void {
	const broken = isAlreadyReported(compilation, ['overlays', name]);
	if (!broken) {
		reportMistake(compilation, path, {
			code: 'not-in-overlay',
			message: `The node \`${server.id}\` is not part of the overlay \`${name}\`.`,
			remedy: 'Add it to the overlay, or run the link over something that all nodes have.',
		});
	}
}

function addressOf(device: DeviceId, port: DraftPort): readonly RingAddress[] {
	return port.addresses.slice(0, 1).map(({address}) => ({device, port: port.name, address}));
}

function checkFamilies(
	compilation: Compilation,
	addresses: readonly RingAddress[],
	path: DocumentPath,
): void {
	const families = new Set(addresses.map(({address}) => familyOf(address)));
	if (families.size > 1) {
		reportMistake(compilation, path, {
			code: 'mixed-families',
			message: 'The link has IPv4 addresses on some nodes and IPv6 addresses on others.',
			remedy: 'A link uses one address family: list the same one first on every interface.',
		});
	}
}

/** corosync derives a group from the cluster's name; a fixed group for each link works as well and is easier to read. */
function multicastAddress(compilation: Compilation, parts: WrittenRing): string {
	const {link, linkNumber, path, addresses} = parts;
	const usesIpv6 = addresses.some(({address}) => isIpv6(address));
	const fallback = usesIpv6 ? `ff15::${linkNumber + 1}` : `239.192.0.${linkNumber + 1}`;
	if (link.mcastaddr === undefined) {
		return fallback;
	}
	const parsed = parseAddress(link.mcastaddr, 'host');
	// Multicast groups are in ff00::/8, or begin with 224 to 239.
	const isGroup =
		parsed !== null &&
		(parsed.family === 6
			? parsed.address.startsWith('ff')
			: /^2(2[4-9]|3\d)\./.test(parsed.address));
	if (!isGroup) {
		reportMistake(compilation, [...path, 'mcastaddr'], {
			code: 'address-not-multicast',
			message: `\`${link.mcastaddr}\` is not a multicast group.`,
			remedy: 'Groups for private use begin with 239.192 (RFC 2365).',
		});
	}
	return link.mcastaddr;
}
