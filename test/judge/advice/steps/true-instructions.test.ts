/** A step can be carried out as it is written, and names its own gain and cost. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {check, prove} from '../../../../src/app/index.ts';
import {shownSteps} from '../../../../src/report/summary/steps.ts';
import {describeRepairHarm, findRepairHarm} from '../../../../src/app/advise/effects/harm.ts';
import {withoutAdvice} from '../../../_support/without-advice.ts';

const design = (name: string): string =>
	readFileSync(`test/fixtures/statements/${name}.yaml`, 'utf8');

const stepsOf = (name: string) => check(design(name)).result.nextSteps;

const reasonsOf = (name: string) =>
	shownSteps(check(design(name)).result).needed.map(({why}) => why ?? '');

test('a LAG between unmanaged switches buys managed ones', t => {
	const step = stepsOf('dentist').find(({change}) => change?.startsWith('second-trunk:') === true);
	// An earlier step buys the other one.
	t.like(step, {toBuy: ['1 switch', '1 cable'], drawback: null});
	t.regex(step?.text ?? '', /^Use managed switches for/);
});

test('the line of a second switch has to avoid the duct of the first', t => {
	t.regex(stepsOf('duct')[1]?.text ?? '', /outside the shared risk “duct”/);
});

test('a second switch is not said to help if the firewall fails', t => {
	const [, ofSwitch, ofFirewall] = reasonsOf('one-firewall');
	t.notRegex(ofSwitch ?? '', /firewall/);
	t.regex(ofFirewall ?? '', /helps if .*firewall/);
});

test('a purchase for latency gives latency as its reason', t => {
	t.regex(reasonsOf('two-towns')[0] ?? '', /^Round trips between ax1 and ax2/);
});

test('a new risk to latency is said once', t => {
	const text = design('four-monitors');
	const after = withoutAdvice(text.replace('{over: ring}', '{over: ring, knet_link_priority: 9}'));
	const drawback = describeRepairHarm(findRepairHarm(withoutAdvice(text), after, []), after);
	t.is(drawback?.match(/Round trips between/g)?.length, 1);
});

test('a fourth monitor goes for the even number', t => {
	t.regex(stepsOf('four-monitors').at(-1)?.text ?? '', /their number is odd/);
});

test('Proxmox VE 8 gets HA groups', t => {
	t.regex(stepsOf('town-hall')[0]?.text ?? '', /Add HA groups/);
});

test('a cost that only runs show is said of all steps, and names what is new (long)', async t => {
	const {result} = await prove(design('nas-on-stack'));
	const {drawback} = result.nextSteps.findLast(({need}) => need === 'needed') ?? {};
	t.regex(drawback ?? '', /^With all needed steps together, .* it adds an outage of/);
});
