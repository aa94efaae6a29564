/** Tells when an impairment may stall TCP, although some packets still pass. */
import type {Impairment} from '../../../model/network/network.types.ts';
import type {Effect} from '../../interface/effect.types.ts';

/** Both limits are guesses. */
const LOSS_RATIO_MIN = 0.1;
const ONE_WAY_DELAY_MS_MIN = 1000;

/** Says what the cable does to packets, or returns `null` if TCP gets through it, or nothing does. */
export function crippledBy({
	settings,
	extraDelay,
}: Effect & {readonly kind: 'impair'}): string | null {
	const {lossRatio = 0, corruptRatio = 0, burstLoss, oneWayDelayMs = 0, jitterMs = 0} = settings;
	if (lossRatio === 1 || corruptRatio === 1) {
		return null;
	}
	if (lossRatio + corruptRatio + meanLossRatio(burstLoss ?? null) >= LOSS_RATIO_MIN) {
		return 'loses many packets';
	}
	return oneWayDelayMs + (extraDelay?.ms ?? 0) + jitterMs >= ONE_WAY_DELAY_MS_MIN
		? 'delays packets by a second or more'
		: null;
}

function meanLossRatio(bursts: Impairment['burstLoss']): number {
	return bursts === null || bursts.goodToBadRatio === 0
		? 0
		: (bursts.badLossRatio * bursts.goodToBadRatio) /
				(bursts.goodToBadRatio + bursts.badToGoodRatio);
}
