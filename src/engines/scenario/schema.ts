/** The schema of a scenario file. The loader, the editor's JSON Schema and the reference page all use it. */
import * as z from 'zod';

import {text, wholeNumber} from '../../core/fields.ts';
import {durationMsSchema} from '../../core/quantity-schemas.ts';
import type {Fault} from '../faults/_fault.ts';
import {FAULTS} from '../faults/index.ts';
import {commandKeys, composeSchema} from './commands/command.schema.ts';
import {configEditSchema} from './config/edit.schema.ts';
import {expectSchema} from './expect.schema.ts';
import {SCENARIO_LIMITS} from './limits.ts';
import {nodeSelectors, SELECTOR_PHRASE, selectors, targetSchemaOf} from './selector.schema.ts';

const faultKinds = FAULTS.map(({kind}) => kind);

const faultId = z
	.string()
	.regex(/^[A-Za-z0-9][A-Za-z0-9._-]{0,40}$/, {error: 'a short name of letters, digits and `-`'})
	.describe('A name for a later `heal`.');

const timing = {
	at: durationMsSchema('Start at this time, counted from the first step.').optional(),
	after: durationMsSchema('Start this long after the previous step is done.').optional(),
};

const stepSchema = <Shape extends z.ZodRawShape>(
	title: string,
	description: string,
	shape: Shape,
) => z.strictObject({...shape, ...timing}).meta({title, description});

const need = (description: string) => z.boolean().prefault(false).describe(description);

const probeWords = {
	path: z
		.string()
		.regex(/^(rings|active-rings|underlay|ring:[0-7])$/, {
			error: '`rings`, `active-rings`, `ring:0` to `ring:7` or `underlay`',
		})
		.prefault('rings')
		.describe(
			'Which network it probes: all corosync links (`rings`), those in use (`active-rings`), one (`ring:0`), ' +
				'or beneath the tunnels (`underlay`). Default: `rings`.',
		),
	count: wholeNumber(
		'`rtt`: round trips for each pair. Default: 200. In an idle live lab, only the four slowest pairs get more than that.',
		{
			min: 1,
			max: SCENARIO_LIMITS.roundTrips,
		},
	).prefault(200),
	interval: durationMsSchema(
		'`rtt`: time between two round trips of a pair. Default: 5ms. Live at least 0.5ms for each peer.',
	).prefault('5ms'),
};

const probeKind = z
	.enum(['rtt', 'multicast', 'mtu', 'quorum', 'names', 'flows'])
	.describe(
		'`rtt`: round trips between all pairs. `multicast`: who receives whose. ' +
			'`mtu`: the largest packet that passes. `quorum`: what each node reports. ' +
			'`names`: what each server resolves the names in `hosts` to. `flows`: the rate of each flow of a `load`.',
	);

export const probeStepSchema = stepSchema('probe', 'Probes the running network.', {
	probe: probeKind,
	...probeWords,
});

export const rampStepSchema = stepSchema(
	'ramp',
	'Injects one fault with several values in turn, and probes at each. ' +
		'The expectations that follow are judged at its last value, whatever their `within`, and then it ends.',
	{
		ramp: z
			.enum(faultKinds)
			.meta({title: 'kind of fault', description: 'The fault whose parameter is varied.'}),
		target: selectors,
		parameter: text('The parameter, such as `delay` or `loss`.'),
		values: z
			.array(
				z
					.union([z.string(), z.number()], {error: 'a value as the parameter takes it'})
					.meta({title: 'value'}),
			)
			.min(1)
			.max(SCENARIO_LIMITS.rampValues)
			.describe('One after the other, each replacing the previous one.'),
		hold: durationMsSchema(
			'Time at each value before the probe. Default: until the cluster has settled.',
		).prefault('0ms'),
		confirm: durationMsSchema(
			'The simulator keeps each value for this long in all. Once the membership changes, it goes on to the last value. The live lab ignores this key.',
		).optional(),
		probe: z
			.strictObject({kind: probeKind, ...probeWords})
			.optional()
			.describe('What to probe at each value.'),
		id: faultId.describe('Its name in the history.').optional(),
	},
);

export const healStepSchema = stepSchema(
	'heal',
	'Ends one fault. The rest end after the last step.',
	{heal: text('The `id` of an earlier fault.')},
);

