/** What the acceptance test makes of real bonds under qemu, and of faults that are written into that recording. */
import test from 'ava';
import {RingproofError} from '../../../src/core/errors.ts';
import {importFiles} from '../../../src/operations/import/import.ts';
import {ringproofHere} from '../../_support/cli.ts';
import {DESIGN} from './_support/bonded.ts';
import {checksOf, itemsOf, recording, replay, section, without} from './_support/replay.ts';

test('sound bonds are accepted, although NICs and switches have other names than in the design', async t => {
	const result = await replay();
	t.deepEqual(result.findings, []);
	t.is(result.verdict, 'accepted');
	t.is(itemsOf(result, 'pass').filter(item => item.startsWith('bond-members')).length, 3 * 4);
	t.regex(result.notes.join(), /rack-a is switch1 and rack-b is switch2/);
	const trips = result.checks.filter(({id}) => id === 'round-trip').flatMap(({items}) => items);
	t.deepEqual(
		trips.map(({values}) => values?.['samples']),
		Array.from({length: 2 * 3}, () => 1000),
	);
});

test('real LACP faults: no partner, two LAGs, and the slow rate at the switch', async t => {
	const failed = itemsOf(await replay({of: 'lacp'}), 'fail').filter(item =>
		/^bonds .* bond0/.test(item),
	);
	t.is(failed.length, 3);
	t.is(failed[0], 'bonds node1 bond0: no LACP partner');
	t.regex(failed[1] ?? '', /node2 bond0: not aggregated: eno[12]$/);
	t.regex(failed[2] ?? '', /node3 bond0: the switch uses the slow/);
});

test('import reports the same from /proc/net/bonding', t => {
	const files = Object.entries(recording.lacp).map(([name, [first = '']]) => ({
		name,
		text:
			`# hostname\n${name}\n\n# cat /etc/network/interfaces\nauto eno9\niface eno9 inet static\n` +
			`\taddress 10.9.0.${name.slice(-1)}/24\n${/\n# cat \/proc\/net\/bonding\/bond0[^#]*/.exec(first)?.[0] ?? ''}`,
	}));
	const text = importFiles(files)
		.findings.map(finding => finding.text)
		.join('\n');
	t.regex(text, /node1: `bond0` has no LACP partner/);
	t.regex(text, /node2: LACP has not aggregated eno[12] into `bond0`/);
	t.notRegex(text, /node3: .*LACP/);
});

test('real faults of standby members are found, although every ordinary ping passes', async t => {
	const result = await replay({of: 'standby'});
	t.deepEqual(itemsOf(result, 'fail'), [
		'link-speed node3 eno4: no link',
		'bonds node3 bond1: no link on eno4',
		'bond-members node1 eno4: no answer',
		'bond-members node2 eno4: only small packets arrive',
	]);
});

const onNode2 =
	(change: (output: string, isFirst: boolean) => string) =>
	(output: string, host: string, isFirst: boolean): string =>
		host === 'node2' ? change(output, isFirst) : output;

test('case 8: after a new card has renamed a NIC, the node fails and the cause is named', async t => {
	const file = 'iface enp2s0 inet manual\niface vmbr0 inet static\n\tbridge-ports enp2s0';
	const addresses = `2: enp3s0: <BROADCAST,MULTICAST> mtu 1500 qdisc noop state DOWN
3: vmbr0: <BROADCAST,MULTICAST,UP> mtu 1500 qdisc noqueue state UNKNOWN
    bridge forward_delay 0 stp_state 0
    inet 10.1.0.2/24 scope global vmbr0`;
	const renamed = `${section('uname -n', 'node2')}${section('ip -details address', addresses)}${section('grep /etc/network/interfaces', file)}`;
	const result = await replay({edit: onNode2(() => renamed)});
	t.is(result.verdict, 'not-accepted');
	t.regex(
		result.findings[0]?.text ?? '',
		/vmbr0 on no NIC.*names enp2s0.*unused: enp3s0.*pve-network-interface-pinning/,
	);
});

test('case 8: the node that has lost its network does not stop the test, and does not pass', async t => {
	const result = await replay({
		edit: (output, host) => {
			if (host === 'node2') throw new Error('`node2` cannot be asked over SSH: No route to host.');
			return output.replaceAll(
				/(--- 10\.\d\.0\.2 ping statistics ---\n\d+ packets transmitted,) \d+/g,
				'$1 0',
			);
		},
	});
	t.is(result.verdict, 'not-accepted');
	t.true(itemsOf(result, 'fail').includes('loss node1 → node2 (10.1.0.2): no answer'));
	t.regex(
		result.findings.map(({text}) => text).join('\n'),
		/No route to host.*a new card can rename/,
	);
});

