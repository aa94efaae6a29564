/** The runbook's takeover by hand on the real corosync and qnetd, from the loss of a site to its return. */
import {setTimeout} from 'node:timers/promises';
import test, {type ExecutionContext} from 'ava';
import {allVotes} from '../../src/model/network/queries/votes.ts';
import {takeoversOf} from '../../src/operations/export/takeover.ts';
import {networkOf} from '../_support/networks.ts';
import {type Lab, openLab} from './_support/lab.ts';
import {onDevice} from './_support/on-device.ts';

/** Only a failing test waits this long. */
const PATIENCE_MS = 180_000;

/** pvecm hands both commands to corosync-quorumtool (pve-cluster, PVE/CLI/pvecm.pm). */
const PVECM =
	'pvecm() { case $1 in expected) corosync-quorumtool -e $2 ;; status) corosync-quorumtool -siH ;; *) false ;; esac; }';

/** The node image has no systemd. */
const SYSTEMCTL =
	'systemctl() { [ $1 = restart ]; while kill $(pidof $2) 2>/dev/null; do sleep 0.2; done; $2 >/dev/null 2>&1; }';

const designWith = (quorum: string): string => `schemaVersion: 1
name: takeover
title: One node in each building
sites: {office: {}, plant: {}}
servers:
  pve1: {site: office, interfaces: {eth0: {address: 10.0.0.1/24}}}
  pve2: {site: plant, interfaces: {eth0: {address: 10.0.0.2/24}}}
  box: {site: office, role: ${quorum === '' ? 'bystander' : 'arbiter'}, interfaces: {eth0: {address: 10.0.0.3/24}}}
switches: {lan: {site: plant}}
cables:
  pve1..2-lan: {ends: [pve$n.eth0, lan], length: 100m}
  box-lan: {ends: [box.eth0, lan], length: 100m}
stack: {preset: proxmox-ve-9, corosync: {quorum: {${quorum}}}}
services: {erp: {server: pve1, replication: {to: [pve2]}}}
requirements: {purpose: two-sites}
`;

/** Waits until a node's status has all of these lines. */
async function statusShows(lab: Lab, node: string, lines: readonly string[]): Promise<void> {
	const deadlineMs = Date.now() + PATIENCE_MS;
	for (;;) {
		const status = await onDevice(lab, node, 'sh', '-c', 'corosync-quorumtool -s 2>&1 | tr -s " "');
		if (lines.every(line => status.includes(line))) {
			return;
		}
		if (Date.now() > deadlineMs) {
			throw new Error(`${node} does not show ${lines.join(', ')}:\n${status}`);
		}
		await setTimeout(250);
	}
}

async function takeOver(t: ExecutionContext, quorum: string): Promise<void> {
	const network = networkOf(designWith(quorum));
	const votes = network.cluster === null ? 0 : allVotes(network.cluster);
	const {steps = []} = takeoversOf(network).find(({title}) => title.includes('office')) ?? {};
	const [guests, back] = ['Start the guests', 'When the lost site returns'].map(words =>
		steps.findIndex(({text}) => text.includes(words)),
	) as [number, number];
	await using lab = await openLab(network);
	/** Pastes the commands, and looks for what each step says that they show. */
	const follow = async (from: number, to?: number): Promise<void> => {
		for (const {text, commands} of steps.slice(from, to)) {
			for (const {on, lines} of commands) {
				for (const node of on) {
					await statusShows(lab, node, text.match(/(?<=`)[A-Z][a-z ]+: \w+(?=`)/g) ?? []);
					await onDevice(lab, node, 'sh', '-ec', [PVECM, SYSTEMCTL, ...lines].join('\n'));
				}
			}
		}
	};
	const asBuilt = [`Highest expected: ${votes}`, `Total votes: ${votes}`, 'Quorate: Yes'];
	await statusShows(lab, 'pve2', asBuilt);
	for (const {id} of network.devices.filter(({site}) => site === 'office').toReversed()) {
		await lab.engine.apply(id, [{kind: 'device', device: id, action: 'kill'}]);
	}
	await statusShows(lab, 'pve2', ['Nodes: 1', 'Quorate: No']);
	await follow(0, guests);
	t.true(await lab.isOneMembership(['pve2'], true));
	await lab.engine.heal('pve1');
	t.true(await lab.isWhole());
	await follow(back, back + 1);
	await lab.engine.heal('box');
	await follow(back + 1);
	await statusShows(lab, 'pve1', asBuilt);
	await statusShows(lab, 'pve2', asBuilt);
	t.true(steps.at(-1)?.text.includes('Quorate: Yes'));
}

test.serial('a lone node takes over, and the lost site returns', t => takeOver(t, ''));

test.serial(
	'a lone node takes over although the QDevice is lost too, and gives its extra vote back',
	t => takeOver(t, 'device: {net: {host: box}}'),
);

test.serial('a lone node takes over in spite of wait_for_all and a lost QDevice', t =>
	takeOver(t, 'wait_for_all: 1, device: {net: {host: box}}'),
);
