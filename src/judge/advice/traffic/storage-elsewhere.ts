import {uniq} from 'es-toolkit/array';
import {minOf} from '../../../core/lists.ts';
import {asName} from '../../../core/text.ts';
import {applySetting} from '../../../model/edit/spec.ts';
import {
	type InterfaceChoice,
	interfaceNames,
	portOn,
} from '../../../model/network/interface-choice.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {pathFigures, type PathFigures} from '../../../model/network/queries/figures.ts';
import {pathTo} from '../../../model/network/queries/path.ts';
import {readableAt} from '../../../model/network/queries/readable.ts';
import {NOTHING_REMOVED} from '../../../model/network/queries/removal.ts';
import type {StackEnd} from '../../../model/network/workload.types.ts';
import type {CommonNetwork} from '../../../model/workload/common-networks.ts';
import {networkText, portRole} from '../../../model/workload/roles.ts';
import {findStore, sharedStores} from '../../../model/workload/storage/index.ts';
import {storeText} from '../../../model/workload/store-text.ts';
import {CEPH_RATE_BPS_MIN} from '../../checks/storage/storage-rate.ts';
import {
	type RepairKind,
	listWrittenNetworks,
	type DesignAsWritten,
	type Repair,
} from '../_change.ts';
import {rewriteStorageOvers} from '../_over.ts';
import type {ProblemToRepair} from '../_problems.ts';
import {COST_TIERS} from '../_purchase.ts';
import {nicsBeneath} from '../cabling/_cabling.ts';
import {hasLinkOn, isPreferredLink} from './_loaded-link.ts';
import {firstAddressAt, pathToPort} from '../../checks/_network.ts';

/** Moves Ceph's public network, if it is slow, to the fastest network that its servers have. Every read and write of a guest crosses it. */
function proposeFasterCephNetwork(design: DesignAsWritten): readonly Repair[] {
	const {spec, network} = design;
	const {ceph} = spec.stack;
	const [ends = []] = findStore(network, 'ceph')?.networks ?? [];
	const presentBps = ceph === undefined ? 0 : rateOver(network, ends, ceph.over);
	if (ceph === undefined || presentBps === 0 || presentBps >= CEPH_RATE_BPS_MIN) {
		return [];
	}
	const {over: present, cluster_network: clusterNetwork} = ceph;
	const endsOn = (over: InterfaceChoice) =>
		ends.map(({device}) => ({device, port: portOn(over, device) ?? ''}));
	// If Ceph's public network carries a corosync link, it may move to the cluster network even if corosync prefers that, since the move frees a link.
	const freesLink = hasLinkOn(network, endsOn(present));
	const sparesCorosync = (over: InterfaceChoice): boolean =>
		(over === clusterNetwork && freesLink) || !isPreferredLink(network, endsOn(over));
	const [fastest] = [
		...(clusterNetwork === undefined ? [] : [clusterNetwork]),
		...listWrittenNetworks(design).map(({over}) => over),
	]
		.filter(sparesCorosync)
		.map(over => ({over, rateBps: rateOver(network, ends, over)}))
		.filter(({rateBps}) => rateBps > presentBps)
		.sort((a, b) => b.rateBps - a.rateBps);
	if (fastest === undefined) {
		return [];
	}
	const {over} = fastest;
	return [
		{
			id: 'storage-elsewhere:ceph',
			title:
				`Move Ceph’s public network, which carries all disk traffic, to the faster ${asName(interfaceNames(over))}. ` +
				'If Ceph runs already, re-create its monitors one by one.',
			change(draft) {
				applySetting(draft, {path: ['stack', 'ceph', 'over'], value: over});
				if (over === clusterNetwork) {
					applySetting(draft, {path: ['stack', 'ceph', 'cluster_network'], value: undefined});
				}
			},
		},
	];
}

/** The rate from the first server to the slowest of the others. It is 0 if it is unknown, or a path is missing, lossy or public. */
function rateOver(
	network: Network,
	[first, ...others]: readonly StackEnd[],
	over: InterfaceChoice,
): number {
	const rates = others.map(({device}) => {
		const path = first
			? pathToPort(network, first.device, {device, port: portOn(over, device) ?? ''})
			: null;
		if (path === null || readableAt(network, path).length > 0) {
			return 0;
		}
		const {rateBps, lossRatio} = pathFigures(network, path);
		return lossRatio === 0 ? (rateBps ?? 0) : 0;
	});
	return minOf(rates);
}

