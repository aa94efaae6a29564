import {uniq} from 'es-toolkit/array';
import * as z from 'zod';

import {share} from '../../core/quantity-schemas.ts';
import type {CableId, DeviceId} from '../../core/ids.ts';
import type {Effect} from '../interface/effect.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {defineFault, notRealisable} from './_fault.ts';
import {setting, shareText} from './_params.ts';
import {directionsOf, waitingMs} from './_queues.ts';
import {OF_BAD_PATH} from './_unseen.ts';
import {cablesOfDevices} from '../../model/network/queries/cable-ends.ts';
import {deviceOf} from '../../model/network/queries/lookup.ts';
import {cablesOfTargets, devicesOfTargets} from './_effects.ts';

/** The share of frames that a storm pushes out of the queues. This is a guess, as reports only say that almost nothing passes. */
const LOSS_RATIO = 0.5;

export const broadcastStorm = defineFault({
	kind: 'broadcast-storm',
	title: 'Broadcast storm at',
	description:
		'A cabling loop, or a booting server, floods the network of a switch: every queue in it is full, and half of all frames are dropped.',
	accepts: ['switch'],
	unseen: OF_BAD_PATH,
	params: z.strictObject({
		loss: share('Frames dropped by the full queues. Default: 50%.').optional(),
	}),
	details: ({loss}) => setting('loss', loss, shareText),
	start: ({network, targets, params: {loss = LOSS_RATIO}}) =>
		uniq(devicesOfTargets(targets).flatMap(name => flooded(network, name))).flatMap(cable =>
			directionsOf(network, cable).map(({direction, designed}): Effect => ({
				kind: 'impair',
				cable,
				direction,
				settings: {
					lossRatio: loss,
					// A cable without a rate has no queue that could fill.
					oneWayDelayMs:
						designed.oneWayDelayMs + (designed.rateBps === null ? 0 : waitingMs(cable, designed)),
				},
				fills: {queueBytes: null},
			})),
		),
	ensures: ({targets}) =>
		cablesOfTargets(targets).map(cable => ({kind: 'congested-cable', cable, direction: 'both'})),
});

/** Returns every cable of the broadcast domain. */
function flooded(network: Network, name: DeviceId): readonly CableId[] {
	const device = deviceOf(network, name);
	if (
		device.kind === 'switch' &&
		(device.stormControl?.broadcastPacketsPerSecond ?? null) !== null
	) {
		throw notRealisable(
			`${name} limits broadcasts, so that a storm ends at its ports.`,
			'Target a switch without `stormControl`.',
		);
	}
	return cablesOfDevices(
		network,
		network.segments.flatMap(({switches}) => (switches.includes(name) ? switches : [])),
	);
}
