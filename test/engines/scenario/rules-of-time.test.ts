/** The three rules of version 2, what version 1 makes of the same steps, and what holds in both. */
import test from 'ava';
import {prove} from '../../../src/app/prove/prove.ts';
import {HARM_MS} from '../../../src/engines/outcome/thresholds.ts';
import {loadScenario} from '../../../src/engines/scenario/load-scenario.ts';
import {SHIPPED_TEXTS} from '../../../src/engines/scenario/shipped-texts.ts';
import {CEPH_CLUSTER, chaosTest} from '../../_support/chaos.ts';
import {startLab} from '../../_support/simulated-lab.ts';
import {haGuest, smallCluster, TWO_NODE} from '../../_support/small-clusters.ts';

const THREE = smallCluster({nodes: 3});
const WITH_HA = smallCluster({nodes: 3, rest: haGuest('n2, n3')});
const PAIR = smallCluster({nodes: 2, corosync: TWO_NODE});
const SLOW_BOOT = smallCluster({nodes: 3, rest: 'times: {serverBoot: 3min}'});

type Steps = readonly object[];

async function tested(schemaVersion: number, design: string, steps: Steps) {
	const scenario = JSON.stringify({schemaVersion, name: 'a', title: 'a', purpose: 'a', steps});
	const [result] = (await prove(design, {seed: 1, scenario})).result.tests ?? [];
	const {outcome, versionNote, claims = [], faults = []} = result ?? {};
	return {
		outcome,
		versionNote,
		found: claims.map(({found}) => found).join('\n'),
		lines: faults.map(({text}) => text).join('\n'),
	};
}

const CUT = {fault: 'partition', target: 'n1', id: 'it'};
const DARK = {fault: 'switch-down', target: 'all:switch', id: 'it'};
const HEAL = {heal: 'it'};
const FLAP = {fault: 'cable-flap', target: 'cable:lan1', down: '20s', up: '1min', times: 3};
const SLOW = {fault: 'impairment', target: 'node:n1', delay: '9ms'};
const RAMP = {
	ramp: 'impairment',
	target: 'node:n1',
	parameter: 'delay',
	values: ['1ms', '9ms'],
	hold: '1s',
};
const LOSS = {ramp: 'impairment', target: 'node:n1', parameter: 'loss', values: ['100%']};
const expect = (keys: object, within?: string) => ({expect: {...keys, within}});
const MEMBERS = {quorate: 'members'};
const OTHERS = {quorate: 'others'};
const FAST = {roundTripMax: '2ms'};
const NO_RESET = {reset: 'none'};

