/** Finds the cables that storage traffic can fill. Whatever is open counts against a cable: a guessed rate, and which members of a bond carry the flows. */
import {sum} from 'es-toolkit/math';
import {groupBy} from '../../../core/group-by.ts';
import type {CableId} from '../../../core/ids.ts';
import {maxOf, minOf} from '../../../core/lists.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network} from '../../network/network.types.ts';
import {cablesBeneath} from '../../network/queries/cables-beneath.ts';
import {overlaysOn} from '../../network/queries/figures.ts';
import {cableOf, masterOf} from '../../network/queries/lookup.ts';
import type {Path, PathStep} from '../../network/queries/path.types.ts';
import {cablesOf} from '../../network/queries/storage-paths.ts';
import {storagePaths} from '../storage-paths.ts';
import {arrivingBps} from './share.ts';

/** A cable can be filled if the other cables on each side of it carry at least its rate. */
export const cablesFilledByStorage = memoize((network: Network): ReadonlySet<CableId> => {
	const crossings = storagePaths(network).flatMap(({path}) => crossingsOf(network, path));
	const rates = new Map(network.cables.map(({id}) => [id, rateRangeOf(network, id)]));
	const rateOf = (id: CableId): number => rates.get(id)?.mostBps ?? Infinity;
	const filled = [...groupBy(crossings, ({cable}) => cable)].filter(([cable, all]) => {
		// The software of a tunnel is full sooner than a faster cable beneath it.
		const leastBps = minOf([rates.get(cable)?.leastBps ?? 0, ...all.map(way => way.tunnelBps)]);
		const sides = [all.map(({a}) => a), all.map(({b}) => b)];
		return sides.every(ways => arrivingBps(ways, rateOf) >= leastBps);
	});
	// A path crosses one cable of a LAG, but the flows take them all.
	const lags = new Set(
		filled.map(([cable]) => lagOf(network, cable)).filter(lag => lag !== undefined),
	);
	const others = network.cables.filter(({id}) => lags.has(lagOf(network, id) ?? ''));
	return new Set([...filled.map(([cable]) => cable), ...others.map(({id}) => id)]);
});

/** The name of a LAG between switches, which both members of an MLAG pair use. */
function lagOf(network: Network, id: CableId): string | undefined {
	const {a, b} = cableOf(network, id);
	const [lag, other] = [a, b].map(end => {
		const over = masterOf(network, end)?.over;
		return over?.kind === 'bond' ? over.lag : undefined;
	});
	return lag === other ? lag : undefined;
}

/** Each cable of a path, with the cables that lead to its ends `a` and `b`. */
function crossingsOf(network: Network, path: Path) {
	const cables = cablesOf(path);
	const tunnelBps = minOf(overlaysOn(network, path).map(({rateBps}) => rateBps));
	return cableStepsOf(path).map(({cable, direction}, at) => {
		const [before, after] = [cables.slice(0, at), cables.slice(at + 1).reverse()];
		return {
			cable,
			tunnelBps,
			...(direction === 'aToB' ? {a: before, b: after} : {a: after, b: before}),
		};
	});
}

const cableStepsOf = ({steps}: Path): readonly Extract<PathStep, {kind: 'cable'}>[] =>
	steps.flatMap(step => (step.kind === 'cable' ? step : cableStepsOf(step.path)));

/** The least and the most that a cable carries in one direction. A member of a bond stands for all, because a path crosses only the first. */
function rateRangeOf(network: Network, id: CableId) {
	const {a, b} = cableOf(network, id);
	const [bond] = [a, b].flatMap(end => {
		const {name = '', over} = masterOf(network, end) ?? {};
		return over?.kind === 'bond' ? {over, cables: cablesBeneath(network, end.device, name)} : [];
	});
	const ratesBps = (bond?.cables ?? [id]).map(member =>
		network.guesses['cable-rate'].includes(member)
			? [0, Infinity]
			: Object.values(cableOf(network, member).impairment).map(({rateBps}) => rateBps ?? Infinity),
	);
	const usesOneNic = bond?.over.mode === 'active-backup' || bond?.over.mode === 'broadcast';
	const fastest = ratesBps.map(both => maxOf(both));
	return {leastBps: minOf(ratesBps.flat()), mostBps: usesOneNic ? maxOf(fastest) : sum(fastest)};
}
