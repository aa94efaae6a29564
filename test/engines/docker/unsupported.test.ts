import {readFileSync} from 'node:fs';
import test from 'ava';
import {differences} from '../../../src/app/prove/differences.ts';
import {init} from '../../../src/app/init/init.ts';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {prove} from '../../../src/app/prove/prove.ts';
import {onChosenEngines} from '../../../src/cli/engines.ts';
import {listUnsupportedInAnyLab} from '../../../src/engines/docker/unsupported.ts';
import {briefEngineNotes} from '../../../src/report/screen/engine-notes.ts';
import {labLike} from '../../_support/lab-like.ts';
import {drbdDesign} from '../../_support/workload-designs.ts';
import {evidenceOn} from '../../../src/outcome/blind-spots.ts';

async function evidenceOfServer(text: string) {
	const {result} = await prove(text, {engine: labLike});
	const row = result.consequences.find(({id}) => id.startsWith('server:'));
	const topics = ['users', 'guests', 'storage', 'quorum'] as const;
	return {
		result,
		evidence: Object.fromEntries(topics.map(topic => [topic, row && evidenceOn(row, topic)])),
	};
}

test('a live proof takes HA failover from the simulator, and labels each topic', async t => {
	const {text} = init({network: 'redundant', storage: 'ceph', purpose: 'company-ha'});
	const {result, evidence} = await evidenceOfServer(text);
	t.deepEqual(evidence, {
		users: 'simulated',
		guests: 'simulated',
		storage: 'measured',
		quorum: 'measured',
	});
	t.is(result.verdict, 'ready');
	t.is(new Set(result.scenarios.map(({id}) => id)).size, result.scenarios.length);
});

test('a live proof takes DRBD from the simulator, and does not wait for it', async t => {
	const {result, evidence} = await evidenceOfServer(drbdDesign());
	t.is(evidence['storage'], 'simulated');
	t.deepEqual(
		result.scenarios.filter(({status}) => status === 'failed'),
		[],
	);
});

test('both engines agree on a cluster that never settles, whatever moment each stopped in (long)', async t => {
	const {text} = init({nodes: 5, network: 'redundant', storage: 'ceph', purpose: 'company-ha'});
	const [live, simulated] = await Promise.all([prove(text, {engine: labLike}), prove(text)]);
	t.true(live.result.scenarios.find(({id}) => id === 'one-pair-apart')?.unsettled);
	t.deepEqual(differences(live.result, simulated.result, ['measured', 'simulated']), []);
});

test('named scenarios of a design with DRBD are simulated, unless the lab is asked for', async t => {
	const guard = {signal: new AbortController().signal, onInterrupt: () => undefined};
	const network = loadNetwork(drbdDesign(), 'drbd.yaml');
	const progress = {isLog: true, note: t.log, begin: t.log};
	const demand = {choice: 'auto', network, guard, progress, isDefaultSuite: false} as const;
	const {kinds} = await onChosenEngines(demand, chosen => Promise.resolve(chosen));
	t.deepEqual(kinds, ['simulator']);
});

test('a quick proof fails a limit that only its simulated scenarios miss (long)', async t => {
	// The measured cut costs no time, because corosync has a second link. A node's power loss stalls the cluster for over 7 s.
	const text = readFileSync('topology/tap-overlay.yaml', 'utf8').replace(
		'maxRtt: 2ms',
		"lines: ['outage: max < 5s']",
	);
	const [quick, simulated] = [await prove(text, {engine: labLike, quick: true}), await prove(text)];
	const failed = ({result}: typeof quick) =>
		result.checks.filter(({status}) => status === 'fail').map(({id}) => id);
	t.is(simulated.result.verdict, 'not-ready');
	t.is(quick.result.verdict, 'not-ready');
	t.deepEqual(failed(quick), failed(simulated));
	const [line = '', ...warnings] = briefEngineNotes(quick.result);
	t.regex(
		line,
		/^Real daemons: \d scenarios\. Simulated: \d+ more, .*HA failover and the replication/,
	);
	t.deepEqual(warnings, []);
	t.true(quick.result.engine.notes.length > 2);
});

test('corosync 2’s redundant rings are refused before a daemon starts', t => {
	const refusedWith = (links: string) =>
		listUnsupportedInAnyLab(
			loadNetwork(
				`schemaVersion: 2
name: rings
servers:
  n1..3: {interfaces: {eth0: {address: 10.0.0.$n/24}, eth1: {address: 10.0.1.$n/24}}}
switches: {a: {}, b: {}}
cables:
  n1..3-a: {ends: [n$n.eth0, a]}
  n1..3-b: {ends: [n$n.eth1, b]}
stack: {preset: corosync-2, corosync: {totem: {transport: udpu}, links: [${links}]}}
`,
				'rings.yaml',
			),
		).flatMap(({what, isPartial}) => (isPartial === true ? [] : what));
	t.deepEqual(refusedWith('{over: eth0}'), []);
	t.deepEqual(refusedWith('{over: eth0}, {over: eth1}'), ['corosync 2’s redundant rings']);
});
