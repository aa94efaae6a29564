import * as z from 'zod';

import {DAEMON_WORDS, onEachDaemon} from './_effects.ts';
import {defineFault} from './_fault.ts';
import {OF_SILENT_OUTAGE} from './_unseen.ts';
import {daemonsAre} from './_postconditions.ts';

export const daemonKill = defineFault({
	kind: 'daemon-kill',
	title: 'Killed daemon at',
	description:
		'A daemon is killed and stays down until the fault ends. The HA manager is an exception: its crash resets the node, and the boot starts it again.',
	accepts: ['node', 'group', 'overlay'],
	unseen: OF_SILENT_OUTAGE,
	params: z.strictObject({daemon: z.enum(DAEMON_WORDS)}),
	start: ({network, targets, params: {daemon}}) =>
		onEachDaemon({network, targets, daemon, action: 'kill'}),
	ensures: ({network, targets, params: {daemon}}) =>
		daemonsAre({network, targets, daemon}, 'killed'),
});
