/** Compares what lines of a table say of the workload, by the figures that `workloadEffect` gives for them. */
import {combineEffects, type GuestCount, pickInterrupted} from '../combined-effect.ts';
import type {Row} from '../consequence.types.ts';
import type {GuestInterruption} from '../effect.types.ts';
import {statedMs} from './interruption.ts';

type StatedHarm = {
	readonly kind:
		| 'stop'
		| 'unreachable'
		| 'own-users'
		| 'restart'
		| 'pause'
		| 'storage'
		| 'addresses';
	readonly guests: number;
	readonly lastsMs: number;
};

/** Whether a line has a harm that none of the others has for as many guests and as long. `total` is the number of guests in the design. */
export function statesWorseHarm(
	line: readonly Row[],
	others: readonly (readonly Row[])[],
	total: number,
): boolean {
	const stated = others.flatMap(rows => listStatedHarms(rows, total));
	return listStatedHarms(line, total).some(
		({kind, guests, lastsMs}) =>
			!stated.some(
				other => other.kind === kind && other.guests >= guests && other.lastsMs >= lastsMs,
			),
	);
}

const lasting = (kind: StatedHarm['kind'], count: GuestCount | null): readonly StatedHarm[] =>
	count === null ? [] : [{kind, guests: count.most, lastsMs: Infinity}];

const passing = (guests: number, interruption: GuestInterruption): StatedHarm => ({
	kind: interruption.restarts === true ? 'restart' : 'pause',
	guests,
	lastsMs: statedMs(interruption),
});

function listStatedHarms(rows: readonly Row[], total: number): readonly StatedHarm[] {
	const combined = combineEffects(rows, total);
	const {effects, stopped, unreachable, lostToOwnUsers, othersPause} = combined;
	const interrupted = pickInterrupted(combined);
	const ofGuests = [
		...lasting('stop', stopped),
		...lasting('unreachable', unreachable),
		...lasting('own-users', lostToOwnUsers),
		...(interrupted === null ? [] : [passing(interrupted.most, interrupted)]),
		...(othersPause === null ? [] : [passing(total, othersPause)]),
	];
	const ofServices = (['storage', 'addresses'] as const).flatMap(kind =>
		effects.flatMap(({[kind]: service}): readonly StatedHarm[] => {
			if (service?.state === 'down') {
				return [{kind, guests: 0, lastsMs: Infinity}];
			}
			// A service's pause is stated only where no guest is hit.
			return service?.state === 'paused' && ofGuests.length === 0 ? [passing(0, service)] : [];
		}),
	);
	return [...ofGuests, ...ofServices];
}
