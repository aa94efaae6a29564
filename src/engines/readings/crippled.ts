/** Grades impairments: from those that do nothing to the cluster, to those that may stall TCP although some packets still pass. */
import {uniq} from 'es-toolkit/array';
import {sum} from 'es-toolkit/math';
import {groupBy} from '../../core/group-by.ts';
import type {CableId} from '../../core/ids.ts';
import {maxOf} from '../../core/lists.ts';
import {joined, oneOrMany} from '../../core/text.ts';
import type {Impairment, Network} from '../../model/network/network.types.ts';
import {cableOf} from '../../model/network/queries/lookup.ts';
import type {Effect} from '../interface/effect.types.ts';
import {effectiveCable} from '../interface/effective.ts';
import {ofKind} from '../../core/of-kind.ts';

/** From this loss or this delay on, TCP counts as stalled. Both limits are guesses. */
const LOSS_RATIO_MIN = 0.1;
const ONE_WAY_DELAY_MS_MIN = 1000;

type Impair = Effect & {readonly kind: 'impair'};

/** Whether an impairment is as good as a cut. */
export const losesAll = ({settings}: Pick<Impair, 'settings'>): boolean =>
	settings.lossRatio === 1 || settings.corruptRatio === 1;

/** What has to get through within `ONE_WAY_DELAY_MS_MIN`: TCP's first window for a user (RFC 6928), and one large write for a disk. */
export const NEEDED_BYTES = {user: 10 * 1460, disk: 2 ** 20};

export type Crippling = {
	/** The cables that faults impair. */
	readonly impaired: readonly CableId[];
	/** Says what these cables together do to packets that cross them all, or returns `null` if TCP gets through, or nothing does. */
	readonly along: (cables: readonly CableId[]) => string | null;
	/** How long a write across these cables may have to wait, if they stay impaired for this long. */
	readonly longestWaitMs: (cables: readonly CableId[], durationMs: number) => number;
};

/** Grades what is in force on the impaired cables, however many faults it takes to write that. */
export function cripplingBy(
	network: Network,
	effects: readonly Effect[],
	neededBytes: number,
): Crippling {
	const impairments = ofKind(effects, 'impair');
	const costs = new Map(
		[...groupBy(impairments, ({cable}) => cable)].map(([id, cableEffects]) => {
			const {aToB, bToA} = effectiveCable(network, cableOf(network, id), cableEffects);
			const directionCosts = [aToB, bToA].map(settings => costOf({settings}));
			const isThrottled = cableEffects.some(({settings}) => settings.rateBps !== undefined);
			const rateBps = Math.min(aToB.rateBps ?? Infinity, bToA.rateBps ?? Infinity);
			return [
				id,
				{
					isDead: [aToB, bToA].some(settings => losesAll({settings})),
					lossRatio: maxOf(directionCosts.map(way => way.lossRatio)),
					oneWayDelayMs: maxOf(directionCosts.map(way => way.oneWayDelayMs)),
					directionCosts,
					sendingMs: isThrottled ? (8000 * neededBytes) / rateBps : 0,
				},
			];
		}),
	);
	const along = (cables: readonly CableId[]): string | null => {
		const ids = uniq(cables).filter(id => costs.has(id));
		const cableCosts = ids.flatMap(id => costs.get(id) ?? []);
		const say = (singular: string, plural: string): string =>
			oneOrMany(
				ids,
				`the cable ${joined(ids)} ${singular}`,
				`the cables ${joined(ids)} together ${plural}`,
			);
		if (cableCosts.some(({isDead}) => isDead)) {
			return null;
		}
		if (
			cableCosts.reduce((lost, {lossRatio}) => lost + (1 - lost) * lossRatio, 0) >= LOSS_RATIO_MIN
		) {
			return say('loses many packets', 'lose many packets');
		}
		if (sum(cableCosts.map(({oneWayDelayMs}) => oneWayDelayMs)) >= ONE_WAY_DELAY_MS_MIN) {
			return say('delays packets by a second or more', 'delay packets by a second or more');
		}
		return cableCosts.some(({sendingMs}) => sendingMs >= ONE_WAY_DELAY_MS_MIN)
			? say('has a very low rate', 'have a very low rate')
			: null;
	};
	const longestWaitMs: Crippling['longestWaitMs'] = (cables, durationMs) => {
		const alive = uniq(cables)
			.flatMap(id => costs.get(id) ?? [])
			.filter(({isDead}) => !isDead);
		const ways = alive.flatMap(({directionCosts}) => directionCosts);
		const rttMs = sum(ways.map(way => way.oneWayDelayMs));
		const failRatio = 1 - ways.reduce((passed, {lossRatio}) => passed * (1 - lossRatio), 1);
		const backoffMs = (RETRANSMIT_MS + rttMs) * (2 ** lossesInRow(failRatio, durationMs) - 1);
		const sendingMs = Math.max(0, ...alive.map(cost => cost.sendingMs));
		// The first attempt after the fault's end gets through, and no pause is longer than the wait so far.
		return rttMs + sendingMs + Math.min(backoffMs, 2 * durationMs);
	};
	return {impaired: [...costs.keys()], along, longestWaitMs};
}

