/** Which node of the design a report means, and what corosync says of its votes and links. */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import {configuredNodes, newestConfiguration} from '../../import/cluster/corosync.ts';
import {serverNameOfHost} from '../../import/cluster/names.ts';
import type {MachineFacts, Sourced} from '../../import/facts.types.ts';
import {createNotes} from '../../../model/draft/import-notes.ts';
import type {ReportedState, VotesState} from '../../import/state.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Live, LiveLink, Votes} from './live.types.ts';
import {serversOf} from '../../../model/network/queries/lookup.ts';
import {addressesOf, heldAddressesOf} from '../../procedures/servers.ts';

export function statesOf<Kind extends ReportedState['kind']>(
	{state}: MachineFacts,
	kind: Kind,
): readonly Extract<ReportedState, {kind: Kind}>[] {
	return state.filter(
		(view): view is Sourced<Extract<ReportedState, {kind: Kind}>> => view.kind === kind,
	);
}

/** Finds a server by its name, with or without a domain, or by one of its addresses. */
export function serverAt(network: Network, host: string): DeviceId | undefined {
	const servers = serversOf(network);
	const names = [host, serverNameOfHost(host)].map(name => name.toLowerCase());
	return (
		servers.find(({id}) => names.includes(id.toLowerCase())) ??
		servers.find(server => addressesOf(heldAddressesOf(server)).includes(host.replace(/%.*/, '')))
	)?.id;
}

/** Finds the servers of those hosts that the design has. */
export const serversAt = (design: Network, hosts: readonly string[]): readonly DeviceId[] =>
	uniq(hosts.flatMap(host => serverAt(design, host) ?? []));

/** Makes a map of the entries whose server was found. */
export const byServer = <Value>(
	entries: readonly (readonly [DeviceId | undefined, Value])[],
): ReadonlyMap<DeviceId, Value> =>
	new Map(entries.filter((entry): entry is readonly [DeviceId, Value] => entry[0] !== undefined));

type Corosync = Pick<Live, 'votes' | 'links' | 'strangers'>;

/** Reads the votes and links. Nodes are matched by name or address where possible, because the cluster's node ids need not be the design's. */
export function readCorosync(design: Network, facts: MachineFacts): Corosync {
	const notes = createNotes();
	const configured = configuredNodes(
		newestConfiguration(facts.corosync, notes),
		{facts, machines: []},
		notes,
	);
	const views = statesOf(facts, 'votes');
	const named = [
		...configured.flatMap(({nodeid, name}) => (nodeid === null ? [] : {nodeid, host: name})),
		...views.flatMap(({members}) => members),
	];
	const nodeOf = (id: number): DeviceId | undefined => {
		const hosts = named.filter(({nodeid}) => nodeid === id).map(({host}) => host);
		return hosts.length === 0
			? design.cluster?.members.find(({nodeid}) => nodeid === id)?.device
			: serversAt(design, hosts)[0];
	};
	const view = decisiveView(views);
	const members = view?.members.map(member => ({...member, node: nodeOf(member.nodeid)})) ?? [];
	const strangers = members.filter(({node}) => node === undefined).map(({host}) => host);
	// With members that cannot be placed, nobody knows which nodes of the design are missing.
	const votes: Votes | null =
		view === undefined || strangers.length > 0
			? null
			: {
					...view,
					members: byServer(members.map(member => [member.node, member.votes])),
					withoutDeviceVote: members.flatMap(({node, hasDeviceVote}) =>
						hasDeviceVote === true ? [] : (node ?? []),
					),
				};
	return {votes, links: readLinks(facts, nodeOf, votes), strangers};
}

/** The links between members. Of several reports of one link, one that has it down counts. */
function readLinks(
	facts: MachineFacts,
	nodeOf: (nodeid: number) => DeviceId | undefined,
	votes: Votes | null,
): readonly LiveLink[] {
	const isMember = (node: DeviceId | undefined): node is DeviceId =>
		node !== undefined && votes?.members.has(node) !== false;
	const links = new Map<string, LiveLink>();
	for (const {nodeids, linkNumber, isConnected} of statesOf(facts, 'link')) {
		const [first, second] = nodeids.map(nodeOf);
		if (isMember(first) && isMember(second)) {
			const ends: LiveLink['ends'] = first <= second ? [first, second] : [second, first];
			const key = `${ends.join(' ')} ${linkNumber}`;
			if (links.get(key)?.isConnected !== false) {
				links.set(key, {ends, linkNumber, isConnected});
			}
		}
	}
	return [...links.values()];
}

/** Picks one report of the votes, since nodes may disagree: the quorate one with the fewest votes, or else the one with the most. */
function decisiveView(views: readonly VotesState[]): VotesState | undefined {
	const sorted = views.toSorted((a, b) => a.total - b.total);
	return sorted.find(({isQuorate}) => isQuorate) ?? sorted.at(-1);
}
