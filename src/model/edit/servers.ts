/** Further servers, wired like one that the design has: nodes, a firewall, a storage box. */
import type {DesignSpec, InterfaceSpec, ServerSpec} from '../design/design.types.ts';
import {writtenStores} from '../design/storage.ts';
import {REFUSED_BESIDE_QDEVICE} from '../design/schema/stack.ts';
import {isInSubnet} from '../network/subnet.ts';
import {nextAddress, routedAddress} from './addresses.ts';
import {writeLine} from './cables.ts';
import {deviceReferences} from './references.ts';
import {
	applySetting,
	copyOf,
	deviceOfEnd,
	drop,
	endsFrom,
	entryOf,
	freeName,
	hostOf,
	isDirect,
	linesAt,
	nextName,
	nicOf,
	portsUnder,
	refuseEdit,
	writtenDevices,
	writtenNodes,
} from './spec.ts';

/** The lists that a copy of a server joins. Monitors, bricks and replicas are left out, because their number matters. */
const SHARED_LISTS = /\.(clients|initiators|members|devices)$/;
/** The paths of mappings by server in which a copy gets an entry too, such as `stack.ceph.osds.pve1` and `services.web.network.pve1`. */
const SHARED_ENTRIES = /^(stack|overlays|hosts)\.|\.network\./;

/** Adds a copy of the server `like`. A new node gets access to the same storage, the same number of OSDs, and one vote. */
export function addServer(
	spec: DesignSpec,
	like: string,
	name = nextName(like, writtenDevices(spec)),
): string {
	const {
		title: _title,
		votes: _votes,
		nodeid,
		interfaces,
		...settings
	} = entryOf(spec.servers, like);
	const nodeids = Object.values(spec.servers).map((server, index) => server.nodeid ?? index + 1);
	const numbering = nodeid === undefined ? {} : {nodeid: Math.max(...nodeids) + 1};
	wireLike(spec, {
		like,
		name,
		ports: Object.keys(interfaces),
		settings: {...numbering, ...settings},
	});
	joinLike(spec, {like, name});
	if (writtenNodes(spec).includes(name)) {
		joinReplicas(spec, like, name);
		drop(spec.stack.corosync?.quorum, 'expected_votes');
	}
	if (writtenNodes(spec).length > 2) {
		drop(spec.stack.corosync?.quorum, 'two_node');
	}
	return `Added ${name}, wired like ${like}.`;
}

/** Configures a QDevice or moves it to `host`, and removes the quorum options that corosync refuses with one. */
export function useQdevice(spec: DesignSpec, host: string, address?: string): void {
	REFUSED_BESIDE_QDEVICE.forEach(key => drop(spec.stack.corosync?.quorum, key));
	const path = ['stack', 'corosync', 'quorum', 'device'];
	const {net = {host, algorithm: 'ffsplit'}, ...device} = spec.stack.corosync?.quorum?.device ?? {};
	const machine = entryOf(spec.servers, host);
	Object.values(spec.servers)
		.filter(server => server.role === 'arbiter')
		.forEach(server => (server.role = 'bystander'));
	machine.role = 'arbiter';
	applySetting(spec, {path, value: {...device, net: copyOf({...net, host, address})}});
}

type Box = {
	readonly like: string;
	readonly port: string;
	readonly name: string;
	readonly role: 'bystander';
};

/** Adds a machine on one of a node's networks. Returns its name. */
export function addBox(spec: DesignSpec, {like, port, name: wanted, role}: Box): string {
	const {site, interfaces} = entryOf(spec.servers, like);
	if (!Object.hasOwn(interfaces, port)) {
		refuseEdit(`\`${port}\` is no cabled network, so a further server cannot be plugged into it.`);
	}
	const name = freeName(wanted, writtenDevices(spec));
	const settings = {role, ...(site !== undefined && {site})};
	wireLike(spec, {like, name, ports: stackUnder(interfaces, port), settings});
	return name;
}

/** The interface, and those that it is made of. */
function stackUnder(interfaces: ServerSpec['interfaces'], port: string): readonly string[] {
	return [...portsUnder(interfaces[port]).flatMap(lower => stackUnder(interfaces, lower)), port];
}

type Copy = {
	readonly like: string;
	readonly name: string;
	readonly ports: readonly string[];
	readonly settings: Omit<ServerSpec, 'interfaces'>;
};