/** `noted` is a pass that points to version 2. */
const CASES: readonly (readonly [
	title: string,
	design: string,
	steps: Steps,
	one: string,
	two: string,
])[] = [
	[
		'a deadline is no length',
		WITH_HA,
		[CUT, expect({splitBrain: 'none'}, '1s'), HEAL, expect(NO_RESET)],
		'noted',
		'failed',
	],
	[
		'a heal does not hide what nobody had noticed',
		THREE,
		[DARK, expect(MEMBERS, '5s'), HEAL],
		'noted',
		'failed',
	],
	[
		'nor does a timed heal',
		THREE,
		[DARK, expect(MEMBERS, '1s'), {...HEAL, after: '4s'}],
		'noted',
		'failed',
	],
	[
		'nor does the end of a short fault',
		THREE,
		[{...DARK, for: '5s'}, expect(MEMBERS)],
		'noted',
		'failed',
	],
	[
		'nor does a short last wait',
		WITH_HA,
		[CUT, expect(NO_RESET, '1s'), {wait: '1s'}],
		'noted',
		'failed',
	],
	[
		'a timed change leaves it open',
		THREE,
		[SLOW, expect(MEMBERS, '1s'), {...CUT, after: '1s'}],
		'noted',
		'could-not-tell',
	],
	[
		'a fault that is too short to be noticed passes',
		THREE,
		[{...DARK, for: '500ms'}, expect(MEMBERS)],
		'noted',
		'passed',
	],
	[
		'a long fault is judged at its last moment',
		WITH_HA,
		[{...DARK, for: '5min'}, expect(MEMBERS)],
		'noted',
		'failed',
	],
	[
		'the outage of a short fault can be expected',
		THREE,
		[{...CUT, for: '9s'}, expect(OTHERS)],
		'failed',
		'passed',
	],
	[
		'also with a later deadline',
		THREE,
		[{...CUT, for: '9s'}, expect(OTHERS, '1min')],
		'failed',
		'passed',
	],
	[
		'a second expectation is about the same fault',
		THREE,
		[{...SLOW, for: '3s'}, expect(MEMBERS), expect(FAST)],
		'noted',
		'failed',
	],
	[
		'`wait: settled` asks about the recovery',
		THREE,
		[{...CUT, for: '20s'}, {wait: 'settled'}, expect(MEMBERS)],
		'passed',
		'passed',
	],
	[
		'a deadline may lie beyond the fault',
		THREE,
		[{...CUT, for: '20s'}, expect(MEMBERS, '1min')],
		'passed',
		'passed',
	],
	[
		'a restart includes its boot',
		THREE,
		[{fault: 'node-restart', target: 'n1'}, expect(MEMBERS)],
		'passed',
		'passed',
	],
	[
		'a power cut does not',
		THREE,
		[{fault: 'node-kill', target: 'n1', for: '1min'}, expect(MEMBERS)],
		'noted',
		'failed',
	],
	['a flap counts as down', THREE, [FLAP, expect({quorate: ['n2', 'n3']})], 'passed', 'passed'],
	[
		'also in its pause',
		THREE,
		[FLAP, {wait: '50s'}, expect({quorate: ['n2', 'n3']})],
		'failed',
		'passed',
	],
	[
		'a ramp keeps its last value',
		THREE,
		[RAMP, expect(MEMBERS), expect(FAST, '1min')],
		'noted',
		'failed',
	],
	[
		'for every expectation that follows',
		THREE,
		[RAMP, expect(MEMBERS), expect(FAST)],
		'noted',
		'failed',
	],
	['and until the next wait', THREE, [RAMP, {wait: 'settled'}, expect(FAST)], 'passed', 'passed'],
	[
		'a limit covers its fault to the end',
		THREE,
		[
			FLAP,
			expect({membershipsMax: 2}),
			{wait: 'settled'},
			{fault: 'node-kill', target: 'n3'},
			expect(OTHERS),
		],
		'noted',
		'failed',
	],
	['and not the next change', WITH_HA, [SLOW, expect(NO_RESET), CUT], 'passed', 'passed'],
	[
		'an outage that only a heal ends exceeds every limit',
		THREE,
		[DARK, expect({withoutQuorumMax: '1h'}), HEAL, {wait: 'settled'}],
		'noted',
		'failed',
	],
	[
		'a last expectation has to keep holding',
		THREE,
		[FLAP, {wait: '50s'}, expect(MEMBERS)],
		'failed',
		'failed',
	],
	[
		'also after a shorter fault has ended',
		THREE,
		[FLAP, {wait: '30s'}, {...SLOW, for: '25s'}, expect(MEMBERS)],
		'failed',
		'failed',
	],
	[
		'a last limit too',
		THREE,
		[FLAP, expect({membershipsMax: 2}), {wait: 'settled'}],
		'failed',
		'failed',
	],
	[
		'a timed fault that is healed at once gets its time',
		PAIR,
		[{...CUT, for: '5min'}, HEAL, expect({splitBrain: 'none'})],
		'failed',
		'failed',
	],
	[
		'a heal at a time that has passed proves nothing',
		THREE,
		[{wait: '1min'}, CUT, {...HEAL, at: '30s'}, expect(MEMBERS)],
		'could-not-tell',
		'could-not-tell',
	],
	[
		'nor does a ramp without time',
		WITH_HA,
		[{...LOSS, probe: {kind: 'quorum'}}, expect(NO_RESET)],
		'could-not-tell',
		'failed',
	],
	[
		'a killed process has had its fault',
		WITH_HA,
		[{fault: 'daemon-kill', daemon: 'corosync', target: 'n1', id: 'it'}, HEAL, expect(NO_RESET)],
		'passed',
		'passed',
	],
	[
		'a frozen one has not',
		WITH_HA,
		[{fault: 'daemon-freeze', daemon: 'corosync', target: 'n1', id: 'it'}, HEAL, expect(NO_RESET)],
		'failed',
		'failed',
	],
	[
		'`others` is worked out after a boot',
		SLOW_BOOT,
		[{fault: 'node-kill', target: 'n1', for: '20s'}, {wait: '30s'}, expect(OTHERS)],
		'passed',
		'passed',
	],
	[
		'`settled` waits for a stated boot',
		SLOW_BOOT,
		[
			{fault: 'node-kill', target: 'n1', for: '20s'},
			{wait: 'settled'},
			{fault: 'node-kill', target: 'n2'},
			expect({withoutQuorumMax: '0s'}),
		],
		'passed',
		'passed',
	],
	[
		'links get their time',
		THREE,
		[{...CUT, for: '1min'}, expect({links: 'connected'}, '2min')],
		'passed',
		'passed',
	],
	[
		'and no more',
		THREE,
		[{...CUT, for: '1min'}, expect({links: 'connected'}, '30s')],
		'failed',
		'failed',
	],
	[
		'also if their step comes late',
		THREE,
		[CUT, {...HEAL, after: '1min'}, {wait: '1min'}, expect({links: 'connected'}, '100ms')],
		'failed',
		'failed',
	],
	[
		'round trips get their time',
		THREE,
		[{...SLOW, for: '1min'}, expect(FAST, '2min')],
		'passed',
		'passed',
	],
	['and no more either', THREE, [{...SLOW, for: '1min'}, expect(FAST, '30s')], 'failed', 'failed'],
];

