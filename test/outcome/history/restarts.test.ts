/** A guest that changes its node without a live migration has stopped, and its users wait for its boot. */
import test from 'ava';
import {deviceId} from '../../../src/core/ids.ts';
import {withStops} from '../../../src/outcome/history/spans/restarts.ts';
import {chaos} from '../../_support/chaos.ts';
import {networkOf} from '../../_support/networks.ts';
import {pacemakerText} from '../../engines/simulator/_support/pacemaker.ts';

const BOOT_MS = 45_000;
const UNFENCED = `${pacemakerText({fencing: 'stonith-enabled: false'})}\ntimes: {guestBoot: 45s}\n`;

test('without fencing, a guest whose node is cut off is down for its boot, whichever side acts first', async t => {
	const ranTwice = new Set<boolean>();
	for (let seed = 1; seed <= 10; seed += 1) {
		const body = `steps: [{fault: cable-cut, target: 'cable:c1'}]\nexpect: {downtimeMax: 0s}`;
		const [tested] = (await chaos(body, {design: UNFENCED, seed})).result.tests ?? [];
		t.is(tested?.outcome, 'failed', `seed ${seed}`);
		t.true((tested?.claims[0]?.measured ?? 0) > BOOT_MS);
		ranTwice.add(
			tested?.claims.some(({key, status}) => key === 'splitBrain' && status === 'fail') === true,
		);
	}
	// Pacemaker 2.1 does both in the lab: the old copy ends between 2 s before and 1.5 s after the new one starts.
	t.is(ranTwice.size, 2);
});

const [OLD, NEW] = [deviceId('n1'), deviceId('n2')];
const [STOP_MS, END_MS] = [100_000, 900_000];

/** The spans without a holder, if the new copy starts this long after the old one ends. */
function stopsWith(gapMs: number) {
	const startMs = STOP_MS + gapMs;
	const [firstMs, secondMs] = [Math.min(STOP_MS, startMs), Math.max(STOP_MS, startMs)];
	const spans = [
		{fromMs: 0, toMs: firstMs, nodes: [OLD]},
		{fromMs: firstMs, toMs: secondMs, nodes: gapMs < 0 ? [OLD, NEW] : []},
		{fromMs: secondMs, toMs: END_MS, nodes: [NEW]},
	].filter(({fromMs, toMs}) => fromMs < toMs);
	const boots = [
		{node: OLD, atMs: 0},
		{node: NEW, atMs: startMs},
	];
	return withStops(networkOf(UNFENCED), spans, boots).filter(({nodes}) => nodes.length === 0);
}

test('a restart is one outage however short its gap, unless the second copy had booted before the first ended', t => {
	for (const gapMs of [-BOOT_MS, -1500, -1, 0, 1, 99, 2000]) {
		const [stop, ...others] = stopsWith(gapMs);
		t.is(stop?.fromMs, STOP_MS, `${gapMs}`);
		t.true((stop?.toMs ?? 0) >= STOP_MS + Math.max(100, gapMs));
		t.deepEqual(others, []);
	}
	t.deepEqual(stopsWith(-BOOT_MS - 1), []);
});
