/** Every fault says what each engine cannot see of it, and no claim that rests on such a thing passes in silence. */
import test from 'ava';
import {BLIND_SPOTS, type BlindSpotId, listUnseen} from '../../../src/engines/faults/_unseen.ts';
import {FAULTS} from '../../../src/engines/faults/index.ts';
import type {Effect} from '../../../src/engines/interface/effect.types.ts';
import {parseScenario} from '../../../src/engines/scenario/load-scenario.ts';
import {planRuns} from '../../../src/engines/scenario/plan.ts';
import {chaosTest, scenarioText} from '../../_support/chaos.ts';
import {networkOf} from '../../_support/networks.ts';
import {storedGuests, type StoreKind, WITH_BMC} from '../../_support/stored-guests.ts';

type Step = {readonly fault: string} & Readonly<Record<string, unknown>>;

function aimed(design: string, step: Step) {
	const network = networkOf(design);
	const scenario = parseScenario(scenarioText(`steps: [${JSON.stringify(step)}]`));
	const [run] = planRuns([scenario], {network, seed: 1, areNamed: true});
	const effects = (run?.steps ?? []).flatMap(one =>
		one.kind === 'fault' ? one.fault.effects : [],
	);
	const {unseen = []} = FAULTS.find(({kind}) => kind === step.fault) ?? {};
	return {network, unseen, effects};
}

function unseenIn(design: string, step: Step, engine: 'simulator' | 'docker' = 'simulator') {
	const {network, ...fault} = aimed(design, step);
	return listUnseen(network, fault, engine).map(({id}) => id);
}

const CEPH = storedGuests('ceph');
const PACEMAKER = storedGuests('nfs', WITH_BMC);
const KILL = {fault: 'node-kill', target: 'node:n1'};
const lossy = (loss: string, more = {}) => ({
	fault: 'impairment',
	target: 'cable:n1-st',
	loss,
	for: '10min',
	...more,
});
const lowered = (name: string, target = 'node:n1', mtu = 1500) => ({
	fault: 'interface-mtu',
	target,
	interface: name,
	mtu,
});

test('every fault declares its blind spots, and every blind spot has a fault', t => {
	t.deepEqual(
		FAULTS.filter(({unseen}) => unseen === undefined),
		[],
	);
	const declared = new Set(FAULTS.flatMap(({unseen = []}) => unseen));
	t.deepEqual([...declared].toSorted(), Object.keys(BLIND_SPOTS).toSorted());
});

/** The blind spots that follow from an effect, whichever fault has it. */
function impliedBy(effect: Effect): readonly BlindSpotId[] {
	if (effect.kind === 'impair') {
		return effect.settings.blocksMulticast === true ? [] : ['disk-writes', 'users-packets'];
	}
	if (effect.kind === 'device' && effect.device.startsWith('n')) {
		return ['ha-manager'];
	}
	const implied: Partial<Record<Effect['kind'], readonly BlindSpotId[]>> = {
		cut: ['late-storage', 'kernel-clients'],
		part: ['late-storage', 'users-packets'],
		drop: ['late-storage', 'users-packets'],
		swap: ['users-packets'],
		mtu: ['large-packets'],
		load: ['scale-model'],
		maintenance: ['migration-data', 'ha-manager'],
		'block-port': ['other-ports'],
	};
	return implied[effect.kind] ?? [];
}

const TARGETS = {
	cable: 'cable:n1-st',
	node: 'node:n1',
	switch: 'switch:st-sw',
	'shared-risk': 'shared-risk:strip',
};

const NEEDED_KEYS: Readonly<Record<string, object>> = {
	impairment: {loss: '1%'},
	'interface-down': {interface: 'st'},
	'interface-mtu': {interface: 'st', mtu: 1500},
	'port-block': {port: 80},
	'node-restart': {graceful: false},
	'daemon-kill': {daemon: 'corosync'},
	'daemon-freeze': {daemon: 'corosync'},
	'daemon-restart': {daemon: 'corosync'},
	'route-loss': {target: 'node:n1..2'},
	'non-transitive-partition': {target: ['node:n1', 'node:n2']},
	'cables-swapped': {target: ['cable:n1-st', 'cable:n1-lan']},
};

/** The design has no containers, providers, sites or guests outside HA. */
const NOT_AIMED = /^(container-|uplink-down|provider-down|site-down|guests-migrate)/;

test('a fault declares the blind spots of its effects', t => {
	const design = `${CEPH}sharedRisks: {strip: {devices: [n1]}}\n`;
	for (const {kind, accepts} of FAULTS.filter(fault => !NOT_AIMED.test(fault.kind))) {
		const [, target] =
			Object.entries(TARGETS).find(([word]) => accepts.some(one => one === word)) ?? [];
		const {unseen, effects} = aimed(design, {fault: kind, target, ...NEEDED_KEYS[kind]});
		t.true(effects.length > 0, kind);
		t.deepEqual(
			effects.flatMap(impliedBy).filter(id => !unseen.includes(id)),
			[],
			kind,
		);
	}
});

