/** The schema of a scenario's expectations. They use the same selectors and units as the steps. */
import * as z from 'zod';
import {text as textField, wholeNumber} from '../../core/fields.ts';
import {durationMsSchema} from '../../core/quantity-schemas.ts';
import {NODE_SELECTOR_PATTERN} from '../faults/_selectors.ts';
import {commandKeys} from './commands/command.schema.ts';
import {SCENARIO_LIMITS} from './limits.ts';
import {nodeSelectors} from './selector.schema.ts';

/** The selector for the nodes that no active fault hits. In `reset` and after the repair, it leaves out the targets of all faults. */
export const OTHERS = 'others';

const NODES_PHRASE = '`none`, `others`, or a selector such as `node:NAME`, `majority` or `members`';

const nodes = (description: string) =>
	z
		.union([z.literal(['none', OTHERS]), nodeSelectors], {error: NODES_PHRASE})
		.transform(value => [value].flat())
		.describe(description);

const PLACE_PHRASE = (yes: string, no: string): string =>
	`\`${yes}\`, \`${no}\`, or the servers as a selector such as \`node:NAME\``;

/**
 * Builds the schema for where something is expected: a word such as `running` or `stopped`, or servers. The value
 * applies to all of a kind, or is given by name.
 */
const places = (words: readonly [yes: string, no: string], description: string) => {
	const error = PLACE_PHRASE(...words);
	const isPlace = (text: string): boolean => NODE_SELECTOR_PATTERN.test(text);
	// A refinement reports a wrong value at its own position, and not as an error of the whole mapping.
	const place = z
		.union([z.string(), z.array(z.string()).min(1).max(SCENARIO_LIMITS.targets)], {error})
		.refine(value => [value].flat().every(isPlace), {error})
		.meta({title: 'place', examples: [words[0]]});
	return z
		.union([z.literal([...words]), z.record(z.string(), place)], {
			error: `\`${words[0]}\` or \`${words[1]}\` for all of them, or a mapping of names to ${error}`,
		})
		.describe(description);
};

const lostData = durationMsSchema('The time whose writes may be lost.');

const REACH = ['reached', 'cut-off'] as const;

export const expectSchema = z.strictObject({
	quorate: nodes(
		'Exactly these nodes have quorum, in one partition. `others`: all that no active fault hits, or after the repair all that none has hit.',
	).optional(),
	services: places(
		['running', 'stopped'],
		'All guests, or each by name or range (`vm1..10`): `running`, `stopped`, or a server that runs it. A guest whose disk does not answer counts as stopped.',
	).optional(),
	users: z
		.union([z.enum(REACH), z.record(z.string(), z.enum(REACH))], {
			error: '`reached` or `cut-off` for all guests, or a mapping of names to one of them',
		})
		.describe(
			'Whether users get through to all guests, or to each by name or range: `reached` or `cut-off`. A guest that does not run is cut off.',
		)
		.optional(),
	addresses: places(
		['held', 'free'],
		'Virtual IPs: `held`, `free`, or a server that holds it.',
	).optional(),
	storage: places(
		['usable', 'lost'],
		'Shared storage (`ceph`, `gluster:VOLUME`, `iscsi:DISK`, `nvme:DISK`, ' +
			'`fc:DISK`, `sas:DISK`, `drbd:RESOURCE`, `nfs:SHARE`, `smb:SHARE`): ' +
			'`usable` from every running server that uses it, `lost` for all of them, or the servers that can use it.',
	).optional(),
	reset: nodes(
		'Exactly these nodes were reset by their watchdog since the first step. `others`: all that the scenario’s faults do not target.',
	).optional(),
	splitBrain: z
		.literal('none', {error: '`none`'})
		.describe(
			'Since the first step, no two partitions had quorum for 100 ms unless Pacemaker fences first, no guest ran twice, no copies of storage diverged, ' +
				'and nobody heard two servers answer for one virtual IP.',
		)
		.optional(),
	membershipsMax: wholeNumber(
		'The most membership changes that any node may see since the first step.',
		{
			min: 0,
			max: 10_000,
		},
	).optional(),
	withoutQuorumMax: durationMsSchema(
		'The longest time without any quorum since the first step. The milliseconds of a change of membership do not count.',
	).optional(),
	downtimeMax: durationMsSchema(
		'The most time since the first step, in total, in which users could not use a guest: it was stopped, unreachable or read-only, or waited for its disk. ' +
			'An outage of less than 2 s does not count.',
	).optional(),
	stopMax: durationMsSchema(
		'The longest time since the first step for which a guest was stopped, frozen or read-only, from when its users lost it. `0s`: none is.',
	).optional(),
	stallMax: durationMsSchema(
		'The longest time for which any running guest waited for its disk since the first step.',
	).optional(),
	dataLostMax: z
		.union([lostData, z.record(z.string(), lostData)], {
			error:
				'a duration for all guests, such as `30s` or `15min`, or a mapping of names to one, such as `{db: 1min}`',
		})
		.describe(
			'The most writes that a failover since the first step may cost any guest, or each by name or range: `15min`, or `{db: 0s}`. ' +
				'A ZFS replica lacks its job’s interval and the time that the jobs take, and more if it fell behind. DRBD lacks what it had not sent.',
		)
		.optional(),
	roundTripMax: durationMsSchema(
		'The 99th percentile of round trips between any two running nodes, on each uncut corosync link, in every state since the first step. ' +
			'A lost one counts as too slow. Alone with `within`, or under `expectAfterRepair`, it asks only about the recovery.',
	).optional(),
	since: z
		.literal('first-expect', {error: '`first-expect`'})
		.describe(
			'`reset` and the limits count only what begins after the first `expect` step. So a scenario can break something first, and judge what follows by itself.',
		)
		.optional(),
	config: z
		.enum(['applied', 'pending'])
		.describe(
			'`applied`: the last edit was written, and every listed node has the shared corosync.conf as its local file and runs it. `pending`: that is not so.',
		)
		.optional(),
	links: z
		.literal('connected')
		.describe(
			'Every link of the shared corosync.conf is connected between all listed nodes, and its QDevice votes.',
		)
		.optional(),
	mtu: z
		.literal('fits')
		.describe(
			'Full-size packets pass between the servers of each subnet, on corosync’s links, to storage and beneath tunnels. It is computed from the MTUs in force.',
		)
		.optional(),
	...commandKeys,
	run: commandKeys.run
		.describe(
			'A command: a line for `sh`, or a list of words. With `within`, it is repeated until it answers as expected, and the time counts from this step. ' +
				'If it is right at once after a fault, it has to be right again when that time ends.',
		)
		.optional(),
	in: commandKeys.in.optional(),
	job: textField(
		'Instead of `run`: the `id` of a command in the background. It has to end, unless only `outputMatches` is expected. ' +
			'Output from before the last change does not match.',
	).optional(),
	within: durationMsSchema(
		'A deadline for every key, counted from the last step that changed something, or from the end of a fault since then. It may lie beyond the end of a fault. ' +
			'Default: once the cluster has settled under the active faults, or at their last moment.',
	).optional(),
});

export type WrittenExpectation = z.input<typeof expectSchema>;

export type Expected = z.output<typeof expectSchema>;
