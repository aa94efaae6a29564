/** A sentence names the real cause, the right guests and the conditions of its figure. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {check} from '../../../src/app/index.ts';
import {findShippedScenario} from '../../../src/engines/scenario/suite.ts';
import {formatRateBps} from '../../../src/core/quantity-text.ts';
import {proveWithoutAdvice, withoutAdvice} from '../../_support/without-advice.ts';
import {findLine} from '../../report/_support/whole-table.ts';
import {longestMsIn} from '../../_support/topics.ts';
import {guestsWith} from '../../../src/outcome/fates.ts';
import {quorumStateOf} from '../../../src/outcome/quorum.ts';

const design = (name: string): string =>
	readFileSync(`test/fixtures/statements/${name}.yaml`, 'utf8');

const reasonOf = (text: string, id: string): string =>
	withoutAdvice(text).checks.find(result => result.id === id)?.reason ?? '';

const drawbacksOf = (name: string): string =>
	check(design(name))
		.result.nextSteps.map(({drawback}) => drawback)
		.join(' ');

/** Otherwise a switch that does no more than the loss of its site is only a risk. */
const withSwitchesRequired = (name: string): string =>
	design(name)
		.replace(/purpose: two-sites-ha/, '$&, survive: {shared: restart}')
		.replace(/purpose: two-sites(?!-)/, '$&, survive: {shared: frozen}');

test('a step names the speed at which it buys its switches', t => {
	const {nextSteps} = check(withSwitchesRequired('brewery')).result;
	const step = nextSteps.find(({change}) => change?.startsWith('second-switch:') === true);
	const rateBps = step?.parts?.find(({kind}) => kind === 'switches')?.rateBps ?? 0;
	t.is(rateBps, 1e9);
	t.true(JSON.stringify(step).includes(`second switch of ${formatRateBps(rateBps)}`));
});

test('a switch that takes over a faster trunk names that speed too', t => {
	const texts = check(withSwitchesRequired('two-halls')).result.nextSteps.map(({text}) => text);
	t.regex(texts.join(), /second switch of 10 Gbit\/s .* the same uplinks \(25 Gbit\/s\)/);
});

test('a guest that has its replica is only restricted to it', t => {
	const texts = check(design('hotel')).result.nextSteps.map(({text}) => text);
	t.regex(
		texts.join(),
		/Replicate the disks of “doorlocks” to .* each of “doorlocks” and “pms” to/,
	);
});

test('a new corosync link is counted among those that the steps leave', t => {
	const text = readFileSync('test/fixtures/reality/flawed/a50-vpn-hub.yaml', 'utf8');
	t.regex(check(text).result.nextSteps[0]?.text ?? '', /^Add a second corosync link/);
});

test('a missing `gateway` is named as the cause, with every guest that lacks it', t => {
	t.regex(
		reasonOf(design('attic'), 'users-reach-services'),
		/nobody reaches immich and vault, because no `gateway` is stated/,
	);
});

test('a missing `gateway` is not blamed if stating it would not help', t => {
	const text = design('cellar')
		.replace(/^uplinks:.*\n/m, 'uplinks: {dsl: {from: pi.eth1, to: internet}}\n')
		.replace(
			'192.168.10.5/24}',
			'192.168.10.5/24}, eth1: {address: 203.0.113.2/30, gateway: 203.0.113.1}',
		);
	t.regex(reasonOf(text, 'users-reach-services'), /nextcloud on nuc2, because nuc2 cannot reach/);
});

test('storage behind a slower cable does not fill a faster one', t => {
	const text = design('cellar');
	t.regex(reasonOf(text, 'ring-and-storage'), /slower cables keep that traffic from filling them/);
	const fast = text.replace('syno.eth0, unifi], rate: 1Gbit', 'syno.eth0, unifi], rate: 10Gbit');
	t.regex(reasonOf(fast, 'ring-and-storage'), /can fill the cables nuc1-lan and nuc2-lan, and/);
});

test('the nodes on both sides of a trunk do not add up to fill it', t => {
	const text = design('two-halls');
	t.notRegex(reasonOf(text, 'ring-and-storage'), /can fill/);
	const slow = text.replace('rate: 25Gbit', 'rate: 20Gbit');
	t.regex(reasonOf(slow, 'ring-and-storage'), /can fill cable fibre1/);
});

test('undeclared traffic on a detour takes back the yes to latency', t => {
	const {latency} = withoutAdvice(design('school-ring')).answers;
	t.is(latency?.mark, 'accepted');
	t.regex(latency?.text ?? '', /14\.5.ms if guests fill the link after a failure/);
});

test('a bound on latency names the main link if traffic can take a spare one beyond it', t => {
	const textOf = (text: string): string => withoutAdvice(text).answers.latency?.text ?? '';
	const dedicated = design('four-ceph');
	t.regex(textOf(dedicated), /idle or under load \(estimated\)/);
	t.regex(
		textOf(dedicated.replace('{over: eno2}', '{over: vmbr0}').replaceAll('25Gbit', '1Gbit')),
		/on the main link/,
	);
});

test('a hung switch is not milder than a lost one', t => {
	const {consequences, silentFailures} = withoutAdvice(design('two-halls'));
	const switches = consequences.filter(({id}) => id.startsWith('switch:'));
	t.deepEqual(
		switches.map(row => [
			quorumStateOf(row),
			silentFailures.filter(({id}) => id === row.id).flatMap(hang => guestsWith(hang, 'restarted'))
				.length,
		]),
		[
			['lost', 0],
			['lost', 0],
		],
	);
});

test('a Ceph pause is the longest that the timers allow, whatever the seed', async t => {
	for (const seed of [1, 2]) {
		const {result} = await proveWithoutAdvice(design('four-ceph'), {
			seed,
			scenario: [findShippedScenario('node-crash')],
		});
		const nodes = result.consequences.filter(({part}) => part === 'node');
		t.deepEqual(
			nodes.map(row => longestMsIn(row, 'storage')),
			nodes.map(() => 41_500),
		);
	}
});

test('the daemons of a QDevice pause no storage', t => {
	const line = findLine(withoutAdvice(design('bakery')), 'daemon:srv1/corosync-qdevice');
	t.regex(line?.cells.at(-1) ?? '', /^keep running(?!, but may pause)/);
});

test('a round trip that needs a failure says so', t => {
	t.regex(
		withoutAdvice(design('agency')).answers.latency?.text ?? '',
		/3\.58.ms if a migration fills the link after a failure, less without one/,
	);
});

test('guests that stay down are not called unreachable', t => {
	t.regex(drawbacksOf('hosting'), /10 guests are still down and 2 unreachable/);
});

test('a drawback names the new cost, and not a guest that was down already', t => {
	t.regex(
		drawbacksOf('agency'),
		/n1 (?:or power feed ups1 )?has a worse impact: web1 and web4 lose up to 16.min of data/,
	);
});

test('a bond on one switch is not said to recover when that switch hangs', t => {
	const reason = reasonOf(design('clinic'), 'switching-vs-watchdog');
	t.regex(reason, /no other switch, so nodes are then reset at any LACP rate/);
	t.notRegex(reason, /before the network recovers/);
});
