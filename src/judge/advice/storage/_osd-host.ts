/** Gives OSDs to a node that has none, which comes before buying a server. */
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {nextAddress} from '../../../model/edit/addresses.ts';
import {writeLine} from '../../../model/edit/cables.ts';
import {copyOf, entryOf, freeName} from '../../../model/edit/spec.ts';
import {commonSpareNic} from '../../../model/edit/switches.ts';
import {chooseInterfaces, portOn} from '../../../model/network/interface-choice.ts';
import type {PortRef} from '../../../model/network/network.types.ts';
import {portOf, portRefsOf} from '../../../model/network/queries/lookup.ts';
import {isInSubnet} from '../../../model/network/subnet.ts';
import type {Ceph} from '../../../model/network/workload.types.ts';
import {allowTag, isSwitch, leadsBeneath, siteOf} from '../cabling/_cabling.ts';
import type {DesignAsWritten} from '../_change.ts';
import {workerNodes} from '../guests/_workers.ts';
import {findInterface, setKeys} from '../_sections.ts';

export type NewOsdHost = {
	readonly host: string;
	/** What it takes to connect the node to Ceph's cluster network, as a sentence. It is `null` if that takes nothing. */
	readonly joinText: string | null;
	readonly change: (draft: DesignSpec) => void;
};

/** How a node gets onto Ceph's cluster network. `join` returns its interface there. */
type WayIn = {readonly how: string | null; readonly join: (draft: DesignSpec) => string};

/** Lists the nodes without OSDs that can take some. Each gets as many as an OSD host at its site has. */
export function listNewOsdHosts(design: DesignAsWritten, ceph: Ceph): readonly NewOsdHost[] {
	const {spec, network} = design;
	const {osdHosts, publicNetwork, clusterNetwork} = ceph;
	return publicNetwork
		.filter(
			({device}) =>
				workerNodes(network).includes(device) && osdHosts.every(other => other.device !== device),
		)
		.flatMap(({device: host}) => {
			const like =
				osdHosts.find(({device}) => siteOf(spec, device) === siteOf(spec, host)) ?? osdHosts[0];
			const end = clusterNetwork.find(({device}) => device === like?.device);
			const way = end && findWayIn(design, host, end);
			const change = (draft: DesignSpec): void => {
				setKeys(draft.stack.ceph?.osds, {[host]: like?.osds ?? 1});
				if (way !== undefined) {
					useForClusterNetwork(draft, {device: host, port: way.join(draft)});
				}
			};
			const how = way?.how ?? '';
			const joinText = how === '' ? null : `Connect ${host} to Ceph’s cluster network ${how}.`;
			return end !== undefined && way === undefined ? [] : {host, joinText, change};
		});
}

function findWayIn(
	design: DesignAsWritten,
	host: PortRef['device'],
	like: PortRef,
): WayIn | undefined {
	const {spec, network} = design;
	const written = findInterface(spec, like.device, like.port) ?? {};
	const {address = ''} = written;
	const addressed = portRefsOf(network, host).filter(
		end => portOf(network, end).addresses.length > 0,
	);
	const present =
		addressed.find(end =>
			portOf(network, end).addresses.some(held => isInSubnet(held.address, address)),
		) ??
		// Between sites, each end of one network has a subnet of its own.
		addressed.find(({port}) => port === like.port);
	if (present !== undefined) {
		return {how: null, join: () => present.port};
	}
	const {over} = portOf(network, like);
	const tag = over?.kind === 'vlan' ? over.tag : undefined;
	const addInterface = (draft: DesignSpec, name: string, settings: object): string => {
		entryOf(draft.servers, host).interfaces[name] = copyOf({
			...settings,
			mtu: written.mtu,
			address: nextAddress(draft, address),
		});
		return name;
	};
	const newName = (draft: DesignSpec, name: string): string =>
		freeName(name, Object.keys(entryOf(draft.servers, host).interfaces));
	const parent = written.of ?? '';
	if (tag !== undefined && findInterface(spec, host, parent) !== undefined) {
		const cables = leadsBeneath(design, {device: host, port: parent}).map(({name}) => name);
		return {
			how: `by VLAN ${tag} on ${parent}`,
			join(draft) {
				allowTag(draft, cables, tag);
				return addInterface(draft, newName(draft, like.port), {kind: 'vlan', of: parent, tag});
			},
		};
	}
	const lead = leadsBeneath(design, like).find(({far}) => isSwitch(spec, far));
	return (
		lead && {
			how: `by a cable to ${lead.far}`,
			join(draft) {
				const nic = portOn(commonSpareNic(draft, [host]), host) ?? newName(draft, 'ceph');
				const {rate, mtu, vlans} = lead.cable;
				const settings = copyOf({rate, mtu, vlans: tag === undefined ? vlans : {untagged: tag}});
				addInterface(draft, nic, {});
				writeLine(draft, {ends: [`${host}.${nic}`, lead.far], settings});
				return nic;
			},
		}
	);
}

function useForClusterNetwork(
	{stack: {ceph}}: DesignSpec,
	added: {readonly device: string; readonly port: string},
): void {
	const ends = Object.keys(ceph?.osds ?? {}).flatMap(device => {
		const port = device === added.device ? added.port : portOn(ceph?.cluster_network, device);
		return port === undefined ? [] : {device, port};
	});
	setKeys(ceph, {cluster_network: chooseInterfaces(ends)});
}
