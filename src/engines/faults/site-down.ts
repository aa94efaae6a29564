import * as z from 'zod';

import {onEachDevice} from './_effects.ts';
import {defineFault} from './_fault.ts';
import {OF_POWER_LOSS} from './_unseen.ts';

export const siteDown = defineFault({
	kind: 'site-down',
	title: 'Power loss of the site',
	description: 'Every server, switch and router at a site loses power at once.',
	accepts: ['site'],
	unseen: OF_POWER_LOSS,
	params: z.strictObject({}),
	start: ({targets}) => onEachDevice(targets, 'kill'),
});
