import * as z from 'zod';

import {durationMsSchema} from '../../core/quantity-schemas.ts';
import {DAEMON_WORDS, onEachDaemon} from './_effects.ts';
import {defineFault} from './_fault.ts';
import {OF_SILENT_OUTAGE} from './_unseen.ts';
import {daemonsAre} from './_postconditions.ts';

export const daemonRestart = defineFault({
	kind: 'daemon-restart',
	title: 'Restart of a daemon at',
	description: 'A daemon stops or is killed, and restarts automatically, as under systemd.',
	accepts: ['node', 'group', 'overlay'],
	unseen: OF_SILENT_OUTAGE,
	params: z.strictObject({
		daemon: z.enum(DAEMON_WORDS),
		graceful: z.boolean().default(true).describe('false: killed instead of asked to end.'),
		downFor: durationMsSchema('How long it is down. Default: 1s.').prefault('1s'),
	}),
	start: ({network, targets, params: {daemon, graceful}}) =>
		onEachDaemon({network, targets, daemon, action: graceful ? 'stop' : 'kill'}),
	statedMs: ({downFor}) => downFor,
	ensures: ({network, targets, params: {daemon, graceful}}) =>
		daemonsAre({network, targets, daemon}, graceful ? 'stopped' : 'killed'),
});
