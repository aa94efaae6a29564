/**
 * The fixtures of English iputils 20221126, BusyBox 1.35, fping 5.1 and mtr 0.95 were recorded in a network namespace. The others
 * are written after the programs' sources and published outputs. test/operations/pings has other languages and the figures.
 */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {type AddedPing, addPing, type PingOptions} from '../../src/app/ping/ping.ts';
import {check} from '../../src/app/index.ts';
import {RingproofError} from '../../src/core/errors.ts';
import {specOf} from '../../src/model/design/load-design.ts';
import {PINGS_MAX, REPLIES_FOR_P99} from '../../src/model/design/schema/pings.ts';
import {FILE_LIMITS} from '../../src/core/files/limits.ts';
import {TEXT_LIMITS} from '../../src/core/input.ts';
import {shippedText} from '../_support/networks.ts';
import {siteToSite} from '../_support/site-to-site.ts';
import {withoutAdvice} from '../_support/without-advice.ts';

const DESIGN = `schemaVersion: 1
name: pinged
title: Three servers on two networks
servers:
  # A comment that stays.
  pve1..3: {interfaces: {eth0: {address: 10.1.0.$n/24}, eth1: {address: 10.2.0.$n/24}}}
switches: {sw1: {}, sw2: {}}
cables:
  a1..3: {ends: [pve$n.eth0, sw1]}
  b1..3: {ends: [pve$n.eth1, sw2]}
stack: {preset: corosync-3, corosync: {links: [{over: eth0}]}}
`;

const PAIR = {between: ['pve1', 'pve2']};

const output = (name: string): string => readFileSync(`test/fixtures/pings/${name}.txt`, 'utf8');

const figures = ({sent, received, minMs, meanMs, maxMs}: AddedPing) => [
	sent,
	received,
	minMs,
	meanMs,
	maxMs,
];

const read = (text: string): readonly number[] =>
	addPing(DESIGN, text, PAIR).pings.flatMap(figures);

const placesOf = (text: string, options: PingOptions = {}, design = DESIGN): readonly string[] =>
	addPing(design, text, options).pings.map(({between, over}) =>
		[...between, over ?? '-'].join(' '),
	);

function refusal(text: string, options: PingOptions = PAIR): readonly string[] {
	try {
		addPing(DESIGN, text, options);
		return [];
	} catch (error) {
		if (error instanceof RingproofError) return error.problems.map(({code}) => code);
		throw error;
	}
}

const replies = (timesMs: readonly number[], to = '10.1.0.2'): string =>
	[
		`PING ${to} (${to}) 56(84) bytes of data.`,
		...timesMs.map(
			(ms, index) => `64 bytes from ${to}: icmp_seq=${index + 1} ttl=64 time=${ms} ms`,
		),
		'',
	].join('\n');

const sentBy = (host: string, text: string): string => `root@${host}:~# ping\n${text}`;

/** Requests, replies, minimum, mean and maximum. */
const EXPECTED = {
	iputils: [3, 3, 0.022, 0.026, 0.028],
	'iputils-quiet': [400, 400, 0.011, 0.031, 0.112],
	'iputils-v6': [3, 3, 0.026, 0.042, 0.057],
	'iputils-german': [2, 2, 0.62, 0.845, 1.071],
	'iputils-french': [3, 2, 0.62, 0.797, 1.071],
	busybox: [3, 3, 0.08, 0.157, 0.243],
	macos: [4, 3, 0.8, 1.001, 1.201],
	// Each of Windows's times may be up to 1 ms longer, and a router's "unreachable" is no reply.
	windows: [4, 2, 0, (4 + 1) / 2, 4],
	'windows-german': [4, 3, 1, (2 + 3 + 10) / 3, 10],
	'windows-french': [4, 2, 0, (1 + 2) / 2, 2],
	fping: [3, 3, 0.028, 0.042, 0.057],
	'fping-each-loud': [3, 3, 0.022, 0.027, 0.034],
	'fping-split': [12, 12, 0.031, 0.053, 0.074],
	mtr: [3, 3, 0.1, 1.3, 3.9],
	'mtr-order': [3, 3, 0.1, 0.1, 0.2],
	omping: [2, 2, 0.62, 0.845, 1.07],
};

