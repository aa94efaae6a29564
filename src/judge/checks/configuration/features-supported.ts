import {familyOf, isIpv6} from '../../../core/address-family.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import type {Device} from '../../../model/network/network.types.ts';
import type {Check} from '../check.types.ts';
import {failed, notApplicable} from '../_outcome.ts';
import {listed} from '../../../core/text.ts';
import {refusedTunnels, staleAddresses} from './_tunnel-flaws.ts';

const TEXT = {
	nothing: 'The design uses nothing that its stack is known to lack.',
	bonds: (bonds: readonly string[]) => ({
		reason: `Linux bonding has neither balance-slb nor balance-tcp, and no Open vSwitch bridge holds ${listed(bonds)}.`,
		remedy:
			'Use `mode: 802.3ad` or `active-backup`, or put the bond into a bridge with `implementation: openvswitch`.',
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
	staleTitle: 'A migration can cut a guest off from the other nodes',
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
		'ifupdown2, addons/bond.py: the modes of Linux bonding. pve-storage 9.0.1 removed GlusterFS. corosync, exec/totemconfig.c: address families. ' +
		'OpenVPN, helper.c and multi.c: keepalive and MAC addresses.',
	gate: false,
	judge({network}) {
		const {devices, cluster, workload} = network;
		const bonds = devices.filter(({kind}) => kind === 'server').flatMap(strayOvsBonds);
		const lacksGluster = cluster?.preset === 'proxmox-ve-9' && workload.gluster.length > 0;
		const unheld = workload.addresses.filter(
			({kind, address}) => kind === 'ucarp' && isIpv6(address),
		);
		const blocking = [
			...(unheld.length > 0 ? [TEXT.ucarp(unheld.map(({name}) => name))] : []),
			...(bonds.length > 0 ? [TEXT.bonds(bonds)] : []),
			...(cluster !== null && mixesFamilies(cluster) ? [TEXT.families(cluster.transport)] : []),
			...refusedTunnels(network),
		];
		const stale = staleAddresses(network);
		const problems = [...blocking, ...(lacksGluster ? [TEXT.gluster] : []), ...stale];
		if (problems.length === 0) {
			return notApplicable(TEXT.nothing);
		}
		const reason = problems.map(problem => problem.reason).join(' ');
		const remedy = problems.map(problem => problem.remedy).join(' ');
		return {
			...failed('static', {reason, remedy}),
			gate: blocking.length > 0,
			...(stale.length === problems.length && {title: TEXT.staleTitle}),
		};
	},
};

function mixesFamilies({transport, rings}: Cluster): boolean {
	const used = rings.flatMap(({addresses, multicastAddress}) => [
		...addresses.map(({address}) => address),
		...(transport === 'udp' ? [multicastAddress] : []),
	]);
	return transport !== 'knet' && new Set(used.map(familyOf)).size > 1;
}

function strayOvsBonds({id, ports}: Device): readonly string[] {
	const inOvs = ports.flatMap(({over}) =>
		over?.kind === 'bridge' && over.implementation === 'openvswitch' ? over.ports : [],
	);
	return ports
		.filter(({over}) => over?.kind === 'bond' && ['balance-slb', 'balance-tcp'].includes(over.mode))
		.filter(({name}) => !inOvs.includes(name))
		.map(({name}) => `${id}.${name}`);
}
