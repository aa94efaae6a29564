/** A vendor's quote has one total, and no total passes for that of hardware which an edit has changed. */
import test from 'ava';
import {check} from '../../src/app/check/check.ts';
import {compareResults} from '../../src/app/compare/compare.ts';
import {comparePair} from '../../src/app/compare/rank.ts';
import {init} from '../../src/app/init/init.ts';
import type {Answers} from '../../src/model/draft/answers.types.ts';
import {type Design, openDesign} from '../../src/app/design/design.ts';
import {withSettings} from '../../src/app/design/settings.ts';
import {describeCost} from '../../src/report/comparison/price.ts';
import {hardwareOf} from '../../src/report/summary/hardware.ts';
import {orderOf} from '../../src/report/summary/order.ts';
import {applyEdit} from '../../src/studio/edit/apply-edit.ts';
import type {StudioEdit} from '../../src/studio/edit/edit.types.ts';
import {priceEdit} from '../../src/studio/edit/prices.ts';
import {markdown} from '../../src/report/formats/markdown.ts';
import {orderCsv} from '../../src/report/formats/order.ts';

const quoted = (answers: Partial<Answers>, price: string) =>
	check(
		`${init(answers).text.replace('kind: unmanaged', '$&, price: 90 EUR')}\nquote: {price: ${price}}\n`,
	);

test('page 1 and the order list have the quote as their complete total, and page 2 names the ports', async t => {
	const input = quoted({ports: '1x1G+2x10G'}, '73900 EUR');
	const [page] = (await markdown.render(input)).split('For the engineer');
	t.regex(page ?? '', /What it costs\W+73,900 EUR[^]*ports: 1 × 1G, 2 × 10G/);
	t.regex(orderCsv(input.network), /^,Total,+73900,EUR,\s*$/m);
});

test('two quotes differ by their totals, whatever their parts cost', t => {
	const {tradeOff, totals} = compareResults(
		quoted({}, '5000 EUR').result,
		quoted({nodes: 5}, '8000 EUR').result,
	);
	t.like(tradeOff, {price: [{amount: 3000, currency: 'EUR'}], unpriced: 0});
	t.deepEqual(
		totals?.map(({unpriced}) => unpriced),
		[0, 0],
	);
});

const SHORT = `schemaVersion: 2
name: short
servers:
  pve1..3:
    price: 9000 EUR
    resources: {memory: 128GiB}
    interfaces: {eno1: {address: 10.0.0.$n/24}}
switches: {lan: {price: 700 EUR}}
cables:
  pve1..3-lan: {ends: [pve$n.eno1, lan], rate: 10Gbit, price: 30 EUR}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eno1}]}}
`;
const WITH_QUOTE = `${SHORT}quote: {price: 30000 EUR}\n`;

const edited = (text: string, ...edits: readonly StudioEdit[]) =>
	edits.reduce<Design>((design, edit) => applyEdit(design, edit), openDesign(text));
const totalOf = ({network}: Design) => orderOf(hardwareOf(network)).total;
const setMemory = (value: string): StudioEdit => ({
	kind: 'set',
	settings: [{path: ['servers', 'pve1', 'resources', 'memory'], value}],
});

test('a price and a quote say what an edit has added, until it is taken back or priced', t => {
	for (const [text, amount, place] of [
		[SHORT, '27,790 EUR', 'servers.pve1'],
		[WITH_QUOTE, '30,000 EUR', 'quote.total'],
	] as const) {
		const larger = edited(text, setMemory('192GiB'));
		const lacking = `Incomplete total: ${amount}. It leaves out what was added since it was priced: 64 GiB of memory.`;
		t.is(totalOf(larger), lacking);
		t.is(
			totalOf(withSettings(openDesign(text), ['servers.pve1.resources.memory=192GiB'])),
			lacking,
		);
		t.regex(orderCsv(larger.network), /^,Incomplete total,.*64 GiB of memory/m);
		t.is(totalOf(edited(larger.text, setMemory('128GiB'))), `Total: ${amount}.`);
		t.regex(totalOf(edited(text, setMemory('64GiB'))) ?? '', /^Outdated total.*removed.*64 GiB/);
		const spec = {servers: {pve1: {}}} as never;
		const price = priceEdit(spec, [{places: [place]}], {text: '9900', currency: 'EUR'});
		t.regex(totalOf(edited(larger.text, price)) ?? '', /^Total/);
	}
});

test('a new node and its cable cost what equal ones do, and come on top of a quote', t => {
	const add: StudioEdit = {kind: 'add-server', like: 'pve3'};
	t.is(totalOf(edited(SHORT, add)), 'Total: 36,820 EUR.');
	t.regex(totalOf(edited(WITH_QUOTE, add)) ?? '', /^Incomplete.*: 1 × node and 1 × cable\.$/);
	const spare = SHORT.replace('eno1: {address', 'eno2: {}, $&');
	const cabled = edited(spare, {kind: 'add-cable', between: ['pve1.eno2', 'lan']});
	t.is(totalOf(cabled), 'Total: 27,820 EUR.');
});

test('designs whose hardware differs never cost the same by an old price', t => {
	const byHand = WITH_QUOTE.replace('128GiB', '256GiB');
	for (const [first, second] of [
		[SHORT, edited(SHORT, setMemory('192GiB')).text],
		[WITH_QUOTE, edited(WITH_QUOTE, setMemory('192GiB')).text],
		[WITH_QUOTE, byHand],
	] as const) {
		t.is(describeCost(comparePair([check(first), check(second)]), 1), null);
	}
});
