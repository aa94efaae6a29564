/** A row of the failure table: a failure, its outcome, and what the requirements say of that. */
import * as z from 'zod';
import type {DeepReadonly} from '../core/deep-readonly.types.ts';
import {FAILURE_CLASSES, SURVIVALS} from '../model/design/presets/purposes.ts';
import {ROOT_CAUSES} from './causes.ts';
import {evidenceSchema, outcomeSchema} from './outcome.schema.ts';
import type {WithOutcome} from './outcome.types.ts';
import {TOPICS} from './states.ts';
import {textsSchema} from '../engines/interface/parts.schema.ts';

/** What the failures of a design can harm. */
export type Subjects = DeepReadonly<z.infer<typeof subjectsSchema>>;

export type Row = DeepReadonly<Omit<z.infer<typeof rowSchema>, 'outcome'>> & WithOutcome;

/** The row of a cable or a switch that fails with its links up. */
export type SilentRow = Row & DeepReadonly<Pick<z.infer<typeof silentRowSchema>, 'silent'>>;

export const subjectsSchema = z.object({
	guests: z.array(
		z.object({
			name: z.string(),
			server: z.string(),
			disks: z.enum(['shared', 'replicated', 'local', 'none']),
			isReached: z.boolean().describe('It is known how users reach it while nothing is broken.'),
			vmid: z.int().optional(),
			shape: z
				.string()
				.describe('Equal for guests of one kind and size. Missing if no size is stated.')
				.optional(),
			highlyAvailable: z.boolean().optional(),
		}),
	),
	storage: textsSchema,
	addresses: textsSchema,
	quorum: z
		.enum(['none', 'needed', 'ignored'])
		.describe('`none`: there is no corosync. `ignored`: Pacemaker goes on without quorum.'),
});

export const rowSchema = z.object({
	/** The failure's id, such as `switch:core1`. */
	id: z.string(),
	class: z.enum(FAILURE_CLASSES),
	part: z.string().describe('What a server or a shared risk is, such as `controller`.').optional(),
	role: z
		.object({use: z.string(), node: z.string()})
		.describe('What a node’s cable or uplink is for, such as `Ceph`, and whose it is.')
		.optional(),
	title: z.string(),
	outcome: outcomeSchema,
	evidence: evidenceSchema,
	runs: textsSchema.describe('The scenarios that showed it; empty: a forecast.'),
	sameAs: z
		.string()
		.describe('The identical part that these scenarios broke in its place.')
		.optional(),
	stops: z
		.array(
			z.object({
				what: z.enum(['replication', 'backups', 'failover']),
				isPartly: z.literal(true).describe('It goes on for some nodes.').optional(),
			}),
		)
		.describe('What stops until the repair, by the forecast, although the nodes run on.')
		.optional(),
	demand: z.enum(SURVIVALS).describe('What this failure may cost.'),
	status: z
		.enum(['survived', 'accepted', 'violated', 'unclear'])
		.describe('`unclear`: a run showed less harm than the forecast.'),
	cause: z.enum(ROOT_CAUSES).describe('What a repair has to address.').optional(),
	reason: z.string().nullable().describe('What decided the status; null: nobody notices it.'),
	caveats: z
		.partialRecord(z.enum(TOPICS), z.string())
		.describe('What a check knows of this failure beyond its outcome, in the words of the table.')
		.optional(),
	warning: z
		.object({
			finding: z.string().nullable().describe('null: only the answer on latency tells of it.'),
			cutsOffNodes: z.literal(true).describe('Nodes can lose each other for a while.').optional(),
		})
		.describe('The result warns of this failure, although its status may be `survived`.')
		.optional(),
});

const remedySchema = z.object({
	kind: z.enum([
		'lacp',
		'fast-lacp',
		'arp-monitor',
		'linux-bond',
		'probe',
		'rstp',
		'routing',
		'watch',
	]),
	bonds: textsSchema.describe('The names of the servers’ bonds to change.'),
	lags: z
		.array(z.object({name: z.string(), switches: textsSchema}))
		.optional()
		.describe('The LAGs between switches to change, if there are any.'),
});

export const silentRowSchema = rowSchema.extend({
	silent: z.object({
		way: z
			.enum(['silent-cable', 'one-way-cable', 'hung-switch'])
			.describe('Only a run shows `one-way-cable`, which passes frames in one direction.'),
		worseFor: z
			.array(z.enum(['quorum', 'nodes', 'guests', 'pause', 'storage']))
			.describe('What loses more than if the links went down.'),
		dependsOnChance: z
			.literal(true)
			.describe('The outcome may be another, by a bond’s hash or the moment of the failure.')
			.optional(),
		remedies: z
			.array(remedySchema)
			.describe(
				'The cheapest way to make this design notice the failure. Only the result’s `silentRemedy` was tried.',
			),
	}),
});
