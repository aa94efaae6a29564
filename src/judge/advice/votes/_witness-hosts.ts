/** Servers that the design has already, and that can hold third votes beside their other work. */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import {targetNames} from '../../../model/design/storage.ts';
import {nextAddress} from '../../../model/edit/addresses.ts';
import {writtenPlugsBeneath} from '../../../model/edit/plugs.ts';
import {entryOf, linesAt, writtenNodes, applySetting} from '../../../model/edit/spec.ts';
import type {PortRef} from '../../../model/network/network.types.ts';
import {deviceOf, lookupOf, portOf} from '../../../model/network/queries/lookup.ts';
import {pathTo} from '../../../model/network/queries/path.ts';
import {isInSubnet, subnetOf} from '../../../model/network/subnet.ts';
import {guestMachines} from '../../../model/workload/guest-machines.ts';
import {allowTag, isSwitch, leadsBeneath, switchIslands} from '../cabling/_cabling.ts';
import type {DesignAsWritten} from '../_change.ts';
import {deviceKindInSpec} from '../shared-risks/_supplies.ts';
import type {WitnessAccess, ThirdVote} from './_third-votes.ts';
import {addressedPorts} from '../_ports.ts';
import {isProxmox} from '../../checks/_vendor-rules.ts';
import {findInterface, interfaceOf, setKeys} from '../_sections.ts';

/** The servers that may hold these votes: those that hold one already, then idle nodes, spare servers and file servers. */
export function listWitnessHosts(
	design: DesignAsWritten,
	votes: readonly ThirdVote[],
): readonly string[] {
	const {spec, network} = design;
	const voters = votes.flatMap(({networks}) => networks[0] ?? []).map(({device}) => device);
	const sites = uniq(voters.map(voter => deviceOf(network, voter).site));
	const busy = new Set<string>([
		...voters,
		...guestMachines(network).map(({machine}) => machine),
		...Object.values(spec.services ?? {}).flatMap(({users = []}) => users),
	]);
	const storageServers = targetNames(spec);
	const spare = Object.keys(spec.servers).filter(
		id =>
			!writtenNodes(spec).includes(id) &&
			!storageServers.includes(id) &&
			deviceKindInSpec(spec, id) !== 'firewall',
	);
	return uniq([
		...spare.filter(id => deviceKindInSpec(spec, id) === 'arbiter'),
		...(votes.every(({mayBeOn}) => mayBeOn === 'node') ? writtenNodes(spec) : []),
		...spare,
		...(votes.every(({mayBeOn}) => mayBeOn === 'file-server') ? fileServers(design) : []),
	])
		.filter(id => !busy.has(id))
		.filter(
			id =>
				sites.length === 1 || ![null, ...sites].includes(deviceOf(network, id as DeviceId).site),
		);
}

/** Whether a server does nothing but vote, so that it can be moved. */
export function isOnlyWitness({spec}: DesignAsWritten, server: string): boolean {
	const workers = [
		...writtenNodes(spec),
		...targetNames(spec),
		...Object.keys(spec.stack.ceph?.osds ?? {}),
		spec.traffic?.backup?.to,
	];
	return !workers.includes(server) && deviceKindInSpec(spec, server) !== 'firewall';
}

/** Returns how the voters reach a server: in their subnet, by a route, or once it has joined their network. */
export function findWitnessAccess(
	design: DesignAsWritten,
	server: string,
	vote: ThirdVote,
): WitnessAccess | undefined {
	const {network} = design;
	const serverPorts = [...lookupOf(network).serverPorts].filter(
		([, {device}]) => device === server,
	);
	const accesses = vote.networks.flatMap(ends =>
		serverPorts.map(([address, end]) => ({
			ends,
			address,
			port: portOf(network, end).overlay ?? end.port,
		})),
	);
	const addressesOf = (ends: readonly PortRef[]) =>
		ends.flatMap(end => portOf(network, end).addresses.slice(0, 1));
	const isBeside = ({ends, address}: (typeof accesses)[number]): boolean =>
		addressesOf(ends).some(other => isInSubnet(address, subnetOf(other)));
	const isRouted = ({ends, address}: (typeof accesses)[number]): boolean =>
		ends.every(({device}) => pathTo(network, {from: device, address}) !== null) &&
		addressesOf(vote.isBound ? ends : []).every(
			other => pathTo(network, {from: server as DeviceId, address: other.address}) !== null,
		);
	return (
		accesses.find(isBeside) ??
		(vote.isBound ? planJoiningNetwork(design, server, vote.networks[0] ?? []) : undefined) ??
		accesses.find(isRouted)
	);
}

