/** A step has all that it takes to do it, in settings and units that the design's platform has. */
import test from 'ava';
import {openDesign} from '../../../../src/app/design/design.ts';
import {check} from '../../../../src/app/index.ts';
import {init} from '../../../../src/app/init/init.ts';
import {NO_PROBLEM} from '../../../../src/judge/advice/_problems.ts';
import {fittingMtu} from '../../../../src/judge/advice/corosync/fitting-mtu.ts';
import {secondController} from '../../../../src/judge/advice/storage/second-controller.ts';
import {redundantRingLinks} from '../../../../src/judge/checks/redundancy/redundant-ring-links.ts';
import {specOf} from '../../../../src/model/design/load-design.ts';
import {formatRateLimit} from '../../../../src/model/workload/traffic/limit-text.ts';
import {tells} from '../../../_support/tells.ts';
import {exported} from '../../../operations/_support/runbook.ts';

const ONE_SWITCH = `
schemaVersion: 1
name: one-switch
servers:
  node1..3:
    interfaces:
      eth0: {}
      vmbr0: {kind: bridge, ports: [eth0], address: 10.0.0.1$n/24, gateway: 10.0.0.1}
switches: {switch1: {}}
cables:
  node1..3-lan: {ends: [node$n.eth0, switch1], rate: 1Gbit}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: vmbr0}]}}
services:
  vm1..3: {server: node1..3, highlyAvailable: true, replication: {to: [node1..3]}}
traffic: {migration: {limit: 100Mbit}, replication: {limit: 100Mbit}}
requirements: {purpose: company-ha}
`;

const AT_HOME = ONE_SWITCH.replace('company-ha', 'home-ha');

/** Adds a second NIC with these settings to each node, on a switch of its own. */
const withSecondNic = (text: string, interfaces: string): string =>
	text
		.replace('      eth0: {}', line => `${line}\n      ${interfaces}`)
		.replace('{switch1: {}}', '{switch1: {}, switch2: {}}')
		.replace(
			'cables:',
			() => 'cables:\n  node1..3-b: {ends: [node$n.eth1, switch2], rate: 10Gbit}',
		);

const stepOf = (text: string, change: string) =>
	check(text).result.nextSteps.find(step => step.change?.startsWith(change) === true);

const asWritten = (text: string) => ({spec: specOf(text), network: openDesign(text).network});

test('a second switch comes with the bond’s mode, the link between the switches and the users’ cable', t => {
	const step = stepOf(ONE_SWITCH, 'second-switch');
	tells(t, step?.text, ['LAG', 'users’ uplink', 'active-backup']);
	const [nodes, betweenSwitches, router] = [3, 2, 1];
	t.is(step?.toBuy.at(-1), `${nodes + betweenSwitches + router} cables`);
});

test('the runbook cables the router to both switches of the guests’ bond', t => {
	const bonded = withSecondNic(
		ONE_SWITCH.replace('ports: [eth0]', 'ports: [bond0]'),
		'eth1: {}\n      bond0: {kind: bond, ports: [eth0, eth1], mode: active-backup}',
	).replace('cables:', 'cables:\n  peer: {ends: [switch1, switch2]}');
	const {runbook} = exported(bonded);
	t.regex(runbook, /router a cable to each of switch1 and switch2/);
	t.regex(runbook, /10\.0\.0\.1 +\| switch1 and switch2/);
	t.notRegex(exported(ONE_SWITCH).runbook, /router a cable/);
});

test('a limit is given in the unit of its field, and never rounded up', t => {
	t.deepEqual(
		[
			formatRateLimit('migration', 200e6),
			formatRateLimit('replication', 200e6),
			formatRateLimit('backup', 1e6),
		],
		['23 MiB/s', '25 MB/s', '0.11 MiB/s'],
	);
	const step = stepOf(AT_HOME.replace(/traffic: .*/, ''), 'traffic-limit');
	tells(t, step?.text, ['MB/s', 'Mbit/s']);
});

test('before Proxmox VE 9, replication follows the migration network, whatever the design names for it', t => {
	const text = withSecondNic(AT_HOME, 'eth1: {address: 10.1.0.$n/24}').replace(
		/traffic: .*/,
		'traffic: {migration: {limit: 100Mbit}, replication: {over: eth1}}',
	);
	t.is(stepOf(text, 'traffic-'), undefined);
	t.regex(stepOf(text.replace('ve-9', 've-8'), 'traffic-')?.text ?? '', /^Move migration to /);
});

test('`knet_mtu` is not advised for a release that lacks it', t => {
	const narrow = ONE_SWITCH.replace('rate: 1Gbit', 'mtu: 1400');
	const counts = ['ve-6', 've-7'].map(
		release => fittingMtu(asWritten(narrow.replace('ve-9', release)), NO_PROBLEM).length,
	);
	t.deepEqual(counts, [0, 1]);
});

test('a company’s array gets a second controller, and a home’s does not', t => {
	const counts = (['company-ha', 'home-ha', 'home'] as const).map(purpose => {
		const {text} = init({storage: 'san', protocol: 'nfs', controllers: 'one', purpose});
		return secondController(asWritten(text), NO_PROBLEM).length;
	});
	t.deepEqual(counts, [1, 0, 0]);
});

test('a bridge without an address gives a second corosync link for free', t => {
	const text = withSecondNic(
		AT_HOME.replace('home-ha', 'company').replace('highlyAvailable: true, ', ''),
		'eth1: {}\n      vmbr1: {kind: bridge, ports: [eth1]}',
	);
	t.like(stepOf(text, 'second-ring-link'), {change: 'second-ring-link:vmbr1', isFree: true});
});

test('udpu is told to move to corosync 3 only where it does not run that', t => {
	const udpu = ONE_SWITCH.replace('corosync: {', 'corosync: {totem: {transport: udpu}, ');
	const upgrades = ['ve-5', 've-9'].map(release => {
		const {network} = openDesign(udpu.replace('ve-9', release));
		return JSON.stringify(redundantRingLinks.judge({network, runs: []})).includes('corosync 3');
	});
	t.deepEqual(upgrades, [true, false]);
});