const DAMAGE: Readonly<Record<string, (text: string) => string>> = {
	'as printed': text => text,
	'with the line ends of Windows': text => text.replaceAll('\n', '\r\n'),
	'quoted in a mail': text => `Here it is:\n${text.replaceAll(/^/gm, '> ')}\nRegards`,
	'as UTF-16 that was read as UTF-8': text =>
		Buffer.from(text.replaceAll('\n', '\r\n'), 'utf16le').toString(),
	'in a code page that was read as UTF-8': text => text.replaceAll(/[^\n -~]/g, '\uFFFD'),
	'in UTF-8 that was read as Latin-1': text => Buffer.from(text).toString('latin1'),
};

for (const [name, expected] of Object.entries(EXPECTED)) {
	test(`the output of ${name} is read, however it was copied`, t => {
		for (const [how, damage] of Object.entries(DAMAGE)) {
			t.deepEqual(read(damage(output(name))), expected, how);
		}
	});
}

test('without its summary, a ping is counted from its replies and their gaps', t => {
	const cut = (name: string, at: string): string => output(name).split(at)[0] ?? '';
	t.deepEqual(read(cut('iputils-french', '---')), [3, 2, 0.62, 0.845, 1.07]);
	t.deepEqual(read(cut('macos', '---')), EXPECTED.macos);
	t.deepEqual(read(cut('windows', 'Ping statistics')), EXPECTED.windows);
	t.deepEqual(read(cut('windows-french', 'Statistiques')), EXPECTED['windows-french']);
	t.deepEqual(
		read(`${replies([1, 3])}64 bytes from 10.1.0.2: icmp_seq=3 ttl=64 time=1`),
		[2, 2, 1, 2, 3],
	);
});

test('a summary alone is enough, and that of Windows may hide two fractions of a millisecond', t => {
	const {design, notes} = addPing(
		DESIGN,
		'rtt min/avg/max/mdev = 0.620/0.810/1.070/0.150 ms',
		PAIR,
	);
	t.like(specOf(design.text).pings, [{sent: undefined, received: undefined, mean: '0.81ms'}]);
	t.is(notes.length, 1, 'a note says that the loss is unknown');
	const summary = (min: number, max: number, mean: number): string =>
		`Packets: Sent = 4, Received = 4, Lost = 0 (0% loss),\nMinimum = ${min}ms, Maximum = ${max}ms, Average = ${mean}ms`;
	t.deepEqual(read(summary(0, 0, 0)), [4, 4, 0, 1, 1]);
	t.deepEqual(read(summary(0, 1, 0)), [4, 4, 0, 2, 2]);
	t.deepEqual(read(summary(1, 9, 3)), [4, 4, 1, 5, 10]);
});

test('only the last row of mtr is the target', t => {
	const hops = `${output('mtr').replace('10.1.0.2', '10.1.0.254')}  2.|-- `;
	t.deepEqual(read(`${hops}10.1.0.2  33.3%  3  9.0  8.0  7.0  9.0  1.0`), [3, 2, 7, 8, 9]);
	t.deepEqual(refusal(`${hops}???  100.0  3  0.0  0.0  0.0  0.0  0.0`), ['no-reply']);
	t.deepEqual(refusal(`${hops}10.1.0.2  0.0%  3`), ['no-ping']);
	t.deepEqual(refusal(`$ mtr -rn 10.1.0.9\n${output('mtr')}`), ['no-reply']);
});

