/** Every verdict answers the 2 ms. */
import test from 'ava';
import {check, report} from '../../src/app/index.ts';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import {terminalSummary} from '../../src/report/terminal.ts';
import {tells} from '../_support/tells.ts';
import {proveWithoutAdvice, withoutAdvice} from '../_support/without-advice.ts';

const screenOf = (result: Result): string =>
	terminalSummary(result, {width: 400, colour: false, reportPath: null});

const rented = (kind: string, more = ''): string => `
schemaVersion: 2
name: rented
providers: {hoster: {preset: routed}}
sites: {dc: {}}
servers: {n1..3: {site: dc, interfaces: {eth0: {address: 198.18.$n.2/24, gateway: 198.18.$n.1}}}}
uplinks: {u1..3: {from: n$n.eth0, to: hoster}}
overlays:
  mesh: {kind: ${kind}, members: [n1..3], underlay: eth0, subnet: 10.9.0.0/24, addresses: {n1..3: 10.9.0.$n}}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: mesh}]}}
requirements: {purpose: company}
${more}`;

test('a ready design whose round trip is unknown says so in its headline (long)', async t => {
	const proof = await proveWithoutAdvice(rented('tinc'));
	t.is(proof.result.verdict, 'ready-with-risks');
	const screen = screenOf(proof.result);
	tells(t, screen.trim().split('\n')[0], ['Ready', 'may exceed 2 ms']);
	tells(t, screen, ['ringproof ping design.yaml --between dc dc']);
	t.regex(await report(proof, 'html'), /class="verdict-word">Ready[^<]*may exceed 2 ms/);
});

test('a round trip that is known needs no doubt in the headline', t => {
	t.regex(screenOf(withoutAdvice(rented('tinc'))), /; may exceed 2 ms/);
	t.notRegex(screenOf(withoutAdvice(rented('wireguard'))), /not shown/);
});

test('the answer names the slower pair that a ping has missed', async t => {
	const ping =
		'pings: [{between: [n2, n3], over: mesh, sent: 1000, received: 1000, min: 0.4ms, mean: 0.5ms, max: 0.9ms}]';
	const pinged = check(rented('wireguard', ping));
	tells(t, pinged.result.answers.latency?.text, ['no ping between n1 and n2']);
	t.notRegex(await report(pinged, 'markdown'), /Nothing was measured/);
	t.regex(await report(check(rented('wireguard')), 'markdown'), /Nothing was measured/);
});

const gluster = (cable: string, requirements = ''): string => `
schemaVersion: 2
name: bricks
servers: {g1..3: {interfaces: {eth0: {address: 10.0.0.$n/24}}}}
switches: {sw: {}}
cables: {c1..3: {ends: [g$n.eth0, sw], ${cable}}}
stack: {preset: none, gluster: {over: eth0, volumes: {vol: {bricks: [g1, g2, g3]}}}}
requirements: {purpose: home, ${requirements}}`;

test('a cluster without corosync has its latency line, with the limit that applied', t => {
	const lineOf = (text: string) =>
		/. Latency .*?(?= . Guests)/.exec(screenOf(withoutAdvice(text)).replaceAll(/\s+/g, ' '))?.[0];
	tells(t, lineOf(gluster('rate: 10Gbit')), ['below 2 ms', 'not modelled']);
	tells(t, lineOf(gluster('oneWayDelay: 1ms')), ['○', 'not below 2 ms', '4 ms', '10 ms']);
	tells(t, lineOf(gluster('oneWayDelay: 1ms', 'maxRtt: 3ms')), ['✕', 'Your limit is 3 ms']);
});
