import {omit, pick} from 'es-toolkit/object';
import {readFileSync} from 'node:fs';
import test from 'ava';
import {check} from '../../src/app/check/check.ts';
import {rankDesigns} from '../_support/ranked.ts';
import {init} from '../../src/app/init/init.ts';
import {findShippedScenario} from '../../src/engines/scenario/suite.ts';
import {conclusionOf} from '../../src/report/comparison/conclusion.ts';
import {comparisonDocument} from '../../src/report/comparison/document.ts';
import {comparisonPage} from '../../src/report/comparison/page.ts';
import {documentMarkdown} from '../../src/report/document/markdown.ts';
import {documentText} from '../../src/report/document/terminal.ts';
import {answersOf} from '../../src/report/summary/answers.ts';
import {shortTable} from '../../src/report/summary/short-table.ts';
import {companyDesign} from '../_support/company-design.ts';
import {loadedDesign} from '../_support/loaded-design.ts';
import {shippedText} from '../_support/networks.ts';
import {ACTIVE_BACKUP_OFFICE} from '../_support/office.ts';
import {tells} from '../_support/tells.ts';
import {proveWithoutAdvice} from '../_support/without-advice.ts';

function compared(first: string, second: string, all = false) {
	const pair = [check(first, {file: 'a.yaml'}), check(second, {file: 'b.yaml'})] as const;
	const ranked = rankDesigns(pair);
	const {comparison} = ranked;
	const document = comparisonDocument(ranked, ranked, {all, changes: []});
	return {
		...pick(ranked, ['better', 'decision']),
		opening: Object.values(omit(conclusionOf(ranked), ['better'])).join('. '),
		text: documentText(document, {width: 100, colour: false}),
		page: documentMarkdown(comparisonPage(ranked, all)),
		comparison,
		pair,
	};
}

const BACKUP = loadedDesign({more: 'traffic: {backup: {to: pbs}}'});
const PI = shippedText('gallery/two-nodes-and-a-pi');

test('equal designs get no rows, and the opening says that they are equal', t => {
	const {opening, text} = compared(PI, PI);
	t.regex(opening, /^The two are equal/);
	t.notRegex(text, /Round trip|Verdict|→/);
	t.regex(compared(PI, PI, true).text, /Round trip/);
});

test('speed decides nothing while the prices are unknown, and is named with its figures', t => {
	const faster = BACKUP.replaceAll('sw1]}', 'sw1], rate: 10Gbit}');
	for (const {decision, opening} of [compared(BACKUP, faster), compared(faster, BACKUP)]) {
		t.is(decision.kind, 'open-price');
		t.regex(
			opening,
			/[ab]\.yaml, the time for a full backup is at least 1 h 20 min instead of 8 min/,
		);
	}
});

test('of two equally safe designs, the cheaper is the better one', t => {
	const priced = (amount: number): string =>
		`${BACKUP}\nsharedRisks: {rack: {devices: [pbs], price: ${amount} EUR}}`;
	t.regex(compared(priced(100), priced(1420)).opening, /^Choose a\.yaml.* costs 1,320 EUR less\./);
	t.regex(compared(priced(1420), priced(100)).opening, /^Choose b\.yaml.* costs 1,320 EUR less\./);
});

test('lost data is in the opening', t => {
	const {opening} = compared(shippedText('gallery/full-mesh-ceph'), PI);
	t.regex(opening, /a failover can lose \d+ min of data/);
});

test('accepting a risk is no gain', t => {
	const san = shippedText('gallery/company-san');
	const accepted = san.replace('accept: {', '$&"shared-risk:array-san": We have a contract., ');
	t.not(accepted, san);
	t.is(compared(san, accepted).decision.kind, 'equal');
});

const SAN = shippedText('gallery/company-san');
const CEPH = shippedText('gallery/company');

test('an accepted outage still counts against its design, and keeps its mark', t => {
	const byName = SAN.replace('accept: {', '$&"shared-risk:array-san": We have a contract., ');
	const byClass = SAN.replace('requirements: {', '$&survive: {array: accept}, ');
	for (const accepted of [byName, byClass]) {
		const {opening, text} = compared(accepted, CEPH);
		t.regex(opening, /^Choose “Ceph on an MLAG pair”.*guests stop if the whole storage array/);
		t.regex(text, /Only in a\.yaml\n[^!✕]*○ If the whole storage array/);
	}
});