/** The longest one-way delay that still counts as local, as within a campus. */
const LOCAL_DELAY_MS = 1;

/** Moves storage to a private network that its servers already have and that is no slower. If the problem is a failure, that network has to be bonded. */
export const storageElsewhere: RepairKind = (design, problem) => {
	const {network} = design;
	const isOfLoad = problem.cause === 'ring-under-load' || problem.cause === 'ring-and-storage';
	const faster =
		isOfLoad || problem.cause === 'storage-rate' ? proposeFasterCephNetwork(design) : [];
	if (isOfLoad || faster.length > 0) {
		return faster;
	}
	const stores = sharedStores(network).filter(
		({name, networks}) =>
			networks.length === 1 &&
			(problem.losses.length === 0 || problem.losses.some(({store}) => store === name)),
	);
	return stores.flatMap(({name, networks: [ends = []]}) =>
		listWrittenNetworks(design, uniq(ends.map(({device}) => device)))
			.filter(other => !isPreferredLink(network, other.ends))
			.filter(({over}) => ends.every(({device, port}) => port !== portOn(over, device)))
			.filter(({over}) => isBetter(network, {ends, over}, problem))
			.filter(
				other =>
					problem.losses.length === 0 ||
					other.ends.every(end => nicsBeneath(network, end).length > 1),
			)
			.slice(0, 1)
			.map(other => ({
				id: `storage-elsewhere:${name}`,
				title: `Move ${storeText(name)} to ${networkText(network, other.over)}.`,
				weakens: describeSharing(network, other),
				...(hasLinkOn(network, other.ends) && {costTierMin: COST_TIERS.lastResort}),
				change: draft => rewriteStorageOvers(draft, () => other.over, name),
			})),
	);
};

/** Returns `null` for a network that nothing uses. */
function describeSharing(network: Network, {name, ends}: CommonNetwork): string | null {
	const isUsed = ends
		.flatMap(end => [end, ...nicsBeneath(network, end)])
		.some(end => portRole(network, end) !== null);
	const others = hasLinkOn(network, ends) ? 'corosync' : 'its other traffic';
	return isUsed ? `Storage shares ${name} with ${others}.` : null;
}

/** Whether the store's servers reach each other over this network privately and no worse than now, both with all parts working and after each failure. */
function isBetter(
	network: Network,
	{ends, over}: {readonly ends: readonly StackEnd[]; readonly over: InterfaceChoice},
	{losses, cause}: ProblemToRepair,
): boolean {
	const removals = [NOTHING_REMOVED, ...losses.flatMap(({after}) => after?.removal ?? [])];
	return removals.every(removal => {
		const [first, ...others] = ends.filter(({device}) => !removal.devices.has(device));
		// With several paths to a store, a server has several ends.
		return others
			.filter(({device}) => device !== first?.device)
			.every(other => {
				const from = first?.device ?? other.device;
				const address = firstAddressAt(network, {...other, port: portOn(over, other.device) ?? ''});
				const [path, before] = [
					pathTo(network, {from, address}, removal),
					pathTo(network, {from, address: other.address}),
				];
				if (path === null || before === null || readableAt(network, path).length > 0) {
					return false;
				}
				const [proposed, present] = [pathFigures(network, path), pathFigures(network, before)];
				return (
					isNoWorse(proposed, present) &&
					(cause !== 'storage-latency' || proposed.oneWayDelayMs < LOCAL_DELAY_MS)
				);
			});
	});
}

/** Up to 0.1 ms more delay counts as equal, and so does an unknown rate. */
const isNoWorse = (proposed: PathFigures, present: PathFigures): boolean =>
	proposed.lossRatio === 0 &&
	proposed.oneWayDelayMs <= present.oneWayDelayMs + 0.1 &&
	(proposed.rateBps ?? present.rateBps ?? 0) >= (present.rateBps ?? 0);
