/** Finds a `delay` that is shorter than the cable's own, which is seldom what its author meant. */
import {formatDurationMs} from '../../core/units.ts';
import type {Network} from '../../model/network/network.types.ts';
import {cableOf} from '../../model/network/queries/lookup.ts';
import type {Effect} from './effect.types.ts';

/** Describes the slowest cable that these effects make faster, as a sentence without its full stop. Returns `null` if there is none. */
export function spedUp(network: Network, effects: readonly Effect[]): string | null {
	const found = effects.flatMap(effect => {
		if (effect.kind !== 'impair' || effect.settings.oneWayDelayMs === undefined) {
			return [];
		}
		const {cable, direction, settings, extraDelay} = effect;
		const delayMs = (settings.oneWayDelayMs ?? 0) + (extraDelay?.ms ?? 0);
		const ways = direction === 'both' ? (['aToB', 'bToA'] as const) : [direction];
		const {impairment} = cableOf(network, cable);
		const ownMs = Math.max(...ways.map(way => impairment[way].oneWayDelayMs));
		return delayMs < ownMs ? {cable, delayMs, ownMs} : [];
	});
	const [slowest] = found.sort((a, b) => b.ownMs - a.ownMs);
	return slowest === undefined
		? null
		: `A \`delay\` of ${formatDurationMs(slowest.delayMs)} makes ${slowest.cable} faster, as that takes ${formatDurationMs(slowest.ownMs)} one way`;
}

/** The same with its remedy, for a fault that is injected all the same. */
export function spedUpNote(network: Network, effects: readonly Effect[]): string | null {
	const faster = spedUp(network, effects);
	return faster === null ? null : `${faster}; \`extraDelay\` adds to it`;
}
