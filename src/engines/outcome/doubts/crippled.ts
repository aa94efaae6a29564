/** Grades impairments: from those that do nothing to the cluster, to those that may stall TCP although some packets still pass. */
import type {Impairment} from '../../../model/network/network.types.ts';
import type {Effect} from '../../interface/effect.types.ts';

/** Both limits are guesses. */
const LOSS_RATIO_MIN = 0.1;
const ONE_WAY_DELAY_MS_MIN = 1000;

type Impair = Effect & {readonly kind: 'impair'};

/** Whether an impairment is as good as a cut. */
export const losesAll = ({settings}: Impair): boolean =>
	settings.lossRatio === 1 || settings.corruptRatio === 1;

/** Says what the cable does to packets, or returns `null` if TCP gets through it, or nothing does. */
export function crippledBy(effect: Impair): string | null {
	const {lossRatio, oneWayDelayMs} = costOf(effect);
	if (losesAll(effect)) {
		return null;
	}
	if (lossRatio >= LOSS_RATIO_MIN) {
		return 'loses many packets';
	}
	return oneWayDelayMs >= ONE_WAY_DELAY_MS_MIN ? 'delays packets by a second or more' : null;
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

function costOf({settings, extraDelay}: Impair) {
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