test('case 8: names that a new card would change are pointed out beforehand, unless they are pinned', async t => {
	const byBus = (output: string): string => output.replaceAll('eno1', 'enp2s0');
	t.regex((await replay({edit: byBus})).notes.join(), /rename enp2s0 of node1 to node3/);
	const pinned = (output: string): string =>
		byBus(output).replace(/^# grep -hs \^Name=.*/m, '$&\nName=enp2s0');
	t.notRegex((await replay({edit: pinned})).notes.join(), /rename/);
});

const macOf = (host: string, name: string): string =>
	new RegExp(`"ifname":"${name}".*?"address":"([^"]+)"`).exec(
		recording.sound[host]?.[0] ?? '',
	)?.[1] ?? '';

test('case 9: a swap fails without LLDP, although every ping passes', async t => {
	const [bondMac, other] = [macOf('node1', 'bond0'), macOf('node1', 'bond1')];
	// The right address is known too, but on the interface that the pings do not use.
	const overheard = `{"dst":"10.1.0.1","dev":"vmbr0.20","lladdr":"${bondMac}"},{"dst":"10.1.0.1"`;
	const result = await replay({
		edit: (output, host, isFirst) =>
			isFirst || host === 'node1'
				? without('lldpctl', output)
				: output
						.replace(`"lladdr":"${bondMac}"`, `"lladdr":"${other}"`)
						.replace('{"dst":"10.1.0.1"', overheard),
	});
	t.deepEqual(checksOf(result, 'fail'), ['swapped-cables']);
	t.regex(result.findings[0]?.text ?? '', /all with node1.*swapped/);
});

test('a switch that has another name of the design is not taken for the designed one', async t => {
	const result = await replay({
		edit: output =>
			output.replaceAll('rack-a', 'Switch2.example.org').replaceAll('rack-b', 'switch1'),
	});
	// The other bond still has one NIC on each switch.
	t.is(itemsOf(result, 'fail').filter(item => /^cabling node\d eno[12]/.test(item)).length, 3 * 2);
});

test('two switches with their maker’s default name are told apart', async t => {
	t.is(
		(await replay({edit: output => output.replaceAll(/rack-[ab]/g, 'MikroTik')})).verdict,
		'accepted',
	);
});

const errors =
	(count: number) =>
	(output: string): string =>
		output.replace(/("ifname":"eno1".*?"errors":)0/, `$1${count}`);

test('errors fail if they rise during the test, or are too many for a cable that was only plugged in', async t => {
	const failedWith = async (change: Parameters<typeof onNode2>[0]) =>
		itemsOf(await replay({edit: onNode2(change)}), 'fail');
	t.deepEqual(await failedWith((output, isFirst) => errors(isFirst ? 2 : 3)(output)), [
		'error-counters node2 eno1: 1 error during the test',
	]);
	t.deepEqual(await failedWith(errors(2)), []);
	t.regex((await failedWith(errors(900))).join(), /^error-counters node2 eno1: 900 errors in/);
	const byDriver = (output: string, isFirst: boolean): string =>
		output.replace('# ethtool -S eno2\n', `$&     rx_crc_errors_phy: ${isFirst ? 0 : 7}\n`);
	t.deepEqual(await failedWith(byDriver), ['error-counters node2 eno2: 7 errors during the test']);
});

test('a clock that is 80 ms ahead is blamed, and the others are not', async t => {
	const ahead = (output: string): string =>
		output.replaceAll(
			/(from 10\.\d\.0\.3: .*\nTS:.*)\n\t-?\d+\n\t(-?\d+)\n\t-?\d+/g,
			'$1\n\t80\n\t$2\n\t-80',
		);
	t.deepEqual(itemsOf(await replay({edit: ahead}), 'fail'), [
		'clock-offset node3: 80 ms from another node',
	]);
});

test('the p99 is held to the design’s limit, and ten slow replies in a thousand are within it', async t => {
	const slow =
		(count: number) =>
		(output: string): string =>
			output.replaceAll(
				/(icmp_seq=(\d+) ttl=64 time=)[\d.]+/g,
				(reply, head: string, number: string) =>
					Number(number) > 1000 - count ? `${head}7.5` : reply,
			);
	t.is((await replay({edit: slow(10)})).verdict, 'accepted');
	t.deepEqual(checksOf(await replay({edit: slow(11)}), 'fail'), ['round-trip']);
});

test('less memory than designed fails', async t => {
	const design = DESIGN.replace(
		'    interfaces:',
		'    resources: {cpuCores: 1, memory: 64GB}\n$&',
	);
	t.deepEqual(checksOf(await replay({design}), 'fail'), ['resources']);
});

for (const [tool, checks] of Object.entries({
	ethtool: ['link-speed'],
	lldpctl: ['cabling'],
	perl: ['bond-members'],
	chronyc: ['time-service'],
})) {
	test(`without ${tool} on one node, the test is incomplete and says so`, async t => {
		const result = await replay({edit: onNode2(output => without(tool, output))});
		t.is(result.verdict, 'incomplete');
		t.deepEqual(checksOf(result, 'unmeasured'), checks);
		t.regex(result.findings[0]?.text ?? '', new RegExp(`node2.*\`${tool}\` is missing`));
	});
}

test('a node that is not named, or whose output breaks off, is never accepted (long)', async t => {
	t.is((await replay({hosts: ['node1', 'node2']})).verdict, 'incomplete');
	for (const share of [0.01, 0.3, 0.6]) {
		for (const round of [true, false]) {
			const cut = onNode2((output, isFirst) =>
				isFirst === round ? output.slice(0, share * output.length) : output,
			);
			t.not((await replay({edit: cut})).verdict, 'accepted');
		}
	}
});

test('nothing is sent if a host is no server of the design, or is named twice', async t => {
	const scripts: string[] = [];
	const onScript = (script: string): void => void scripts.push(script);
	const stranger = onNode2(output =>
		output.replace(/^node2$/m, 'other').replaceAll('.0.2/', '.9.2/'),
	);
	await t.throwsAsync(replay({edit: stranger, onScript}), {
		instanceOf: RingproofError,
		message: /`node2` is no server/,
	});
	await t.throwsAsync(replay({hosts: ['node1', 'node1'], onScript}), {message: /the same server/});
	t.false(scripts.some(script => script.includes('ping ')));
});

test('flags that do not go together are refused before any node is asked', async t => {
	for (const flags of [['--measure'], ['a.txt', '--load'], ['a.txt', '-o', 'page.html']]) {
		const {exitCode, stderr} = await ringproofHere([
			'audit',
			'topology/reference-three-node.yaml',
			...flags,
		]);
		t.is(exitCode, 64);
		t.regex(stderr, /--measure/);
	}
});
