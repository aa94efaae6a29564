/** A miss of 2 ms has a step that says what would meet them, and an estimate that typically misses is no better than its ping. */
import test from 'ava';
import {openDesign} from '../../../../src/app/design/design.ts';
import {check, prove} from '../../../../src/app/index.ts';
import {shownSteps} from '../../../../src/report/summary/steps.ts';
import {terminalSummary} from '../../../../src/report/terminal.ts';
import {applyEdit} from '../../../../src/studio/edit/apply-edit.ts';
import {tells} from '../../../_support/tells.ts';

const PING = 'pings: [{between: [n1, n3], sent: 1000, min: 2.9ms, mean: 3ms, max: 3.3ms}]';

const rented = (place: string, {purpose = 'home', more = ''} = {}) => `
name: rented
sites: {near: {place: "Falkenstein, Saxony"}, far: {place: ${place}}}
providers: {private: {preset: hetzner-vswitch}}
servers:
  n1..2: {site: near, interfaces: {eth0: {address: 10.1.0.$n/24, mtu: 1400}}}
  n3: {site: far, interfaces: {eth0: {address: 10.1.0.3/24, mtu: 1400}}}
uplinks: {n1..3-up: {from: n$n.eth0, to: private, rate: 1Gbit}}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
requirements: {purpose: ${purpose}}
${more}`;

const owned = (line: string, {place = 'Nuremberg', preset = 'proxmox-ve-9'} = {}) => `
name: owned
sites: {near: {place: "Falkenstein, Saxony"}, far: {place: ${place}}}
servers:
  n1..2: {site: near, interfaces: {eth0: {address: 10.1.0.$n/24}}}
  n3: {site: far, interfaces: {eth0: {address: 10.1.0.3/24}}}
switches: {s1: {site: near}, s2: {site: far}}
cables: {n1..2-lan: {ends: [n$n.eth0, s1]}, n3-lan: {ends: [n3.eth0, s2]}, line: {ends: [s1, s2], ${line}}}
stack: {preset: ${preset}, corosync: {links: [{over: eth0}]}}
requirements: {purpose: home}`;

const local = (first: string, second = first) => `
name: local
sites: {room: {}}
servers: {n1..3: {site: room, interfaces: {eth0: {address: 10.1.0.$n/24}, eth1: {address: 10.2.0.$n/24}}}}
switches: {sa: {site: room}, sb: {site: room}}
cables: {n1..3-a: {ends: [n$n.eth0, sa], ${first}}, n1..3-b: {ends: [n$n.eth1, sb], ${second}}}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}, {over: eth1}]}}
requirements: {purpose: home}`;

const homes = (ping: string) => `
name: homes
sites: {old: {}, new: {}}
providers: {internet: {preset: internet}}
switches: {lan1: {site: old}, lan2: {site: new}}
cables: {n1..2-lan: {ends: [n$n.eth0, lan$n]}, r1..2-lan: {ends: [r$n.lan, lan$n]}}
uplinks: {line1..2: {from: r$n.wan, to: internet, medium: ftth}}
overlays: {vpn: {kind: zerotier, members: [n1, n2], subnet: 172.22.0.0/16, addresses: {n1: 172.22.0.1, n2: 172.22.0.2}}}
pings: [{between: [n1, n2], over: vpn, sent: 500, ${ping}}]
servers:
  r1: {site: old, role: firewall, interfaces: {wan: {address: 198.51.100.2/24, gateway: 198.51.100.1}, lan: {address: 192.168.1.1/24}}}
  r2: {site: new, role: firewall, interfaces: {wan: {address: 203.0.113.2/24, gateway: 203.0.113.1}, lan: {address: 192.168.2.1/24}}}
  n1: {site: old, interfaces: {eth0: {address: 192.168.1.2/24, gateway: 192.168.1.1}}}
  n2: {site: new, interfaces: {eth0: {address: 192.168.2.2/24, gateway: 192.168.2.1}}}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
requirements: {purpose: home}`;

const inVersion = (version: number, text: string) => `schemaVersion: ${version}${text}`;

const resultOf = (version: number, text: string) => check(inVersion(version, text)).result;

const screenOf = (version: number, text: string) =>
	terminalSummary(resultOf(version, text), {width: 400, colour: false, reportPath: null});

const MISSES = {
	'a rented node in the next town': rented('Nuremberg', {more: PING}),
	'a rented node abroad': rented('Helsinki'),
	'rented nodes that need their sites': rented('Helsinki', {purpose: 'two-sites'}),
	'a slow line': owned('oneWayDelay: 1.5ms'),
	'a platform that allows any distance': owned('rate: 1Gbit', {
		place: 'Helsinki',
		preset: 'corosync-3',
	}),
	'a power line': local('medium: powerline'),
	'slow cables in one room': local('oneWayDelay: 0.7ms'),
	'a faster spare link': local('oneWayDelay: 0.7ms', 'rate: 1Gbit'),
};

