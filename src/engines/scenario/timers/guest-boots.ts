/** A server that is a guest works only once that guest has booted. */
import {guestMachines} from '../../../model/workload/guest-machines.ts';
import type {Timer} from './timer.types.ts';

export const guestBootTimer: Timer = network =>
	guestMachines(network).length === 0
		? null
		: ({damage, nowMs}) =>
				[...damage.bootEndsMs].map(([device, endMs]) => [
					`${device} boots until ${endMs}`,
					endMs - nowMs,
				]);
