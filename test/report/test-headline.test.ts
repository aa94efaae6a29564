/** The top of a test's result: its worst harm, and the daemons that ran for real. */
import test from 'ava';
import {extentText, summariseTests} from '../../src/report/test/words.ts';
import {chaos} from '../_support/chaos.ts';
import {labLike} from '../_support/lab-like.ts';
import {WATCHDOG_DESIGN} from '../_support/left-out-designs.ts';
import {addressDesign} from '../_support/workload-designs.ts';

const crashOf = (target: string): string =>
	`steps: [{fault: node-kill, target: '${target}'}]\nexpectAfterRepair: {quorate: members}`;

const USERS_CUT_OFF =
	"steps: [{fault: switch-down, target: 'switch:office'}]\nexpectAfterRepair: {quorate: members}\nfailOnHarm: false";

const ALL_RESET = `steps: [{fault: switch-down, target: 'switch:ring'}, {fault: switch-down, target: 'switch:storage'}]
expectAfterRepair: {quorate: members}
failOnHarm: false`;

test('the headline names the worst harm, in whichever order the tests stand (long)', async t => {
	const bodies = [USERS_CUT_OFF, crashOf('node:node1'), ALL_RESET];
	for (const ordered of [bodies, bodies.toReversed()]) {
		const {result} = await chaos(ordered);
		t.regex(summariseTests(result).summary, /hold, but all 20 guests were down/);
	}
});

test('the worst harm of any run leads, although the first run has only a milder kind (long)', async t => {
	// The node boots so slowly that its guest has restarted from the replica by then.
	const design = WATCHDOG_DESIGN.replaceAll('server: pve1', 'server: pve3')
		.replace('highlyAvailable: true', 'highlyAvailable: true, group: [pve2, pve3]')
		.replace('25s', '3min');
	const body = `steps: [{fault: node-freeze, target: 'each:node', for: 5min}]
expectAfterRepair: {quorate: members}`;
	const {result} = await chaos(body, {design});
	const {harm, worstRun} = result.tests?.[0] ?? {harm: [], worstRun: ''};
	t.deepEqual([...new Set(harm.map(({kind}) => kind))], ['data', 'guests', 'reset']);
	t.regex(worstRun, /pve3/);
});

test('a live result names the real daemons, and a simulated one none', async t => {
	const body = 'steps: [{wait: 1s}]\nexpect: {addresses: held}';
	const design = addressDesign('keepalived');
	const live = await chaos(body, {design, engine: labLike});
	t.regex(extentText(live.result), /run in the lab with the real keepalived$/);
	t.regex(extentText((await chaos(body, {design})).result), /simulated$/);
});
