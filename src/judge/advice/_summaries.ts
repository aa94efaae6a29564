/** Each kind of repair in one short line for the buyer, without settings or the names of programs. Its title has those. */
import {listAdded} from './_new-parts.ts';
import {uniq} from 'es-toolkit/array';
import {ownValueOf} from '../../core/merge-patch.ts';
import {oneOrMany} from '../../core/text.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import {siteOf} from '../../model/edit/routes.ts';
import {writtenNodes} from '../../model/edit/spec.ts';
import type {Purchase} from './_purchase.ts';

type Edit = {readonly purchase: Purchase; readonly before: DesignSpec; readonly after: DesignSpec};

type Summary = string | ((edit: Edit) => string);

const FASTER_FAILOVER = 'A faster switch-over to the spare cable';
const TIMERS = 'Other timeouts in the cluster’s software';
const PACKET_SIZE = 'A packet size that fits the network';
const QUORUM_RULE = 'A safer rule for the cluster’s majority';
const TUNNEL_RECOVERY = 'A faster recovery of the tunnel';
const TUNNEL_MESH = 'A tunnel that needs no central server';
const HEARTBEAT_ELSEWHERE = 'Another network for the cluster’s heartbeat';
const NEW_ARRAY = 'A storage array with two controllers';
const RECABLING = 'Some cables moved to another switch';

/** By a repair's name, or by its name and the next part of its id. */
export const SUMMARIES = {
	'another-node': ({purchase: {servers = 1}}) =>
		oneOrMany(servers, 'One more node', `${servers} more nodes`),
	'balance-votes': ({purchase: {servers = 1}}) =>
		`${oneOrMany(servers, 'One more node', `${servers} more nodes`)}, to balance the votes`,
	'better-lines': 'Better cables or lines',
	'better-lines:cable': 'A network cable in place of the slow connection',
	'better-lines:rate': 'A faster network for the storage',
	'bond-mode': 'A safer use of the servers’ paired cables',
	'ceph-monitors': 'A better place for the storage’s votes',
	'ceph-rule': 'More copies of the data, kept apart',
	'ceph-rule:reporters': 'A setting that lets the storage notice a lost node',
	'ceph-rule:third-host': ({purchase: {servers = 0}}) =>
		`A third copy of the data, on ${servers === 0 ? 'new disks in the present nodes' : oneOrMany(servers, 'a new node', 'new nodes')}`,
	'client-to-client': 'A tunnel that connects all nodes to each other',
	'correct-slip': 'A corrected mistake in the network',
	'default-timers': TIMERS,
	encryption: 'Encryption of the traffic between the nodes',
	'failover-address': 'Public addresses that follow the guests to another node',
	'far-nodes': 'A cluster without its distant nodes',
	'faster-jobs': 'More bandwidth for copying data',
	'faster-network': HEARTBEAT_ELSEWHERE,
	fencing: 'A reliable way to switch a failed node off',
	'fitting-mtu': PACKET_SIZE,
	'guest-disks': 'Guests that restart only where their disks are',
	'guest-disks:drbd': 'A copy of the guests’ disks on another node',
	'guest-disks:like-siblings': 'Guests’ disks that another node can reach',
	'guest-disks:replicas': 'Guests that restart on a node with a copy of their disks',
	'guest-disks:shared': 'The guests’ disks on the shared storage',
	'ha-rules': 'Other rules for where guests may restart',
	'igmp-querier': 'A switch setting that keeps the cluster’s heartbeat flowing',
	'knet-transport': 'The current protocol for the cluster’s heartbeat',
	'lacp-fast': FASTER_FAILOVER,
	'link-priority': HEARTBEAT_ELSEWHERE,
	'longer-token': TIMERS,
	mesh: TUNNEL_MESH,
	'mirror-array': 'A second storage array, as a mirror at the other site',
	'mlag-pair': 'Two switches that work as a pair',
	'more-disk': 'More disk space',
	'more-memory': 'More memory',
	'more-workers': 'More guests that restart at the same time',
	'move-cables': RECABLING,
	'move-link': HEARTBEAT_ELSEWHERE,
	'node-ids': 'Nodes that are numbered site by site',
	'own-machine': 'Separate hardware for what the cluster depends on',
	'own-switch': 'A separate switch for the storage',
	'own-switch:corosync': 'A separate switch for the cluster’s heartbeat',
	'own-vlans': 'Networks that are kept apart on the switches',
	'pass-frames': 'A network that passes the traffic which it now blocks',
	'path-mtu': PACKET_SIZE,
	'place-guests': 'A better spread of the guests over the nodes',
	'priority-queue': 'Priority for the cluster’s heartbeat on the switches',
	'private-network': 'A rented private network between the servers',
	'private-network:storage': 'A rented private network for the storage',
	'quorum-options': QUORUM_RULE,
	'rejoin-network': 'A working connection between the servers',
	'rent-nearby': 'All servers rented at one place',
	'ring-beside-tunnels': 'The cluster’s heartbeat outside the tunnel',
	'ring-over-tunnel': 'The cluster’s heartbeat through the tunnel',
	'root-priority': 'A better main path between the switches',
	'routed-mesh': 'Nodes that pass traffic around a broken cable',
	'routing-protocol': 'A faster recovery of the network between the nodes',
	'second-controller': NEW_ARRAY,
	'second-firewall': 'A second firewall',
	'second-path': 'A second path to the storage',
	'second-ring-link': 'A spare connection for the cluster’s heartbeat',
	'second-supply': ({purchase: {powerFeeds = 0, supplies = 0}}) =>
		powerFeeds > 0
			? 'A second source of power'
			: supplies > 0
				? 'Second power supplies'
				: 'Some plugs moved to the other source of power',
	'second-switch': summariseSecondSwitch,
	'second-trunk': ({purchase: {lines = 0, uplinks = 0}}) =>
		lines > 0
			? 'Another line between the sites, on its own route'
			: uplinks > 0
				? 'A second line to the provider'
				: 'Another cable between the switches',
	'separate-risk': ({purchase: {routes = 0, powerFeeds = 0}}) =>
		routes > 0
			? 'A separate route for the cables'
			: powerFeeds > 0
				? 'Separate sources of power'
				: 'Separate racks or rooms',
	'shared-disk': 'A safer use of the shared disks',
	'shared-vlan': HEARTBEAT_ELSEWHERE,
	'smaller-coefficient': TIMERS,
	'spanning-tree': 'Protection against loops in the network',
	'spread-replicas': 'A better spread of the guests’ copies over the nodes',
	'spread-voters': RECABLING,
	'storage-array': NEW_ARRAY,
	'storage-elsewhere': 'Another network for the storage',
	'storage-kind': 'Storage on the nodes’ own disks, with copies on other nodes',
	'storage-network': 'A separate network for the storage',
	'storage-quorum': 'A rule that lets only one side write to the storage',
	'stretch-sites': 'Two storage nodes at each site',
	'strict-arp': 'A setting that keeps each network on its own port',
	'tinc-ping': TUNNEL_RECOVERY,
	'track-uplink': 'A firewall that hands over when its line fails',
	'traffic-limit': 'A speed limit for copying data',
	'traffic-network': 'Another network for copying data',
	'tunnel-bfd': TUNNEL_RECOVERY,
	'tunnel-keepalive': TUNNEL_RECOVERY,
	'tunnel-retry': TUNNEL_RECOVERY,
	'unicast-transport': 'A sturdier protocol for the cluster’s heartbeat',
	'without-two-node': QUORUM_RULE,
	witness: summariseWitness,
	'witness:no-qdevice': 'A cluster without its needless tie-breaker',
	zoning: 'Access to the whole storage array for every node',
} as const satisfies Readonly<Record<string, Summary>>;

