/** A finding or a way out points only at the steps that end it, and a step's reason does not pass for its outcome. */
import test from 'ava';
import {check, report} from '../../src/app/index.ts';
import {shownSteps} from '../../src/report/summary/steps.ts';

const RENTED = `schemaVersion: 2
name: rented
sites: {near: {place: fsn1}, far: {place: nbg1}}
providers: {hoster: {preset: routed}}
servers:
  n1..2: {site: near, interfaces: {eth0: {address: 198.18.$n.10/26, gateway: 198.18.$n.1}}}
  n3: {site: far, interfaces: {eth0: {address: 198.18.3.10/26, gateway: 198.18.3.1}}}
uplinks: {n1..3-up: {from: n$n.eth0, to: hoster, rate: 1Gbit}}
overlays:
  wg: {kind: wireguard, subnet: 10.9.0.0/24, addresses: {n1: 10.9.0.1, n2: 10.9.0.2, n3: 10.9.0.3}, members: [n1..3]}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: wg}]}}
services:
  shop: {server: n1, memory: 16GiB, disk: 120GB, highlyAvailable: true, replication: {to: [n2, n3], every: 5min}, addressMovesIn: 90s}
traffic: {migration: {over: wg}}
requirements: {purpose: company-ha}
`;

test('a block that one step lifts and another removes names both, and accepting the latency needs the second', async t => {
	const checked = check(RENTED);
	const {nextSteps, afterAcceptingLatency} = checked.result;
	const numberOf = (id: string): number =>
		nextSteps.findIndex(({change = ''}) => change.startsWith(id)) + 1;
	const keepsSteps = [numberOf('second-ring-link'), numberOf('traffic-limit')];
	t.like(afterAcceptingLatency, {blocker: null, keepsSteps});
	const text = await report(checked, 'html');
	t.true(text.includes(`See step 1 (needed) and step ${keepsSteps[1]} (recommended)`));
	t.regex(text.split('id="findings"')[1] ?? '', /With that and steps/);
});

const FAR_NODE = `schemaVersion: 2
name: family
sites: {home: {}, away: {}}
servers:
  n1..2: {site: home, interfaces: {eth0: {address: 10.0.0.$n/24}}}
  n3: {site: away, interfaces: {eth0: {address: 10.0.0.3/24}}}
switches: {sw: {site: home}}
cables:
  c1..2: {ends: [n$n.eth0, sw]}
  c3: {ends: [n3.eth0, sw], oneWayDelay: 15ms}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
services: {vm: {server: n1, highlyAvailable: true, replication: {to: [n2]}}}
requirements: {purpose: home-ha}
`;

test('a step that leaves every node at one site is no fix for the loss of that site', t => {
	const {findings, nextSteps} = check(FAR_NODE).result;
	const loss = findings.find(({failures}) => failures.includes('site:home'));
	t.is(nextSteps[0]?.change, 'far-nodes');
	t.is(loss?.state, 'accepted');
	t.false(nextSteps.some(step => step.findings.some(id => id === loss?.id)));
});

test('a reason that only the earlier steps bring about is labelled', t => {
	const {result} = check(FAR_NODE);
	const later = {why: 'All guests are down.', reasonOf: null, laterRisk: 'failures:blocks:copies'};
	const nextSteps = result.nextSteps.slice(0, 1).map(step => ({...step, ...later}));
	t.regex(shownSteps({...result, nextSteps}).needed[0]?.why ?? '', /^Before this step: All/);
});