for (const [title, design, steps, ...wanted] of CASES) {
	test(title, async t => {
		const results = [await tested(1, design, steps), await tested(2, design, steps)];
		t.deepEqual(
			results.map(({outcome, versionNote}) => (versionNote === undefined ? outcome : 'noted')),
			wanted,
			results.map(({found, versionNote = ''}) => `${found} ${versionNote}`).join('\n'),
		);
	});
}

test('a fault that is judged at its last moment lasts as long as it was written', async t => {
	for (const [fault, keys] of [
		[CUT, OTHERS],
		[SLOW, FAST],
	] as const) {
		t.regex(
			(await tested(2, THREE, [{...fault, for: '7s'}, expect(keys)])).lines,
			/, for 7(\.\d+)? s:/,
		);
	}
});

test('a row says when it was judged, if that was after its fault', async t => {
	const steps = [{...SLOW, for: '5s'}, expect({roundTripMax: '50ms'})];
	t.regex((await tested(1, THREE, steps)).found, /judged at 0:1\d, when “.*” was not in force/);
	t.regex((await tested(2, THREE, steps)).found, /judged at 0:03, while “.*” was still in force/);
});

test('a row says for how long a pass was watched', async t => {
	const {found} = await tested(2, THREE, [{...SLOW, for: '2min'}, expect(MEMBERS)]);
	t.regex(found, /judged at 0:0\d, while “.*” was still in force, and watched until 2:00/);
});

test('an untimed repair waits until the disks of guests without storage have timed out', async t => {
	const cut = {fault: 'cable-cut', target: 'cable:storage1..5', id: 'it'};
	const lastedMs = async (steps: Steps): Promise<number> => {
		const {events} = await chaosTest(CEPH_CLUSTER, {steps, expect: NO_RESET});
		const [start, end] = events.filter(({kind}) => kind === 'fault');
		return (end?.atMs ?? 0) - (start?.atMs ?? 0);
	};
	const longerMs = (await lastedMs([cut, HEAL])) - (await lastedMs([cut, {wait: 'settled'}, HEAL]));
	t.is(Math.round(longerMs), HARM_MS.diskTimeout);
});

test('version 1 says if version 2 would cut a partition elsewhere', async t => {
	const notes = [];
	for (const target of [
		['n1', 'n2'],
		['n2', 'n1'],
	]) {
		const steps = [{fault: 'partition', target}, expect({quorate: 'none'})];
		notes.push((await tested(1, smallCluster({nodes: 2}), steps)).versionNote);
	}
	t.is(notes.filter(note => note?.includes('cut other cables') === true).length, 1);
});

test('version 2 needs only its steps, and takes its name from the file', t => {
	const steps = 'steps: [{wait: 1s}]';
	t.like(loadScenario(`schemaVersion: 2\n${steps}`, 'chaos/Dépôt 2_dies.yaml'), {
		name: 'depot-2-dies',
		title: 'depot-2-dies',
	});
	t.is(loadScenario(`schemaVersion: 2\n${steps}`, '试验.yml').name, 'scenario');
	t.throws(() => loadScenario(`schemaVersion: 1\n${steps}`), {message: /`name`/});
});

test('a copy of a shipped scenario in version 1 is still that scenario', t => {
	const text = SHIPPED_TEXTS.get('node-crash') ?? '';
	const older = text.replace('schemaVersion: 2', 'schemaVersion: 1');
	t.not(older, text);
	t.like(loadScenario(older), {isShipped: true, schemaVersion: 1});
});

test('the library takes the version as an option', async t => {
	const outcomes = [];
	for (const options of [{}, {schemaVersion: 2}] as const) {
		const lab = await startLab(THREE, options);
		await lab.step({...DARK, for: '5s'});
		await lab.expect({quorate: 'members'});
		outcomes.push(
			await lab.stop().then(
				() => 'passed',
				(error: unknown) => String(error),
			),
		);
	}
	t.is(outcomes[0], 'passed');
	t.regex(outcomes[1] ?? '', /held for only/);
});

test('in the library, an outage that will end by itself is judged when it has', async t => {
	for (const [withoutQuorumMax, isMet] of [
		['1min', true],
		['5s', false],
	] as const) {
		const lab = await startLab(THREE, {schemaVersion: 2});
		await lab.step({...DARK, for: '40s'});
		await lab.expect({withoutQuorumMax});
		await (isMet
			? t.notThrowsAsync(lab.stop())
			: t.throwsAsync(lab.stop(), {message: /no node had quorum for 3\d/}));
	}
});
