import test from 'ava';
import {cableId, deviceId} from '../../../src/core/ids.ts';
import type {StoreState} from '../../../src/engines/interface/history.types.ts';
import type {Simulator} from '../../../src/engines/simulator/simulator.ts';
import {multipathDesign} from '../../_support/workload-designs.ts';
import {storageUp} from './_support/storage.ts';

type WriterReport = readonly [StoreState, string, number];

/** What the writer on `a` reported from this time on: the state, the controllers that it reaches, and the time passed. */
function writerReports({history}: Simulator, sinceMs: number): readonly WriterReport[] {
	return history().flatMap((event): readonly WriterReport[] =>
		event.kind === 'storage' && event.node === deviceId('a') && event.atMs > sinceMs
			? [[event.state, event.members.join(' '), event.atMs - sinceMs]]
			: [],
	);
}

async function kill(sim: Simulator, ...controllers: readonly string[]): Promise<number> {
	await sim.apply(
		'power',
		controllers.map(name => ({kind: 'device', device: deviceId(name), action: 'kill'})),
	);
	return sim.nowMs();
}

test('when the preferred controller dies, writes stand still for 15 s at most and go on over the other', async t => {
	const sim = await storageUp(multipathDesign());
	t.deepEqual(writerReports(sim, 0).at(-1)?.slice(0, 2), ['available', 'ca cb']);
	const killedMs = await kill(sim, 'ca');
	await sim.pass(60_000);
	const [blocked, available, ...rest] = writerReports(sim, killedMs);
	t.deepEqual(
		[blocked?.[0], available?.[0], available?.[1], rest],
		['blocked', 'available', 'cb', []],
	);
	// The last answer is at most 0.5 s old: 5 s until a NOP-Out, 5 s for its answer, 5 s for the session to recover.
	const stillMs = available?.[2] ?? 0;
	t.true(stillMs >= 14_000 && stillMs <= 15_100, String(stillMs));
	await sim.heal('power');
	await sim.pass(40_000);
	t.deepEqual(writerReports(sim, killedMs).at(-1)?.slice(0, 2), ['available', 'ca cb']);
});

test('the other controller is missed by nobody', async t => {
	const sim = await storageUp(multipathDesign());
	const killedMs = await kill(sim, 'cb');
	await sim.pass(60_000);
	t.deepEqual(
		writerReports(sim, killedMs).map(([state, members]) => [state, members]),
		[['available', 'ca']],
	);
});

test('with one switch dead, the disk is used over the other', async t => {
	const sim = await storageUp(multipathDesign());
	await sim.apply('cut', [
		{kind: 'cut', cable: cableId('a-s1'), direction: 'both', mode: 'silent'},
	]);
	const cutMs = sim.nowMs();
	await sim.pass(60_000);
	t.deepEqual(
		writerReports(sim, cutMs).map(([state]) => state),
		['blocked', 'available'],
	);
});

for (const [retry, states] of [
	['', ['blocked', 'failed']],
	['no_path_retry: queue', ['blocked']],
	['no_path_retry: 4', ['blocked', 'failed']],
] as const) {
	test(`without any path: ${retry || 'the default'}`, async t => {
		const sim = await storageUp(multipathDesign(retry));
		const killedMs = await kill(sim, 'ca', 'cb');
		await sim.pass(300_000);
		const reports = writerReports(sim, killedMs);
		t.deepEqual(
			reports.map(([state]) => state),
			[...states],
		);
		const failedMs = reports[1]?.[2] ?? 0;
		if (retry === 'no_path_retry: 4') {
			// Four checks, 5 s apart, later than without.
			t.true(failedMs >= 34_000 && failedMs <= 35_100, String(failedMs));
		} else if (failedMs > 0) {
			t.true(failedMs >= 14_000 && failedMs <= 15_100, String(failedMs));
		}
		await sim.heal('power');
		await sim.pass(40_000);
		t.deepEqual(writerReports(sim, killedMs).at(-1)?.slice(0, 2), ['available', 'ca cb']);
	});
}
