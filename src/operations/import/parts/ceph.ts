/** Writes the design's Ceph section: the monitors and OSDs of each node, their network, and the number of copies. */
import {difference, maxBy, uniq} from 'es-toolkit/array';
import {listed} from '../../../core/text.ts';
import type {StackSpec} from '../../../model/design/design.types.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {holderOf, interfaceOn} from '../cluster/stack.ts';
import {serverNameOfHost} from '../cluster/names.ts';
import {cephSubnets, firstAddresses, formatOverKey, settingOf, waysOf} from '../cluster/ways.ts';
import type {ImportedCluster} from '../cluster/cluster.ts';
import type {CephMonitor, MachineFacts} from '../facts.types.ts';
import {
	ANY_FAILURE,
	noteDropped,
	ALL_BUT_VOTES,
	type Notes,
} from '../../../model/draft/import-notes.ts';
import {namesOf} from '../named.ts';
import {ask, cite} from '../notes.ts';
import {recordOf, stated, unlessEmpty} from '../stated.ts';
import {importCephCopies} from './ceph-pools.ts';
import {reportOtherCephServices} from './ceph-services.ts';

type CephSpec = NonNullable<StackSpec['ceph']>;

const PATH = ['stack', 'ceph'];
const DEFAULT_OSD_MEMORY_BYTES = 4 * 2 ** 30;

export function importCeph(cluster: ImportedCluster, notes: Notes): CephSpec | null {
	const {facts, nodes, members, stores} = cluster;
	const from = facts.monitors[0]?.from;
	if (
		from === undefined &&
		facts.osds.length === 0 &&
		![...stores.places.values()].includes('ceph')
	)
		return null;
	const monitors = monitorsOf(cluster, notes);
	if (monitors.length === 0) return null;
	const osds = osdsOf(cluster, notes);
	const hosts = nodes.filter(({name}) => Object.hasOwn(osds, name));
	const participants = nodes.filter(
		node => members.includes(node) || monitors.includes(node) || hosts.includes(node),
	);
	const ways = publicWays(participants, facts, notes);
	const lost = namesOf(uniq([...monitors, ...hosts])).filter(name => ways[name] === undefined);
	if (lost.length > 0) {
		noteDropped(
			notes,
			`Ceph is left out: no file says by which address ${listed(lost)} reaches it.`,
			{
				from,
				...ANY_FAILURE,
			},
		);
		return null;
	}
	reportOtherCephServices(facts, notes);
	cite(notes, [...PATH, 'monitors'], from);
	return stated<CephSpec>({
		monitors: namesOf(monitors),
		over: formatOverKey(ways),
		cluster_network: clusterNetworkOf({hosts, facts, ways}, notes),
		osds,
		...importCephCopies(cluster, notes),
		osd_memory_target: osdMemoryOf(facts, notes),
		...facts.cephRules.reduce((all, rules) => ({...all, ...rules}), {}),
	});
}

function monitorsOf(
	{facts, nodes, members}: ImportedCluster,
	notes: Notes,
): readonly ImportedNode[] {
	const statedMonitors = facts.monitors;
	const found = nodes.filter(node => statedMonitors.some(monitor => isOn(node, monitor)));
	const count = Math.max(
		new Set(statedMonitors.flatMap(({address}) => address ?? [])).size,
		new Set(statedMonitors.flatMap(({name}) => (/^[a-z][\w-]*$/i.test(name ?? '') ? name : [])))
			.size,
	);
	const mayHaveMonitor = ({isAssumed, interfaces}: ImportedNode): boolean =>
		count === 0 || isAssumed || interfaces.some(iface => iface.unknownAddress !== null);
	// If no file names any monitor, the usual three are assumed.
	const guessed = members
		.filter(node => !found.includes(node) && mayHaveMonitor(node))
		.slice(0, Math.max(0, (count || 3) - found.length));
	if (guessed.length > 0) {
		ask(
			notes,
			`Which nodes run a Ceph monitor? ${listed(namesOf(guessed))} are assumed. Add ceph.conf or \`ceph mon dump\`.`,
			{weight: 88, path: PATH},
		);
	}
	const missing = count - found.length - guessed.length;
	if (missing > 0) {
		noteDropped(
			notes,
			`${missing} of Ceph’s ${count} monitors are on no server in these files, and are left out.`,
			{from: facts.monitors[0]?.from, ...ALL_BUT_VOTES},
		);
	}
	return nodes.filter(node => found.includes(node) || guessed.includes(node));
}