const WAIT_PHRASE = '`formed`, `settled` or a duration such as `10s`';

export const waitStepSchema = stepSchema('wait', 'Waits.', {
	wait: z
		.union([z.literal(['formed', 'settled']), durationMsSchema('A fixed time.')], {
			error: WAIT_PHRASE,
		})
		.describe(
			'`formed`: until all nodes have joined and have quorum. ' +
				'`settled`: until nothing has changed for as long as the cluster’s timers need. ' +
				'Both first wait for faults with a duration to end. Or a fixed time.',
		),
	limit: durationMsSchema('The longest wait. Default: from the cluster’s timers.').optional(),
});

export const startStepSchema = stepSchema(
	'startCluster',
	'Starts the cluster’s daemons, as at boot.',
	{startCluster: nodeSelectors},
);

export const stopStepSchema = stepSchema('stopCluster', 'Stops the cluster’s daemons cleanly.', {
	stopCluster: nodeSelectors,
});

export const editConfigStepSchema = stepSchema(
	'editConfig',
	'Edits corosync.conf. It needs the transport `knet`.',
	{
		editConfig: configEditSchema.describe('What changes. `config_version` rises by one.'),
		file: z
			.enum(['shared', 'local'])
			.prefault('shared')
			.describe(
				'`shared`, the default: the file in /etc/pve, which needs quorum. ' +
					'It is copied to the nodes of that partition, and they reload. ' +
					'Without Proxmox VE it is copied to all nodes that have power. ' +
					'`local`: the targets’ files in /etc/corosync, without a reload.',
			),
		target: nodeSelectors
			.describe(
				'Where it is edited. Default: the shared file on a node with quorum, the local files on all listed nodes.',
			)
			.optional(),
	},
);

export const reloadStepSchema = stepSchema(
	'reloadCorosync',
	'`corosync-cfgtool -R` on the targets: every node of their partitions reads its own local file.',
	{reloadCorosync: nodeSelectors},
);

export const restartStepSchema = stepSchema(
	'restartCorosync',
	'Restarts corosync on all targets at once, each with its local file.',
	{restartCorosync: nodeSelectors},
);

export const runStepSchema = stepSchema(
	'run',
	'Runs a command once, in a container of `compose`. The test fails unless it answers as expected.',
	{
		...commandKeys,
		within: durationMsSchema('The longest time that it may take. Default: 1min.').optional(),
		background: z
			.boolean()
			.prefault(false)
			.describe(
				'Goes on to the next step at once. The test fails if the command fails by itself before the run ends.',
			),
		id: faultId.describe('A name for a later `expect: {job: NAME}`.').optional(),
	},
);

export const expectStepSchema = stepSchema(
	'expect',
	'Checks these expectations under the faults that are active at this step.',
	{
		expect: expectSchema.describe('The same keys as in the scenario’s own `expect`.'),
	},
);

/** Builds the schema of a fault's step from its parameters and the keys that all faults share. */
export function faultStepSchema(fault: Fault) {
	const {kind, title, description, params} = fault;
	return stepSchema(kind, `${title} … ${description}`, {
		fault: z.literal(kind),
		target: targetSchemaOf(fault),
		...params.shape,
		id: faultId.optional(),
		for: durationMsSchema(
			'Ends after this time. Default: by a `heal` step or after the last step, once the cluster has reacted.',
		).optional(),
	});
}

/** The step schema of each fault. They are made once, because zod compiles each of them. */
export const faultStepSchemas: ReadonlyMap<Fault, ReturnType<typeof faultStepSchema>> = new Map(
	FAULTS.map(fault => [fault, faultStepSchema(fault)]),
);

export const SCENARIO_NAME_LENGTH_MAX = 60;

const labels = {
	name: z
		.string()
		.regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, {error: 'a name of small letters, digits and `-`'})
		.max(SCENARIO_NAME_LENGTH_MAX, {
			error: `a name of at most ${SCENARIO_NAME_LENGTH_MAX} characters`,
		})
		.describe('Its name. Runs are named `NAME:TARGET`. Default: from the file’s name.'),
	title: text('The scenario in a few words. Default: its name.'),
	purpose: text('What it tests.'),
};