test('a p99 is written only from enough single replies, and otherwise the command for them is given', t => {
	const pingOf = (text: string): AddedPing | undefined => addPing(DESIGN, text, PAIR).pings[0];
	const rising = (length: number): string => replies(Array.from({length}, (_, index) => index + 1));
	t.like(pingOf(rising(REPLIES_FOR_P99)), {p99Ms: 0.99 * REPLIES_FOR_P99, settlingCommands: []});
	t.like(pingOf(rising(REPLIES_FOR_P99 - 1)), {
		p99Ms: null,
		settlingCommands: [{command: 'ping -c 1000 -i 0.2 10.1.0.2'}],
	});
	t.like(addPing(DESIGN, 'rtt min/avg/max/mdev = 1/2/3/1 ms', {...PAIR, over: 'eth1'}).pings, [
		{settlingCommands: [{command: 'ping -c 1000 -i 0.2 10.2.0.2'}]},
	]);
	t.like(pingOf(output('iputils-quiet')), {p99Ms: null, received: 400});
	t.like(
		pingOf(
			`${rising(300)}1000 packets transmitted, 1000 received\nrtt min/avg/max/mdev = 1/150/900/9 ms`,
		),
		{
			p99Ms: null,
			maxMs: 900,
		},
	);
	t.deepEqual(refusal(`${rising(5)}1000 packets transmitted, 1000 received`), ['no-times']);
	t.deepEqual(
		pingOf(output('windows'))?.settlingCommands.map(({system}) => system),
		['unix', 'windows'],
	);
});

test('whole milliseconds just below 2 ms give neither a yes nor a no', t => {
	const rangeAfter = (time: string): readonly unknown[] => {
		const text = `Reply from 10.0.0.2: bytes=32 time${time} TTL=64\n`.repeat(REPLIES_FOR_P99);
		const {latency} = withoutAdvice(
			addPing(shippedText('openvpn-two-node'), text, {
				between: ['serveur1', 'serveur2'],
				over: 'vpn',
			}).design,
		);
		return [latency?.lowMs, latency?.highMs];
	};
	t.deepEqual(['<1ms', '=1ms', '=2ms'].map(rangeAfter), [
		[0, 1],
		[1, 2],
		[2, 3],
	]);
});

test('an entry that the design refuses gets one error', t => {
	t.deepEqual(refusal(output('iputils'), {...PAIR, over: 'eth7'}), ['ping-without-path']);
});

test('runs to one target add up, without those that test the MTU', t => {
	const large =
		'PING 10.1.0.2 (10.1.0.2) 8972(9000) bytes of data.\n3 packets transmitted, 0 received\n';
	t.deepEqual(read(replies([1, 1, 1]) + large + replies([5])), [4, 4, 1, 2, 5]);
});

test('a text without a round trip gets one error', t => {
	t.deepEqual(refusal(''), ['no-ping']);
	t.deepEqual(refusal(DESIGN), ['no-ping']);
	t.deepEqual(refusal('ping: pve9: Name or service not known'), ['no-ping']);
	t.deepEqual(refusal(output('iputils-unreachable')), ['no-reply']);
	t.deepEqual(refusal(output('fping'), {...PAIR, target: '10.1.0.9'}), ['no-reply']);
	t.deepEqual(
		refusal(
			'pve2 :   unicast, xmt/rcv/%loss = 5/0/100%, min/avg/max/std-dev = 0.000/0.000/0.000/0.000',
		),
		['no-reply'],
	);
	t.deepEqual(
		refusal(
			'Reply from 10.1.0.1: Destination host unreachable.\nPackets: Sent = 1, Received = 1, Lost = 0 (0% loss),',
		),
		['no-reply'],
	);
	t.deepEqual(refusal('5 packets transmitted, 5 received, 0% packet loss'), ['no-times']);
	t.deepEqual(refusal('pve2 : xmt/rcv/%loss = 5/5/0%, min/avg/max = 11.0/12.0/1'), [
		'damaged-ping',
	]);
});

