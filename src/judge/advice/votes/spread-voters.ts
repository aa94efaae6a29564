import {groupBy} from '../../../core/group-by.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {findStore} from '../../../model/workload/storage/index.ts';
import {isOfKind} from '../../../model/network/failure-ids.ts';
import {type Lead, leadsBeneath, switchIslands} from '../cabling/_cabling.ts';
import type {CausedLoss} from '../_caused-losses.ts';
import type {RepairKind, DesignAsWritten, Repair} from '../_change.ts';
import {isWithinReach, replug} from '../cabling/_other-switch.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {cutOffVoters} from '../../../outcome/forecast/cut-off-voters.ts';
import {corosyncLinks} from '../../checks/_network.ts';

/** Where half or more of the voters of a store or of corosync are behind one switch, plugs some of them into the switches that have the fewest. */
export const spreadVoters: RepairKind = (design, {losses}) =>
	losses.flatMap(loss => (isOfKind(loss.id, 'switch') ? spread(design, loss) : [])).slice(0, 1);

type Voter = PortRef & {readonly leads: readonly Lead[]};

/** Who votes in a store, or else in corosync, over which networks, and which of them hold data. */
function findVoters(network: Network, name: string | null) {
	const store = name === null ? undefined : findStore(network, name);
	if (store === undefined) {
		const networks = corosyncLinks(network).map(({addresses}) => addresses);
		return {names: memberIds(network), networks, dataHosts: memberIds(network)};
	}
	const {voters = [], networks, dataHosts, arbiter} = store;
	return {names: voters, networks, dataHosts: dataHosts.filter(host => host !== arbiter)};
}

function spread(design: DesignAsWritten, {store, after}: CausedLoss): readonly Repair[] {
	const {spec, network} = design;
	const {names, networks, dataHosts} = findVoters(network, store);
	const [ends = []] = networks;
	if (after === null || names.length < 3) {
		return [];
	}
	const voters: readonly Voter[] = names
		.flatMap(name => ends.find(({device}) => device === name) ?? [])
		.map(end => ({...end, leads: leadsBeneath(design, end)}));
	const behind = cutOffVoters(network, {voters: names, networks}, after.removal);
	const perSwitchMax = Math.floor((names.length - 1) / 2);
	// A voter without data is moved first, so that the copies stay where they are.
	const holdsData = ({device}: Voter): number => Number(dataHosts.includes(device));
	const movers = voters
		.filter(({device}) => behind.includes(device))
		.sort((a, b) => holdsData(b) - holdsData(a))
		.slice(perSwitchMax);
	const counts = new Map(
		[...groupBy(voters, ({leads}) => leads[0]?.far)].map(([at, switchVoters]) => [
			at,
			switchVoters.length,
		]),
	);
	const islandOf = switchIslands(spec);
	const moves = movers.flatMap(({device, leads}) => {
		const from = leads[0]?.far ?? '';
		const [to] = Object.keys(spec.switches ?? {})
			.filter(name => islandOf(name) === islandOf(from) && isWithinReach(design, from, name))
			.filter(name => name !== from && (counts.get(name) ?? 0) < perSwitchMax)
			.sort((a, b) => (counts.get(a) ?? 0) - (counts.get(b) ?? 0));
		if (to === undefined) {
			return [];
		}
		counts.set(to, (counts.get(to) ?? 0) + 1);
		return {device, leads, to};
	});
	const words = moves.map(({device, to}) => `${device} into ${to}`);
	return moves.length === 0 || moves.length < movers.length
		? []
		: [
				{
					id: `spread-voters:${moves.map(({device}) => device).join('+')}`,
					title: `Plug ${formatNamesBriefly(words)}, so that no switch has half of ${store === 'ceph' ? 'Ceph’s monitors' : 'the votes'}.`,
					change: draft =>
						moves.forEach(({leads, to}) => leads.forEach(lead => replug(draft, lead, to))),
				},
			];
}
