/** A lab with a path that is silent for a reason of its own ends with an error that names the pair, and gives no verdict. */
import {execFileSync} from 'node:child_process';
import test from 'ava';
import {prove} from '../../src/app/prove/prove.ts';
import {EXIT, RingproofError} from '../../src/core/errors.ts';
import {containerName} from '../../src/engines/docker/containers.ts';
import {createDockerEngine} from '../../src/engines/docker/engine.ts';
import type {EngineOptions} from '../../src/engines/interface/engine.types.ts';
import {networkOf} from '../_support/networks.ts';
import {openLab} from './_support/lab.ts';

const DESIGN = `schemaVersion: 2
name: two-links
servers:
  n1..3:
    interfaces:
      eth0: {}
      vmbr0: {kind: bridge, ports: [eth0], address: 10.1.0.$n/24}
      eth1: {address: 10.2.0.$n/24}
switches: {lan: {}, ring: {}}
cables: {lan1..3: {ends: [n$n.eth0, lan]}, ring1..3: {ends: [n$n.eth1, ring]}}
stack: {preset: proxmox-ve-8, corosync: {links: [{over: vmbr0}, {over: eth1}]}}
services: {shop: {server: n2, network: vmbr0, users: lan}}
`;

/** Proves the design in a lab in which n2 drops these packets, unknown to the design. */
async function proveWhileDropping(packets: string): Promise<RingproofError | undefined> {
	const rules = `add table ip planted; add chain ip planted in { type filter hook input priority 0; }; add rule ip planted in ${packets} drop`;
	const engine = (options: EngineOptions) => {
		const made = createDockerEngine({
			...options,
			onProgress: step => {
				if (step.startsWith('plugging')) {
					execFileSync('docker', ['exec', containerName(made.run, 'n2'), 'nft', rules]);
				}
			},
		});
		return made;
	};
	return prove(DESIGN, {engine, scenario: 'steady-state'}).then(
		() => undefined,
		(error: unknown) => (error instanceof RingproofError ? error : undefined),
	);
}

test('a silent pair on the spare link, or a silent path to the users, is named', async t => {
	const [link, users] = await Promise.all([
		proveWhileDropping('ip saddr 10.2.0.3'),
		proveWhileDropping('udp sport 5497'),
	]);
	for (const error of [link, users]) {
		t.like(error, {exitCode: EXIT.unavailable, problems: [{code: 'engines-disagree'}]});
	}
	t.regex(
		link?.message ?? '',
		/between n2 \(10\.2\.0\.2\) and n3 \(10\.2\.0\.3\) on corosync’s link 1/,
	);
	t.notRegex(link?.message ?? '', /more path/);
	t.regex(users?.message ?? '', /between shop on vmbr0 of n2 and its users at lan/);
});

test('a routed mesh works where each NIC answers ARP only for its own addresses', async t => {
	for (const protocol of ['openfabric, helloInterval: 1s', 'static']) {
		await using lab = await openLab(
			networkOf(`schemaVersion: 2
name: strict-mesh
servers: {n1..2: {strictArp: true, interfaces: {eth0: {}}}}
cables: {mesh: {ends: [n1.eth0, n2.eth0]}}
stack:
  preset: proxmox-ve-8
  routing: {protocol: ${protocol}, over: [eth0], addresses: {n1: 10.15.15.1, n2: 10.15.15.2}}
  corosync: {links: [{over: lo}]}
`),
		);
		t.true(await lab.isWhole());
	}
});