test('the pair and the path follow from the addresses and the prompt', t => {
	t.deepEqual(placesOf(output('iputils-from')), ['pve1 pve2 -']);
	t.deepEqual(placesOf(sentBy('pve3', replies([1], '10.2.0.2'))), ['pve3 pve2 eth1']);
	t.deepEqual(placesOf(sentBy('pve1', output('fping'))), ['pve1 pve2 -', 'pve1 pve3 -']);
	t.deepEqual(placesOf(output('omping') + output('omping').replaceAll('10.1.0.2', 'pve3')), [
		'pve1 pve2 -',
		'pve1 pve3 -',
	]);
	t.deepEqual(placesOf(replies([1], '10.2.0.1'), PAIR), ['pve1 pve2 eth1']);
	t.deepEqual(placesOf(replies([1], '192.0.2.1'), {...PAIR, over: 'eth1'}), ['pve1 pve2 eth1']);
});

test('a ping to a tunnel’s address went through it, and one to the public address beneath it', t => {
	const design = shippedText('openvpn-two-node');
	t.deepEqual(placesOf(replies([1]), {}, design), ['serveur1 serveur2 vpn']);
	t.deepEqual(placesOf(replies([1], '203.0.113.20'), {}, design), ['serveur1 serveur2 -']);
});

test('a tunnel that is named against the address gets a warning', t => {
	const notesOf = (to: string): number =>
		addPing(shippedText('openvpn-two-node'), replies([1], to), {over: 'vpn'}).notes.length;
	t.deepEqual(['10.1.0.2', '203.0.113.20'].map(notesOf), [0, 1]);
});

test('a site’s ping is replaced too, whether or not it names the default path', t => {
	const between = ['dc', 'dc'];
	const {design} = addPing(shippedText('openvpn-two-node'), replies([1], '192.0.2.1'), {between});
	t.like(addPing(design, replies([3], '192.0.2.1'), {between, over: 'eth0'}).pings, [
		{replaced: [{mean: '1ms'}]},
	]);
});

test('a pair that the text leaves open is asked for', t => {
	t.deepEqual(refusal(output('iputils'), {}), ['unknown-sender']);
	t.deepEqual(refusal(sentBy('laptop', output('iputils')), {}), ['unknown-sender']);
	t.deepEqual(refusal(replies([1], '192.0.2.1'), {}), ['unknown-pair']);
	t.deepEqual(refusal(replies([1], '192.0.2.1') + replies([2], '192.0.2.2')), ['several-targets']);
	t.deepEqual(refusal(output('iputils'), {between: ['pve1', 'pve9']}), ['unknown-name']);
	t.deepEqual(refusal(output('iputils'), {between: ['pve1', 'pve1']}), ['not-a-pair']);
});

const doubtsAfter = (text: string, options: PingOptions = PAIR, design = DESIGN) =>
	specOf(addPing(design, text, options).design.text).pings?.map(({doubt}) => doubt !== undefined);

test('a ping that seems to be of another pair keeps that doubt in the design, and replaces no sound one', t => {
	t.deepEqual(
		['10.1.0.2', '192.0.2.1', '10.1.0.3'].flatMap(to => doubtsAfter(replies([1], to))),
		[false, false, true],
	);
	const doubted = replies([1], '10.1.0.3');
	const both = addPing(addPing(DESIGN, replies([5]), PAIR).design, doubted, PAIR).design.text;
	t.deepEqual(doubtsAfter(doubted, PAIR, both), [false, true]);
	t.deepEqual(doubtsAfter(replies([1]), PAIR, both), [false, false]);
});

test('a ping to the sender itself or to the gateway stands for no pair', t => {
	const routed = DESIGN.replace('10.1.0.$n/24', '10.1.0.$n/24, gateway: 10.1.0.254');
	for (const text of [
		replies([1], '127.0.0.1'),
		sentBy('pve2', replies([1])),
		output('iputils-from').replace('10.1.0.1', '10.1.0.2'),
		replies([1], '10.1.0.254'),
		output('mtr').replace('10.1.0.2', '_gateway'),
	]) {
		const error = t.throws(() => addPing(routed, text, PAIR), {instanceOf: RingproofError});
		t.is(error.problems[0]?.code, 'not-a-pair', text);
	}
	const {pings, notes} = addPing(routed, replies([1], '10.1.0.254') + replies([7]), PAIR);
	t.like(pings, [{received: 1, meanMs: 7}]);
	t.is(notes.length, 1);
});