/**
 * Lists the owner's plain NFS and SMB servers, which can run one more daemon. A block target is taken for an appliance, and a server
 * on a provider's network for a managed service. Outside Proxmox VE an array has to replace the server, unless its loss is accepted.
 */
function fileServers({spec, network}: DesignAsWritten): readonly string[] {
	const {sharedDisks} = network.workload;

	const {accepted} = network.requirements.survival;
	return uniq(sharedDisks.map(({target}) => target.device)).filter(
		server =>
			sharedDisks.every(
				({target, protection}) => target.device !== server || protection === 'files',
			) &&
			linesAt(spec, server).some(({section}) => section === 'cables') &&
			(isProxmox(network) || Object.hasOwn(accepted, `server:${server}`)),
	);
}

/** A server that is already cabled to this network's switches needs only a VLAN or an address there. */
function planJoiningNetwork(
	design: DesignAsWritten,
	server: string,
	ends: readonly PortRef[],
): WitnessAccess | undefined {
	const {spec} = design;
	const like = ends.at(-1);
	const [lead] = like === undefined ? [] : leadsBeneath(design, like);
	if (like === undefined || lead === undefined) {
		return undefined;
	}
	const islandOf = switchIslands(spec);
	const {address, mtu} = findInterface(spec, like.device, like.port) ?? {};
	const [tag] = writtenPlugsBeneath(spec, like).map(plug => plug.tag ?? plug.cable.vlans?.untagged);
	const isBeside = (port: PortRef): boolean =>
		leadsBeneath(design, port).some(
			({far}) => isSwitch(spec, far) && islandOf(far) === islandOf(lead.far),
		);
	const hostPort = addressedPorts(design.network, server as DeviceId).find(isBeside);
	if (hostPort === undefined || address === undefined) {
		return undefined;
	}
	const joined =
		tag === undefined
			? withSecondAddress(design, hostPort, address)
			: withVlan(design, hostPort, {tag, address, mtu});
	return joined && {...joined, ends};
}

type JoinedAccess = Omit<WitnessAccess, 'ends'>;

type Vlan = {readonly tag: number; readonly address: string; readonly mtu: number | undefined};

function withVlan(
	design: DesignAsWritten,
	hostPort: PortRef,
	{tag, address, mtu}: Vlan,
): JoinedAccess {
	const {of = hostPort.port} = findInterface(design.spec, hostPort.device, hostPort.port) ?? {};
	const port = `vlan${tag}`;
	const cables = leadsBeneath(design, hostPort).map(({name}) => name);
	return {
		port,
		how: `Give it VLAN ${tag} on its ${of}.`,
		join(draft) {
			const {interfaces} = entryOf(draft.servers, hostPort.device);
			interfaces[port] = {kind: 'vlan', of, tag, address: nextAddress(draft, address)};
			for (const lower of [port, of, ...(interfaces[of]?.ports ?? [])]) {
				setKeys(interfaces[lower], mtu !== undefined && {mtu});
			}
			allowTag(draft, cables, tag);
		},
	};
}

/** Gives the QDevice's host a new first address, to which storage binds. Only a QDevice can be configured to keep using the old one. */
function withSecondAddress(
	{network}: DesignAsWritten,
	hostPort: PortRef,
	like: string,
): JoinedAccess | undefined {
	const qdevice = network.cluster?.qdevice;
	return qdevice?.device === hostPort.device
		? {
				port: hostPort.port,
				how: `Give it a second address on its ${hostPort.port}.`,
				join(draft) {
					const written = interfaceOf(draft, hostPort.device, hostPort.port);
					written.moreAddresses = [written.address ?? [], written.moreAddresses ?? []].flat();
					written.address = nextAddress(draft, like);
					applySetting(draft, {
						path: ['stack', 'corosync', 'quorum', 'device', 'net', 'address'],
						value: qdevice.address,
					});
				},
			}
		: undefined;
}
