/** Every step has a short line for the buyer, and a needed one says why it is needed. */
import {readFileSync} from 'node:fs';
import {basename} from 'node:path';
import test from 'ava';
import {BY_CAUSE, UNTRIED_SUMMARIES} from '../../../../src/app/advise/steps/untried-summary.ts';
import {check} from '../../../../src/app/index.ts';
import {SUMMARIES} from '../../../../src/judge/advice/_summaries.ts';
import {OVERLAYS} from '../../../../src/model/overlays/index.ts';
import {shownSteps} from '../../../../src/report/summary/steps.ts';
import {listRepairFiles} from '../_support/repair-files.ts';

const JARGON =
	/`|LA[CG]|R?STP|VLAN|MTU|NIC|OSD|QDevice|corosync|\bbond|quorum|token|edge port|Gbit/;

const resultOf = (name: string) =>
	check(readFileSync(`test/fixtures/advice/${name}.yaml`, 'utf8')).result;

test('every kind of repair has a summary', t => {
	const settings = Object.values(OVERLAYS).flatMap(({betterSettings = []}) =>
		betterSettings.map(({id}) => id),
	);
	const names = listRepairFiles()
		.map(file => basename(file, '.ts'))
		.flatMap(name => (name === 'tunnel-settings' ? settings : name));
	t.deepEqual(
		names.filter(name => !Object.hasOwn(SUMMARIES, name)),
		[],
	);
});

test('a summary is short, and has no setting and no jargon', t => {
	const texts = Object.values({...SUMMARIES, ...BY_CAUSE, ...UNTRIED_SUMMARIES}).filter(
		text => typeof text === 'string',
	);
	t.deepEqual(
		texts.filter(text => text.length > 70 || JARGON.test(text)),
		[],
	);
});

test('the settings of a second switch stay in the step’s text (long)', t => {
	const [step] = resultOf('office-and-depot').nextSteps.filter(({change = ''}) =>
		change.startsWith('second-switch'),
	);
	t.regex(step?.text ?? '', JARGON);
	t.regex(step?.summary ?? '', /^A second switch at each site/);
});

test('a free step that is needed gives its reason, and each step has a summary', t => {
	const result = resultOf('openvpn-hub');
	const [step] = shownSteps(result).needed;
	t.regex(step?.text ?? '', /goes through the OpenVPN server srv1/);
	t.regex(step?.why ?? '', /^It helps if node srv1/);
	t.true(result.nextSteps.every(({summary}) => summary !== undefined && !JARGON.test(summary)));
});
