/** `plan` and `audit` notice a change of every key that a design's `corosync` section can have. */
import test from 'ava';
import {stringify} from 'yaml';
import * as z from 'zod';
import {plan} from '../../../src/app/plan/plan.ts';
import {specOf} from '../../../src/model/design/load-design.ts';
import {stackSchema} from '../../../src/model/design/schema/stack.ts';
import {addCluster} from '../../../src/operations/audit/cluster.ts';
import {clusterDesign} from '../../_support/changing-cluster.ts';
import {networkOf} from '../../_support/networks.ts';

type Keys = Readonly<Record<string, unknown>>;

/** Two values of a key, and the other keys without which it means nothing. */
type Change = readonly [before: unknown, after: unknown, beside?: Keys];

const MULTICAST = {'totem.transport': 'udp'};
const QDEVICE = {'quorum.device.net.host': 'witness'};

const CHANGES: Readonly<Record<string, Change>> = {
	'totem.transport': ['knet', 'udpu'],
	'totem.token': [3000, 4000],
	'totem.token_coefficient': [650, 200],
	'totem.consensus': [6000, 7000],
	'totem.join': [50, 60],
	'totem.merge': [200, 300],
	'totem.send_join': [0, 10],
	'totem.token_retransmits_before_loss_const': [4, 10],
	'totem.link_mode': ['passive', 'active'],
	'totem.knet_mtu': [1200, 1300],
	'totem.secauth': [true, false],
	'links.over': ['eth0', 'eth1'],
	'links.knet_link_priority': [1, 5],
	'links.knet_ping_interval': [200, 300],
	'links.knet_ping_timeout': [1000, 2000],
	'links.knet_pong_count': [2, 3],
	'links.knet_ping_precision': [2048, 100],
	'links.mcastaddr': ['239.1.1.1', '239.1.1.2', MULTICAST],
	'links.mcastport': [5500, 5405],
	'quorum.expected_votes': [4, 5],
	'quorum.two_node': [false, true],
	'quorum.wait_for_all': [false, true],
	'quorum.auto_tie_breaker': [false, true],
	'quorum.auto_tie_breaker_node': ['lowest', 'highest', {'quorum.auto_tie_breaker': true}],
	'quorum.last_man_standing': [false, true],
	'quorum.last_man_standing_window': [10_000, 20_000, {'quorum.last_man_standing': true}],
	'quorum.allow_downscale': [false, true],
	'quorum.device.votes': [3, 2, {...QDEVICE, 'quorum.device.net.algorithm': 'lms'}],
	'quorum.device.net.host': [undefined, 'witness'],
	'quorum.device.net.address': ['10.0.0.207', '10.0.1.207', QDEVICE],
	'quorum.device.net.algorithm': ['ffsplit', 'lms', QDEVICE],
	'quorum.device.net.tie_breaker': ['lowest', 'highest', QDEVICE],
	'quorum.device.net.keep_active_partition_tie_breaker': [true, false, QDEVICE],
	'quorum.device.net.tls': [false, true, QDEVICE],
};

function keysOf(schema: z.core.$ZodType, path: readonly string[] = []): readonly string[] {
	if (schema instanceof z.ZodOptional) {
		return keysOf(schema.unwrap(), path);
	}
	if (schema instanceof z.ZodArray) {
		return keysOf(schema.element, path);
	}
	return schema instanceof z.ZodObject
		? Object.entries<z.core.$ZodType>(schema.shape).flatMap(([key, inner]) =>
				keysOf(inner, [...path, key]),
			)
		: [path.join('.')];
}

function withKey(section: Keys, [key = '', ...rest]: readonly string[], value: unknown): Keys {
	return {
		...section,
		[key]: rest.length === 0 ? value : withKey((section[key] ?? {}) as Keys, rest, value),
	};
}

function designWith(keys: Keys): string {
	const nodes = 'quorum.two_node' in keys ? [1, 2] : [1, 2, 3, 4];
	const spec = specOf(clusterDesign({nodes, nics: [0, 1], arbiter: 'witness'}));
	const {links, ...others} = Object.entries(keys)
		.filter(([, value]) => value !== undefined)
		.reduce<Keys>((section, [key, value]) => withKey(section, key.split('.'), value), {
			links: {over: 'eth0'},
		});
	return stringify({...spec, stack: {preset: 'corosync-3', corosync: {...others, links: [links]}}});
}

/** Each change in both directions. */
const PAIRS = Object.entries(CHANGES).flatMap(([key, [firstValue, secondValue, beside]]) => {
	const [before = '', after = ''] = [firstValue, secondValue].map(value =>
		designWith({...beside, [key]: value}),
	);
	return [
		{key, before, after},
		{key, before: after, after: before},
	];
});

test('every key of the schema is tried here', t => {
	t.deepEqual(Object.keys(CHANGES).toSorted(), keysOf(stackSchema.shape.corosync).toSorted());
});

test('`audit` compares every key', t => {
	const traitsOf = (design: string): string => {
		const traits: unknown[] = [];
		addCluster(networkOf(design), (...trait) => traits.push(trait));
		return JSON.stringify(traits);
	};
	const missed = PAIRS.filter(({before, after}) => traitsOf(before) === traitsOf(after));
	t.deepEqual(
		missed.map(({key}) => key),
		[],
	);
});

test('`plan` has a step for every key, or says that it has none', async t => {
	const missed: string[] = [];
	for (const {key, before, after} of PAIRS) {
		const {answer, steps} = await plan(before, {to: after, simulate: false});
		const name = key.split('.').at(-1) ?? '';
		const isWritten = steps.length > 0 && JSON.stringify(steps).includes(name);
		if (answer === 'yes' && !isWritten) {
			missed.push(key);
		}
	}
	t.deepEqual(missed, []);
});
