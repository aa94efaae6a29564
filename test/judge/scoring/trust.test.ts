import test from 'ava';
import type {CheckInput, CheckOutcome} from '../../../src/judge/checks/check.types.ts';
import {latencyEffects} from '../../../src/judge/checks/latency/latency-effects.ts';
import {ringLatency} from '../../../src/judge/checks/latency/ring-latency.ts';
import {ringUnderLoad} from '../../../src/judge/checks/latency/ring-under-load.ts';
import type {RttPair} from '../../../src/engines/interface/probe.types.ts';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import {explainDistrust, askAboutBusyHost} from '../../../src/judge/scoring/trust.ts';
import {ran} from '../../_support/history.ts';
import {networkOf, rentedWithDelays, shippedNetwork} from '../../_support/networks.ts';

const network = networkOf(rentedWithDelays());

const quiet = ran('quiet', history => {
	history.at(0).panelLate(100);
});
const late = ran('late', history => {
	history.at(0).panelLate(900);
});
const stalled = ran('stalled', history => {
	history.at(0).stalled('serveur1', 1500);
});

const fails: CheckOutcome = {
	status: 'fail',
	evidence: 'measured',
	reason: 'It took too long.',
	remedy: 'Be quicker.',
	values: {tookMs: 9},
};
const passes: CheckOutcome = {...fails, status: 'pass', remedy: null};

/** The outcome, or the open one that the host's load makes of it. */
const discountBusyHost = (...asked: Parameters<typeof askAboutBusyHost>): CheckOutcome =>
	askAboutBusyHost(...asked) ?? asked[1];

/** Asks a check that fails exactly when it is shown one of these runs. */
function judged(
	category: Parameters<typeof discountBusyHost>[0],
	runs: readonly ScenarioRun[],
	guilty: readonly ScenarioRun[] = runs,
): CheckOutcome {
	const ask = (input: CheckInput): CheckOutcome =>
		input.runs.some(run => guilty.includes(run)) ? fails : passes;
	const input = {network, runs};
	return discountBusyHost(category, ask(input), {input, ask});
}

test('a failure that only spoilt runs show is unknown, with the sign and what to do', t => {
	const {status, reason, remedy, values} = judged('latency', [quiet, late], [late]);
	t.is(status, 'unknown');
	t.regex(reason, /^Not conclusive.* late: .*900 µs late/);
	t.regex(remedy ?? '', /--retry-busy/);
	t.deepEqual(values, {tookMs: 9});
});

test('a failure that a good run shows too, or the design alone, stands', t => {
	t.is(judged('latency', [quiet, late]), fails);
	const always = (): CheckOutcome => fails;
	const input = {network, runs: [late]};
	t.is(discountBusyHost('latency', fails, {input, ask: always}), fails);
});

test('a pass stands: a busy machine only makes things later', t => {
	t.is(judged('latency', [late], []), passes);
});

test('late frames spoil round trips only; a corosync that did not run spoils what the cluster did', t => {
	t.is(judged('recovery', [late]).status, 'fail');
	t.is(judged('recovery', [stalled]).status, 'unknown');
	t.is(judged('quorum', [stalled]).status, 'unknown');
});

test('a split brain stands on a busy host, and is unknown where the host stopped a daemon', t => {
	t.is(judged('split-brain', [late]).status, 'fail');
	t.is(judged('split-brain', [quiet, stalled]).status, 'fail');
	t.is(judged('split-brain', [stalled]).status, 'unknown');
});

test('a stalled run does not turn a risk into a mandatory failure', t => {
	const ask = ({runs}: CheckInput): CheckOutcome => ({...fails, gate: runs.includes(stalled)});
	const input = {network, runs: [quiet, stalled]};
	t.is(discountBusyHost('recovery', ask(input), {input, ask}).status, 'unknown');
});

test('a scenario says why its figures are not to be trusted', t => {
	t.is(explainDistrust(network, quiet), null);
	t.regex(explainDistrust(network, stalled) ?? '', /corosync on serveur1 .* 1\.5 s\.$/);
});

test('late frames mark only a scenario whose slowest round trips the answer uses', t => {
	const measuring = ran('steady-state', history => {
		history.at(0).rtt('serveur1', 'serveur2');
		history.at(1).panelLate(900);
	});
	t.regex(explainDistrust(network, measuring) ?? '', /900 µs late/);
	t.is(explainDistrust(network, late), null);
	t.is(explainDistrust(network, {...measuring, tags: ['ramp']}), null);
	t.not(explainDistrust(network, {...stalled, tags: ['ramp']}), null);
});

test('a p99 that the cables cannot cause is not held against the design, and never passes', t => {
	const statusWith = (figures: Partial<RttPair>, design = network): string => {
		const runs = [
			ran('steady-state', history => history.at(0).rtt('serveur1', 'serveur2', figures)),
		];
		const input = {network: design, runs};
		return discountBusyHost('latency', ringLatency.judge(input), {input, ask: ringLatency.judge})
			.status;
	};
	const tail = {p99Ms: 2.7, maxMs: 6};
	t.is(statusWith({p50Ms: 1.3, ...tail}), 'unknown');
	t.is(statusWith({p50Ms: 1.9, ...tail}), 'fail');
	const jittery = rentedWithDelays().replaceAll('jitter: 0.02ms', 'jitter: 0.2ms');
	t.is(statusWith({p50Ms: 1.3, ...tail}, networkOf(jittery)), 'fail');
});