test('a blind spot is listed only for its engine, and where the design has something to hide', t => {
	t.deepEqual(unseenIn(CEPH, KILL), []);
	t.deepEqual(unseenIn(CEPH, KILL, 'docker'), ['ha-manager']);
	t.deepEqual(unseenIn(PACEMAKER, KILL), ['late-storage']);
	t.deepEqual(unseenIn(PACEMAKER, KILL, 'docker'), ['kernel-clients']);
	t.deepEqual(unseenIn(storedGuests('zfs'), lossy('5%')), ['users-packets', 'migration-data']);
});

type Example = readonly [design: string, steps: readonly [Step, ...object[]], expect: object];

/** A test without an answer for each blind spot of the simulator. The lab's are held in `test/app` and `test/live`. */
const EXAMPLES: Readonly<Record<Exclude<BlindSpotId, OnlyOfLab | 'containers'>, Example>> = {
	'disk-writes': [CEPH, [lossy('5%')], {stallMax: '2s'}],
	'users-packets': [CEPH, [lossy('20%', {target: 'cable:n1-lan'})], {users: 'reached'}],
	'large-packets': [CEPH, [lowered('st')], {storage: 'usable'}],
	'migration-data': [
		storedGuests('zfs'),
		[lossy('20%'), {fault: 'node-maintenance', target: 'node:n1'}],
		{downtimeMax: '1min'},
	],
	'late-storage': [
		storedGuests('nfs'),
		[{fault: 'cable-cut', target: 'cable:nas-st', id: 'cut'}, {wait: '5min'}, {heal: 'cut'}],
		{storage: 'usable', within: '33s'},
	],
	'flapping-ceph': [
		CEPH,
		[{fault: 'cable-flap', target: 'cable:n1-st', down: '4s', up: '4s'}],
		{stallMax: '30s'},
	],
	'other-ports': [CEPH, [{fault: 'port-block', target: 'node:n1', port: 6800}], {stallMax: '1s'}],
};

type OnlyOfLab = 'ha-manager' | 'kernel-clients' | 'scale-model';

for (const [id, [design, steps, expect]] of Object.entries(EXAMPLES)) {
	test(`a claim that rests on the blind spot ${id} has no answer`, async t => {
		t.true(unseenIn(design, steps[0]).some(unseen => unseen === id));
		const {result} = await chaosTest(design, {steps, expect, failOnHarm: false});
		t.is(result.outcome, 'could-not-tell');
	});
}

const statusOf = async (design: string, steps: readonly object[], expect: object) =>
	(await chaosTest(design, {steps, expect})).claims[0]?.status;

for (const kind of ['ceph', 'nfs', 'iscsi', 'gluster', 'drbd'] satisfies StoreKind[]) {
	const design = storedGuests(kind);

	test(`${kind} is not confirmed behind a lowered interface, unless its peers follow`, async t => {
		const stall = {stallMax: '1min'};
		t.is(await statusOf(design, [lowered('st')], stall), 'unknown');
		t.is(await statusOf(design, [lowered('nic')], stall), 'unknown');
		t.is(await statusOf(design, [lowered('ring', 'node:n1', 1400)], stall), 'pass');
		const all = [lowered('st', 'node:n1..3'), lowered('st', 'server:nas')];
		t.is(await statusOf(design, all, stall), 'pass');
	});

	test(`the limit decides whether ${kind} is confirmed under loss (long)`, async t => {
		t.not(await statusOf(design, [lossy('5%')], {stallMax: '2s'}), 'pass');
		t.is(await statusOf(design, [lossy('2%')], {stallMax: '1min'}), 'pass');
		t.is(await statusOf(design, [lossy('0.1%')], {stallMax: '5s'}), 'pass');
		const elsewhere = lossy('5%', {target: 'cable:n1-lan'});
		t.is(await statusOf(design, [elsewhere], {stallMax: '1s'}), 'pass');
	});
}

test('a NIC below the MTU of its bond or bridge fits neither packets nor users', async t => {
	t.is(await statusOf(CEPH, [lowered('nic')], {mtu: 'fits'}), 'fail');
	t.is(await statusOf(CEPH, [lowered('st')], {mtu: 'fits'}), 'pass');
	t.is(await statusOf(CEPH, [lowered('lan', 'node:n1', 1200)], {users: 'reached'}), 'unknown');
	t.is(await statusOf(CEPH, [lowered('st')], {quorate: 'members'}), 'pass');
});

test('a mount needs a margin only after a long outage', async t => {
	const after = (wait: string, within: string) =>
		statusOf(
			storedGuests('nfs'),
			[{fault: 'cable-cut', target: 'cable:nas-st', id: 'cut'}, {wait}, {heal: 'cut'}],
			{storage: 'usable', within},
		);
	t.is(await after('20s', '30s'), 'pass');
	t.is(await after('5min', '70s'), 'pass');
});
