/** Simulates a watchdog's reset of its machine. */
import {effectiveDevice} from '../../interface/effective.ts';
import type {Host} from './host.ts';
import {bootHost, followPower, killHost} from './power.ts';
import {activeEffects, after, type World} from '../world.ts';
import {timeMs} from '../../../model/network/times.ts';

/** Powers a host off and later on again. `beforePowerChanges` is called before both. */
export function resetHost(world: World, host: Host, beforePowerChanges: () => void): void {
	const change = (power: () => void): void => {
		beforePowerChanges();
		power();
		followPower(world);
	};
	change(() => {
		world.journal.record({kind: 'fence', node: host.server.id, state: 'reset'});
		killHost(world, host);
	});
	const cycle = host.powerCycles;
	after(world, timeMs(world.network, 'reset-time'), () => {
		const state = effectiveDevice(host.server.id, activeEffects(world));
		// A machine that hung runs again after a reset, also in its shutdown; one whose power was taken meanwhile stays off.
		if (host.powerCycles === cycle && state !== 'killed') {
			change(() => {
				bootHost(world, host);
			});
		}
	});
}
