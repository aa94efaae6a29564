import test from 'ava';
import {createPrng} from '../../../../src/core/prng.ts';
import {
	describeJobGuesses,
	replicaAgeMs,
	SCHEDULER_TICK_MS,
} from '../../../../src/model/workload/traffic/replica-age.ts';
import {networkOf} from '../../../_support/networks.ts';

const MINUTE = 60_000;
const DAY = 1440 * MINUTE;
const JOB_MS = 2000;

type Job = {server?: string; gb: number; everyMin: number};

const cluster = (
	jobs: readonly Job[],
	traffic = 'changedPerDay: 20%, replication: {limit: 24Mbit}',
	times = `replicationJob: ${JOB_MS}ms`,
) =>
	networkOf(`schemaVersion: 2
name: replicas
servers:
  n1..3: {interfaces: {eth0: {address: 10.0.0.$n/24}}}
switches: {sw: {}}
cables:
  c1..3: {ends: [n$n.eth0, sw], rate: 100Mbit}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
traffic: {${traffic}}
times: {${times}}
services:
${jobs
	.map(
		({server = 'n1', gb, everyMin}, index) =>
			`  vm${index}: {server: ${server}, ${gb > 0 ? `disk: ${gb}GB, ` : ''}replication: {to: [n3], every: ${everyMin}min}}`,
	)
	.join('\n')}
`);

function agesMs(...design: Parameters<typeof cluster>): readonly number[] {
	const network = cluster(...design);
	return network.workload.services.map(guest => Math.round(replicaAgeMs(network, guest)));
}

/** The time for what 20 % a day changes in this time. */
const sendingMs = (gb: number, ms: number, rateBps = 24e6): number =>
	(gb * 1e9 * 0.2 * (ms / DAY) * 8000) / rateBps;

test('a replica is as old as its interval and its job', t => {
	const ageMs = Math.round(15 * MINUTE + JOB_MS + sendingMs(1000, 15 * MINUTE + JOB_MS));
	t.deepEqual(agesMs([{gb: 1000, everyMin: 15}]), [ageMs]);
});

test('forty jobs with nothing to send do not fit into a minute, and ten do', t => {
	const ageMs = (count: number) =>
		agesMs(
			Array.from({length: count}, () => ({gb: 32, everyMin: 1})),
			'changedPerDay: 0%',
			'',
		)[0];
	t.is(ageMs(10), MINUTE + 10 * 3000);
	t.is(ageMs(40), MINUTE + 40 * 3000 + SCHEDULER_TICK_MS);
});

test('a job that outlasts its interval gives no bound', t => {
	t.deepEqual(agesMs([{gb: 2000, everyMin: 15}]), [Infinity]);
});

test('jobs that fall behind by the guessed rate end up sending whole disks', t => {
	const [ageMs = 0] = agesMs([{gb: 1000, everyMin: 15}], 'replication: {limit: 1Mbit}');
	t.true(ageMs >= (1000e9 * 8000) / 1e6);
});

test('the jobs of two nodes share the cable to their target', t => {
	const job = {gb: 1000, everyMin: 15};
	const [alone = 0] = agesMs([job], 'changedPerDay: 20%');
	const [shared = 0] = agesMs([job, {...job, server: 'n2'}], 'changedPerDay: 20%');
	t.true(alone - 15 * MINUTE >= sendingMs(1000, 15 * MINUTE, 100e6) - 1);
	const unsentMs = 15 * MINUTE + JOB_MS;
	t.true(Math.abs(shared - unsentMs - 2 * (alone - unsentMs)) <= 2);
});

test('a figure that the design leaves out is named as a guess', t => {
	const guessOf = (gb: number, traffic: string, times?: string) => {
		const network = cluster([{gb, everyMin: 15}], traffic, times);
		return describeJobGuesses(network, network.workload.services);
	};
	t.is(guessOf(100, 'changedPerDay: 1%'), null);
	t.regex(guessOf(100, '') ?? '', /5 %.*changedPerDay/);
	t.regex(guessOf(0, 'changedPerDay: 1%') ?? '', /`disk` size/);
	t.regex(guessOf(100, 'changedPerDay: 1%', '') ?? '', /3 s.*replicationJob/);
});

/** Plays one node's scheduler, and returns the greatest age of each replica once every job has run. */
function playScheduler(jobs: readonly Job[]): readonly number[] {
	const states = jobs.map(job => ({...job, triedMs: 0, pass: 0, oldestMs: 0}));
	const dueMs = ({triedMs, everyMin}: (typeof states)[number]): number =>
		(Math.floor(triedMs / (everyMin * MINUTE)) + 1) * everyMin * MINUTE;
	let nowMs = 0;
	for (let pass = 1; nowMs < 4 * DAY; pass += 1) {
		nowMs = (Math.floor(nowMs / MINUTE) + 1) * MINUTE;
		const findNext = () =>
			states
				.filter(state => state.pass < pass && dueMs(state) <= nowMs)
				.sort((a, b) => a.pass - b.pass || dueMs(a) - dueMs(b))[0];
		for (let job = findNext(); job !== undefined; job = findNext()) {
			const endMs = nowMs + JOB_MS + sendingMs(job.gb, nowMs - job.triedMs);
			const ageMs = nowMs > 2 * DAY ? endMs - job.triedMs : 0;
			Object.assign(job, {oldestMs: Math.max(job.oldestMs, ageMs), triedMs: nowMs, pass});
			nowMs = endMs;
		}
	}
	return states.map(({oldestMs}) => oldestMs);
}

test('no replica gets older than its bound when jobs wait for each other', t => {
	const prng = createPrng(1, 'replication jobs');
	for (let draw = 0; draw < 40; draw += 1) {
		const jobs = Array.from({length: 2 + (draw % 4)}, () => ({
			gb: 5 + prng.below(250),
			everyMin: [1, 5, 15, 60, 1440][prng.below(5)] ?? 1,
		}));
		const bounds = agesMs(jobs);
		const older = playScheduler(jobs).filter((ageMs, index) => ageMs > (bounds[index] ?? 0) + 1);
		t.true(bounds.every(Number.isFinite));
		t.deepEqual(older, [], JSON.stringify({jobs, bounds}));
	}
});
