/** A printed command can be pasted: it names its design and its tunnel. */
import {readdirSync} from 'node:fs';
import test from 'ava';
import {check, recheck, report} from '../../src/app/index.ts';
import {addPing} from '../../src/app/ping/ping.ts';
import {faultStep} from '../../src/cli/labs/fault-step.ts';
import {formatCommand} from '../../src/core/design-commands.ts';
import {RingproofError} from '../../src/core/errors.ts';
import {FAULTS} from '../../src/engines/faults/index.ts';
import {editDesignData} from '../../src/model/edit/edit-design.ts';
import {terminalSummary} from '../../src/report/terminal.ts';
import {wrapAtSpaces} from '../../src/report/wrap.ts';
import {shippedText} from '../_support/networks.ts';

const UNNAMED = /ringproof (?:advise|audit|check|explore|export|ping|prove)(?:`| --)/;

async function allTexts(name: string, file: string): Promise<string> {
	const run = check(shippedText(name), {file});
	const screens = [false, true].map(verbose =>
		terminalSummary(run.result, {width: 80, colour: false, reportPath: null, verbose}),
	);
	return [
		...screens,
		await report(run, 'markdown'),
		JSON.stringify([run.result, recheck(run).result]),
	]
		.join(' ')
		.replaceAll(/\s+/g, ' ');
}

for (const file of readdirSync('topology').filter(name => name.endsWith('.yaml'))) {
	test(`every command about ${file} names it (long)`, async t => {
		t.is(UNNAMED.exec(await allTexts(file.replace('.yaml', ''), file))?.[0], undefined);
	});
}

test('only the folder’s design needs no name (long)', async t => {
	t.regex(await allTexts('openvpn-two-node', 'cluster.yaml'), UNNAMED);
});

test('an owner’s words come back as they were written, wherever they stand', async t => {
	const words = (place: string): string => `${place} after \`ringproof check\` in May.`;
	const text = editDesignData(shippedText('gallery/three-mini-pcs'), spec => {
		const [name = ''] = Object.keys(spec.switches ?? {});
		spec.assumptions = [words('Assumed')];
		spec.unconfirmed = [{kind: 'guessed', text: words('Asked')}];
		spec.requirements = {...spec.requirements, accept: {[`switch:${name}`]: words('Accepted')}};
	});
	const run = check(text, {file: 'offer.yaml'});
	for (const output of [JSON.stringify(recheck(run).result), await report(run, 'markdown')]) {
		t.deepEqual(
			[...new Set(output.match(/\w+ after `ringproof .*? in May\./g))].toSorted(),
			['Accepted', 'Asked', 'Assumed'].map(words),
		);
	}
});

test('a file’s name stays one argument, or gives way to a placeholder', t => {
	for (const [file, argument] of [
		['b/cluster.yaml', 'b/cluster.yaml'],
		['offer $& b.yaml', "'offer $& b.yaml'"],
		["jo's.yaml", String.raw`'jo'\''s.yaml'`],
		['--b.yaml', './--b.yaml'],
		['a`b.yaml', 'DESIGN'],
		['a\nb.yaml', 'DESIGN'],
		['a  b.yaml', 'DESIGN'],
	] as const) {
		t.is(formatCommand('ping', {file}), `ringproof ping ${argument}`);
	}
});

test('a narrow screen does not part a ping from its tunnel', t => {
	const command = '`ringproof ping offer-b.yaml --between node1 node2 --over vpn`';
	t.deepEqual(wrapAtSpaces(`Run ${command} now.`, 40), ['Run', command, 'now.']);
});

const remedyOf = (error: RingproofError): string => error.problems[0]?.remedy ?? '';

test('a ping to an unknown address gets a hint about the tunnel', t => {
	const design = shippedText('openvpn-two-node');
	const output = '64 bytes from 192.0.2.9: icmp_seq=1 ttl=64 time=0.7 ms\n';
	const between = ['serveur1', 'serveur2'];
	t.regex(
		remedyOf(t.throws(() => addPing(design, output), {instanceOf: RingproofError})),
		/--over vpn/,
	);
	t.regex(addPing(design, output, {between}).notes.join(), /--over vpn/);
	t.notRegex(addPing(design, output, {between, over: 'vpn'}).notes.join(), /--over/);
});

test('inject corrects a fault’s name in its own syntax', t => {
	const error = t.throws(() => faultStep('latency', ['node:n1']), {instanceOf: RingproofError});
	t.regex(remedyOf(error), /impairment TARGET extraDelay=20ms/);
	for (const {kind} of FAULTS) t.like(faultStep(kind, ['node:n1']), {fault: kind});
});
