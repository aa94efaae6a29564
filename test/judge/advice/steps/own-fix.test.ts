/** A fix names only the steps that change the outcome of its own failures. */
import test from 'ava';
import {check} from '../../../../src/app/index.ts';
import {documentText} from '../../../../src/report/document/terminal.ts';
import type {Result} from '../../../../src/judge/scoring/result.types.ts';
import {costsSection} from '../../../../src/report/sections/failures.ts';

const PAIR_ON_ONE_FEED = `schemaVersion: 2
name: pair
power: {apc: {}}
servers:
  pve1..2:
    power: apc
    resources: {memory: 96GiB}
    interfaces:
      eno1: {}
      eno2: {address: 10.0.99.$n/24}
      vmbr0: {kind: bridge, ports: [eno1], address: 192.168.2.$n/24}
  qnap: {role: bystander, power: apc, interfaces: {eth0: {address: 192.168.2.9/24}}}
switches:
  lan: {power: apc}
cables:
  pve1..2-lan: {ends: [pve$n.eno1, lan], rate: 1Gbit}
  qnap-lan: {ends: [qnap.eth0, lan], rate: 1Gbit}
  cross: {ends: [pve1.eno2, pve2.eno2], rate: 1Gbit}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: vmbr0}, {over: eno2}]}
services:
  books: {server: pve1, memory: 32GiB, users: lan, replication: {to: [pve2]}}
  desktop: {server: pve2, memory: 32GiB, users: lan, replication: {to: [pve1]}}
traffic: {backup: {to: qnap}}
requirements: {purpose: company}
`;

const findingOf = ({findings}: Result, failure: string) =>
	findings.find(({failures}) => failures.includes(failure));

/** Returns the fix in the line of the table that has these words. */
function fixBeneath(result: Result, words: string): string | undefined {
	const document = {title: '', meta: '', blocks: [costsSection(result)]};
	const text = documentText(document, {width: 400, colour: false});
	return /Fix:? +(.*)/.exec(text.slice(text.indexOf(words)))?.[1];
}

test('the free repair of a lost node is not billed with what other failures need', t => {
	const {result} = check(PAIR_ON_ONE_FEED);
	for (const failure of ['server:pve1', 'daemon:pve1/corosync']) {
		t.like(findingOf(result, failure), {repair: ['witness:qnap'], toBuy: []});
	}
	t.deepEqual(findingOf(result, 'switch:lan')?.repair, ['second-switch:lan']);
	t.true(findingOf(result, 'shared-risk:apc')?.toBuy?.includes('1 UPS or circuit'));
	t.is(fixBeneath(result, 'any node'), 'See step 1 (needed) above.');
	const ofNodes = findingOf(result, 'server:pve1')?.id ?? '';
	t.deepEqual(
		result.nextSteps.filter(({findings}) => findings.includes(ofNodes)).map(({change}) => change),
		['witness:qnap'],
	);
});

const ONE_SWITCH_TWO_LINES = `schemaVersion: 2
name: fw-pair
providers:
  internet: {preset: internet}
servers:
  fw1: {interfaces: {eth0: {address: 10.1.0.2/24}, eth1: {address: 198.51.100.2/30, gateway: 198.51.100.1}}}
  fw2: {interfaces: {eth0: {address: 10.1.0.3/24}, eth1: {address: 203.0.113.2/30, gateway: 203.0.113.1}}}
  host: {interfaces: {eth0: {address: 10.1.0.11/24, gateway: 10.1.0.1}}}
switches: {switch1: {}}
cables:
  fw1..2-lan: {ends: [fw$n.eth0, switch1]}
  host-lan: {ends: [host.eth0, switch1]}
uplinks:
  line1: {from: fw1.eth1, to: internet}
  line2: {from: fw2.eth1, to: internet}
stack: {preset: none}
addresses:
  gateway: {kind: keepalived, address: 10.1.0.1/24, over: eth0, holders: {fw1: {priority: 150}, fw2: {priority: 100}}}
services:
  shop: {server: host, users: internet, gateway: gateway}
`;

test('each line of one finding names only the step that changes its own outcome', t => {
	const {result} = check(ONE_SWITCH_TWO_LINES);
	t.deepEqual(findingOf(result, 'uplink:line1')?.repairByFailure, {
		'switch:switch1': ['second-switch:switch1'],
		'uplink:line1': ['track-uplink:gateway'],
	});
	t.is(fixBeneath(result, 'switch1'), 'See step 2 (needed) above.');
	t.is(fixBeneath(result, 'uplink line1'), 'See step 1 (needed) above.');
	t.deepEqual(result.findings.find(({id}) => id === 'firewalls-take-over')?.repair, [
		'track-uplink:gateway',
	]);
});