test('a ping that the design contradicts is written, with a note', t => {
	const long = DESIGN.replace('eth0, sw1]', 'eth0, sw1], length: 300km');
	t.deepEqual(
		[1, 9].map(ms => addPing(long, replies([ms]), PAIR).notes.length),
		[1, 0],
	);
});

test('the hop of an mtr is named, and is in doubt unless it is the target of the command', t => {
	const report = (command: string, last: string): string =>
		`${command}\n${output('mtr').replace('10.1.0.2', 'gw.example.net')}  2.|-- ${last} 0.0% 3 0.4 0.4 0.3 0.5 0.1\n`;
	const {design, notes} = addPing(DESIGN, report('', 'core1.example.net'), PAIR);
	t.regex(notes.join(' '), /hop 2, core1\.example\.net/);
	t.regex(specOf(design.text).pings?.[0]?.source ?? '', /core1\.example\.net, its hop 2/);
	for (const [command, last, isInDoubt] of [
		['$ mtr -r -c 3 10.1.0.2', 'core1.example.net', true],
		['mtr -r -c 3 far.example.org | tee out.txt', 'core1.example.net', true],
		['$ mtr -r -c 3 far.example.org', '192.0.2.9', true],
		['$ mtr -r -c 3 10.1.0.2', 'pve2.example.net', false],
		['$ mtr -r 192.0.2.9 -c 3', 'static.9.2.0.192.example.net', false],
		['$ mtr -r -a 10.1.0.1 -i 0.2 10.1.0.2', '10.1.0.2', false],
	] as const) {
		t.deepEqual(doubtsAfter(report(command, last)), [isInDoubt], `${command}: ${last}`);
	}
	const named = {...PAIR, target: 'core1.example.net'};
	t.deepEqual(doubtsAfter(report('$ mtr -r 10.1.0.2', named.target), named), [false]);
});

test('the runs of a log add up, also where they are equal', t => {
	const once = (isLost: boolean): string =>
		isLost
			? `${replies([])}\n1 packets transmitted, 0 received, 100% packet loss, time 0ms\n`
			: `${replies([0.3])}\n1 packets transmitted, 1 received, 0% packet loss, time 0ms\nrtt min/avg/max/mdev = 0.300/0.300/0.300/0.000 ms\n`;
	const log = Array.from({length: 600}, (_, minute) => once(minute % 10 === 9)).join('');
	t.deepEqual(read(log), [600, 540, 0.3, 0.3, 0.3]);
	t.deepEqual(read(output('windows').repeat(100)), [400, 200, ...EXPECTED.windows.slice(2)]);
	const repliesOnly = replies([1, 2, 3]).split('\n').slice(1).join('\n').replace('seq=3', 'seq=4');
	t.deepEqual(read(repliesOnly.repeat(3)), [12, 9, 1, 2, 3]);
});

test('a run that was pasted twice counts once, with a note', t => {
	const long = replies(Array.from({length: REPLIES_FOR_P99 / 2}, (_, index) => 1 + index / 1000));
	for (const [text, sent] of [
		[output('iputils').repeat(2), 3],
		[output('iputils-quiet').repeat(3), 400],
		[long + replies([1]) + long, REPLIES_FOR_P99 / 2 + 1],
	] as const) {
		const {pings, notes} = addPing(DESIGN, text, PAIR);
		t.deepEqual([pings[0]?.sent, notes.length], [sent, 1]);
	}
});

