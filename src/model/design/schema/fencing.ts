/** Pacemaker's fencing: keys are spelt as in its cluster properties, its fence devices and sbd's configuration. */
import * as z from 'zod';
import {exercised} from '../../../core/key-marks.ts';
import {choice, bool, deviceName, duration, reference} from './fields.ts';
import {section} from '../../../core/section.ts';

const atEach = (value: z.ZodString, what: string) =>
	z.union([value, z.record(deviceName, value)], {
		error: `${what}: one for all nodes, or a mapping of nodes to it`,
	});

export const fencingSchema = section(
	'How Pacemaker fences lost nodes (STONITH), for clusters that it manages: `{agent: fence_ipmilan, at: management-switch}`. Instead of `haFencing`.',
	{
		agent: exercised(
			choice(
				['fence_ipmilan', 'fence_sbd', 'fence_watchdog'],
				'`fence_ipmilan`: over the network to a BMC, and likewise any power switch or hypervisor. ' +
					'`fence_sbd`: sbd with a shared disk. `fence_watchdog`: ' +
					'sbd without one, where a node without quorum resets itself. Needed unless `stonith-enabled: false`. ' +
					'The live lab runs the real Pacemaker with `fence_ipmilan`; sbd is simulated only.',
			),
			{weakerIf: 'never'},
		),
		at: exercised(
			atEach(reference('Its place.'), 'a switch, router or provider').describe(
				'`fence_ipmilan`: the switch, router or provider that the BMCs connect to. Nodes that cannot reach it cannot fence.',
			),
		),
		independentPower: exercised(
			bool(
				'`fence_ipmilan`: whether a fence is still confirmed when the node has lost power (`node-kill`, or the failure of its feed, shared risk or site), ' +
					'as with a power switch on another feed. ' +
					'A BMC loses power with its server. Default: no, unless `at` is a provider.',
			),
			{weakerIf: [false]},
		),
		disk: exercised(reference('`fence_sbd`: the shared disk, a name under `iscsi`.')),
		pcmk_delay_base: exercised(
			atEach(duration('How long.'), 'a duration').describe(
				'How long the others wait before they fence this node, such as `{db1: 10s}`. ' +
					'Of two nodes that lose contact, the one with the longer delay survives. Default: 0s.',
			),
			{weakerIf: 'lower'},
		),
		pcmk_delay_max: exercised(
			atEach(duration('How long.'), 'a duration').describe(
				'The others wait a random number of seconds between `pcmk_delay_base` and this. ' +
					'Two nodes can draw the same, and then both go down. Default: no random delay.',
			),
		),
		'priority-fencing-delay': exercised(
			duration(
				'How much longer a side with at most half of the nodes waits before it fences the node with the most guests. ' +
					'It needs a `priority` on the resources, and all count alike here. Default: 0s.',
			),
			{weakerIf: 'lower'},
		),
		SBD_WATCHDOG_TIMEOUT: exercised(
			duration(
				'How long the watchdog waits before it resets a hung node. sbd’s `msgwait` is twice that. Default: 5s.',
			),
		),
		'stonith-watchdog-timeout': exercised(
			duration(
				'`fence_watchdog`: when the others assume a lost node was reset. Default: twice `SBD_WATCHDOG_TIMEOUT`.',
			),
			{weakerIf: 'lower'},
		),
		'stonith-enabled': exercised(
			bool('Whether lost nodes are fenced before others take their guests. Default: yes.'),
			{weakerIf: [false]},
		),
		'stonith-timeout': exercised(
			duration(
				'How long an attempt to fence may take before it fails and is retried. Default: 60s.',
			),
			{weakerIf: 'lower'},
		),
		'no-quorum-policy': exercised(
			choice(
				['stop', 'freeze', 'demote', 'suicide', 'ignore'],
				'What nodes without quorum do with their guests: end them, let them run, reset themselves, or go on as if they had quorum. Default: `stop`.',
			),
			{weakerIf: ['freeze', 'ignore']},
		),
	},
);
