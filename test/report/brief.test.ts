import test from 'ava';
import {check} from '../../src/app/check/check.ts';
import {effectText} from '../../src/judge/impact/words/long.ts';
import {markdown} from '../../src/report/formats/markdown.ts';
import type {ReportInput} from '../../src/report/report.types.ts';
import {costsSection} from '../../src/report/sections/failures.ts';
import {answerList, evidenceText} from '../../src/report/sheet/answers.ts';
import {briefOf} from '../../src/report/sheet/brief.ts';
import {priceSection, describeClusterPurchase} from '../../src/report/sheet/purchase.ts';
import {listTableGaps, whatIfTable} from '../../src/report/sheet/what-if.ts';
import {answersOf} from '../../src/report/summary/answers.ts';
import {shippedText} from '../_support/networks.ts';

const SAN = shippedText('gallery/company-san');

/** As a proof that bears the forecast out. */
function ready(input: ReportInput): ReportInput {
	const findings = input.result.findings.filter(({state}) => state !== 'blocks');
	return {...input, result: {...input.result, verdict: 'ready-with-risks', findings}};
}

test('only kinds of parts whose every loss is survived are named, and a forecast promises none', t => {
	const {meaning} = briefOf(ready(check(SAN)));
	t.regex(meaning, /^The cluster survives the loss of any one node, controller, switch/);
	t.regex(
		meaning,
		/Some other failures cause an outage\. A part that fails with its link up can do more harm\.$/,
	);
	t.notRegex(meaning, /firewall|uplink/);
	t.notRegex(briefOf(check(SAN)).meaning, /survives/);
});

test('the headline names every part that takes all guests, and not only the first', t => {
	const unaccepted = SAN.replace(/^requirements:[^]*/m, 'requirements: {purpose: company-ha}');
	const {meaning} = briefOf(check(unaccepted.replace('power: ups$n', 'power: ups1')));
	for (const part of [/firewall/, /uplink/, /storage array/, /ups1/]) {
		t.regex(meaning, part);
	}
	t.notRegex(meaning, /ups2|node|switch/);
});

test('price and downtime say what they leave out', t => {
	const unpriced = SAN.replaceAll(/(, )?(price: \d+ EUR|monthlyPriceEur: \d+)/g, '');
	const priced = `${unpriced}\nsharedRisks: {rack: {devices: [fw1], price: 900 EUR}}`;
	const run = check(priced);
	t.regex(
		JSON.stringify(priceSection(run)),
		/at least 900 EUR.*leaves out \d+ parts without a price/,
	);
	t.regex(JSON.stringify(costsSection(run.result)), / to .* or more\..*Not counted.*storage array/);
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
		t.regex(JSON.stringify(items), /latency-bars.*split brain/i);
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
		/latency.*quorum.*guests.*## What each failure does.*No further purchase is needed.*## What it costs/s,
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
	t.deepEqual(listTableGaps(input.result), []);
});

test('a design that fails is headed by the reason', t => {
	t.regex(
		briefOf(check(shippedText('gallery/two-sites-10ms'))).meaning,
		/^Round trips .* too slow/,
	);
});

test('a lasting loss is reported before guests that restart by themselves', t => {
	const node = check(SAN).result.consequences.find(({part}) => part === 'node');
	const beside = (aspect: 'addresses' | 'storage', text: string): string => {
		const lost = {aspect, consequence: 'down', text, lastsMs: null} as const;
		const others = node?.cells.filter(cell => cell.aspect !== aspect) ?? [];
		return effectText(node === undefined ? [] : [{...node, cells: [...others, lost]}], 45);
	};
	t.regex(
		beside('addresses', 'fw1 and fw2 both answer for 10.0.0.1'),
		/^A shared address fails: fw1 and fw2 both answer for 10\.0\.0\.1\. 15 of 45 guests will restart/,
	);
	t.regex(beside('storage', ''), /^The shared storage stops\. 15 of 45 guests will restart/);
});

test('an address that makes a failure block is named, also beside guests that stay down', t => {
	const firewall = check(SAN).result.consequences.find(({id}) => id.endsWith(':fw1'));
	const text = 'two servers answer for 10.0.0.1 for 5 min';
	const twice = {aspect: 'addresses', consequence: 'interrupted', text, lastsMs: 300_000} as const;
	const effectIf = (status: 'violated' | 'accepted'): string =>
		effectText(
			firewall ? [{...firewall, status, cause: 'address', cells: [...firewall.cells, twice]}] : [],
			45,
		);
	t.regex(effectIf('violated'), /two servers answer.* Users cannot reach/);
	t.regex(effectIf('accepted'), /^Users cannot reach/);
});

test('the sheet says so where the storage’s pause is not known', t => {
	t.regex(
		listTableGaps(check(shippedText('gallery/stretched-ceph')).result).join(),
		/how long the storage pauses/,
	);
});

test('data at risk heads the sheet before an outage does', t => {
	const input = check(shippedText('campus-san'));
	t.is(briefOf(input).meaning, 'As planned, the cluster does not meet its goal.');
	t.regex(input.result.answers.guests?.text ?? '', /^Not assured: nodes can overwrite each other/);
});

test('the headline promises no more for a cable than its line in the table', t => {
	const findMeaning = (design: string): string => briefOf(ready(check(design))).meaning;
	const withLacp = shippedText('gallery/company');
	const withoutLacp = withLacp.replaceAll('802.3ad, lacpRate: fast', 'active-backup');
	t.regex(findMeaning(withoutLacp), /any one .*cable.* fails with its link up can do more harm\.$/);
	t.notRegex(findMeaning(withLacp), /link up/);
});