test('a text that is half understood is refused', t => {
	const times = 'round-trip min/avg/max = 1/2/4 ms\n';
	for (const text of [
		`!!!!.\nSuccess rate is 80 percent (4/5), ${times}`,
		`5 packet(s) transmitted\n4 packet(s) received\n20.00% packet loss\n${times}`,
		`${output('iputils')}sent=4 received=3 packet-loss=25% min-rtt=310us\n`,
		`${replies([1, 1])}64 bytes from 10.1.0.2: icmp_seq=3 ttl=64\ntime=900 ms\n`.repeat(2),
		`${replies([1, 1])}\n10 paquetes transmitidos, 2 recibidos, 8`,
		'Respuesta desde 10.1.0.2: bytes=32 tiempo=1ms TTL=64\nTiempo de espera agotado para esta solicitud.\n',
	]) {
		t.deepEqual(refusal(text), ['unread-ping'], text);
	}
	t.deepEqual(refusal(`${replies([1, 1, 1])}2 packets transmitted, 2 received`), ['damaged-ping']);
});

test('a text beyond each limit is refused', t => {
	t.deepEqual(refusal(' '.repeat(FILE_LIMITS.imported + 1)), ['file-too-large']);
	t.deepEqual(refusal('\n'.repeat(TEXT_LIMITS.lines)), ['file-too-large']);
	t.deepEqual(refusal('\n'.repeat(TEXT_LIMITS.lines - 1)), ['no-ping']);
	const targets = Array.from({length: PINGS_MAX + 1}, (_, index) => replies([1], `fd00::${index}`));
	t.deepEqual(refusal(targets.join('')), ['too-many-targets']);
	const entries = `pings:\n${'- {between: [pve1, pve2], mean: 1ms}\n'.repeat(PINGS_MAX + 1)}`;
	t.throws(() => specOf(DESIGN + entries), {message: /out-of-range/});
});

test('a ping replaces the older one of its pair and path, from either end, and no other', t => {
	const first = addPing(DESIGN, replies([1]), PAIR).design;
	const second = addPing(first, replies([2], '10.2.0.2'), PAIR).design;
	const {design, pings} = addPing(second, replies([3], '10.1.0.1'), {
		between: ['pve2', 'pve1'],
		over: 'eth0',
	});
	t.like(pings, [{replaced: [{mean: '1ms'}]}]);
	t.deepEqual(
		specOf(design.text).pings?.map(({mean}) => mean),
		['3ms', '2ms'],
	);
	const lines = design.text.split('\n');
	t.deepEqual(
		DESIGN.split('\n').filter(line => !lines.includes(line)),
		[],
	);
});

test('a ping between two sites is used, or a note has the options that use it', t => {
	const pinged = (address: string, options: PingOptions) => {
		const summary = `--- ${address} ping statistics ---
400 packets transmitted, 400 received, 0% packet loss, time 4000ms
rtt min/avg/max/mdev = 20.0/20.5/21.0/0.2 ms`;
		const {design, notes} = addPing(siteToSite(), summary, options);
		return {isUsed: (check(design).result.answers.latency?.idle?.lowMs ?? 0) >= 20, notes};
	};
	const used = {isUsed: true, notes: []};
	const sites = specOf(siteToSite()).sites ?? {};
	for (const between of [Object.keys(sites), ['node1', 'node3'], ['firewall1', 'firewall2']]) {
		const first = pinged('10.2.0.50', {between});
		t.true(first.isUsed, between.join());
		// Where a path beneath the tunnel exists too, a note asks which one the ping took.
		const tunnel = /--over (\w+)/.exec(first.notes.join())?.[1];
		t.deepEqual(pinged('10.2.0.50', {between, over: tunnel}), used, between.join());
	}
	t.deepEqual(pinged('10.99.0.2', {between: ['firewall1', 'firewall2']}), used);
	const {isUsed, notes} = pinged('10.2.0.50', {between: ['node1', 'firewall2']});
	const [, first = '', other = '', over] =
		/--between (\S+) (\S+) --over (\w+)/.exec(notes.join()) ?? [];
	t.false(isUsed);
	t.deepEqual(pinged('10.2.0.50', {between: [first, other], over}), used);
});
