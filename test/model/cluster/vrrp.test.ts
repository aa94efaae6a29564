import test from 'ava';
import {
	advertisementIntervalMs,
	createAddressDaemon,
	handleAddress,
	masterDownMs,
} from '../../../src/model/cluster/vrrp/vrrp.ts';
import type {AddressConfig, Advertisement} from '../../../src/model/cluster/vrrp/vrrp.types.ts';

const VRRP: AddressConfig = {
	protocol: 'vrrp',
	intervalMs: 1000,
	priority: 100,
	advskew: 0,
	tieBreak: 1,
};
const CARP: AddressConfig = {...VRRP, protocol: 'carp'};

/** A daemon that has started, with what it did since. */
function started(config: AddressConfig) {
	const done: string[] = [];
	let waitsMs = NaN;
	const advertised: Advertisement[] = [];
	const daemon = createAddressDaemon(config, {
		advertise: advertisement => advertised.push(advertisement),
		setTimer: delayMs => {
			waitsMs = delayMs;
		},
		hold: () => done.push('hold'),
		release: () => done.push('release'),
	});
	handleAddress(daemon, {type: 'start'});
	return {
		done,
		advertised,
		waitsMs: () => waitsMs,
		timer: () => {
			handleAddress(daemon, {type: 'timer'});
		},
		hear: (heard: Partial<Advertisement>) => {
			const advertisement = {priority: 100, nextMs: 1000, tieBreak: 0, ...heard};
			handleAddress(daemon, {type: 'advertisement', advertisement});
		},
		stop: () => {
			handleAddress(daemon, {type: 'stop'});
		},
	};
}

test('a backup waits three intervals and its skew', t => {
	// RFC 3768: 3 × 1 s + (256 − 100) / 256 s.
	t.is(masterDownMs(VRRP), 3000 + (156 * 1000) / 256);
});

test('in VRRP version 3, the skew is a share of the interval', t => {
	t.is(masterDownMs({...VRRP, version: 3, intervalMs: 100}), 300 + (156 * 100) / 256);
	t.is(masterDownMs({...VRRP, intervalMs: 2000}), 6000 + (156 * 1000) / 256);
});

test('UCarp notices its timeout only at the end of one of its own intervals', t => {
	t.is(masterDownMs(CARP), 3000);
	t.is(masterDownMs({...CARP, advskew: 128}), 3 * 1500);
	t.is(masterDownMs({...CARP, advskew: 255}), 3 * (1000 + (255 * 1000) / 256));
});

test('CARP’s skew also stretches its advertisements, VRRP’s does not', t => {
	t.is(advertisementIntervalMs({...CARP, advskew: 128}), 1500);
	t.is(advertisementIntervalMs({...VRRP, priority: 1}), 1000);
});

for (const config of [VRRP, CARP]) {
	test(`${config.protocol}: whoever hears nobody holds the address`, t => {
		const bench = started(config);
		t.deepEqual(bench.done, []);
		bench.timer();
		t.deepEqual(bench.done, ['hold']);
		t.is(bench.advertised.length, 1);
	});

	test(`${config.protocol}: a backup that hears the master goes on waiting`, t => {
		const bench = started(config);
		bench.hear({});
		t.is(bench.waitsMs(), masterDownMs(config));
		t.deepEqual(bench.done, []);
	});
}

test('VRRP: the higher priority takes the address from a worse master', t => {
	const better = started({...VRRP, priority: 150});
	const waitedMs = better.waitsMs();
	better.hear({priority: 100});
	t.is(better.waitsMs(), waitedMs, 'the timer runs on');
	better.timer();
	t.deepEqual(better.done, ['hold']);
	better.hear({priority: 100});
	t.deepEqual(better.done, ['hold'], 'a master does not yield to a worse one');
	better.hear({priority: 151});
	t.deepEqual(better.done, ['hold', 'release']);
});

test('VRRP: of equals the higher address stays, CARP: the lower', t => {
	for (const [config, tieBreak] of [
		[VRRP, 2],
		[CARP, 0],
	] as const) {
		const bench = started(config);
		bench.timer();
		bench.hear({tieBreak: 1});
		t.deepEqual(bench.done, ['hold'], config.protocol);
		bench.hear({tieBreak});
		t.deepEqual(bench.done, ['hold', 'release'], config.protocol);
	}
});

test('VRRP: a master that stops says so, and the backup waits for its skew only', t => {
	const master = started(VRRP);
	master.timer();
	master.stop();
	t.deepEqual(master.done, ['hold', 'release']);
	t.is(master.advertised.at(-1)?.priority, 0);
	const backup = started(VRRP);
	backup.hear({priority: 0});
	t.is(backup.waitsMs(), (156 * 1000) / 256);
	master.timer();
	t.deepEqual(master.done, ['hold', 'release'], 'a stopped daemon does nothing more');
});

test('CARP: a master that stops goes without a word', t => {
	const master = started(CARP);
	master.timer();
	master.stop();
	t.is(master.advertised.length, 1);
	t.deepEqual(master.done, ['hold', 'release']);
});
