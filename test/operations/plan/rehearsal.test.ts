/** Plans, pasted as printed on stand-ins for Proxmox VE. test/long has more draws, and test/live the real daemons. */
import test from 'ava';
import {plan} from '../../../src/app/plan/plan.ts';
import type {Plan} from '../../../src/operations/plan/plan.types.ts';
import {drawnCluster} from '../../_support/rehearsal/drawn-cluster.ts';
import {rehearse, type Step} from '../../_support/rehearsal/rehearse.ts';
import {onStandIns, rehearsed} from '../../_support/rehearsal/with-stand-ins.ts';

const [withCeph, withNas, withStorageVm] = [drawnCluster(0), drawnCluster(1), drawnCluster(5)];

const ALL = 'once twice failed undone';

/** Each kind of step in these plans, and the ways in which it can be taken. */
const KINDS = [
	[/^Check that no redundancy/, 'once failed'],
	[/^Check that .* can migrate/, 'once failed'],
	[/^Check that .* may go down/, 'once failed'],
	[/^Migrate .* by hand/, ALL],
	[/^Migrate .* back/, 'once twice failed'],
	[/^Put .* into maintenance/, ALL],
	[/^Take .* out of maintenance/, 'once twice failed'],
	[/^Set Ceph’s noout/, ALL],
	[/^Unset Ceph’s noout/, 'once twice failed'],
	[/^Note which guests run/, ALL],
	[/^Shut down all guests/, ALL],
	[/^Start the guests/, 'once twice failed'],
	[/^Shut down filer/, ALL],
	[/^Start filer/, 'once twice failed'],
	[/^Disarm HA/, ALL],
	[/^Arm HA/, 'once twice failed'],
	[/^Shut down pve1$/, ALL],
	[/^Power on/, 'once failed'],
] as const;

test('every kind of step holds once, pasted twice, after a failure and with its way back', async t => {
	t.timeout(300_000);
	const done = await Promise.all([
		rehearsed(withCeph.text, {stop: 'pve1'}, 'four-ways'),
		rehearsed(withStorageVm.text, {shutdown: true}, 'four-ways'),
	]);
	t.deepEqual(
		done.map(result => result?.faults),
		[[], []],
	);
	const taken = done.flatMap(result => result?.taken ?? []);
	const missing = KINDS.flatMap(([kind, ways]) =>
		ways
			.split(' ')
			.filter(way => !taken.some(taking => taking.way === way && kind.test(taking.title)))
			.map(way => `${kind.source}: ${way}`),
	);
	t.deepEqual(missing, []);
});

test('after a rolling update and after a shutdown, every guest runs where it did (long)', async t => {
	t.timeout(300_000);
	for (const question of [{rolling: 'nodes'}, {shutdown: true}] as const) {
		t.deepEqual((await rehearsed(withNas.text, question, 'once'))?.faults, []);
	}
});

const isPowerOff = ({commands}: Step): boolean =>
	commands.some(({lines}) => lines.join().includes('poweroff'));

test('while Ceph refuses, pasting the power-off leaves the node on', async t => {
	const {steps} = await plan(withCeph.text, {stop: 'pve1', simulate: false});
	await onStandIns(withCeph.text, async (stage, site) => {
		site.isDegraded = true;
		const {faults} = await rehearse({steps: steps.filter(isPowerOff)}, stage, 'once');
		t.regex(faults.join(), /EBUSY/);
		t.deepEqual([...site.off], []);
	});
});

test('a guest that the design lacks is seen before its node goes off', async t => {
	for (const question of [{stop: withNas.nodes.slice(0, 1)}, {rolling: 'nodes'}] as const) {
		const planned = await plan(withNas.text, {...question, simulate: false});
		await onStandIns(withNas.text, async (stage, site) => {
			site.guests.push(
				...site.guests.slice(0, 1).map(guest => ({...guest, id: 777, name: 'new', wanted: null})),
			);
			t.regex(
				(await rehearse(planned, stage, 'once')).faults.join(),
				/No guest is `running`[^]*777/,
			);
			t.deepEqual(site.harm, []);
		});
	}
});

/** Mistakes that plans have had, and what the rehearsal says of each. */
const MISTAKES: readonly (readonly [from: RegExp, to: string, found: RegExp])[] = [
	[/>> \/root/g, '> /root', /second paste|stopped/],
	[/pvenode startall --force 1/g, 'pvenode startall', /way back does not restore/],
	[/qm list; pct list/g, 'true', /shows the same after a failure/],
	[/qm list; pct list/g, '$&","echo fine', /`echo fine` cannot fail/],
];

test('the rehearsal notices mistakes (long)', async t => {
	t.timeout(300_000);
	const text = JSON.stringify(await plan(withNas.text, {shutdown: true, simulate: false}));
	for (const [from, to, found] of MISTAKES) {
		const {steps} = JSON.parse(text.replaceAll(from, to)) as Plan;
		const {faults} = await onStandIns(withNas.text, stage =>
			rehearse({steps: steps.slice(1, 3)}, stage, 'four-ways'),
		);
		t.regex(faults.join(), found, to);
	}
});