/** TCP's first wait for an acknowledgement, which doubles with each further loss (Linux, TCP_RTO_MIN). */
const RETRANSMIT_MS = 200;

/** Guests are taken to write this often, and what happens in fewer than one of twenty runs is left out. Both are guesses. */
const WRITES_PER_SECOND = 100;
const RARE_RATIO = 0.05;

/** The most attempts in a row that one write may lose in this time, if each is lost with this chance. */
function lossesInRow(failRatio: number, durationMs: number): number {
	const writes = Math.max(1, (WRITES_PER_SECOND * durationMs) / 1000);
	return failRatio > 0 && failRatio < 1
		? Math.floor(Math.log(RARE_RATIO / writes) / Math.log(failRatio))
		: 0;
}

/** Below these, an impairment takes no node, link or store away. Both are guesses, far inside the timers of corosync and Ceph. */
const SLIGHT = {lossRatio: 0.01, oneWayDelayMs: 50};

/** Whether a fault only adds a little delay or loss. */
export const isSlight = ({effects}: {readonly effects: readonly Effect[]}): boolean =>
	effects.every(effect => {
		if (effect.kind !== 'impair') {
			return false;
		}
		const {lossRatio, oneWayDelayMs} = costOf(effect);
		const {rateBps, mtuBytes, blocksMulticast} = effect.settings;
		return (
			(rateBps ?? mtuBytes ?? blocksMulticast) === undefined &&
			lossRatio <= SLIGHT.lossRatio &&
			oneWayDelayMs <= SLIGHT.oneWayDelayMs
		);
	});

function costOf({settings, extraDelay}: Pick<Impair, 'settings' | 'extraDelay'>) {
	const {lossRatio = 0, corruptRatio = 0, burstLoss, oneWayDelayMs = 0, jitterMs = 0} = settings;
	return {
		lossRatio: lossRatio + corruptRatio + meanLossRatio(burstLoss ?? null),
		oneWayDelayMs: oneWayDelayMs + (extraDelay?.ms ?? 0) + jitterMs,
	};
}

function meanLossRatio(bursts: Impairment['burstLoss']): number {
	return bursts === null || bursts.goodToBadRatio === 0
		? 0
		: (bursts.badLossRatio * bursts.goodToBadRatio) /
				(bursts.goodToBadRatio + bursts.badToGoodRatio);
}

/** Whether an effect lets nothing through a cable, in one direction at least. */
export const dropsAll = (effect: Effect): effect is Effect & {readonly kind: 'cut' | 'impair'} =>
	effect.kind === 'cut' || (effect.kind === 'impair' && losesAll(effect));

/** TCP needs both directions, so a cable that loses one of them is dead. */
export const listDeadCables = (effects: readonly Effect[]): readonly CableId[] =>
	effects.filter(dropsAll).map(({cable}) => cable);