/** A run on a host that is busy by every sign, with these bounds on the p99. */
function slowed(atLeastMs: number, atMostMs: number): ScenarioRun {
	const atLeast = {p50Ms: atLeastMs, p95Ms: atLeastMs, p99Ms: atLeastMs, maxMs: atLeastMs};
	const figures = {
		minMs: atLeastMs,
		p50Ms: atLeastMs,
		p95Ms: atMostMs,
		p99Ms: atMostMs,
		maxMs: atMostMs,
	};
	return ran('steady-state', history => {
		history.at(0).rtt('serveur1', 'serveur2', {
			...figures,
			slowMotion: {factor: 40, labMs: 0.3, tunnelMs: 0.2, atLeast},
		});
		history.at(1).panelLate(9000);
	});
}

function latencyOf(run: ScenarioRun): CheckOutcome {
	const input = {network, runs: [run]};
	return discountBusyHost('latency', ringLatency.judge(input), {input, ask: ringLatency.judge});
}

test('round trips in slow motion are judged by their own bounds, however busy the host was', t => {
	t.is(explainDistrust(network, slowed(1.7, 1.75)), null);
	t.is(latencyOf(slowed(1.7, 1.75)).status, 'pass');
	t.is(latencyOf(slowed(2.2, 2.25)).status, 'fail');
	t.is(latencyOf(slowed(1.95, 2.05)).status, 'unknown');
});

test('a likely miss that a busy host may have caused is not held against the design', t => {
	const design = shippedNetwork('campus-san');
	const outcomeWith = (atLeastMs: number): CheckOutcome => {
		const atLeast = {p50Ms: atLeastMs, p95Ms: atLeastMs, p99Ms: atLeastMs, maxMs: atLeastMs};
		const slowMotion = {factor: 9, labMs: 2.038, tunnelMs: 0, atLeast};
		const figures = {minMs: 0.85, p50Ms: 2.123, p99Ms: 2.483, maxMs: 2.696, slowMotion};
		const runs = [ran('steady-state', history => history.at(0).rtt('hv2', 'hv4', figures))];
		const input = {network: design, runs};
		return discountBusyHost('latency', ringLatency.judge(input), {input, ask: ringLatency.judge});
	};
	const doubtful = outcomeWith(0.569);
	t.like(doubtful, {status: 'unknown', awaits: 'trusted-run'});
	t.regex(doubtful.remedy ?? '', /idle host/);
	const certain = outcomeWith(2.1);
	t.like(certain, {status: 'unknown', flaw: 'likely-too-slow', awaits: undefined});
	t.regex(certain.remedy ?? '', /ping.*one switch/);
});

test('idle round trips that the host may have slowed do not set the check under load aside', t => {
	const design = shippedNetwork('nonprofit-two-plus-one');
	const statusWith = (atLeastMs: number): string => {
		const atLeast = {p50Ms: atLeastMs, p95Ms: atLeastMs, p99Ms: atLeastMs, maxMs: atLeastMs};
		const slowMotion = {factor: 40, labMs: 0.3, tunnelMs: 0, atLeast};
		const figures = {minMs: atLeastMs, p50Ms: atLeastMs, p99Ms: 42, maxMs: 42, slowMotion};
		const runs = [ran('steady-state', history => history.at(0).rtt('troll', 'orval', figures))];
		return ringUnderLoad.judge({network: design, runs}).status;
	};
	t.is(statusWith(0.2), 'pass');
	t.is(statusWith(40), 'not-applicable');
});

test('of skewed round trips only the bound that decides is stated', t => {
	t.regex(explainDistrust(network, slowed(1.2, 1.8)) ?? '', /600 µs/);
	t.regex(latencyOf(slowed(1.2, 1.8)).reason, /at most 1\.8 ms/);
	t.regex(latencyOf(slowed(3.2, 4.56)).reason, /at least 3\.2 ms/);
	t.is(latencyOf(slowed(1.3, 4.56)).status, 'unknown');
	for (const run of [slowed(3.2, 4.56), slowed(1.3, 4.56)]) {
		t.notRegex(latencyOf(run).reason, /4\.56/);
		t.like(latencyEffects.judge({network, runs: [run]}).values, {p99Ms: null, hostWasBusy: true});
	}
});

test('at real speed, a miss stands on a busy host where even the fastest round trip is far beyond the limit', t => {
	const far = ran('steady-state', history => {
		history
			.at(0)
			.rtt('serveur1', 'serveur2', {minMs: 60, p50Ms: 61, p95Ms: 70, p99Ms: 80, maxMs: 90});
		history.at(1).panelLate(9000);
	});
	t.is(latencyOf(far).status, 'fail');
});

test('round trips that the lab’s own work may explain fail no design, however long they are', t => {
	const queuedUp = {minMs: 60, p50Ms: 2000, p95Ms: 4000, p99Ms: 4500, maxMs: 5000};
	const withLabWork = (labMsMax: number): ScenarioRun =>
		ran('steady-state', history => {
			history.at(0).rtt('serveur1', 'serveur2', {...queuedUp, labMsMax});
			history.at(1).panelLate(9000);
		});
	t.is(latencyOf(withLabWork(60)).status, 'unknown');
	t.is(latencyOf(withLabWork(1)).status, 'fail');
});
