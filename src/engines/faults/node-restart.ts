import * as z from 'zod';

import {durationMsSchema} from '../../core/quantity-schemas.ts';
import {onEachDevice} from './_effects.ts';
import {defineFault} from './_fault.ts';
import {OF_OUTAGE} from './_unseen.ts';
import {devicesAre} from './_postconditions.ts';

export const nodeRestart = defineFault({
	kind: 'node-restart',
	title: 'Restart of',
	description: 'The node shuts down or crashes, and boots again automatically.',
	accepts: ['node', 'group'],
	unseen: [...OF_OUTAGE, 'migration-data'],
	params: z.strictObject({
		graceful: z.boolean().default(true).describe('false: a crash instead of a shutdown.'),
		downFor: durationMsSchema(
			'From the shutdown until its daemons start. Default: the design’s `times.serverBoot`, or 1min.',
		).optional(),
	}),
	start: ({targets, params: {graceful}}) => onEachDevice(targets, graceful ? 'reboot' : 'kill'),
	bootTime: 'reset-time',
	statedMs: ({downFor}) => downFor,
	ensures: ({targets, params: {graceful}}) => devicesAre(targets, graceful ? 'stopped' : 'killed'),
});
