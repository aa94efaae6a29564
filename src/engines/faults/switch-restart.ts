import * as z from 'zod';

import {durationMs} from '../../core/quantity-schemas.ts';
import {onEachDevice} from './_effects.ts';
import {defineFault} from './_fault.ts';

export const switchRestart = defineFault({
	kind: 'switch-restart',
	title: 'Restart of the switch',
	description: 'A switch reboots and loses its learned state, as after an update.',
	accepts: ['switch'],
	params: z.strictObject({
		downFor: durationMs(
			'How long it does not forward. Default: the design’s `times.switchBoot`, or 3min.',
		).optional(),
	}),
	start: ({targets}) => onEachDevice(targets, 'kill'),
	bootTime: 'switch-boot',
	statedMs: ({downFor}) => downFor,
});