/** Returns `undefined` for a repair that the table lacks. */
export function summariseRepair(id: string, edit: Edit): string | undefined {
	const [name = '', variant] = id.split(':');
	const summary = (ownValueOf(SUMMARIES, `${name}:${variant}`) ?? ownValueOf(SUMMARIES, name)) as
		| Summary
		| undefined;
	return typeof summary === 'function' ? summary(edit) : summary;
}

function summariseSecondSwitch({purchase, before, after}: Edit): string {
	const added = listAdded(before.switches, after.switches);
	const sitesOf = (devices: readonly string[]) => uniq(devices.map(name => siteOf(after, name)));
	const line = (purchase.lines ?? 0) > 0 ? ', and another line between the sites' : '';
	if (added.length < 2) {
		return added.length === 0
			? 'A second connection to the switches for some servers'
			: `A second switch${line}`;
	}
	const isAtEachSite =
		sitesOf(added).length === added.length &&
		sitesOf(writtenNodes(after)).every(site => sitesOf(added).includes(site));
	return (
		(isAtEachSite
			? 'A second switch at each site'
			: `${added.length} more switches, as spares for the present ones`) + line
	);
}

function summariseWitness({
	purchase: {smallMachines = 0, sites = 0, slowLines = 0, lines = 0},
	before,
	after,
}: Edit): string {
	const isMoved = Object.keys(before.servers).some(
		name => siteOf(before, name) !== siteOf(after, name),
	);
	if (isMoved) {
		return 'The tie-breaker moved to an independent place';
	}
	if (smallMachines > 0) {
		return `A small server as a tie-breaker${sites > 0 ? ', at a third site' : ''}`;
	}
	return slowLines + lines > 0
		? 'Another line to the tie-breaker'
		: 'A tie-breaker on a server that you have';
}