function wireLike(spec: DesignSpec, {like, name, ports, settings}: Copy): void {
	const template = entryOf(spec.servers, like);
	const copy: ServerSpec = {...copyOf(settings), interfaces: {}};
	spec.servers[name] = copy;
	for (const [port, written] of Object.entries(template.interfaces)) {
		if (ports.includes(port)) {
			copy.interfaces[port] = interfaceLike(spec, written);
		}
	}
	for (const line of linesAt(spec, like)) {
		const [serverEnd, far] = endsFrom(line, like);
		if (!ports.includes(nicOf(serverEnd))) {
			continue;
		}
		if (isDirect(spec, line)) {
			refuseEdit(
				`The cable \`${line.name}\` leads from \`${like}\` straight to \`${deviceOfEnd(far)}\`, which has no port for a copy. Plug it into a switch first.`,
			);
		}
		writeLine(spec, {
			ends: [`${name}.${nicOf(serverEnd)}`, far],
			settings: copyOf(line.settings),
			...(line.name.includes(like) && {name: line.name.replace(like, name)}),
		});
	}
}

function interfaceLike(spec: DesignSpec, written: InterfaceSpec): InterfaceSpec {
	const {moreAddresses: _more, ...copy} = copyOf(written);
	const {address, gateway} = written;
	if (address === undefined) {
		return copy;
	}
	const neighbours = Object.values(spec.servers)
		.flatMap(({interfaces}) => Object.values(interfaces))
		.filter(other => isInSubnet(hostOf(other.address), address));
	// An interface that is alone in its subnet and has a gateway is taken to be at a hoster, where the copy needs a subnet of its own.
	const isRouted = gateway !== undefined && spec.uplinks !== undefined && neighbours.length === 1;
	return {...copy, ...(isRouted ? routedAddress(spec) : {address: nextAddress(spec, address)})};
}

/** Adds the new server wherever `like` has a per-server entry, such as in tunnels, Ceph's OSDs and shares. */
function joinLike(spec: DesignSpec, {like, name}: Pick<Copy, 'like' | 'name'>): void {
	// Nobody has pinged the new server.
	const references = deviceReferences(spec, like).filter(({path}) => path !== 'pings.between');
	for (const {holder, key, path, as} of references) {
		const value = holder[key];
		if (path.endsWith('.between')) {
			refuseEdit(
				`\`${path}\` is a tunnel with two ends, \`${like}\` being one. A third server needs a tunnel of its own, written in the YAML.`,
			);
		}
		if (as === 'item' && SHARED_LISTS.test(path) && Array.isArray(holder)) {
			holder.push(name);
		} else if (/^overlays\..*\.server$/.test(path) && Array.isArray(holder['clients'])) {
			holder['clients'].push(name);
		} else if (as === 'key' && SHARED_ENTRIES.test(path) && !path.includes('.except.')) {
			holder[name] = entryLike(spec, {path, value, name});
		}
	}
}

/** Lists the new node as a client of the stores that `like` uses. A node with a brick or a DRBD replica needs no entry, but its copy has neither. */
function joinReplicas(spec: DesignSpec, like: string, name: string): void {
	for (const {holders, clients, editClients, holdersUseIt} of writtenStores(spec)) {
		const isUser = (holdersUseIt && holders.includes(like)) || clients?.includes(like) === true;
		if (isUser && clients?.includes(name) !== true) {
			editClients().push(name);
		}
	}
}

function entryLike(
	spec: DesignSpec,
	{path, value, name}: {readonly path: string; readonly value: unknown; readonly name: string},
): unknown {
	if (path.includes('.addresses.')) {
		return nextAddress(spec, String(value));
	}
	if (path.startsWith('hosts.')) {
		const ports = Object.values(entryOf(spec.servers, name).interfaces);
		const addresses = ports.map(({address = ''}) => address).filter(address => address !== '');
		const beside = addresses.find(address =>
			isInSubnet((value as {address: string}).address, address),
		);
		return {address: (beside ?? addresses[0])?.split('/')[0]};
	}
	return path.startsWith('stack.sanlock.')
		? Math.max(...Object.values(spec.stack.sanlock?.hosts ?? {})) + 1
		: copyOf(value);
}