test('a saved run of an earlier release is not judged again, and its accepted outage counts', t => {
	const san = check(SAN.replace('accept: {', '$&"shared-risk:array-san": We have a contract., '));
	const migrated = {from: 4, lacks: ['scope'], note: ''} as const;
	const result = {...san.result, notJudged: [], migrated};
	const ranked = rankDesigns([{...san, result}, check(CEPH)]);
	t.is(ranked.unaccepted[0].result, result);
	t.regex(conclusionOf(ranked).reasons, /With it, .*guests stop if the whole storage array/);
});

const draft = (storage: 'san' | 'ceph'): string =>
	init({nodes: 3, guests: 6, network: 'redundant', storage, purpose: 'company-ha'}).text;

test('a merit is that of all like nodes, and says what differs (long)', async t => {
	const options = {scenario: [findShippedScenario('node-crash')]};
	const {advantages} = rankDesigns([
		await proveWithoutAdvice(draft('san'), options),
		await proveWithoutAdvice(draft('ceph'), options),
	]);
	t.like(advantages[0][0], {merit: 'pauses running guests for less time if a node fails'});
});

test('a guess that can decide a verdict is called one in every form', t => {
	const {text, page} = compared(draft('san'), draft('ceph'));
	for (const form of [text, page]) {
		t.regex(form, /Guessed[^]*assumed\s+an\s+array\s+with\s+two\s+controllers/);
	}
	t.notRegex(compared(CEPH, CEPH).page, /Guessed/);
});

test('a switch that hangs has its row, in the words of the design’s own table', t => {
	const {text, page, pair} = compared(ACTIVE_BACKUP_OFFICE.oneLink, CEPH);
	const line = shortTable(pair[0].result).outsideLines.find(({rows}) =>
		rows.some(({id}) => id.startsWith('switch:')),
	);
	for (const form of [text.replaceAll(/\s+/g, ' '), page]) {
		tells(t, form, ['switch, with its links up', line?.cells.at(-1) ?? 'a line']);
	}
});

test('a design whose ports tell no cards is not cleared of a card’s loss', t => {
	const onOneCard = CEPH.replaceAll(/\beth(\d)/g, 'ens1f$1');
	t.regex(compared(onOneCard, SAN).page, /\| A network card \| \\~ [^|]*\| Not judged\. \|/);
});

test('guests that stop count against a design, although the other has no guest network', t => {
	t.regex(compared(companyDesign(3, 6), SAN).opening, /guests stop if the whole storage/);
});

test('a design without guests is not one that loses no data', t => {
	const bricks = readFileSync('test/fixtures/statements/two-bricks.yaml', 'utf8');
	t.notRegex(compared(bricks, PI).opening, /can lose/);
});

test('guests on their only disk do not make a design one that loses no data', t => {
	const local = PI.replaceAll(/, replication: \{[^}]*\}/g, '');
	t.not(local, PI);
	const {opening, comparison, text} = compared(local, PI);
	t.regex(text, /Data lost in a failover +unknown +16.min/);
	t.notRegex(opening, /can lose/);
	t.is(comparison.figures.find(({kind}) => kind === 'data-lost')?.ms[0], null);
});

const withRack = (price: string): string =>
	`${BACKUP}\nsharedRisks: {rack: {devices: [pbs], price: ${price}}}`;

