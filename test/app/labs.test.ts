import test from 'ava';
import {runInLabs} from '../../src/app/prove/labs.ts';
import {runInLabsThatFit} from '../../src/app/prove/labs-that-fit.ts';
import type {PlannedWork} from '../../src/app/prove/run-planned.ts';
import {leavesItToSimulator} from '../../src/cli/engines.ts';
import {RingproofError, unavailable} from '../../src/core/errors.ts';
import {ENGINES_DISAGREE, LAB_TOO_LARGE} from '../../src/engines/docker/self-check/codes.ts';
import type {Engine} from '../../src/engines/interface/engine.types.ts';
import {planRuns} from '../../src/engines/scenario/plan.ts';
import {measuresRoundTrips} from '../../src/engines/scenario/measuring.ts';
import {loadDefaultSuite} from '../../src/engines/scenario/suite.ts';
import {createSimulator} from '../../src/engines/simulator/simulator.ts';
import {shippedNetwork} from '../_support/networks.ts';

const network = shippedNetwork('openvpn-two-node');
const plans = planRuns(loadDefaultSuite(), {network, seed: 1});

/** Simulators that write down which scenarios each of them has run, and whether it was taken down. */
function labs() {
	const order: string[] = [];
	const ran: string[][] = [];
	const down: number[] = [];
	const make = (): Engine => {
		const engine = createSimulator({network, seed: 1, onProgress: () => undefined});
		const number = ran.push([]) - 1;
		return {
			...engine,
			record: happening => {
				if (happening.kind === 'scenario' && happening.state === 'begin') {
					order.push(happening.scenario);
					ran[number]?.push(happening.scenario);
				}
				engine.record(happening);
			},
			down: async () => {
				down.push(number);
				await engine.down();
			},
		};
	};
	return {ran, order, down, make};
}

const work: PlannedWork = {plans, network, onProgress: () => undefined};

test('labs share the scenarios, round trips are measured first and alone, and the runs keep the order of the plans', async t => {
	const {ran, order, down, make} = labs();
	const freshEngine = (): Promise<Engine> => Promise.resolve(make());
	const {runs} = await runInLabs(make(), {work, labs: 3, freshEngine});
	t.deepEqual(
		runs.map(({id}) => id),
		plans.map(({id}) => id),
	);
	t.is(ran.length, 3);
	const measuring = plans.filter(plan => plan.refusal === null && measuresRoundTrips(plan));
	t.true(measuring.length >= 3);
	t.deepEqual(
		order.filter(id => id !== 'vpn-daemon-restarts').slice(0, measuring.length),
		measuring.map(({id}) => id),
	);
	t.deepEqual(
		ran[0]?.slice(0, measuring.length),
		measuring.map(({id}) => id),
	);
	t.is(ran[1]?.[0], 'vpn-daemon-restarts', 'two minutes of waiting begin before it');
	const once = ran.flat();
	t.is(new Set(once).size, once.length);
	t.is(once.length, runs.filter(({status}) => status !== 'not-applicable').length);
	t.true(ran.every(scenarios => scenarios.length > 0));
	t.deepEqual(
		down.toSorted((a, b) => a - b),
		[0, 1, 2],
	);
});

test('a lab that fails ends the others; all are taken down, and what was found is handed over', async t => {
	const {ran, down, make} = labs();
	// The one that only waits stands before steady state is measured; the next one is one too many.
	const freshEngine = (): Promise<Engine> => {
		const engine = make();
		return Promise.resolve(
			ran.length === 3
				? {...engine, up: () => Promise.reject(new Error('no more memory'))}
				: engine,
		);
	};
	const kept: string[] = [];
	const error = await t.throwsAsync(
		runInLabs(make(), {
			work: {
				...work,
				onBroken: ({runs, why}) => {
					kept.push(why, ...runs.map(({id}) => id));
					return Promise.resolve();
				},
			},
			labs: 3,
			freshEngine,
		}),
	);
	t.is(error.message, 'no more memory');
	t.is(kept[0], 'no more memory');
	t.true(kept.includes('steady-state'));
	t.deepEqual(
		down.toSorted((a, b) => a - b),
		[0, 1, 2],
	);
});

const many = plans
	.filter(({tags}) => !tags.includes('idle'))
	.flatMap(plan => [1, 2, 3].map(copy => ({...plan, id: `${plan.id} ${copy}`})));

for (const [answers, expected] of [
	[[true], 3],
	[[false, true], 3],
	[[], 2],
] as const) {
	test(`with the answers [${answers.join(', ')}] and then no room, ${expected} labs run everything`, async t => {
		const {ran, down, make} = labs();
		const left = [...answers];
		const asked = new Set<number>();
		const {runs} = await runInLabs(make(), {
			work: {...work, plans: many},
			labs: 3,
			freshEngine: () => Promise.resolve(make()),
			hasRoom: running => {
				asked.add(running);
				return Promise.resolve(left.shift() ?? false);
			},
		});
		t.is(ran.length, expected);
		t.is(down.length, expected);
		t.deepEqual([...asked], [2]);
		t.is(runs.length, many.length);
	});
}

test('two nodes lose each other before a second lab starts', async t => {
	const three = shippedNetwork('reference-three-node');
	const events: string[] = [];
	const make = (): Engine =>
		createSimulator({network: three, seed: 1, onProgress: () => undefined});
	await runInLabs(make(), {
		work: {
			network: three,
			plans: planRuns(loadDefaultSuite(), {network: three, seed: 1}),
			onProgress: () => undefined,
			onRun: ({id, status}) => events.push(`${id} ${status}`),
		},
		labs: 2,
		freshEngine: () => {
			events.push('second lab');
			return Promise.resolve(make());
		},
	});
	t.true(events.slice(0, events.indexOf('second lab')).includes('one-pair-apart completed'));
	t.true(events.includes('second lab'));
});

/** Runs the suite in labs of which some, by their number from 1, are too large. */
function withTooLarge(isTooLarge: (number: number) => boolean) {
	const {ran, order, make} = labs();
	const next = (): Engine => {
		const engine = make();
		const up = () => Promise.reject(unavailable(LAB_TOO_LARGE, 'It is too large.'));
		return isTooLarge(ran.length) ? {...engine, up} : engine;
	};
	return {
		order,
		done: runInLabsThatFit(next(), {work, labs: 3, freshEngine: () => Promise.resolve(next())}),
	};
}

test('after a further lab that is too large, the finished runs stay and the rest is run', async t => {
	const {order, done} = withTooLarge(number => number === 3);
	const {runs} = await done;
	t.deepEqual(
		runs.map(({id}) => id),
		plans.map(({id}) => id),
	);
	t.true(runs.every(({status}) => status !== 'failed'));
	t.is(order.filter(id => id === 'steady-state').length, 1);
});

test('the simulator answers for a lab that is too large only if no live scenario has finished', async t => {
	for (const [from, mayAnswer] of [
		[1, true],
		[3, false],
	] as const) {
		const error = await t.throwsAsync(withTooLarge(number => number >= from).done, {
			instanceOf: RingproofError,
		});
		t.is(leavesItToSimulator(error, false), mayAnswer);
	}
});

test('the simulator answers for a lab that did not start, unless that lab contradicts it', t => {
	t.true(leavesItToSimulator(unavailable('daemon', 'It has exited.'), true));
	t.false(leavesItToSimulator(unavailable('daemon', 'It has exited.'), false));
	t.false(leavesItToSimulator(unavailable(ENGINES_DISAGREE, 'A path is silent.'), true));
});
