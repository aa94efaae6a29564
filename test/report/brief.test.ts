import test from 'ava';
import {check} from '../../src/app/check/check.ts';
import {markdown} from '../../src/report/formats/markdown.ts';
import {costsSection} from '../../src/report/sections/failures.ts';
import {answerList, evidenceText} from '../../src/report/sheet/answers.ts';
import {briefOf} from '../../src/report/sheet/brief.ts';
import {priceSection, describeClusterPurchase} from '../../src/report/sheet/purchase.ts';
import {whatIfTable} from '../../src/report/sheet/what-if.ts';
import {answersOf} from '../../src/report/summary/answers.ts';
import {shippedText} from '../_support/networks.ts';

const SAN = shippedText('gallery/company-san');

test('the headline names the answers that fail, and the table every part that takes all guests', t => {
	const unaccepted = SAN.replace(/^requirements:[^]*/m, 'requirements: {purpose: company-ha}');
	const run = check(unaccepted.replace('power: ups$n', 'power: ups1'));
	t.regex(briefOf(run).meaning, /misses its goal for .*guests\.$/);
	const rows = whatIfTable(run.result).rows.filter(({cells}) =>
		/all 45 (stop|are)/.test(cells.join()),
	);
	for (const part of [/firewall/, /uplink/, /storage array/, /ups1/]) {
		t.regex(rows.map(({cells: [name]}) => name).join(), part);
	}
});

test('price and downtime say what they leave out', t => {
	const unpriced = SAN.replaceAll(/(, )?(price: \d+ EUR|monthlyPriceEur: \d+)/g, '');
	const priced = `${unpriced}\nsharedRisks: {rack: {devices: [fw1], price: 900 EUR}}`;
	const run = check(priced);
	t.regex(
		JSON.stringify(priceSection(run)),
		/At least 900 EUR.*no price yet for 3 cluster nodes, .*26 cables/,
	);
	t.regex(
		JSON.stringify(costsSection(check(SAN).result, [])),
		/ to .* or more\..*Not counted.*storage array/,
	);
});

test('the sheet has the answers and marks of the terminal, and no key or command', t => {
	for (const name of ['gallery/company-san', 'gallery/two-sites-10ms', 'openvpn-two-node']) {
		const {result} = check(shippedText(name));
		const {items} = answerList(result);
		t.like(
			items,
			answersOf(result).map(({tone, question, text}) => ({
				tone,
				label: question,
				text,
			})),
		);
		t.notRegex(JSON.stringify(items), /`/);
		t.regex(JSON.stringify(items), /latency.*split brain/i);
	}
});

test('the sheet says what its answers rest on', t => {
	const {result} = check(SAN);
	const ranAs = (...kinds: readonly ('simulated' | 'measured')[]): string =>
		evidenceText({
			...result,
			consequences: result.consequences.map((row, index) => ({
				...row,
				evidence: kinds[index] ?? 'static',
			})),
		});
	const {length} = result.consequences;
	t.regex(ranAs(), /are forecast.*Nothing was measured/);
	t.regex(ranAs('simulated'), new RegExp(`Of ${length} failures, 1 is simulated.*only forecast`));
	const alike = result.consequences.map((row, index) =>
		index < 3
			? {...row, evidence: 'simulated' as const, ...(index > 0 && {sameAs: 'another'})}
			: row,
	);
	t.regex(evidenceText({...result, consequences: alike}), /1 is simulated, and 2 are identical/);
	t.regex(
		ranAs('measured', 'simulated'),
		/partly run in the lab and partly simulated.*Nothing was measured/,
	);
});

test('Markdown has the order of the sheet, and leaves the downtime and the guesses to the engineer', async t => {
	const [sheet = '', rest = ''] = (await markdown.render(check(SAN))).split('## For the engineer');
	t.regex(
		sheet,
		/latency.*quorum.*guests.*Do not buy yet.*Not judged.*## What it costs.*## What each failure does.*## Hardware/s,
	);
	for (const words of [/Downtime per year/, /A takeover/]) {
		t.notRegex(sheet, words);
		t.regex(rest, words);
	}
});

test('the sheet names the platform and the guests, and keeps an accepted risk with its effect and reason', t => {
	const input = check(SAN);
	t.regex(
		describeClusterPurchase(input.network),
		/^A Proxmox VE 9 cluster of 3 nodes for 45 virtual machines.* iSCSI/,
	);
	const rows = whatIfTable(input.result).rows.map(({cells}) => cells.join(' | '));
	t.true(
		rows.includes(
			'firewall fw1 | holds | all 45 are unreachable | Accepted: “A spare is on the shelf.”',
		),
		rows.join('\n'),
	);
	t.regex(rows.join('\n'), /^any node \| holds \| 15 restart/m);
});

test('a design that fails is headed by the answer that says why', t => {
	t.regex(briefOf(check(shippedText('gallery/two-sites-10ms'))).meaning, /its goal for latency/);
});

test('no line has a tick where the storage’s pause is not known', t => {
	const tonesOf = (text: string) => [
		...new Set(whatIfTable(check(text).result).rows.map(({tone}) => tone)),
	];
	const byHost = shippedText('gallery/stretched-ceph');
	t.deepEqual(tonesOf(byHost), ['pass']);
	const byOsd = byHost.replace('tiebreaker_mon:', 'failure_domain: osd, $&');
	t.deepEqual(tonesOf(byOsd), ['fail', 'unknown']);
});

test('data at risk heads the answer on guests before an outage does', t => {
	const {answers} = check(shippedText('campus-san')).result;
	t.regex(answers.guests?.text ?? '', /^Guests are at risk: nodes can overwrite.* all 6 stop/);
});
