import type {Network} from '../../../model/network/network.types.ts';
import {type PathFigures, pathFigures} from '../../../model/network/queries/figures.ts';
import {lookupOf} from '../../../model/network/queries/lookup.ts';
import {pathTo} from '../../../model/network/queries/path.ts';
import {readableAt} from '../../../model/network/queries/readable.ts';
import {NOTHING_REMOVED} from '../../../model/network/queries/removal.ts';
import type {StackEnd} from '../../../model/network/workload.types.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {networkText} from '../../../model/workload/roles.ts';
import {storeText} from '../../../model/workload/store-text.ts';
import {nicsBeneath} from '../cabling/_cabling.ts';
import {type Change, commonPorts} from '../_change.ts';
import {cephOnFastNetwork} from './_fast-network.ts';
import {rewriteStorageOvers} from '../_over.ts';
import type {Flaw} from '../_problems.ts';
import {repair, unique} from '../_repair.ts';
import {RUNGS} from '../_purchase.ts';
import {isPreferredLink} from './_loaded-link.ts';

/** The longest one-way delay that still counts as local, as within a campus. */
const LOCAL_DELAY_MS = 1;

/** Moves storage to a private network that its servers already have and that is no slower. If the problem is a failure, that network has to be bonded. */
export const storageElsewhere: Change = {
	id: 'storage-elsewhere',
	propose(design, problem) {
		const {network} = design;
		const isOfLoad = problem.cause === 'ring-under-load' || problem.cause === 'ring-and-storage';
		const faster = isOfLoad || problem.cause === 'storage-rate' ? cephOnFastNetwork(design) : [];
		if (isOfLoad || faster.length > 0) {
			return faster;
		}
		const stores = sharedStores(network).filter(
			({name, networks}) =>
				networks.length === 1 &&
				(problem.hits.length === 0 || problem.hits.some(({store}) => store === name)),
		);
		const carriesCorosync = (port: string): boolean =>
			network.cluster?.rings.some(({over}) => over === port) === true;
		return stores.flatMap(({name, networks: [ends = []]}) =>
			commonPorts(design, unique(ends.map(({device}) => device)))
				.filter(port => !isPreferredLink(network, port))
				.filter(
					port => !ends.some(end => end.port === port) && isBetter(network, {ends, port}, problem),
				)
				.filter(
					port =>
						problem.hits.length === 0 ||
						ends.every(({device}) => nicsBeneath(network, {device, port}).length > 1),
				)
				.slice(0, 1)
				.map(port =>
					repair({
						id: `storage-elsewhere:${name}`,
						title: `Move ${storeText(name)} to ${networkText(network, port)}.`,
						weakens: `Storage shares ${port} with ${carriesCorosync(port) ? 'corosync' : 'its other traffic'}.`,
						...(carriesCorosync(port) && {rungMin: RUNGS.lastResort}),
						change: draft => rewriteStorageOvers(draft, () => port, name),
					}),
				),
		);
	},
};

function isBetter(
	network: Network,
	{ends, port}: {readonly ends: readonly StackEnd[]; readonly port: string},
	{hits: losses, cause}: Flaw,
): boolean {
	const removals = [NOTHING_REMOVED, ...losses.flatMap(({after}) => after?.removal ?? [])];
	return removals.every(removal => {
		const [first, ...others] = ends.filter(({device}) => !removal.devices.has(device));
		// With several paths to a store, a server has several ends.
		return others
			.filter(({device}) => device !== first?.device)
			.every(other => {
				const from = first?.device ?? other.device;
				const address =
					lookupOf(network).ports.get(`${other.device}.${port}`)?.addresses[0]?.address ?? '';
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

const isNoWorse = (proposed: PathFigures, present: PathFigures): boolean =>
	proposed.lossRatio === 0 &&
	proposed.oneWayDelayMs <= present.oneWayDelayMs + 0.1 &&
	(proposed.rateBps ?? present.rateBps ?? 0) >= (present.rateBps ?? 0);
