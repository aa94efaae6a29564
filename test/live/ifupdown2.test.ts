/** Imported and exported files before Debian's ifupdown2, in a lab's container. The options in effect must be those that were simulated. */
import anyTest, {type TestFn} from 'ava';
import {importFiles} from '../../src/operations/import/import.ts';
import type {BondPort} from '../../src/model/network/layer2.types.ts';
import {networkOf} from '../_support/networks.ts';
import {exported} from '../operations/_support/runbook.ts';
import {openLab, type Lab} from './_support/lab.ts';
import {onDevice} from './_support/on-device.ts';

const test = anyTest as TestFn<{lab: Lab}>;

/** Its bridge is there to start Open vSwitch. */
const BENCH = `schemaVersion: 2
name: bench
servers:
  n1..2: {interfaces: {eth0: {}, br9: {kind: bridge, implementation: openvswitch, ports: [eth0], address: 10.9.0.$n/24}}}
cables: {c1: {ends: [n1.eth0, n2.eth0]}}
stack: {preset: none}
`;

test.before(async t => {
	t.context = {lab: await openLab(networkOf(BENCH))};
});

test.after.always(async t => {
	await (t.context as Partial<{lab: Lab}>).lab?.engine.down();
});

/** Imports a node's file, edits the design, and exports it. Returns the new file and the bond that the engines run. */
function roundTrip(text: string, edit = (design: string) => design) {
	const {network, files} = exported(edit(importFiles([{name: 'interfaces', text}]).text ?? ''));
	const [server] = network.devices;
	return {
		file: files.find(({path}) => path === `${server?.id ?? ''}/etc/network/interfaces`)?.text ?? '',
		bond: server?.ports.find(({name}) => name === 'bond0')?.over as BondPort,
	};
}

const withFile = (lab: Lab, file: string, script: string): Promise<string> =>
	onDevice(
		lab,
		'n1',
		'sh',
		'-ec',
		`mkdir -p /run/network; printf %s "$0" >/tmp/interfaces; ${script}`,
		file,
	);

const ovsNode = (options: string): string => `auto bond0
iface bond0 inet manual
	ovs_type OVSBond
	ovs_bridge vmbr0
	ovs_bonds eno1 eno2
	ovs_options ${options}

auto vmbr0
iface vmbr0 inet static
	address 10.4.0.1/24
	ovs_type OVSBridge
	ovs_ports bond0
`;

/** ifup complains if the kernel has no datapath for the bridge. The database has the port's settings all the same. */
const APPLY = `ovs-vsctl --if-exists del-br vmbr0
ifup -i /tmp/interfaces --force vmbr0 bond0 >/dev/null 2>&1 || true
ovs-vsctl --if-exists get Port bond0 bond_mode lacp other_config:lacp-time bond_downdelay bond_updelay tag`;

test.serial(
	'Open vSwitch gets the bond that was simulated, and the words that were only copied',
	async t => {
		t.timeout(300_000);
		const toFast = (design: string) =>
			design.replace('mode: balance-tcp', '$&\n        lacpRate: fast');
		const toBackup = (design: string) => design.replace('mode: balance-tcp', 'mode: active-backup');
		for (const [options, edit, expected] of [
			['bond_mode=balance-slb lacp=active', undefined, {mode: 'balance-slb', lacpRate: 'slow'}],
			['bond_mode=active-backup bond_downdelay=700', undefined, {lacpRate: null, downdelayMs: 700}],
			['bond_mode=balance-tcp lacp=active other_config:lacp-time=slow', toFast, {lacpRate: 'fast'}],
			['bond_mode=balance-tcp lacp=active', toBackup, {mode: 'active-backup', lacpRate: null}],
		] as const) {
			const {file, bond} = roundTrip(
				ovsNode(`${options} bond_updelay=300 tag=1 vlan_mode=native-untagged`),
				edit,
			);
			t.like(bond, expected, options);
			const inEffect = await withFile(t.context.lab, file, APPLY);
			const {mode, lacpRate, downdelayMs = 0} = bond;
			t.deepEqual(
				inEffect.replaceAll('"', '').trim().split('\n'),
				[
					mode,
					lacpRate === null ? '[]' : 'active',
					lacpRate ?? '',
					String(downdelayMs),
					'300',
					'1',
				],
				file,
			);
		}
	},
);

/** The log has each option that ifupdown2 hands to the kernel, also where that has no bonding driver. The NICs only have to exist. */
const CREATE = `ovs-vsctl --if-exists del-br vmbr0
ip link del bond0 2>/dev/null || true
for nic in eno1 eno2; do ip link show $nic >/dev/null 2>&1 || ip link add $nic type bridge; done
ifup -i /tmp/interfaces --verbose --force bond0 2>&1 || true`;

const linuxNode = (...lines: string[]): string =>
	[
		'auto bond0',
		'iface bond0 inet static',
		'address 10.4.0.1/24',
		'bond-slaves eno1 eno2',
		...lines,
	].join('\n\t');

test.serial('the kernel gets the bond that was simulated, and no ARP monitor', async t => {
	t.timeout(300_000);
	for (const lines of [
		['bond-mode active-backup', 'bond-primary eno2', 'bond-miimon 200', 'bond-downdelay 400'],
		[
			'bond-mode active-backup',
			'bond-miimon 0',
			'bond-arp-interval 500',
			'bond-arp-ip-target 10.4.0.9',
		],
		['bond-mode 4', 'bond-lacp-rate 1', 'bond-primary eno2'],
	]) {
		const {file, bond} = roundTrip(linuxNode(...lines));
		const log = await withFile(t.context.lab, file, CREATE);
		const set = [...log.matchAll(/bond0: set (bond-\S+) (\S+)/g)].map(([, ...pair]) => pair);
		const {mode, lacpRate, miimonMs = 100, downdelayMs, failsBack, ports} = bond;
		t.deepEqual(
			Object.fromEntries(set),
			{
				'bond-mode': mode,
				'bond-miimon': String(miimonMs),
				...(downdelayMs !== undefined && {'bond-downdelay': String(downdelayMs)}),
				...(lacpRate !== null && {'bond-lacp-rate': lacpRate}),
				...(failsBack && {'bond-primary': ports[0]}),
			},
			file,
		);
	}
});
