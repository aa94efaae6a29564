/** Estimates how long a whole plan takes. */
import {sum} from 'es-toolkit/math';
import {formatDurationMs} from '../../core/units.ts';
import type {PlanStep} from '../procedures/step.types.ts';
import type {Section} from './plan.types.ts';
import {roundedDuration} from './render/words.ts';
import type {Network} from '../../model/network/network.types.ts';
import {allowedTimeMs} from '../../model/network/times.ts';
import {planSection} from './draft.ts';

export function durationSection(network: Network, steps: readonly PlanStep[]): Section {
	const totalMs = sum(steps.map(({durationMs}) => durationMs ?? 0));
	return planSection('duration', 'Duration', [
		`About ${roundedDuration(totalMs)}, without your own work and without storage catching up.`,
		`That assumes ${formatDurationMs(allowedTimeMs(network, 'server-shutdown'))} for a shutdown, ` +
			`${formatDurationMs(allowedTimeMs(network, 'reset-time'))} for a boot, and migrations at the speed of the network.`,
	]);
}
