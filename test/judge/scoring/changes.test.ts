/** A baseline, advice and `compare` read one list of changes, and so agree on what is worse. */
import test from 'ava';
import {
	listNewBlockers,
	listWorsenedAnswers,
} from '../../../src/app/advise/effects/answer-changes.ts';
import {decideByBaseline} from '../../../src/app/compare/baseline.ts';
import {check} from '../../../src/app/check/check.ts';
import {rankDesigns} from '../../_support/ranked.ts';
import {listOpenFindings} from '../../../src/judge/scoring/findings/read.ts';
import {specOf} from '../../../src/model/design/load-design.ts';
import {conclusionOf} from '../../../src/report/comparison/conclusion.ts';
import {alertsOf} from '../../../src/report/formats/_alerts.ts';
import {junit} from '../../../src/report/formats/junit.ts';
import {edited, forecast, TARGET_BRANCH} from '../../_support/pull-requests.ts';
import {realisticDesign} from '../../_support/realistic/design.ts';
import {judgedWithout, removalsOf} from './_support/one-part-less.ts';

const NEAR = `schemaVersion: 1
name: three
servers:
  pve1..3:
    price: 5000 EUR
    interfaces: {eth0: {address: 10.1.0.$n/24}, eth1: {address: 10.2.0.$n/24}}
switches: {sw1..2: {price: 400 EUR}}
cables:
  pve1..3-a: {ends: [pve$n.eth0, sw1], price: 10 EUR}
  pve1..3-b: {ends: [pve$n.eth1, sw2], price: 10 EUR}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}, {over: eth1}]}
requirements: {purpose: company}
`;

const SLOW = NEAR.replace('sw1], price', 'sw1], oneWayDelay: 0.8ms, price').replace('5000', '4900');

const pinged = (more: string) =>
	`${NEAR}pings: [{between: [pve1, pve2], sent: 1000, min: 0.2ms, mean: 0.3ms, max: 0.5ms, ${more}}]\n`;

function against(before: string, after: string) {
	const run = check(after);
	return {
		...run,
		result: {...run.result, pipeline: decideByBaseline(run, {baseline: check(before).result})},
	};
}

test('an answer that becomes no fails a comparison, in every format', async t => {
	const run = against(NEAR, SLOW);
	t.like(run.result.pipeline, {exitCode: 1, blockers: [{id: 'answer:latency'}]});
	t.regex(await junit.render(run), /name="answer:latency"[^>]*>\s*<failure/);
	t.is(alertsOf(run).filter(({level}) => level === 'error').length, 1);
	t.deepEqual(listWorsenedAnswers(check(NEAR).result, run.result), ['latency']);
	t.is(against(SLOW, NEAR).result.pipeline.exitCode, 0);
	t.is(against(SLOW, SLOW).result.pipeline.exitCode, 0);
});

test('an answer that becomes unknown stops a comparison too', t => {
	const overUsb = NEAR.replace('sw1], price', 'sw1], medium: usb, price');
	t.like(check(overUsb).result.answers.latency, {state: 'unknown'});
	t.is(against(NEAR, overUsb).result.pipeline.exitCode, 2);
});

test('a new finding that belongs to no check fails a comparison, once', t => {
	const run = against(NEAR, pinged('received: 900, doubt: Perhaps another pair.'));
	t.like(run.result.pipeline, {exitCode: 2, blockers: [{id: 'finding:ping-set-aside'}]});
	t.deepEqual(
		alertsOf(run).flatMap(({level, id}) => (level === 'error' ? id : [])),
		['ping-set-aside'],
	);
});

test('a new part that blocks is new harm, unless its cause has blocked before', t => {
	const flawed = edited(TARGET_BRANCH, ["'switch:front': We have a spare.", '']);
	const newCausesWith = (devices: string) =>
		listNewBlockers(
			forecast(flawed).result,
			forecast(`${flawed}sharedRisks: {rack: {devices: [${devices}]}}`).result,
		).map(({cause}) => cause);
	t.deepEqual(newCausesWith('n1, n2'), ['votes']);
	t.deepEqual(newCausesWith('front'), []);
});

test('with a part less, a baseline passes only if verdict, findings and answers are no worse', t => {
	const outcomes = [1, 2, 3].flatMap(seed => {
		const text = realisticDesign(seed, {nodes: 3, guests: 3});
		const {result: baseline} = check(text);
		const known = new Set(
			listOpenFindings(baseline).flatMap(({id, checks, failures}) => [id, ...checks, ...failures]),
		);
		return removalsOf(specOf(text)).flatMap(removal => {
			const less = judgedWithout(specOf(text), removal);
			if (less === null) return [];
			const isWorse =
				(less.verdict === 'not-ready' && baseline.verdict !== 'not-ready') ||
				listOpenFindings(less).some(({id, failures}) => !known.has(failures[0] ?? id)) ||
				(['latency', 'quorum', 'guests'] as const).some(
					question =>
						less.answers[question]?.state === 'no' && baseline.answers[question]?.state !== 'no',
				);
			const {exitCode} = decideByBaseline({result: {...baseline, ...less}}, {baseline});
			t.true(!isWorse || exitCode !== 0, `design ${seed} without ${removal.name}`);
			t.true(listNewBlockers(baseline, less).length === 0 || exitCode !== 0);
			return isWorse;
		});
	});
	t.true(outcomes.includes(true));
});

const conclusion = (first: string, second: string) => {
	const pair = [check(first, {file: 'one.yaml'}), check(second, {file: 'two.yaml'})] as const;
	return conclusionOf(rankDesigns(pair));
};

test('of two equally safe designs, the one below 2 ms wins, and a winner that misses it says so', t => {
	t.deepEqual([conclusion(NEAR, SLOW).better, conclusion(SLOW, NEAR).better], [0, 1]);
	const oneLink = NEAR.replace(', {over: eth1}', '');
	t.regex(conclusion(oneLink, SLOW).reasons, /2 ms/, 'each has a risk of its own');
	const {better, reasons} = conclusion(NEAR.replaceAll('pve1..3', 'pve1..2'), SLOW);
	t.is(better, 1);
	t.regex(reasons, /But .*2 ms/);
});