test('the terminal and the page have both titles and both totals, and say what a total leaves out', t => {
	const {text, page, comparison, pair} = compared(
		withRack('100 EUR').replace(/^title: .*/m, 'title: Cheap'),
		withRack('1420 EUR').replace(/^title: .*/m, 'title: Dear'),
	);
	t.like(comparison.totals, [{price: [{amount: 100}]}, {price: [{amount: 1420}]}]);
	const unpriced = 'There is no';
	for (const form of [text, page]) {
		tells(t, form.replaceAll(/\s+/g, ' '), [
			'Cheap',
			'Dear',
			'at least 100 EUR',
			'at least 1,420 EUR',
			unpriced,
		]);
	}
	const answers = pair.flatMap(({result}) => answersOf(result).map(answer => answer.text));
	tells(
		t,
		page,
		pair.flatMap(({result}) => answersOf(result).map(({cause}) => cause)),
	);
	tells(t, text.replaceAll(/\s+/g, ' '), answers);
	t.notRegex(page, /sharedRisks|\.yaml|`/);
});

test('no difference is given between currencies, or against a design without prices', t => {
	for (const first of [withRack('100 USD'), BACKUP]) {
		const {opening, page} = compared(first, withRack('1420 EUR'));
		t.notRegex(opening + page, /costs \d|1,320/);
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
		/In favour of the second[^#]*✓ With the other, [^\n]*if uplink/,
	);
	t.regex(
		compared(second, first).page,
		/In favour of the first[^#]*✓ With the other, [^\n]*if uplink/,
	);
});

const SITES = shippedText('gallery/two-sites-10ms').replace(
	'purpose: two-sites',
	'$&\n  survive: {site: restart}',
);
const GAIN_OR_LOSS = /With the other|Choose|Only in|not there/;

test('a flaw that both have under other names is no gain and no loss, in any form', t => {
	const renamed = SITES.replaceAll('north', 'west').replaceAll('south', 'east');
	const {text, page, comparison} = compared(SITES, renamed);
	t.deepEqual(comparison.verdict, ['not-ready', 'not-ready']);
	t.deepEqual(comparison.findings, [[], []]);
	t.notRegex(text, GAIN_OR_LOSS);
	t.notRegex(page, GAIN_OR_LOSS);
});

test('a flaw that is gone is a gain in every form, whatever the parts are called', t => {
	const renamed = SITES.replaceAll('north', 'west').replaceAll('south', 'east');
	const {text, page} = compared(renamed, shippedText('gallery/stretched-ceph'));
	t.regex(text, /^Choose “[^”]*[Ss]tretch.*Only in a\.yaml.*If site “west” fails/s);
	t.regex(page, /✓ With the other, /);
});

test('a site that the second design does not name is no gain', t => {
	const {opening, text, page} = compared(SITES, shippedText('gallery/company'));
	t.notRegex(opening, /if site /);
	t.regex(text, /- site “north” or “south”\n[^-]*a\.yaml[^]*?- b\.yaml: not there/);
	t.notRegex(page, /With the other.* site /);
});

test('the safer design is named by its title, and a shorter transfer gets no tick', t => {
	const {opening, page} = compared(
		shippedText('gallery/company-san'),
		shippedText('gallery/company'),
	);
	t.regex(opening, /^Choose “Ceph on an MLAG pair”.*storage array/);
	t.regex(page, /✓ With the other, .*- With the other, the time for evacuating a node/s);
});

test('the better design is the same in either order, and one that is not ready is never to be bought (long)', t => {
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
		const {better, headline} = conclusionOf(rankDesigns(pair));
		t.notRegex(headline, /^Buy/, 'a forecast has tested nothing');
		return better === null ? null : pair[better].result;
	};
	for (const [index, input] of inputs.entries()) {
		t.is(betterOf(input, input), null);
		for (const two of inputs.slice(index + 1)) {
			const better = betterOf(input, two);
			t.true(better === betterOf(two, input), `${input.network.name}, ${two.network.name}`);
			t.true(
				better?.verdict !== 'not-ready' ||
					rankDesigns([input, two]).unaccepted.every(({result}) => result.verdict === 'not-ready'),
				`${input.network.name}, ${two.network.name}`,
			);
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
		ranked,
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

test('a single switch is not harmless when it hangs, and the designs keep their names', t => {
	const draft = (network: 'single' | 'redundant') =>
		init({nodes: 3, where: 'room', network, storage: 'ceph', purpose: 'company-ha'}).text;
	const {text, page} = compared(draft('single'), draft('redundant'), true);
	t.regex(text, /a switch, with its links up\s+\S a\.yaml:? +As when its links go down\./);
	t.regex(page, /A switch, with its links up *\|[^|]*As when its links go down\./);
	t.notRegex(text, /^ *(?:first|second)\b|the (?:first|second) figure/m);
});

const CEPH_DRAFT = {
	nodes: 3,
	network: 'redundant',
	storage: 'ceph',
	purpose: 'company-ha',
} as const;

test('a design with 2 guests is not the better one beside one with 45, whatever is wrong with that', t => {
	const small = init({...CEPH_DRAFT, guests: 2}).text;
	for (const flaw of [{storage: 'san'}, {network: 'single'}] as const) {
		const same = init({...CEPH_DRAFT, ...flaw, guests: 2}).text;
		const large = init({...CEPH_DRAFT, ...flaw, guests: 45}).text;
		t.is(compared(small, same).better, 0);
		for (const [side, {better, opening, page}] of [
			compared(small, large),
			compared(large, small),
		].entries()) {
			t.not(better, side as 0 | 1);
			tells(t, opening, ['runs 45 guests instead of 2']);
			tells(t, page, ['runs 45 guests instead of 2', 'With the other']);
		}
	}
});

test('a better design that also carries more says that first', t => {
	const small = init({...CEPH_DRAFT, network: 'single', guests: 2}).text;
	t.regex(
		compared(small, init({...CEPH_DRAFT, guests: 45}).text).opening,
		/^Choose .* It runs 45 guests instead of 2\./,
	);
});

const office = ({price = 900, guest = '', sites = ['a', 'a', 'a'], asked = ''}) => `
schemaVersion: 2
name: office
sites: {${[...new Set(sites)].map(site => `${site}: {}`).join(', ')}}
servers:
${sites.map((site, at) => `  n${at + 1}: {site: ${site}, price: ${price} EUR, resources: {memory: 64GiB, disk: 4TB, cpuCores: 32}, interfaces: {eth0: {address: 10.0.0.${at + 1}/24}}}`).join('\n')}
switches: {sw: {site: a}}
cables: {c1..3: {ends: [n$n.eth0, sw], oneWayDelay: 0.01ms}}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
services: {vm: {server: n1, ${guest || 'memory: 2GiB, disk: 10GiB, cpuCores: 2'}}}
requirements: {purpose: home, ${asked}}
`;

const GREATER_NEEDS = {
	'gives its guests 32 GiB of RAM instead of 2 GiB': {guest: 'memory: 32GiB'},
	'gives its guests 500 GiB of disk instead of 10 GiB': {guest: 'disk: 500GiB'},
	'gives its guests 16 cores instead of 2 cores': {guest: 'cpuCores: 16'},
	'has 1 guest under HA instead of none': {guest: 'highlyAvailable: true'},
	'spans 2 sites instead of 1': {sites: ['a', 'a', 'b']},
	'is held to a stricter goal if a switch': {asked: 'survive: {shared: run}'},
	'is held to “outage: max < 1s”': {asked: 'lines: ["outage: max < 1s"]'},
};

for (const [words, need] of Object.entries(GREATER_NEEDS)) {
	test(`a lower price does not win against a design that ${words}`, t => {
		const [cheap, dear] = [office({price: 500}), office(need)];
		t.is(compared(cheap, office({})).better, 0);
		for (const [side, {better, opening}] of [
			compared(cheap, dear),
			compared(dear, cheap),
		].entries()) {
			t.not(better, side as 0 | 1);
			tells(t, opening, [words]);
		}
	});
}

test('guests that differ by a tenth are the same job, and the difference is named', t => {
	const cheap = office({price: 500, guest: 'disk: 100GiB'});
	const {decision, opening} = compared(cheap, office({guest: 'disk: 106GiB'}));
	t.deepEqual(decision, {kind: 'choice', side: 0, by: 'price'});
	t.regex(opening, /The other gives its guests 106 GiB of disk instead of 100 GiB/);
	t.like(compared(cheap, office({guest: 'disk: 120GiB'})).decision, {side: 1, by: 'job'});

	const withGuests = (guests: number, price: number) =>
		`${init({...CEPH_DRAFT, guests, nodeMemory: '512GiB', nodeDisk: '20TB', nodeCores: 64}).text}\nquote: {price: ${price} EUR}`;
	t.like(compared(withGuests(20, 50_000), withGuests(22, 70_000)).decision, {side: 0, by: 'price'});
	t.like(compared(withGuests(20, 50_000), withGuests(23, 70_000)).decision, {side: 1, by: 'job'});
});
