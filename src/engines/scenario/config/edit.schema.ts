/** An edit of corosync.conf as a scenario writes it. corosync's keys are spelt as in a design. */
import * as z from 'zod';
import {bool, text, wholeNumber} from '../../../core/fields.ts';
import {selectors} from '../selector.schema.ts';

const TIMER_MS = {min: 30, max: 3_600_000};

const orDefault = (description: string, range: {min: number; max: number}) =>
	z
		.union([z.literal('default'), wholeNumber(description, range)], {
			error: `a whole number from ${range.min} to ${range.max}, or \`default\``,
		})
		.describe(`${description} \`default\` removes the key.`)
		.optional();

const linkSchema = z
	.strictObject({
		over: z
			.union(
				[
					text('An interface or an overlay.'),
					z.record(z.string(), text('Its interface or address.')),
				],
				{
					error: 'the name of an interface, or a mapping of nodes to interfaces or addresses',
				},
			)
			.describe(
				'An interface of every node, or for each node an interface or one of its addresses.',
			)
			.optional(),
		knet_link_priority: wholeNumber('With passive links, the highest is used.', {
			min: 0,
			max: 255,
		}).optional(),
		knet_ping_interval: orDefault('In ms.', TIMER_MS),
		knet_ping_timeout: orDefault('In ms.', TIMER_MS),
		knet_pong_count: orDefault('Answers after which a link is up.', {min: 1, max: 127}),
		knet_ping_precision: orDefault('Heartbeats over which the latency is averaged.', {
			min: 1,
			max: 1_000_000,
		}),
	})
	.meta({title: 'link'});

const totemSchema = z.strictObject({
	token: wholeNumber('In ms.', TIMER_MS).optional(),
	token_coefficient: wholeNumber('In ms.', {min: 0, max: 60_000}).optional(),
	consensus: orDefault('In ms.', TIMER_MS),
	join: wholeNumber('In ms.', TIMER_MS).optional(),
	merge: wholeNumber('In ms.', TIMER_MS).optional(),
	send_join: wholeNumber('In ms.', {min: 0, max: 60_000}).optional(),
	token_retransmits_before_loss_const: wholeNumber('A count.', {min: 1, max: 1000}).optional(),
	knet_mtu: orDefault('In bytes.', {min: 576, max: 65_535}),
});

const qdeviceSchema = z
	.strictObject({
		host: text('The QDevice. Default: the design’s.').optional(),
		address: text('Its address, if it has several.').optional(),
		algorithm: z.enum(['ffsplit', 'lms']).optional(),
		votes: wholeNumber('Its votes.', {min: 1, max: 1000}).optional(),
		tie_breaker: z.union([z.enum(['lowest', 'highest']), z.int().min(1)]).optional(),
		keep_active_partition_tie_breaker: bool('Whether the side that had quorum wins.').optional(),
	})
	.meta({title: 'QDevice'});

export const configEditSchema = z.strictObject({
	addNodes: selectors
		.describe(
			'Nodes of the design that enter the node list. They get the file, and `startCluster` starts them.',
		)
		.optional(),
	removeNodes: selectors
		.describe(
			'Nodes that leave the node list. An edit of the shared file stops corosync on those that run.',
		)
		.optional(),
	links: z
		.record(
			z.string().regex(/^[0-7]$/, {error: 'a link number from 0 to 7'}),
			z.union([z.literal('none'), linkSchema], {error: '`none`, or a link such as `{over: eth1}`'}),
		)
		.describe(
			'By link number: `none` removes the link. `{over: eth1}` adds it or changes its addresses; ' +
				'`over` also takes a mapping of nodes to interfaces or addresses. ' +
				'The `knet_` keys are those of a design’s link.',
		)
		.optional(),
	totem: totemSchema
		.describe('Timers and `knet_mtu`, as in a design. `default` removes `consensus` or `knet_mtu`.')
		.optional(),
	quorum: z
		.strictObject({
			two_node: bool('Quorum of one for two nodes.').optional(),
			expected_votes: orDefault('Overrides the sum of the votes.', {min: 1, max: 100_000}),
		})
		.describe('`two_node` and `expected_votes`, which a reload can change.')
		.optional(),
	qdevice: z
		.union([z.literal('none'), qdeviceSchema], {error: '`none`, or `{}` for the design’s QDevice'})
		.describe(
			'`none` removes the QDevice. `{}` sets up the design’s; `host`, `address`, `algorithm`, `votes` and the tie breakers override it.',
		)
		.optional(),
});

export type WrittenEdit = z.output<typeof configEditSchema>;
