import * as z from 'zod';

import {durationMsSchema} from '../../core/quantity-schemas.ts';
import {switchGroups} from '../../model/network/queries/mlag.ts';
import {onEachDevice} from './_effects.ts';
import {defineFault} from './_fault.ts';
import {OF_OUTAGE} from './_unseen.ts';
import {devicesAre} from './_postconditions.ts';

export const switchRestart = defineFault({
	kind: 'switch-restart',
	title: 'Restart of the switch',
	description:
		'A switch reboots and loses its learned state, as after an update. The switches of a stack restart together.',
	accepts: ['switch'],
	unseen: OF_OUTAGE,
	params: z.strictObject({
		downFor: durationMsSchema(
			'How long it does not forward. Default: the design’s `times.switchBoot`, or 3min.',
		).optional(),
	}),
	start({network, targets}) {
		const stacks = switchGroups(network).filter(({kind}) => kind === 'stack');
		const withStacks = targets.map(target => ({
			...target,
			devices: target.devices.flatMap(
				id => stacks.find(({members}) => members.includes(id))?.members ?? id,
			),
		}));
		return onEachDevice(withStacks, 'kill');
	},
	bootTime: 'switch-boot',
	statedMs: ({downFor}) => downFor,
	ensures: ({targets}) => devicesAre(targets, 'killed'),
});
