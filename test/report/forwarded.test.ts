/** Page 1 goes to somebody who has neither Ringproof nor the design's file. */
import {stepBlocks} from '../../src/report/sections/steps.ts';
import {readdirSync, readFileSync} from 'node:fs';
import test from 'ava';
import {check} from '../../src/app/check/check.ts';
import {init} from '../../src/app/init/init.ts';
import {NOT_SIMULATED} from '../../src/judge/scoring/next-steps.ts';
import {documentMarkdown} from '../../src/report/document/markdown.ts';
import {sheetBlocks} from '../../src/report/sheet/sheet.ts';
import {asksForRoundTrip} from '../../src/report/summary/steps.ts';
import {longUnless} from '../_support/long.ts';

import {markdown} from '../../src/report/formats/markdown.ts';
import {tolerantDraft} from '../_support/tolerant-draft.ts';

const pageOf = (text: string): string =>
	documentMarkdown({title: '', blocks: sheetBlocks(check(text))}).replaceAll('\\', '');

/** The sentences outside the tables. A reason counts whether or not an answer puts “Not assured” before it. */
const sentencesIn = (page: string): readonly string[] =>
	page
		.split('\n')
		.filter(line => !line.startsWith('|'))
		.flatMap(line => line.replace(/^\s*(?:- . |\d+\. )?(?:\*\*.*?\*\* ?)?/, '').split(/(?<=\.) /))
		.filter(sentence => sentence.split(' ').length > 3 && sentence !== NOT_SIMULATED)
		.map(sentence => sentence.replace('Not assured: ', '').toLowerCase());

const SAMPLES = /^(?:a11|a53|c19-lun|c35|r01|rented-wireguard|san-two-controllers)/;

for (const folder of [
	'topology/gallery',
	'test/fixtures/reality/flawed',
	'test/fixtures/reality/owners',
]) {
	for (const file of readdirSync(folder).filter(name => name.endsWith('.yaml'))) {
		test(`page 1 of ${file} has no sentence twice, and no command of Ringproof${longUnless(SAMPLES.test(file))}`, t => {
			const page = pageOf(readFileSync(`${folder}/${file}`, 'utf8'));
			const sentences = sentencesIn(page);
			t.true(sentences.length > 5);
			t.deepEqual(
				sentences.filter((sentence, index) => sentences.indexOf(sentence) < index),
				[],
			);
			t.notRegex(page, /`ringproof |\.yaml/);
		});
	}
}

test('a step against a risk that an earlier one adds points to that step', t => {
	const {result} = check(readFileSync('topology/gallery/san-two-controllers.yaml', 'utf8'));
	const page = documentMarkdown({title: '', blocks: stepBlocks(result)});
	t.regex(page, /New risk: .* broadcast domain.*\n2\. .*VLAN.*\s+.* risk that step 1 adds\./);
});

test('a request for a ping keeps its way out of a likely miss of 2 ms', t => {
	const {text} = init({nodes: 3, where: 'sites', places: ['Linz', 'Salzburg']});
	const input = check(text);
	const wayOut = /If replies are too slow.*/.exec(
		input.result.nextSteps.find(asksForRoundTrip)?.text ?? '',
	);
	t.regex(wayOut?.[0] ?? '', /keep all nodes at one site/);
	t.true(JSON.stringify(sheetBlocks(input)).includes(`how to find out. ${wayOut?.[0] ?? ''}`));
});

test('an open question is put in a buyer’s words, and the engineer keeps its command', async t => {
	const answers = {
		nodes: 2,
		where: 'rented',
		hoster: 'hetzner',
		places: ['fsn1', 'nbg1'],
		storage: 'zfs',
		purpose: 'company-ha',
	} as const;
	const text = tolerantDraft(answers);
	t.regex(
		await markdown.render(check(text)),
		/For the engineer.*`ringproof ping design.yaml --between node1 node2/s,
	);
	t.regex(pageOf(text), /How long is the round trip between the nodes\?/);

	const sites = init({nodes: 4, where: 'sites', places: ['Linz', 'Wels']}).text.replace(
		/place: Wels/,
		'place: BER',
	);
	t.regex(pageOf(sites), /[Ii]s `BER` meant to be/);
	t.notRegex(pageOf(sites), /Write the nearest town/);
	t.regex(await markdown.render(check(sites)), /Write the nearest town/);
});