const isOn = (node: ImportedNode, {name, address}: CephMonitor): boolean =>
	holderOf(node, address ?? undefined) !== undefined ||
	(name !== null && serverNameOfHost(name) === node.name);

/** Returns the name of each node's interface in one of the subnets, by the node's name. */
const waysInto = (
	nodes: readonly ImportedNode[],
	subnets: readonly string[],
): Record<string, string> =>
	recordOf(nodes, node => [
		node.name,
		subnets.flatMap(subnet => interfaceOn(node, subnet) ?? [])[0]?.name,
	]);

function publicWays(
	nodes: readonly ImportedNode[],
	facts: MachineFacts,
	notes: Notes,
): Record<string, string> {
	const addresses = facts.monitors.flatMap(monitor => monitor.address ?? []);
	const subnets = cephSubnets(facts, 'public_network');
	if (addresses.length + subnets.length > 0)
		return {...waysInto(nodes, subnets), ...waysOf(nodes, addresses)};
	ask(
		notes,
		'Which network does Ceph use? Each node’s first is assumed. Add ceph.conf with its addresses.',
		{weight: 88, path: PATH, failures: ['cable:*', 'switch:*']},
	);
	return waysOf(nodes, firstAddresses(nodes));
}

type Hosts = {
	readonly hosts: readonly ImportedNode[];
	readonly facts: MachineFacts;
	readonly ways: Readonly<Record<string, string>>;
};

function clusterNetworkOf(
	{hosts, facts, ways}: Hosts,
	notes: Notes,
): CephSpec['cluster_network'] | null {
	const setting = settingOf(facts, 'cluster_network');
	if (setting === undefined) return null;
	const clusterWays = waysInto(hosts, cephSubnets(facts, 'cluster_network'));
	const lost = namesOf(hosts).filter(name => clusterWays[name] === undefined);
	if (lost.length > 0) {
		noteDropped(
			notes,
			`Ceph’s \`cluster_network\` is left out: ${setting.value} holds no address of ${listed(lost)}.`,
			{from: setting.from, ...ANY_FAILURE},
		);
		return null;
	}
	return hosts.every(({name}) => clusterWays[name] === ways[name])
		? null
		: formatOverKey(clusterWays);
}

function osdsOf({nodes, members, facts}: ImportedCluster, notes: Notes): Record<string, number> {
	// Each report has the whole tree.
	const hosts = [...new Map(facts.osds.map(({id, host}) => [id, serverNameOfHost(host)])).values()];
	const unknown = uniq(difference(hosts, namesOf(nodes)));
	if (unknown.length > 0)
		noteDropped(
			notes,
			`The OSDs of ${listed(unknown)} are left out: no file describes these servers.`,
			ALL_BUT_VOTES,
		);
	if (hosts.length > 0) {
		return recordOf(nodes, ({name}) => [name, hosts.filter(host => host === name).length || null]);
	}
	ask(
		notes,
		'Which nodes have OSDs? One on each node in Ceph’s network is assumed. Add `ceph osd tree`.',
		{weight: 77, path: PATH},
	);
	const inside = Object.keys(waysInto(members, cephSubnets(facts, 'public_network')));
	return recordOf(unlessEmpty(inside) ?? namesOf(members), name => [name, 1]);
}

/** The design has one figure for all OSDs, so it takes the largest. */
function osdMemoryOf({osdMemory}: MachineFacts, notes: Notes): string | null {
	const largest = maxBy(osdMemory, ({bytes}) => bytes);
	if (largest === undefined) return null;
	// The OSDs that no value is for have Ceph's default.
	const floor = osdMemory.some(target => target.isForAll) ? 0 : DEFAULT_OSD_MEMORY_BYTES;
	const bytes = Math.max(largest.bytes, floor);
	const target =
		bytes % 2 ** 30 === 0 ? `${bytes / 2 ** 30}GiB` : `${Math.ceil(bytes / 2 ** 20)}MiB`;
	cite(notes, [...PATH, 'osd_memory_target'], largest.from);
	if (osdMemory.some(target => target.bytes !== bytes) || (floor > 0 && bytes > floor)) {
		ask(
			notes,
			`Does \`osd_memory_target\` let every OSD take ${target}? The OSDs have several values, and the design has the largest.`,
			{
				weight: 60,
				path: PATH,
				worstCase: true,
				checks: ['guests-fit-in-memory', 'capacity-with-one-node-down'],
			},
		);
	}
	return target;
}
