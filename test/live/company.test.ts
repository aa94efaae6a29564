/** The features of a company's design meet each other in one lab: bonds, VLANs, a routed mesh, a tap and 80 guests. */
import anyTest, {type TestFn} from 'ava';
import {EXIT, RingproofError} from '../../src/core/errors.ts';
import {cableId} from '../../src/core/ids.ts';
import {pidFileOf} from '../../src/engines/docker/processes/pid-file.ts';
import type {HistoryEvent} from '../../src/engines/interface/history.types.ts';
import {followWorkload, isWorkloadHealthy} from '../../src/engines/interface/workload-state.ts';
import {COMPANY_LAB} from '../_support/company-lab.ts';
import {networkOf} from '../_support/networks.ts';
import {type Lab, openLab} from './_support/lab.ts';
import {onDevice} from './_support/on-device.ts';

const test = anyTest as TestFn<{lab: Lab}>;

const WAIT_MS_MAX = 120_000;

test.before(async t => {
	t.context = {lab: await openLab(networkOf(COMPANY_LAB))};
});

test.after.always(async t => {
	await (t.context as Partial<{lab: Lab}>).lab?.engine.down();
});

/** Counts the guests that users reach on all three nodes. */
const reachedCount = (history: readonly HistoryEvent[]): number =>
	[...followWorkload().read(history).reached.values()].filter(
		nodes => nodes.size === 3 && [...nodes.values()].every(Boolean),
	).length;

const comesToReach = ({engine}: Lab, count: number): Promise<'met' | 'limit'> =>
	engine.waitFor(
		{title: `users reach ${count} guests`, holds: history => reachedCount(history) === count},
		WAIT_MS_MAX,
	);

test.serial('every path works, and corosync and Ceph form', async t => {
	const {lab} = t.context;
	await lab.engine.untilPathsWork?.();
	t.true(await lab.isWhole());
	const holds = (history: readonly HistoryEvent[]): boolean =>
		isWorkloadHealthy(lab.network, followWorkload().read(history));
	t.is(await lab.engine.waitFor({title: 'Ceph is up', holds}, WAIT_MS_MAX), 'met');
});

test.serial('two probes on each node answer for all 80 guests', async t => {
	const {lab} = t.context;
	t.is(await comesToReach(lab, 80), 'met');
	t.is(await onDevice(lab, 'pve1', 'pgrep', '-cf', '^rp-probe ping --samples'), '2\n');
	const cut = {kind: 'cut', cable: cableId('fw-dmz'), direction: 'both', mode: 'silent'} as const;
	await lab.engine.apply('cut', [cut]);
	t.is(await comesToReach(lab, 60), 'met');
	await lab.engine.heal('cut');
	t.is(await comesToReach(lab, 80), 'met');
});

test.serial('a watcher that dies is the lab’s failure, and not the design’s', async t => {
	const {lab} = t.context;
	await onDevice(lab, 'pve2', 'pkill', '-F', pidFileOf('users-web1'));
	const error = await t.throwsAsync(lab.engine.pass(WAIT_MS_MAX), {instanceOf: RingproofError});
	t.like(error, {exitCode: EXIT.unavailable, problems: [{code: 'lab-process-ended'}]});
	t.regex(error.message, /users-web1 on pve2/);
});
