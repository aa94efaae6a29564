/** A proof says only what its lab ran. The simulator stands in for the lab, so that a test can choose what goes wrong there. */
import test from 'ava';
import type {MakeEngine} from '../../src/app/prove/prove.ts';
import {hasCertainFailure, takesFailureBack} from '../../src/app/prove/certain-failure.ts';
import {crashNotes} from '../../src/app/prove/crash-notes.ts';
import {deviceId} from '../../src/core/ids.ts';
import {memberIds} from '../../src/model/network/queries/lookup.ts';
import type {Engine} from '../../src/engines/interface/engine.types.ts';
import {createSimulator} from '../../src/engines/simulator/simulator.ts';
import {ran} from '../_support/history.ts';
import {networkOf} from '../_support/networks.ts';
import {proveWithoutAdvice} from '../_support/without-advice.ts';

const BONDED = `schemaVersion: 2
name: bonded
servers:
  a1..3:
    interfaces:
      eth0: {}
      eth1: {}
      bond0: {kind: bond, mode: active-backup, ports: [eth0, eth1], address: 10.4.0.$n/24}
switches: {left: {}, right: {}}
cables:
  left1..3: {ends: [a$n.eth0, left]}
  right1..3: {ends: [a$n.eth1, right]}
  trunk: {ends: [left, right]}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: bond0}]}
`;

const asLab = (engine: Engine): Engine => ({...engine, kind: 'docker', evidence: 'measured'});

const scenarioText = (name: string, steps: string): string =>
	`schemaVersion: 2\nname: ${name}\nsteps: [${steps}]\n`;

/** Proves four tests, of which the first runs while the host shows these signs. Returns the outcome, and how often that test ran. */
async function onBusyHost(steps: string, signs: Record<string, number>, labs: number) {
	let runCount = 0;
	const engine: MakeEngine = options => {
		const real = createSimulator(options);
		const record: Engine['record'] = event => {
			if (event.kind === 'scenario' && event.state === 'end' && event.scenario === 'busy') {
				runCount += 1;
				const values = {...(runCount === 1 && signs), load: 1, processors: 2};
				real.record({kind: 'note', topic: 'machine-load', text: 'load', values});
			}
			real.record(event);
		};
		return {...asLab(real), record};
	};
	const cut = "{fault: cable-cut, target: 'cable:right1'}, {expect: {quorate: members}}";
	const scenario = [
		scenarioText('busy', steps),
		...['x', 'y', 'z'].map(name => scenarioText(name, cut)),
	];
	const {result} = await proveWithoutAdvice(BONDED, {
		scenario,
		labs,
		engine,
		retryBusy: labs === 1,
	});
	return {outcome: result.outcome, runCount};
}

const MEASURES = '{expect: {roundTripMax: 50ms}}';
const LOSES_A_NODE = "{fault: node-kill, target: 'node:a3'}, {expect: {membershipsMax: 0}}";

test('a test that fails for certain is not run again, however skewed its round trips are', async t => {
	const skewed = {waitingRatio: 0.6};
	t.deepEqual(await onBusyHost(`${MEASURES}, ${LOSES_A_NODE}`, skewed, 1), {
		outcome: 'failed',
		runCount: 1,
	});
	t.deepEqual(await onBusyHost(MEASURES, skewed, 1), {outcome: 'passed', runCount: 2});
});

test('parallel labs measure no test again unasked, since nothing shows that the host was quiet', async t => {
	t.like(await onBusyHost(MEASURES, {waitingRatio: 0.6}, 2), {runCount: 1});
});

test('a failure that a stall of the host may explain is run again', async t => {
	t.deepEqual(await onBusyHost(LOSES_A_NODE, {stallMs: 4000}, 1), {outcome: 'failed', runCount: 2});
});

test('diverged copies and two partitions with quorum are never taken back', t => {
	const network = networkOf(BONDED);
	const nodes = memberIds(network);
	const run = (isLoneQuorate: boolean) =>
		ran('servers-apart', ({at}) => {
			at(0).whole(nodes);
			at(1000).phase('faults', 'begin');
			at(1000).fault('split', 'start', []);
			at(5000).formed('a1', [1], isLoneQuorate);
			at(5000).formed('a2', [2, 3], true);
			at(5000).formed('a3', [2, 3], true);
			at(30_000).phase('faults', 'end');
		});
	const [sound, split] = [run(false), run(true)];
	const diverged = {
		kind: 'storage',
		node: deviceId('a1'),
		store: 'gluster:vms',
		state: 'split-brain',
		members: [],
		seq: 99,
		atMs: 9000,
	} as const;
	t.false(hasCertainFailure(network, sound));
	t.true(hasCertainFailure(network, split));
	t.true(hasCertainFailure(network, {...sound, events: [...sound.events, diverged]}));
	t.true(takesFailureBack(network, [split, sound]));
	t.false(takesFailureBack(network, [sound, sound]));
});

test('a daemon that crashes after the bring-up is named', t => {
	const exit = (exitCode: number, atMs: number) =>
		({
			kind: 'note',
			topic: 'daemon-exited',
			text: 'ended',
			values: {node: 'a2', daemon: 'corosync', exitCode},
			seq: atMs,
			atMs,
		}) as const;
	const run = ran('cut', ({at}) => {
		at(1000).phase('faults', 'begin');
		at(9000).phase('faults', 'end');
	});
	const events = [exit(139, 0), ...run.events, exit(8, 9100), exit(134, 9200)];
	const notes = crashNotes([{...run, evidence: 'measured', events}]);
	t.is(notes.length, 1);
	t.regex(notes.join(''), /corosync on a2 died of signal 6/);
});

const WITH_CEPH = `${BONDED}  ceph: {over: bond0, monitors: [a1..3], osds: {a1..3: 2}}
services: {vm: {server: a1, storage: ceph}}
requirements: {purpose: home}
`;

/** A lab in which Ceph's monitors never run. */
const withoutCeph: MakeEngine = options => {
	const real = createSimulator(options);
	const effects = memberIds(options.network).map(
		device => ({kind: 'daemon', device, daemon: 'ceph-mon', action: 'kill'}) as const,
	);
	const up = async (): Promise<void> => {
		await real.up();
		await real.apply('broken lab', effects);
	};
	return {...asLab(real), up};
};

test('a quick proof whose lab ran no fault does not pass, and names what was missing (long)', async t => {
	const healthy: MakeEngine = options => asLab(createSimulator(options));
	const sound = (await proveWithoutAdvice(WITH_CEPH, {engine: healthy, quick: true})).result;
	t.regex(sound.verdict, /^ready/);
	t.regex(sound.engine.notes.join('\n'), /real daemons ran [^.]*servers-apart/);

	const {result} = await proveWithoutAdvice(WITH_CEPH, {engine: withoutCeph, quick: true});
	const notes = result.engine.notes.join('\n');
	t.is(result.verdict, 'inconclusive');
	t.regex(result.findings.find(({id}) => id === 'not-up')?.text ?? '', /disagree: Ceph came up/);
	t.notRegex(notes, /real daemons ran [^.]*servers-apart/);
	t.regex(notes, /could not run [^.]*servers-apart/);
	t.regex(result.inLab?.find(({id}) => id === 'partition')?.text ?? '', /^Not run\. .*Ceph/i);
});
