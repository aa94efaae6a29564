import {familyOf, isIpv6} from '../../../core/address-family.ts';
import {listed} from '../../../core/text.ts';
import {hasItsMode} from '../../../model/network/bond-modes.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import type {Network, OverlayMember} from '../../../model/network/network.types.ts';
import {memberIds, portOf} from '../../../model/network/queries/lookup.ts';
import {accessOf} from '../../../model/network/queries/users.ts';
import {bridgeOf} from '../../../model/overlays/_common.ts';
import type {TunnelFlaw} from '../../../model/overlays/_overlay.types.ts';
import {overlayKindOf, findTunnelFlaw} from '../../../model/overlays/index.ts';
import {failed, notApplicable} from '../_outcome.ts';
import type {Check, Cost} from '../check.types.ts';
import {failsFor} from '../_costs.ts';

const TEXT = {
	bonds: (bonds: readonly string[]) => ({
		reason: `Linux bonding has neither balance-slb nor balance-tcp, and no Open vSwitch bridge holds ${listed(bonds)}.`,
		remedy:
			'Use `mode: 802.3ad` or `active-backup`, or put the bond into a bridge with `implementation: openvswitch`.',
	}),
	ovsBonds: (bonds: readonly string[]) => ({
		reason: `Open vSwitch knows only active-backup, balance-slb and balance-tcp, and refuses the mode of ${listed(bonds)}.`,
		remedy: 'Use `mode: balance-tcp` for LACP, or else `active-backup`.',
	}),
	families: (transport: string) => ({
		reason: `corosync refuses to start, because the transport ${transport} cannot mix IPv4 and IPv6.`,
		remedy:
			'Use one address family for all links and their `mcastaddr`, or the transport `knet` of corosync 3.',
	}),
	ucarp: (names: readonly string[]) => ({
		reason: `ucarp knows only IPv4, so nobody holds ${listed(names)}.`,
		remedy: 'Use `kind: keepalived`.',
	}),
	gluster: {
		reason:
			'Proxmox VE 9 has no GlusterFS storage type: a volume has to be mounted by hand and used as a directory.',
		remedy: 'Use Ceph, NFS or ZFS replication in place of Gluster.',
	},
};

export const featuresSupported: Check = {
	id: 'features-supported',
	titles: {
		pass: 'The stack supports what the design uses',
		fail: 'The design uses a feature that its stack lacks',
	},
	category: 'configuration',
	source:
		'ifupdown2, addons/bond.py, and ovs-vswitchd.conf.db(5): the modes of bonds. pve-storage 9.0.1 removed GlusterFS. ' +
		'corosync, exec/totemconfig.c: address families. OpenVPN, helper.c and multi.c: keepalive and MAC addresses.',
	gate: false,
	costs: listCosts,
	judge({network}) {
		const {cluster} = network;
		const [bonds, ovsBonds] = [listRefusedBonds(network, false), listRefusedBonds(network, true)];
		const lacksGluster = listUnsupportedVolumes(network).length > 0;
		const unheld = listUnheldAddresses(network);
		const blocking = [
			...(unheld.length > 0 ? [TEXT.ucarp(unheld)] : []),
			...(bonds.length > 0 ? [TEXT.bonds(bonds)] : []),
			...(ovsBonds.length > 0 ? [TEXT.ovsBonds(ovsBonds)] : []),
			...(cluster !== null && mixesFamilies(cluster) ? [TEXT.families(cluster.transport)] : []),
			...findRefusedTunnels(network),
		];
		const stale = findStaleMacFlaws(network);
		const problems = [...blocking, ...(lacksGluster ? [TEXT.gluster] : []), ...stale];
		if (problems.length === 0) {
			return notApplicable('The design uses nothing that its stack is known to lack.');
		}
		const reason = problems.map(problem => problem.reason).join(' ');
		const remedy = problems.map(problem => problem.remedy).join(' ');
		return failed({
			reason,
			remedy,
			gate: blocking.length > 0,
			...(stale.length === problems.length && {
				title: 'A migration can cut a guest off from the other nodes',
			}),
		});
	},
};

function mixesFamilies({transport, rings}: Cluster): boolean {
	const used = rings.flatMap(({addresses, multicastAddress}) => [
		...addresses.map(({address}) => address),
		...(transport === 'udp' ? [multicastAddress] : []),
	]);
	return transport !== 'knet' && new Set(used.map(familyOf)).size > 1;
}

const listRefusedBonds = ({devices}: Network, isOvs: boolean): readonly string[] =>
	devices.flatMap(({id, ports}) =>
		ports
			.filter(
				({over}) => over?.kind === 'bond' && (over.isOvs === true) === isOvs && !hasItsMode(over),
			)
			.map(({name}) => `${id}.${name}`),
	);

const listUnsupportedVolumes = ({cluster, workload}: Network): readonly string[] =>
	cluster?.preset === 'proxmox-ve-9' ? workload.gluster.map(({name}) => name) : [];

/** Finds the tunnels whose software refuses their settings. */
const findRefusedTunnels = ({overlays}: Network): readonly TunnelFlaw[] =>
	overlays.flatMap(overlay => findTunnelFlaw(overlays, overlay) ?? []);

/** Finds the client-server tunnels that keep a stale MAC address, and so cut a guest off when it migrates from a client to the server. */
const findStaleMacFlaws = (network: Network, overlays = network.overlays): readonly TunnelFlaw[] =>
	overlays.flatMap(overlay => {
		const server = overlay.members.find(({role}) => role === 'server');
		const flaw = server && overlayKindOf(overlay).staleAddresses?.(overlay, server.device);
		if (!server || !flaw) {
			return [];
		}
		const withGuests = overlay.members.filter(member => bridgesGuests(network, member));
		return withGuests.includes(server) && withGuests.length > 1 ? flaw : [];
	});

/** Whether a member is a node whose guests are on the bridge of its tunnel, or in a VLAN of that bridge. */
function bridgesGuests(network: Network, member: OverlayMember): boolean {
	const bridge = bridgeOf(network, member);
	if (bridge === null || !memberIds(network).includes(member.device)) {
		return false;
	}
	return network.workload.services
		.flatMap(guest => accessOf(network, guest, member.device).attachments)
		.map(({port, routedBridge = port}) => portOf(network, routedBridge))
		.some(({name, over}) => (over?.kind === 'vlan' ? over.port : name) === bridge.name);
}

const listUnheldAddresses = ({workload}: Network): readonly string[] =>
	workload.addresses
		.filter(({kind, address}) => kind === 'ucarp' && isIpv6(address))
		.map(({name}) => name);

function listCosts(network: Network): readonly Cost[] {
	const {cluster, overlays} = network;
	return failsFor([
		...listUnheldAddresses(network),
		...[false, true].flatMap(isOvs => listRefusedBonds(network, isOvs)),
		...overlays
			.filter(
				overlay => findTunnelFlaw(overlays, overlay) ?? findStaleMacFlaws(network, [overlay])[0],
			)
			.map(({id}) => id),
		...listUnsupportedVolumes(network),
		...(cluster !== null && mixesFamilies(cluster) ? ['corosync'] : []),
	]);
}
