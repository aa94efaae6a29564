/** What the faults in force do to the cables and tunnels that still pass frames, in the words that the picture writes on them. */
import {compact, isSubset, uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../core/ids.ts';
import {ofKind} from '../../core/of-kind.ts';
import {maxOf} from '../../core/lists.ts';
import {formatRoundTrips} from '../../core/quantity-text.ts';
import type {Effect} from '../../engines/interface/effect.types.ts';
import {effectiveCable, mutedTaps, touchedCables} from '../../engines/interface/effective.ts';
import {networkUnder} from '../../engines/readings/network-under.ts';
import type {Cable, Network, Overlay} from '../../model/network/network.types.ts';
import {longRunLoss} from '../../model/network/queries/figures.ts';
import {cableOf} from '../../model/network/queries/lookup.ts';
import {underlayQuestion} from '../../model/network/queries/nat.ts';
import {pathTo} from '../../model/network/queries/path.ts';
import type {Moment} from '../../report/replay.ts';
import {removalAt} from './removal-at.ts';
import {listTunnelCables} from './tunnel-cables.ts';

export type PathMark = {
	/** Such as `round trip +10 ms` and `5 % loss`. */
	readonly slowed: readonly string[];
	readonly blocksMulticast: boolean;
};

export type PathMarks = {
	/** By the id of a cable or an overlay. One that is as designed has none. */
	readonly cables: ReadonlyMap<string, PathMark>;
	readonly tunnels: ReadonlyMap<string, PathMark>;
	/** The devices that block multicast on all their cables. */
	readonly blocking: readonly DeviceId[];
};

export function listPathMarks(
	network: Network,
	moment: Moment,
	effects: readonly Effect[],
): PathMarks {
	const down = network.overlays
		.flatMap(({tunnels}) => tunnels)
		.filter((_, index) => moment.tunnels[index] === 'down');
	const impaired = networkUnder(network, effects);
	const slowedOf = (paths: readonly (readonly Cable['id'][])[]): readonly string[] =>
		describeWorse(figuresOf(network, paths), figuresOf(impaired, paths));
	const isBlocked = (cable: Cable, active: readonly Effect[]): boolean =>
		effectiveCable(network, cable, active).aToB.blocksMulticast;
	const ofCable = (cable: Cable): PathMark => ({
		slowed: slowedOf([[cable.id]]),
		blocksMulticast: isBlocked(cable, effects) && !isBlocked(cable, []),
	});
	const muted = mutedTaps(network, effects);
	const ofOverlay = (overlay: Overlay): PathMark => ({
		slowed: slowedOf(
			listTunnelCables(network, overlay).flatMap(({tunnel, cables}) =>
				down.includes(tunnel) ? [] : [cables],
			),
		),
		blocksMulticast:
			effects.some(effect => effect.kind === 'block-multicast' && effect.overlay === overlay.id) ||
			overlay.members.some(({device, port}) =>
				muted.some(tap => tap.device === device && tap.port === port),
			),
	});
	return {
		cables: byId(touchedCables(network, effects), ofCable),
		tunnels: byId(effects.length === 0 ? [] : network.overlays, ofOverlay),
		blocking: uniq(
			ofKind(effects, 'block-multicast').flatMap(({device, overlay}) =>
				overlay === undefined ? device : [],
			),
		),
	};
}

const byId = <Part extends {readonly id: string}>(
	parts: readonly Part[],
	markOf: (part: Part) => PathMark,
): ReadonlyMap<string, PathMark> =>
	new Map(
		parts
			.map(part => [part.id, markOf(part)] as const)
			.filter(([, {slowed, blocksMulticast}]) => slowed.length > 0 || blocksMulticast),
	);

type Figures = {readonly rttMs: number; readonly lossRatio: number};

/** The figures of the worst of these paths, from their cables alone. */
function figuresOf(network: Network, paths: readonly (readonly Cable['id'][])[]): Figures {
	const lines = paths.map(path =>
		path.flatMap(id => Object.values(cableOf(network, id).impairment)),
	);
	return {
		rttMs: maxOf(
			lines.map(own => own.reduce((sum, {oneWayDelayMs}) => sum + oneWayDelayMs, 0)),
			0,
		),
		lossRatio: maxOf(lines.flat().map(longRunLoss), 0),
	};
}

const describeWorse = (usual: Figures, now: Figures): readonly string[] =>
	compact([
		now.rttMs > usual.rttMs && `round trip +${formatRoundTrips(now.rttMs - usual.rttMs)}`,
		now.lossRatio > usual.lossRatio && `${Number((100 * now.lossRatio).toPrecision(2))} % loss`,
	]);

/** A tunnel is down once its daemon says so, and as soon as nothing can pass it. A kernel's tunnel never says so. */
export function withDeadTunnels(
	network: Network,
	moment: Moment,
	effects: readonly Effect[],
): Moment {
	const gone = removalAt(network, moment);
	const stops =
		(overlay: Overlay, ends: readonly DeviceId[]) =>
		(effect: Effect): boolean =>
			effect.kind === 'part'
				? isSubset(ends, effect.servers)
				: effect.kind === 'daemon' &&
					effect.daemon === `overlay:${overlay.id}` &&
					ends.includes(effect.device);
	const dead = (effects.length === 0 ? [] : network.overlays).flatMap(overlay =>
		overlay.tunnels.map(
			({a, b}) =>
				effects.some(stops(overlay, [a, b])) ||
				(pathTo(network, underlayQuestion(network, overlay, {from: a, to: b}), gone) === null &&
					listTunnelCables(network, overlay).some(({from, to}) => from === a && to === b)),
		),
	);
	return {
		...moment,
		tunnels: moment.tunnels.map((state, index) => (dead[index] === true ? 'down' : state)),
	};
}