const scenarioWords = {
	schemaVersion: z
		.literal([1, 2], {error: '2, or 1 for an older scenario'})
		.describe('The version of this format. Write 2.'),
	...z.object(labels).partial().shape,
	tags: z
		.array(z.string().regex(/^[a-z0-9-]+$/, {error: 'a word of small letters'}))
		.max(SCENARIO_LIMITS.tags)
		.prefault([])
		.describe('Keywords.'),
	needs: z
		.strictObject({
			members: wholeNumber('The cluster has at least this many nodes.', {
				min: 1,
				max: 100,
			}).prefault(1),
			overlay: text('A kind of overlay, such as `openvpn`, or `any`.').optional(),
			multicastTransport: need('The cluster’s transport sends to multicast groups.'),
			multicastPath: need(
				'The same, or corosync runs over a tunnel that carries multicast and the design has no virtual IP.',
			),
			qdevice: need('The cluster has a QDevice.'),
			guestMachines: need('One of the design’s servers is a guest of another.'),
			namedParts: need(
				'The design has all that the steps and expectations are about, such as an `arbiter` or a virtual IP.',
			),
		})
		.prefault({})
		.describe(
			'The scenario is skipped for designs that do not meet these. Otherwise, your own test has no answer on a design that it does not fit.',
		),
	startCluster: z
		.union([z.literal(['all', 'none']), nodeSelectors], {
			error: `\`all\`, \`none\` or ${SELECTOR_PHRASE}`,
		})
		.prefault('all')
		.describe('Which nodes run before the first step. Default: `all`.'),
	compose: composeSchema
		.describe(
			'Starts the services of a compose file on the nodes, before the first step. It needs the live lab.',
		)
		.optional(),
	configBefore: configEditSchema
		.describe(
			'Where corosync.conf differs from the design before the first step. The same keys as in `editConfig`.',
		)
		.optional(),
	designPatch: z
		.record(z.string(), z.unknown(), {error: 'a mapping with keys of a design'})
		.describe(
			'Merged into the design, such as a node that exists only until the scenario removes it. `null` removes a key. Such a scenario runs by itself.',
		)
		.optional(),
	recovery: z
		.enum(['brief', 'full'])
		.prefault('brief')
		.describe(
			'How long to wait for recovery at the end: `brief`: as the cluster’s timers need; `full`: ' +
				'also until tunnels have restored their sessions, and reset nodes have booted. The simulator always waits in full.',
		),
	each: z
		.enum(['separately', 'in-turn'])
		.prefault('separately')
		.describe(
			'`separately`: every target of `each:` gets a run of its own. ' +
				'`in-turn`: one run repeats the steps and `expect` for one target after the other, as in a rolling reboot.',
		),
	seeds: wholeNumber(
		'Runs the test with this many seeds. All have to pass. `--seeds` overrides it.',
		{
			min: 1,
			max: SCENARIO_LIMITS.seeds,
		},
	).optional(),
	failOnHarm: z
		.boolean()
		.optional()
		.describe(
			'What harm that no expectation mentions does to the test. `true`: any harm fails it, such as guests down or nodes reset. ' +
				'`false`: a pass only names the harm. ' +
				'Default: a split brain and a stop of every HA guest fail it, and so does harm that the design’s requirements forbid for that single failure. ' +
				'Other harm is named.',
		),
	expect: expectSchema.optional().describe('Expectations after the last step, before any repair.'),
	expectAfterRepair: expectSchema.optional().describe('Expectations after everything is repaired.'),
};

/** The loader's schema. It accepts any steps, because each is validated later against the schema of its own kind. */
export const scenarioSchema = z.strictObject({
	...scenarioWords,
	steps: z.array(z.looseObject({}, {error: 'a step'})).max(SCENARIO_LIMITS.steps),
});

/** The steps that are no faults, in the order of the reference page. */
export const otherStepSchemas = [
	rampStepSchema,
	healStepSchema,
	waitStepSchema,
	probeStepSchema,
	startStepSchema,
	stopStepSchema,
	editConfigStepSchema,
	reloadStepSchema,
	restartStepSchema,
	runStepSchema,
	expectStepSchema,
] as const;

/** The complete schema, with all kinds of steps, for editors. */
export const completeScenarioSchema = z.strictObject({
	...scenarioWords,
	steps: z
		.array(z.union([...faultStepSchemas.values(), ...otherStepSchemas]))
		.max(SCENARIO_LIMITS.steps)
		.describe('What happens, in order.'),
});
