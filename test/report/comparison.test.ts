import test from 'ava';
import {check} from '../../src/app/check/check.ts';
import {rankDesigns} from '../../src/app/compare/rank.ts';
import {conclusionOf} from '../../src/report/comparison/conclusion.ts';
import {comparisonDocument} from '../../src/report/comparison/document.ts';
import {comparisonPage} from '../../src/report/comparison/page.ts';
import {documentMarkdown} from '../../src/report/document/markdown.ts';
import {documentText} from '../../src/report/document/terminal.ts';
import {answersOf} from '../../src/report/summary/answers.ts';
import {loadedDesign} from '../_support/loaded-design.ts';
import {shippedText} from '../_support/networks.ts';
import {tells} from '../_support/tells.ts';

function compared(first: string, second: string, all = false) {
	const pair = [check(first, {file: 'a.yaml'}), check(second, {file: 'b.yaml'})] as const;
	const ranked = rankDesigns(pair);
	const {comparison} = ranked;
	const document = comparisonDocument(ranked, {all, changes: []});
	return {
		opening: document.title,
		text: documentText(document, {width: 100, colour: false}),
		page: documentMarkdown(comparisonPage(ranked, all)),
		comparison,
		pair,
	};
}

const BACKUP = loadedDesign({more: 'traffic: {backup: {to: pbs}}'});
const PI = shippedText('gallery/two-nodes-and-a-pi');

test('equal designs get no rows, and the opening says that neither is better', t => {
	const {opening, text} = compared(PI, PI);
	t.regex(opening, /^Neither is clearly better\./);
	t.notRegex(text, /Round trip|Verdict|→/);
	t.regex(compared(PI, PI, true).text, /Round trip/);
});

test('the opening names the faster design with its figures, whichever comes first', t => {
	const faster = BACKUP.replaceAll('sw1]}', 'sw1], rate: 10Gbit}');
	t.regex(
		compared(BACKUP, faster).opening,
		/^b\.yaml is the better one.*cuts the time for a full backup from 1 h 20 min to 8 min/,
	);
	t.regex(
		compared(faster, BACKUP).opening,
		/^a\.yaml is the better one.*cuts the time for a full backup from 1 h 20 min to 8 min/,
	);
});

test('of two equally safe designs, the cheaper is the better one', t => {
	const priced = (amount: number): string =>
		`${BACKUP}\nsharedRisks: {rack: {devices: [pbs], price: ${amount} EUR}}`;
	t.regex(
		compared(priced(100), priced(1420)).opening,
		/^a\.yaml is the better one.* costs 1,320 EUR less\./,
	);
	t.regex(
		compared(priced(1420), priced(100)).opening,
		/^b\.yaml is the better one.* costs 1,320 EUR less\./,
	);
});

test('lost data is in the opening', t => {
	const {opening} = compared(shippedText('gallery/full-mesh-ceph'), PI);
	t.regex(opening, /loses no data in a failover instead of up to \d+ min/);
});

test('accepting a risk is no gain', t => {
	const san = shippedText('gallery/company-san');
	const accepted = san.replace('accept: {', '$&"shared-risk:array-san": We have a contract., ');
	t.not(accepted, san);
	t.notRegex(compared(san, accepted).opening, /avoids|the better one/);
});

const withRack = (price: string): string =>
	`${BACKUP}\nsharedRisks: {rack: {devices: [pbs], price: ${price}}}`;