for (const [name, text] of Object.entries(MISSES)) {
	test(`with ${name}, a step meets 2 ms or says what would, in both versions`, t => {
		for (const version of [1, 2]) {
			const result = resultOf(version, text);
			const miss = result.findings.find(({missesTwoMs}) => missesTwoMs === true);
			const step = result.nextSteps.find(({findings}) => findings.includes(miss?.id ?? ''));
			t.deepEqual(shownSteps(result).closing, []);
			if (step?.kind === 'repair') {
				const design = openDesign(inVersion(version, text));
				const {text: repaired} = applyEdit(design, {kind: 'repair', ids: miss?.repair ?? []});
				t.true((check(repaired).result.latency?.highMs ?? Infinity) < 2);
				t.true(repaired.startsWith(`schemaVersion: ${version}`));
			} else {
				t.regex(step?.text ?? '', /meet 2 ms/);
			}
		}
	});
}

test('a far node is rented beside the others, unless the cluster has to survive a site', t => {
	const firstChange = (text: string) => resultOf(2, text).nextSteps[0]?.change;
	t.is(firstChange(rented('Nuremberg', {more: PING})), 'rent-nearby');
	t.is(firstChange(rented('Helsinki')), 'rent-nearby');
	t.is(firstChange(rented('Helsinki', {purpose: 'two-sites'})), undefined);
	t.not(firstChange(owned('oneWayDelay: 1.5ms')), 'rent-nearby');
});

test('servers that have only the internet are not taken for rented', t => {
	const text = rented('Helsinki').replace(
		'{preset: hetzner-vswitch}',
		'{preset: hetzner-vswitch, scope: internet}',
	);
	t.notRegex(screenOf(2, text), /\brent\b/i);
	t.regex(screenOf(2, rented('Helsinki')), /\brent\b/i);
});

test('while the platform’s limit is open, one step asks for the ping and says what would meet 2 ms', t => {
	for (const place of ['Munich', 'Frankfurt']) {
		const {latency, nextSteps} = resultOf(1, owned('rate: 1Gbit', {place}));
		t.true(latency !== undefined && latency.lowMs >= 2 && latency.lowMs < 5);
		const texts = nextSteps.map(({text}) => text).filter(text => text.includes('meet 2 ms'));
		t.is(texts.length, 1);
		tells(t, texts[0], ['ringproof ping']);
	}
});

test('only the time of light rules every line out', t => {
	const adviceFor = (place: string) =>
		resultOf(1, owned('oneWayDelay: 9ms', {place, preset: 'corosync-3'})).findings.find(
			({id}) => id === 'misses-2ms',
		)?.remedy ?? '';
	t.regex(adviceFor('Helsinki'), /No line/);
	t.notRegex(adviceFor('Nuremberg'), /No line/);
});

test('a design that typically misses scores below 80 before its ping and after it (long)', async t => {
	for (const more of ['', PING]) {
		const {result} = await prove(inVersion(1, rented('Nuremberg', {more})));
		t.is(result.verdict, 'ready-with-risks');
		t.true(result.score >= 70 && result.score < 79.5, `${result.score}`);
		t.deepEqual(shownSteps(result).closing, []);
		t.true(result.nextSteps.some(({text}) => /rent n3/i.test(text)));
	}
});

test('the screen names the limit that decided, and how to replace the default', t => {
	tells(t, screenOf(1, local('oneWayDelay: 2ms')), ['5 ms', '10 ms']);
	tells(t, screenOf(1, local('oneWayDelay: 4ms')), ['5 ms', '10 ms']);
	t.notRegex(screenOf(1, local('oneWayDelay: 2ms').replaceAll('1..3', '1..5')), /10 ms/);
	tells(t, screenOf(2, local('oneWayDelay: 2ms')), ['limit is 2 ms', 'profile: pve-current']);
	tells(t, screenOf(2, rented('Nuremberg')), ['limit is 2 ms', 'profile: pve-current']);
});

test('corosync is moved to the tunnel that joins two homes, unless that is too slow', t => {
	const [fast] = resultOf(2, homes('mean: 1.2ms, max: 1.5ms')).nextSteps;
	t.is(fast?.change, 'ring-over-tunnel:vpn');
	const slow = resultOf(2, homes('mean: 15ms, max: 17ms')).nextSteps.filter(
		({kind}) => kind !== 'question',
	);
	t.is(slow.length, 1);
	tells(t, slow[0]?.text, ['vpn', 'separate cluster']);
});
