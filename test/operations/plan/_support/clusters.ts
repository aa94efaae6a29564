/** Clusters to plan for, and plans in the forms that tests look at. */
import {plan, type PlanOptions} from '../../../../src/app/plan/plan.ts';
import {prove} from '../../../../src/app/prove/prove.ts';
import type {Plan} from '../../../../src/operations/plan/plan.types.ts';
import {formatPlanScenario} from '../../../../src/operations/plan/render/scenario.ts';

type Shape = {
	readonly nodes: number;
	/** Default: one HA guest on Ceph for each node. */
	readonly services?: string;
	readonly hasCeph?: boolean;
	readonly memory?: string;
	readonly release?: 8 | 9;
	/** Further top-level keys. */
	readonly more?: string;
};

/** Two corosync links over two switches, and Ceph on a bond to both of them. */
export function cluster(shape: Shape): string {
	const {nodes, hasCeph = true, memory = '64GB', release = 9, more = ''} = shape;
	const {
		services = `{vm1..${nodes}: {server: node1..${nodes}, storage: ceph, highlyAvailable: true, memory: 4GB, network: bond0}}`,
	} = shape;
	return `schemaVersion: 1
name: cluster
title: A cluster
servers:
  node1..${nodes}:
    resources: {memory: ${memory}}
    interfaces:
      eth0: {address: 10.1.0.$n/24}
      eth1: {address: 10.2.0.$n/24}
      eth2..3: {}
      bond0: {kind: bond, ports: [eth2, eth3], mode: 802.3ad, lacpRate: fast, address: 10.3.0.$n/24}
switches:
  switch1: {mlag: core}
  switch2: {mlag: core}
cables:
  node1..${nodes}-ring1: {ends: [node$n.eth0, switch1], rate: 1Gbit, vlans: {untagged: 11}}
  node1..${nodes}-ring2: {ends: [node$n.eth1, switch2], rate: 1Gbit, vlans: {untagged: 12}}
  node1..${nodes}-ceph1: {ends: [node$n.eth2, switch1], vlans: {untagged: 13}}
  node1..${nodes}-ceph2: {ends: [node$n.eth3, switch2], vlans: {untagged: 13}}
  peer1..2: {ends: [switch1, switch2], lag: peer}
stack:
  preset: proxmox-ve-${release}
  corosync: {links: [{over: eth0}, {over: eth1}]}
${hasCeph ? `  ceph: {monitors: [node1..${nodes - 1 + (nodes % 2)}], over: bond0, osds: {node1..${nodes}: 1}}` : ''}
services: ${services}
${more}`;
}

export const forecast = (design: string, options: PlanOptions): Promise<Plan> =>
	plan(design, {simulate: false, ...options});

export const sectionText = ({sections}: Plan, id: string): string =>
	sections.find(section => section.id === id)?.lines.join('\n') ?? '';

export const titlesOf = ({steps}: Plan): readonly string[] => steps.map(({title}) => title);

export const commandsOf = ({steps}: Plan): readonly string[] =>
	steps.flatMap(({commands}) => commands.flatMap(({lines}) => lines));

/** The outcome of a plan's scenario, or of steps written by hand, with all that it says about a failure. */
export async function proved(design: string, steps: Plan | string) {
	const scenario =
		typeof steps === 'string'
			? `schemaVersion: 1\nname: order\ntitle: An order\npurpose: To try it.\n${steps}`
			: formatPlanScenario(steps);
	const {result, runs} = await prove(design, {scenario});
	const [test] = result.tests ?? [];
	const failed = test?.claims.filter(({status}) => status !== 'pass') ?? [];
	return {
		outcome: test?.outcome,
		why: [...failed.map(({found}) => found), test?.cause ?? ''].join('\n'),
		harm: test?.harm.map(({text}) => text).join('\n') ?? '',
		events: runs[0]?.events ?? [],
	};
}
