/** No step claims what nobody has measured, and a latency that nothing can lower ends in an answer. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {hidesFailure} from '../../../../src/app/advise/effects/answer-changes.ts';
import {proposalsFor} from '../../../../src/app/design/changed-design.ts';
import {openDesign} from '../../../../src/app/design/design.ts';
import {advise, check, prove, whatIf} from '../../../../src/app/index.ts';
import {describeLatencyWayOut} from '../../../../src/report/summary/latency-way-out.ts';
import {withoutAdvice} from '../../../_support/without-advice.ts';
import {pingedTunnel, SLOW_PING} from '../_support/unmeasured.ts';

const offeredFor = (text: string): readonly string[] =>
	proposalsFor(text, openDesign(text).network).map(({id}) => id);

const TWO_HOSTERS = pingedTunnel({nodes: 2, hoster: ['hetzner', 'ovh']}, SLOW_PING);

test('the network beneath a slow tunnel is called faster only once it is pinged', t => {
	t.false(offeredFor(TWO_HOSTERS).includes('link-priority'));
	const fast =
		'{between: [node1, node2], over: vmbr0, sent: 1000, min: 0.5ms, mean: 0.6ms, max: 0.9ms}';
	t.true(offeredFor(TWO_HOSTERS.replace('pings: [', `$&${fast}, `)).includes('link-priority'));
});

test('leaving the pinged link for an unmeasured one only hides the failure', t => {
	const swapped = TWO_HOSTERS.replace(/(- \{over: vpn\})(\s+)(- \{over: vmbr0\})/, '$3$2$1');
	const [before, after] = [withoutAdvice(TWO_HOSTERS), withoutAdvice(swapped)];
	t.true(hidesFailure(before, after));
	t.false(hidesFailure(before, before));
});

test('no corosync link joins private subnets across the internet', t => {
	const text = readFileSync('test/fixtures/advice/office-and-depot.yaml', 'utf8');
	const repairsOf = (design: string) =>
		check(design).result.findings.flatMap(({repair = []}) => repair);
	const oneLink = text.replace(', {over: vmbr0}]', ']');
	t.false([...offeredFor(oneLink), ...repairsOf(text)].includes('second-ring-link:eno2'));
	t.true(offeredFor(oneLink.replaceAll('192.168.', '198.18.')).includes('second-ring-link:eno2'));
});

const SPIKES = pingedTunnel(
	{vpn: 'tinc', places: ['together']},
	'sent: 1000, min: 0.9ms, mean: 1.41ms, p99: 4.08ms, max: 4.7ms',
);

test('where no purchase meets 2 ms, prove and advise give the margin, the platform’s limit and the line to accept (long)', async t => {
	const {result} = await prove(SPIKES);
	const {bearsMs = 0, stallsMs} = result.delayMargin ?? {};
	// A round trip crosses the lines of two nodes, each twice.
	const harmWith = async (extraMs: number) => {
		const fault = {
			fault: 'impairment',
			target: 'node1,node2,node3',
			extraDelay: `${extraMs / 4}ms`,
		};
		return (await whatIf(SPIKES, [fault])).outcome.disruptions;
	};
	t.deepEqual(await harmWith(bearsMs), []);
	t.notDeepEqual(await harmWith(stallsMs ?? 0), []);
	const text = describeLatencyWayOut(result, 'engineer');
	t.regex(text ?? '', /bears \d+ ms more .* Proxmox VE allows 5 ms\. To accept it, add/);
	t.is((await advise(SPIKES)).advice.latencyWayOut, text ?? '');
});

test('no margin is searched where a step meets 2 ms (long)', async t => {
	const {result} = await prove(
		pingedTunnel(
			{hoster: 'ovh', places: ['together']},
			'sent: 1000, min: 3ms, mean: 3.2ms, max: 4ms',
		),
	);
	t.like(result.nextSteps[0], {need: 'needed', change: 'link-priority'});
	t.is(result.delayMargin, undefined);
});
