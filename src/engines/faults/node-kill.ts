import * as z from 'zod';

import {defineFault} from './_fault.ts';
import {onEachDevice} from './_effects.ts';
import {OF_POWER_LOSS} from './_unseen.ts';

export const nodeKill = defineFault({
	kind: 'node-kill',
	title: 'Power loss of',
	description: 'The node loses power without a shutdown. It boots when the fault ends.',
	accepts: ['node', 'group'],
	unseen: OF_POWER_LOSS,
	params: z.strictObject({}),
	start: ({targets}) => onEachDevice(targets, 'kill'),
});
