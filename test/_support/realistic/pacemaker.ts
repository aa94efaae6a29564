/** Seeded Pacemaker clusters with an iSCSI array. They differ in their votes, their heartbeat and their fencing, and some are flawed. */
import {createPrng} from '../../../src/core/prng.ts';
import {pick} from './shape.ts';

export type PacemakerShape = {
	readonly nodes: 2 | 3;
	/** The quorum section of a pair. */
	readonly quorum: string;
	readonly links: string;
	readonly fencing: string;
};

const IPMI = 'agent: fence_ipmilan, at: bmc, independentPower: true';

export function pacemakerDesign(seed: number, fixed: Partial<PacemakerShape> = {}): string {
	const prng = createPrng(seed, 'pacemaker design');
	const {nodes, quorum, links, fencing}: PacemakerShape = {
		nodes: pick(prng, [2, 2, 2, 3]),
		quorum: pick(prng, ['two_node: true', 'two_node: true, wait_for_all: false']),
		links: pick(prng, [
			'{over: eno2}',
			'{over: eno2}',
			'{over: bond0}',
			'{over: eno2}, {over: bond0}',
		]),
		fencing: pick(prng, [
			IPMI,
			`${IPMI}, pcmk_delay_base: {db1: 10s}`,
			`${IPMI}, pcmk_delay_base: {db2: 5s}`,
			'agent: fence_sbd, disk: data, pcmk_delay_base: {db1: 10s}',
			'agent: fence_watchdog',
		]),
		...fixed,
	};
	return `schemaVersion: 2
name: pacemaker-${seed}
title: ${nodes} Pacemaker nodes
servers:
  db1..${nodes}:
    resources: {memory: 64GiB}
    interfaces:
      eno1: {}
      eno3: {}
      bond0: {kind: bond, ports: [eno1, eno3], mode: active-backup, address: 10.1.0.1$n/24}
      eno2: {address: 10.2.0.$n/24}
arrays:
  san:
    controllers:
      a: {interfaces: {p1: {address: 10.1.0.51/24}}}
      b: {interfaces: {p1: {address: 10.1.0.52/24}}}
switches: {lan1..2: {}, bmc: {}${nodes === 2 ? '' : ', ring: {}'}}
cables:
  db1..${nodes}-a: {ends: [db$n.eno1, lan1], rate: 10Gbit}
  db1..${nodes}-b: {ends: [db$n.eno3, lan2], rate: 10Gbit}
  trunk1..2: {ends: [lan1, lan2], rate: 10Gbit, lag: trunk}
  san-a: {ends: [a.p1, lan1], rate: 10Gbit}
  san-b: {ends: [b.p1, lan2], rate: 10Gbit}
  bmc-up: {ends: [bmc, lan1], rate: 1Gbit}
  ${nodes === 2 ? 'heartbeat: {ends: [db1.eno2, db2.eno2]}' : 'heartbeat1..3: {ends: [db$n.eno2, ring]}'}
stack:
  preset: rhel-ha
  corosync: {links: [${links}]${nodes === 2 ? `, quorum: {${quorum}}` : ''}}
  fencing: {${fencing}}
  iscsi:
    data: {target: san, initiators: [db1..${nodes}], over: bond0, protection: single-user, multipath: {no_path_retry: queue}}
services:
  database: {server: db1, memory: 16GiB, highlyAvailable: true, storage: 'iscsi:data', network: bond0}
requirements: {purpose: company-ha}
`;
}
