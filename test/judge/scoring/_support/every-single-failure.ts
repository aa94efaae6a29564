/** The law that no shipped single failure, aimed at every part, turns a ready design into one that is not. */
import {prove} from '../../../../src/app/prove/prove.ts';
import {
	DEFAULT_SUITE,
	findShippedScenario,
	FURTHER_SCENARIOS,
} from '../../../../src/engines/scenario/suite.ts';
import {listOpenFindings, isFatal} from '../../../../src/judge/scoring/findings/read.ts';

const SINGLE_FAILURES = [...DEFAULT_SUITE, ...FURTHER_SCENARIOS]
	.map(findShippedScenario)
	.filter(({tags}) => tags.includes('single-failure'));

/** Returns what blocks after those failures, or `null` if the design is not ready in the first place. */
export async function blockersBeyondTheSuite(text: string, scenarios = SINGLE_FAILURES) {
	const {result} = await prove(text);
	if (!result.verdict.startsWith('ready')) {
		return null;
	}
	const aimed = await prove(text, {scenario: scenarios});
	return listOpenFindings(aimed.result)
		.filter(isFatal)
		.map(({id, text: words}) => `${id}: ${words}`);
}

/** Three nodes whose only corosync link is a bond in this mode. */
export const bondedDesign = (mode: string): string => `schemaVersion: 1
name: one-bond
servers:
  pve1..3:
    interfaces:
      eth0..1: {}
      bond0: {kind: bond, ports: [eth0, eth1], mode: ${mode}}
      vmbr0: {kind: bridge, ports: [bond0], address: 10.0.0.$n/24}
switches:
  leaf1..2: {mlag: leaf, keepalive: true}
cables:
  pve1..3-a: {ends: [pve$n.eth0, leaf1], rate: 25Gbit}
  pve1..3-b: {ends: [pve$n.eth1, leaf2], rate: 25Gbit}
  peer1..2: {ends: [leaf1, leaf2], rate: 100Gbit, lag: peer}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: vmbr0}]}
services:
  vm1..3: {server: pve1..3, highlyAvailable: true, replication: {to: [pve1..3]}}
traffic: {replication: {limit: 100Mbit}, migration: {limit: 100Mbit}}
requirements: {purpose: company-ha}
`;
