/** A pair without `wait_for_all` that loses its heartbeat: the fenced node boots with quorum, and fences the survivor. */
import test from 'ava';
import {check} from '../../../src/app/check/check.ts';
import type {Result} from '../../../src/judge/scoring/result.types.ts';
import {pacemakerDesign} from '../../_support/realistic/pacemaker.ts';
import {proveWithoutAdvice, withoutAdvice} from '../../_support/without-advice.ts';
import {consequenceIn} from '../../_support/topics.ts';
import {resetsNodes} from '../../../src/outcome/quorum.ts';
import {listResetNodes} from '../../../src/engines/interface/resets.ts';

const LOOPING = 'two_node: true, wait_for_all: false';

const pair = (quorum: string, links = '{over: eno2}'): string =>
	pacemakerDesign(1, {
		nodes: 2,
		quorum,
		links,
		fencing: 'agent: fence_ipmilan, at: bmc, independentPower: true, pcmk_delay_base: {db1: 10s}',
	});

const heartbeatOf = ({consequences}: Result) =>
	consequences.find(({id}) => id === 'cable:heartbeat');

async function cut(design: string, cable: string, mode: string) {
	const steps = [{fault: 'cable-cut', target: `cable:${cable}`, mode}, {wait: 'settled'}];
	const scenario = JSON.stringify({schemaVersion: 2, title: 'Cut', steps});
	const {result, runs} = await proveWithoutAdvice(design, {seed: 1, scenario});
	const events = runs[0]?.events ?? [];
	const resets = events.filter(event => event.kind === 'fence' && event.state === 'reset');
	return {result, events, resets};
}

test('the forecast knows the loop, and then does not rule out a split brain', t => {
	const [looping, waiting] = [withoutAdvice(pair(LOOPING)), withoutAdvice(pair('two_node: true'))];
	const loop = heartbeatOf(looping);
	t.deepEqual(loop && [loop.status, resetsNodes(loop)], ['violated', true]);
	t.like(heartbeatOf(waiting), {status: 'survived'});
	t.is(looping.answers.quorum?.splitBrain, 'possible');
	t.is(waiting.answers.quorum?.splitBrain, 'ruled-out');
});

test('a run without expectations lasts until a node’s third reset', async t => {
	const {result, resets} = await cut(pair(LOOPING), 'heartbeat', 'no-carrier');
	t.true(resets.length === 5 || resets.length === 6, String(resets.length));
	// Each node fences its peer before it starts the guest, so no data is at risk.
	t.like(heartbeatOf(result), {status: 'violated', evidence: 'simulated'});
	t.is(consequenceIn(heartbeatOf(result)), 'down');
});

test('with wait_for_all, the fenced node boots and waits', async t => {
	const {result, resets} = await cut(pair('two_node: true'), 'heartbeat', 'no-carrier');
	t.is(resets.length, 1);
	t.like(heartbeatOf(result), {status: 'survived', evidence: 'simulated'});
});

test('a node whose bond stays on a silent cable reaches no fence device', async t => {
	const {events} = await cut(pair(LOOPING, '{over: bond0}'), 'db1-a', 'silent');
	t.deepEqual(listResetNodes(events).map(String), ['db1']);
});

test('the step quotes the line that has to go (long)', t => {
	const {nextSteps} = check(pair(LOOPING)).result;
	t.regex(JSON.stringify(nextSteps), /Remove `wait_for_all: 0`/);
});
