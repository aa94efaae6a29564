/** `compare` recommends one of two designs after their needed and free steps. */
import test from 'ava';
import {check, checkToCompare} from '../../src/app/check/check.ts';
import {compareOffers} from '../../src/app/compare/compare-offers.ts';
import type {JudgeText} from '../../src/app/compare/improve.ts';
import {init} from '../../src/app/init/init.ts';
import {proveToCompare} from '../../src/app/prove/prove.ts';
import type {Answers} from '../../src/model/draft/answers.types.ts';
import {conclusionOf} from '../../src/report/comparison/conclusion.ts';
import {comparisonPage} from '../../src/report/comparison/page.ts';
import {documentPage} from '../../src/report/document/html.ts';

const COMPANY = {nodes: 3, guests: 6, purpose: 'company-ha'} as const;

const quote = (answers: Partial<Answers>, price: number): string =>
	`${init({...COMPANY, ...(answers.where === undefined && {network: 'mlag'}), ...answers}).text}\nquote: {price: ${price} EUR}\n`;

const byForecast: JudgeText = (text, file) => checkToCompare(text, {file});

async function compare(first: string, second: string, judgeText = byForecast) {
	const pair = [await judgeText(first, 'a.yaml'), await judgeText(second, 'b.yaml')] as const;
	const {ranked} = await compareOffers(pair, judgeText);
	return {...ranked, ...conclusionOf(ranked)};
}

test('a flaw that a needed step removes is not held against the cheaper design', async t => {
	const single = quote({storage: 'ceph', network: 'single'}, 40_000);
	const {decision, offers, reasons} = await compare(single, quote({storage: 'ceph'}, 70_000));
	t.deepEqual(decision, {kind: 'choice', side: 0, by: 'price'});
	t.is(offers[0].written.result.verdict, 'not-ready');
	t.not(offers[0].improved.result.verdict, 'not-ready');
	t.regex(reasons, /It needs .*its price leaves out [^.]*switch/);
	const own = check(single).result.nextSteps.filter(
		({need, isFree, kind}) => kind === 'repair' && (need === 'needed' || isFree),
	);
	t.deepEqual(
		offers[0].changes.map(({text}) => text).toSorted(),
		own.map(({text}) => text).toSorted(),
	);
});

test('a change that both need is named once, and decides nothing', async t => {
	const [cheap, dear] = [40_000, 41_000].map(price =>
		quote({storage: 'ceph', network: 'single'}, price),
	);
	const {better, reasons} = await compare(dear ?? '', cheap ?? '');
	t.is(better, 1);
	t.regex(reasons, /It costs 1,000 EUR less\..*Both need /);
	t.notRegex(reasons, /It (?:then )?needs/);
});

test('an array that can stop every guest is worth a quarter of the price', async t => {
	const ceph = quote({storage: 'ceph'}, 50_000);
	t.like((await compare(ceph, quote({storage: 'san'}, 40_000))).decision, {side: 0, by: 'safety'});
	const {decision, reasons} = await compare(ceph, quote({storage: 'san'}, 39_000));
	t.like(decision, {side: 1, by: 'price'});
	t.regex(
		reasons,
		/But all 6 guests stop if the whole storage array .* only if you cannot accept that/,
	);
});

test('an answer that only the cheaper design lacks postpones the choice', async t => {
	const rented = {where: 'rented', storage: 'local', purpose: 'home'} as const;
	const placed = quote({...rented, hoster: ['hetzner'], places: ['together']}, 9000);
	const unplaced = quote({...rented, hoster: ['ovh', 'hetzner', 'scaleway']}, 5000);
	t.like(await compare(placed, unplaced), {better: null, headline: 'Answer one question first'});
});

test('the page of a tested recommendation can be signed, and that of a forecast cannot (long)', async t => {
	const quotes = [quote({storage: 'ceph'}, 80_000), quote({storage: 'zfs'}, 50_000)] as const;
	const tested = await compare(...quotes, (text, file) => proveToCompare(text, {file}));
	t.like(tested, {better: 1, headline: 'Buy b.yaml'});
	t.regex(tested.reasons, /30,000 EUR less\. But a failover can lose \d+ min of data/);
	t.regex(await documentPage(comparisonPage(tested)), /Signing approves the second design/);
	t.regex(
		await documentPage(comparisonPage(await compare(...quotes))),
		/Signing approves no purchase/,
	);
});

test('a lower price counts for nothing if a needed step replaces the nodes', async t => {
	const rented = {where: 'rented', hoster: 'hetzner', storage: 'zfs', purpose: 'company'} as const;
	const together = quote({...rented, places: ['together']}, 12_000);
	const {decision, reasons} = await compare(
		together,
		quote({...rented, places: ['fsn1', 'nbg1', 'hel1']}, 7000),
	);
	t.like(decision, {side: 0, by: 'changes'});
	t.notRegex(reasons, /5,000/);
});
