/**
 * What bulk traffic does to everybody else on a cable. A sender that takes all it can get keeps the queue in front of the
 * cable full, since it slows down only when a frame is lost there:
 *
 *   waiting time of every frame = queue / rate, on top of the cable's own delay
 *
 * and the queue drops the few frames that tell the sender so.
 */
import * as z from 'zod';

import {share, lineQueueBytes} from '../../core/quantity-schemas.ts';
import type {CableId} from '../../core/ids.ts';
import type {Effect} from '../interface/effect.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {defineFault} from './_fault.ts';
import {bytesText, directionSchema, setting, shareText} from './_params.ts';
import {directionsOf, waitingMs} from './_queues.ts';
import {OF_BAD_PATH} from './_unseen.ts';
import {cablesOfTargets} from './_effects.ts';

const params = z.strictObject({
	queue: lineQueueBytes('The queue in front of each cable, instead of the design’s.').optional(),
	loss: share('Frames that the full queue drops.').optional(),
	direction: directionSchema,
});

export const fullQueue = defineFault({
	kind: 'full-queue',
	title: 'Full queue of',
	description:
		'Bulk traffic saturates a cable: every frame waits in a full queue, and some are dropped. A backup or a migration fills one `direction`, a rebuild both. ' +
		'The queue drains at the rate in force, and its wait and loss add to those of other faults.',
	accepts: ['cable', 'node', 'provider'],
	unseen: OF_BAD_PATH,
	params,
	details: ({queue, loss}) => [
		...setting('queue', queue, bytesText),
		...setting('loss', loss, shareText),
	],
	start({network, targets, params: settings}) {
		const cables = cablesOfTargets(targets);
		return cables.flatMap(cable => filled(network, cable, settings));
	},
	ensures: ({targets, params: {direction}}) =>
		cablesOfTargets(targets).map(cable => ({kind: 'congested-cable', cable, direction})),
});

function filled(
	network: Network,
	id: CableId,
	{queue, loss, direction: asked}: z.output<typeof params>,
): readonly Effect[] {
	return directionsOf(network, id)
		.filter(({direction}) => asked === 'both' || asked === direction)
		.map(({direction, designed}) => ({
			kind: 'impair',
			cable: id,
			direction,
			settings: {
				oneWayDelayMs: designed.oneWayDelayMs + waitingMs(id, designed, queue),
				...(loss !== undefined && {lossRatio: loss}),
			},
			fills: {queueBytes: queue ?? null},
		}));
}