test('the terminal and the page have both titles and both totals, and say what a total leaves out', t => {
	const {text, page, comparison, pair} = compared(
		withRack('100 EUR').replace(/^title: .*/m, 'title: Cheap'),
		withRack('1420 EUR').replace(/^title: .*/m, 'title: Dear'),
	);
	t.like(comparison.totals, [{price: [{amount: 100}]}, {price: [{amount: 1420}]}]);
	const unpriced = `leaves out ${comparison.totals?.[0].unpriced ?? 0}`;
	for (const form of [text, page]) {
		tells(t, form, ['Cheap', 'Dear', 'at least 100 EUR', 'at least 1,420 EUR', unpriced]);
	}
	const answers = pair.flatMap(({result}) => answersOf(result).map(answer => answer.text));
	tells(t, page, answers);
	tells(t, text.replaceAll(/\s+/g, ' '), answers);
	t.notRegex(page, /sharedRisks|\.yaml|`/);
});

test('no difference is given between currencies, or against a design without prices', t => {
	for (const first of [withRack('100 USD'), BACKUP]) {
		const {opening, page} = compared(first, withRack('1420 EUR'));
		t.notRegex(opening + page, /costs|1,320/);
		t.regex(page, /1,420 EUR/);
	}
});

test('the page credits the survival of a failure that the other design accepts', t => {
	const [first, second] = [
		shippedText('gallery/company-san'),
		shippedText('gallery/two-firewalls'),
	];
	t.regex(
		compared(first, second).page,
		/In favour of the second[^#]*✓ Survives the loss of an uplink/,
	);
	t.regex(
		compared(second, first).page,
		/In favour of the first[^#]*✓ Survives the loss of an uplink/,
	);
});

const SITES = shippedText('gallery/two-sites-10ms').replace(
	'purpose: two-sites',
	'$&\n  survive: {site: restart}',
);
const GAIN_OR_LOSS = /[Aa]voids|the better one|Only in|not there/;

test('a flaw that both have under other names is no gain and no loss, in any form', t => {
	const renamed = SITES.replaceAll('north', 'west').replaceAll('south', 'east');
	const {text, page, comparison} = compared(SITES, renamed);
	t.like(comparison.findings, [[{state: 'blocks'}], [{state: 'blocks'}]]);
	t.notRegex(text, GAIN_OR_LOSS);
	t.notRegex(page, GAIN_OR_LOSS);
});

test('a flaw that is gone is a gain in every form, whatever the parts are called', t => {
	const renamed = SITES.replaceAll('north', 'west').replaceAll('south', 'east');
	const {text, page} = compared(renamed, shippedText('gallery/stretched-ceph'));
	t.regex(text, /avoids.*Only in a\.yaml.*If site “west” fails/s);
	t.regex(page, /Avoids a flaw/);
});

test('a site that the second design does not name is no gain', t => {
	const {opening, text, page} = compared(SITES, shippedText('gallery/company'));
	t.notRegex(opening, /avoids.* site /);
	t.regex(text, /- site “north” or “south”: down → not there/);
	t.notRegex(page, /Avoids.* site /);
});

test('the safer design is named by its title, and a shorter transfer gets no tick', t => {
	const {opening, page} = compared(
		shippedText('gallery/company-san'),
		shippedText('gallery/company'),
	);
	t.regex(opening, /^“Ceph on an MLAG pair” is the better one.*storage array/);
	t.regex(page, /✓ Avoids a risk.*- Cuts the time for evacuating a node/s);
});

test('the better design is the same in either order, and is never one that is not ready (long)', t => {
	const inputs = [
		'company',
		'company-san',
		'old-pcs',
		'stretched-ceph',
		'three-mini-pcs',
		'two-firewalls',
		'two-nodes-and-a-pi',
		'two-sites-10ms',
	].map(name => check(shippedText(`gallery/${name}`)));
	const betterOf = (...pair: [(typeof inputs)[number], (typeof inputs)[number]]) => {
		const {better} = conclusionOf(rankDesigns(pair));
		return better === null ? null : pair[better].result;
	};
	for (const [index, input] of inputs.entries()) {
		t.is(betterOf(input, input), null);
		for (const two of inputs.slice(index + 1)) {
			const better = betterOf(input, two);
			t.true(better === betterOf(two, input), `${input.network.name}, ${two.network.name}`);
			t.not(better?.verdict, 'not-ready');
		}
	}
});

test('a pause of the storage that both designs have is shown, and so is the node’s row', t => {
	const forecast = check(shippedText('gallery/full-mesh-ceph'));
	const ranked = rankDesigns([forecast, forecast]);
	const pause = {
		kind: 'pause',
		title: 'Pause',
		subject: '',
		ms: [27_000, 27_000],
		limitedBy: [null, null],
	} as const;
	const document = comparisonDocument(
		{...ranked, comparison: {...ranked.comparison, figures: [pause]}},
		{
			all: false,
			changes: [],
		},
	);
	t.regex(documentText(document, {width: 100, colour: false}), /^Pause +27 s +27 s$/m);
	t.regex(documentMarkdown(comparisonPage(ranked)), /\| A node +\|/);
});

test('every format says so if the goals differ', t => {
	const other = compared(loadedDesign(), loadedDesign({purpose: 'home'}));
	const same = compared(PI, PI);
	for (const format of ['opening', 'text', 'page'] as const) {
		t.regex(other[format], /The\s+goals\s+differ/);
		t.notRegex(same[format], /goals\s+differ/);
	}
	t.regex(other.text, /Goal +company +home/);
});
