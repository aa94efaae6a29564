/** Settings that a tunnel's software refuses or cannot keep. */
import test from 'ava';
import {check} from '../../../src/app/check/check.ts';
import {listUnsupportedInAnyLab} from '../../../src/engines/docker/unsupported.ts';
import {CHECKS} from '../../../src/judge/checks/index.ts';
import {networkOf} from '../../_support/networks.ts';
import {bridgedTunnel, jumboTunnel, tunnelledDesign} from '../../_support/tunnelled-design.ts';
import {exported} from '../../operations/_support/runbook.ts';

const judged = (id: string, text: string) =>
	CHECKS.find(candidate => candidate.id === id)?.judge({network: networkOf(text), runs: []});

const withKeepalive = (interval: string, timeout: string): string =>
	tunnelledDesign({
		kind: 'openvpn',
		overlay: `, keepalive: {interval: ${interval}, timeout: ${timeout}}`,
	});

test('a keepalive blocks the design exactly if OpenVPN refuses its exported line', t => {
	for (const [interval, timeout, isRefused] of [
		['10s', '15s', true],
		['400ms', '5s', true],
		['1500ms', '3s', true],
		['10s', '20s', false],
		['1400ms', '2s', false],
	] as const) {
		const text = withKeepalive(interval, timeout);
		const {read, left} = exported(text);
		const [ping = 0, restart = 0] = (
			/^keepalive (\d+) (\d+)$/m.exec(read('n1/etc/openvpn/vpn.conf')) ?? []
		)
			.slice(1)
			.map(Number);
		t.is(ping < 1 || restart < 2 * ping, isRefused);
		t.is(judged('features-supported', text)?.gate === true, isRefused, `${interval} ${timeout}`);
		t.is(
			listUnsupportedInAnyLab(networkOf(text)).some(({why}) => why.includes('keepalive')),
			isRefused,
		);
		t.is(left.includes('OpenVPN refuses'), isRefused);
	}
});

test('tinc loses packets above 1504 bytes on a path that would carry them', t => {
	t.like(judged('path-mtu', jumboTunnel('tinc', 8900)), {
		status: 'fail',
		values: {sentBytes: 8900, passesBytes: 1504},
	});
	t.notRegex(judged('ring-mtu', jumboTunnel('tinc', 8900))?.reason ?? '', /fragments/);
	t.like(judged('ring-mtu', jumboTunnel('tinc', 8900)), {
		status: 'fail',
		values: {pathBytes: 1504},
	});
	t.is(judged('path-mtu', jumboTunnel('tinc', 1504))?.status, 'pass');
	t.is(judged('path-mtu', jumboTunnel('openvpn', 8900))?.status, 'pass');
});

test('the repair of a tinc with jumbo frames lowers its MTU', t => {
	const {result} = check(jumboTunnel('tinc', 8900));
	t.regex(JSON.stringify(result), /path-mtu:tunnel:vpn/);
});

const withBridgedGuests = (kind: string): string =>
	bridgedTunnel(kind).replace('network: vmbr0', 'network: vmbr1');

test('guests on a bridged OpenVPN star are at risk when they migrate to its server', t => {
	const star = withBridgedGuests('openvpn');
	t.like(judged('features-supported', star), {status: 'fail', gate: false});
	for (const text of [
		star.replace('network: vmbr1', 'network: vmbr0'),
		star.replace('clientToClient: true', 'clientToClient: false'),
		withBridgedGuests('tinc'),
	]) {
		t.is(judged('features-supported', text)?.status, 'not-applicable');
	}
});

const twoVxlans = (second: string): string =>
	tunnelledDesign({kind: 'vxlan', overlay: ', vni: 1'}).replace(
		'stack:',
		`  other: {kind: vxlan, members: [n1..3], subnet: 10.2.0.0/24, addresses: {n1..3: 10.2.0.$n}, ${second}}\nstack:`,
	);

test('two VXLANs share a port only with different identifiers', t => {
	t.is(judged('features-supported', twoVxlans('vni: 2, underlay: eth0'))?.status, 'not-applicable');
	t.throws(() => networkOf(twoVxlans('vni: 1, underlay: eth0')), {message: /already listens/});
	t.like(judged('features-supported', twoVxlans('vni: 1, underlay: vmbr0')), {gate: true});
	t.throws(
		() =>
			networkOf(
				twoVxlans('underlay: eth0, port: 4789').replace(
					'other: {kind: vxlan',
					'other: {kind: tinc',
				),
			),
		{message: /already listens/},
	);
});
