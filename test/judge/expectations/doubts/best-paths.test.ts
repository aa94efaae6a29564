/** A run takes one of the paths that chance chooses on real servers, so a pass that needs that path has no answer. */
import test from 'ava';
import {pipelineOf} from '../../../../src/judge/scoring/pipeline.ts';
import {behindNat, mesh, type Place} from '../../../_support/behind-nat.ts';
import {chaosTest} from '../../../_support/chaos.ts';
import {proveWithoutAdvice} from '../../../_support/without-advice.ts';
import {bondedText} from '../../../engines/simulator/_support/bonded.ts';

const statusOf = async (design: string, steps: readonly object[], expect: object) =>
	(await chaosTest(design, {steps, expect})).claims[0]?.status;

test('a bond over independent switches passes only what holds with each of its NICs', async t => {
	const [lacp, activeBackup] = [
		bondedText({switches: 2}),
		bondedText({switches: 2, mode: 'active-backup'}),
	];
	const after = (design: string, fault: string, target: string) =>
		statusOf(design, [{fault, target}], {quorate: 'members'});
	t.is(await after(lacp, 'cable-cut', 'cable:trunk'), 'unknown');
	t.is(await after(activeBackup, 'cable-cut', 'cable:trunk'), 'pass');
	t.is(await after(lacp, 'cable-cut', 'cable:b1'), 'unknown');
	const pulled = [{fault: 'cable-cut', target: 'cable:b1', mode: 'no-carrier'}];
	t.is(await statusOf(lacp, pulled, {quorate: 'members'}), 'pass');
	t.is(await after(lacp, 'switch-down', 'switch:sw2'), 'pass');
	t.is(await statusOf(lacp.replace(/ +trunk: .*\n/, ''), pulled, {quorate: 'members'}), 'unknown');
});

const overTailscale = (place: Place, keys = ''): string =>
	behindNat(mesh('tailscale') + keys, place, 'vpn').replaceAll(
		'to: internet}',
		'to: internet, oneWayDelay: 2ms}',
	) + "requirements: {purpose: home, profile: none, lines: ['rtt: p99 < 40ms']}\n";

test('round trips through NAT at both ends keep no limit until the design states the path', async t => {
	const judged = async (design: string) => {
		const {result} = await proveWithoutAdvice(design, {seed: 1});
		const tested = await statusOf(design, [], {roundTripMax: '40ms'});
		const isAsked = pipelineOf(result).blockers.some(({id}) => id === 'finding:gap:relay');
		return [result.answers.latency?.mark, isAsked, tested];
	};
	t.deepEqual(await judged(overTailscale('second home')), ['unknown', true, 'unknown']);
	const stated = overTailscale('second home', ', relayDelay: 0ms');
	t.deepEqual(await judged(stated), ['accepted', false, 'pass']);
	t.deepEqual(await judged(overTailscale('rented')), ['accepted', false, 'pass']);
});
