import test from 'ava';
import {deviceId} from '../../../src/core/ids.ts';
import {openLiveJournal} from '../../../src/engines/docker/live-journal.ts';
import {
	answeredUnixMs,
	reachRecorder,
} from '../../../src/engines/docker/workload/reach-recorder.ts';
import {inTimeOrder} from '../../../src/engines/interface/timeline.ts';

const ROUTE = {node: deviceId('pve1'), service: 'shop'};

/** A route whose first probe was answered at 1 s. `recorded` gives its events as the judge reads them. */
function answeredRoute() {
	let nowMs = 1000;
	const journal = {...openLiveJournal(), nowMs: () => nowMs};
	const recorder = reachRecorder(journal, {node: ROUTE.node, services: [ROUTE.service]});
	recorder.onStart();
	recorder.onAnswer(nowMs);
	return {
		journal,
		answer: (...sentMs: number[]) => sentMs.forEach(recorder.onAnswer),
		lookAt: (...timesMs: number[]) => {
			for (nowMs of timesMs) recorder.lookForSilence();
		},
		recorded: () =>
			inTimeOrder(journal.history()).flatMap(event =>
				event.kind === 'reach' ? `${event.atMs} ${event.reached ? 'reached' : 'cut off'}` : [],
			),
	};
}

test('users are cut off from the first unanswered probe, once the silence has lasted', t => {
	const {lookAt, answer, recorded} = answeredRoute();
	lookAt(1250, 1500, 2000, 2500);
	t.deepEqual(recorded(), ['1000 reached']);
	lookAt(2750);
	answer(9000);
	t.deepEqual(recorded(), ['1000 reached', '1250 cut off', '9000 reached']);
});

test('answers that wait while the lab’s own process is held up are no silence', t => {
	const {lookAt, answer, recorded} = answeredRoute();
	lookAt(3000);
	answer(1250, 1500, 1750, 2000, 2250, 2500, 2750, 3000);
	lookAt(3250);
	t.deepEqual(recorded(), ['1000 reached']);
});

test('a look just before the process was held up does not make a silence either', t => {
	const {lookAt, answer, recorded} = answeredRoute();
	lookAt(1100, 3000);
	answer(1250, 1500, 1750, 2000, 2250, 2500, 2750, 3000);
	lookAt(3250);
	t.deepEqual(recorded(), ['1000 reached']);
});

test('an outage that begins and ends while the process is held up is recorded', t => {
	const {lookAt, answer, recorded} = answeredRoute();
	lookAt(6000);
	answer(1250, 5750, 6000);
	t.deepEqual(recorded(), ['1000 reached', '1500 cut off', '5750 reached']);
});

test('a late answer ends a silence, also if its probe was sent a little early', t => {
	const {lookAt, answer, recorded} = answeredRoute();
	lookAt(2500, 2750);
	answer(1249.9);
	t.deepEqual(recorded(), ['1000 reached', '1250 cut off', '1250 reached']);
});

test('a silence that began before a scenario opened outlasts the state that the scenario retold', t => {
	const {journal, lookAt, recorded} = answeredRoute();
	journal.record({kind: 'reach', ...ROUTE, reached: true}, 2000);
	journal.record({kind: 'reach', ...ROUTE, service: 'wiki', reached: true}, 2100);
	lookAt(2500, 2750);
	t.deepEqual(recorded(), ['1000 reached', '2000 reached', '2000 cut off', '2100 reached']);
});

test('a probe that waited for the repair counts from its answer', t => {
	t.is(
		answeredUnixMs('{"kind":"sample","seq":7,"sentUnixMs":105602.5,"rttUs":1250000.0}'),
		106_852.5,
	);
});
