/** Memory is judged where Proxmox VE really sends the guests. */
import test from 'ava';
import {plan} from '../../../src/app/plan/plan.ts';
import {prove} from '../../../src/app/prove/prove.ts';
import {listUsedAssumptions} from '../../../src/judge/assumptions/index.ts';
import {fatesWithout} from '../../../src/model/workload/placement.ts';
import {memberIds} from '../../../src/model/network/queries/lookup.ts';
import {judged} from '../../_support/judged.ts';
import {networkOf} from '../../_support/networks.ts';
import {exported} from '../../operations/_support/runbook.ts';
import {guest, type Guests, office} from './_support/office.ts';
import {rowOf} from './_support/rows.ts';

const GIB = 2 ** 30;

/** The first guest of pve1 goes to pve3, and the second to pve2, which has 48 GiB left. */
const OTHERS = {erp: guest(2, 40), mail: guest(2, 32), wiki: guest(3, 8)};

const withNumbers = (small: object, large: object): Guests => ({
	large: guest(1, 64, large),
	small: guest(1, 2, small),
	...OTHERS,
});

for (const [title, small, large, status] of [
	['the lower VMID goes first', {vmid: 200}, {vmid: 201}, 'violated'],
	['a large guest that goes first fits', {vmid: 201}, {vmid: 200}, 'survived'],
	['VMIDs are sorted as text', {vmid: 1000}, {vmid: 200}, 'violated'],
	['containers go before VMs', {vmid: 201, kind: 'container'}, {vmid: 200}, 'violated'],
] as const) {
	test(title, t => {
		const network = networkOf(office(withNumbers(small, large)));
		t.is(rowOf(network, 'server:pve1')?.status, status);
		t.false(listUsedAssumptions(network).some(({id}) => id === 'guest-order'));
	});
}

test('of equal nodes the first by name is taken, so pve10 before pve2', t => {
	const network = networkOf(office({only: guest(1, 2)}, {nodes: [1, 2, 3, 10]}));
	const [fate] = fatesWithout(network, memberIds(network).slice(0, 1)).values();
	t.like(fate?.target, {node: 'pve10'});
});

test('without VMIDs the design’s order counts, and the runbook gives it', t => {
	const text = office({small: guest(1, 2), large: guest(1, 64), ...OTHERS});
	t.is(rowOf(networkOf(text), 'server:pve1')?.status, 'violated');
	t.regex(exported(text).runbook, /small \(100\)[^]*large \(101\)/);
});

test('another order that overflows is a question, which names the memory that ends it', async t => {
	const guests = withNumbers({}, {});
	const network = networkOf(office(guests));
	const neededGib = 8 + 40 + 32 + 64;
	t.is(rowOf(network, 'server:pve1')?.status, 'survived');
	t.like(listUsedAssumptions(network)[0], {
		id: 'guest-order',
		matters: {changesAt: neededGib * GIB},
	});
	t.is(judged('guests-fit-in-memory', network, []).status, 'unknown');
	t.is((await plan(office(guests), {stop: 'pve1', simulate: false})).answer, 'cannot-tell');
	const roomy = office(guests, {gib: neededGib});
	t.is(judged('guests-fit-in-memory', networkOf(roomy), []).status, 'pass');
	t.is((await plan(roomy, {stop: 'pve1', simulate: false})).answer, 'yes');
});

const steered = (keys: object): string =>
	office({
		database: guest(1, 60, {group: ['pve1', 'pve3'], strict: false, ...keys}),
		erp: guest(2, 60, {group: ['pve2', 'pve3'], strict: false, ...keys}),
		wiki: guest(3, 8),
	});

for (const [title, keys, pilesUp] of [
	['guests under an open node rule return after maintenance', {}, false],
	['guests without failback pile up in a rolling reboot', {failback: false}, true],
] as const) {
	test(`${title}, in the runbook, the plan and the run (long)`, async t => {
		const text = steered(keys);
		t.is(exported(text).runbook.includes('--failback 0'), pilesUp);
		t.is((await plan(text, {rolling: 'nodes', simulate: false})).answer, pilesUp ? 'no' : 'yes');
		const {result} = await prove(text, {scenario: 'rolling-reboot'});
		t.deepEqual(
			result.tests?.[0]?.harm.map(harm => harm.text.replace(/ of memory.*/, '')),
			pilesUp ? [`pve3 lacks ${8 + 60 + 60 + 8 - 128} GiB`] : [],
		);
	});
}
