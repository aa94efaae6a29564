/** An active-backup bond without link monitoring, in each format that has bonds. */
import test from 'ava';
import {importFiles, type InputFile} from '../../../src/operations/import/import.ts';
import {carrierDelayMs} from '../../../src/model/network/bond-timing.ts';
import {networkOf} from '../../_support/networks.ts';

function delayMsOf(name: string, text: string, ...more: InputFile[]): number | undefined {
	const [server] = networkOf(importFiles([{name, text}, ...more]).text ?? '').devices;
	const bond = server?.ports.find(port => port.name === 'bond0')?.over;
	return bond?.kind === 'bond' ? carrierDelayMs(bond) : undefined;
}

const interfaces = (lines: string): string =>
	`auto bond0\niface bond0 inet static\n\taddress 10.0.0.1/24\n\tbond-slaves eno1 eno2\n\tbond-mode active-backup\n${lines}\n`;

const netplan = (parameters: string): string => `network:
  version: 2
  ethernets: {eno1: {}, eno2: {}}
  bonds:
    bond0:
      interfaces: [eno1, eno2]
      addresses: [10.0.0.1/24]
      parameters: {mode: active-backup${parameters}}
`;

test('miimon and downdelay of an imported bond decide its failover', t => {
	t.is(delayMsOf('interfaces', interfaces('\tbond-miimon 100')), 0);
	t.is(delayMsOf('interfaces', interfaces('\tbond_miimon 0')), Infinity);
	t.is(delayMsOf('interfaces', interfaces('\tbond-miimon 0\n\tbond-arp-interval 100')), Infinity);
	t.is(delayMsOf('interfaces', interfaces('\tbond-miimon 100\n\tbond-downdelay 5000')), 5000);
	t.is(delayMsOf('01.yaml', netplan('')), Infinity);
	t.is(delayMsOf('01.yaml', netplan(', mii-monitor-interval: 100, down-delay: 2s')), 2000);
});

test('systemd-networkd counts in seconds, and monitors no link unless it is configured to', t => {
	const networkd = (lines: string) =>
		delayMsOf(
			'ash/bond0.netdev',
			`[NetDev]\nName=bond0\nKind=bond\n[Bond]\nMode=active-backup\n${lines}\n`,
			{name: 'ash/bond0.network', text: '[Match]\nName=bond0\n[Network]\nAddress=10.0.0.1/24\n'},
			...['eno1', 'eno2'].map(nic => ({
				name: `ash/${nic}.network`,
				text: `[Match]\nName=${nic}\n[Network]\nBond=bond0\n`,
			})),
		);
	t.is(networkd(''), Infinity);
	t.is(networkd('MIIMonitorSec=100ms'), 0);
	t.is(networkd('MIIMonitorSec=0.1'), 0);
	t.is(networkd('MIIMonitorSec=100'), 100_000);
	t.is(networkd('MIIMonitorSec=100 msec\nDownDelaySec=2 seconds'), 2000);
	t.is(networkd('MIIMonitorSec=1min'), 60_000);
	t.is(networkd('ARPIntervalSec=1sec\nARPIPTargets=10.0.0.254'), 0);
});

const running = (settings: string): string =>
	[
		...['eno1', 'eno2'].flatMap((nic, index) => [
			`${index + 2}: ${nic}: <BROADCAST,MULTICAST,SLAVE,UP,LOWER_UP> mtu 1500 qdisc mq master bond0 state UP`,
			'    bond_slave state ACTIVE mii_status UP link_failure_count 0 queue_id 0',
		]),
		'4: bond0: <BROADCAST,MULTICAST,MASTER,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP',
		`    bond mode active-backup active_slave eno1 ${settings} arp_validate none`,
		'    inet 10.0.0.1/24 scope global bond0',
	].join('\n');

test('`ip -details` shows the monitoring that runs, and the file that after the next boot', t => {
	const ip = ([miimon, downdelay, arp]: readonly [number, number, number], ...more: InputFile[]) =>
		delayMsOf(
			'ash/ip.txt',
			running(
				`miimon ${miimon} updelay 200 downdelay ${downdelay} peer_notify_delay 0 use_carrier 1 arp_interval ${arp}`,
			),
			...more,
		);
	const configured = (lines: string) => ({name: 'ash/interfaces', text: interfaces(lines)});
	t.is(ip([100, 0, 0]), 0);
	t.is(ip([0, 0, 0]), Infinity);
	t.is(ip([100, 3000, 0]), 3000);
	t.is(ip([0, 0, 250]), 0);
	t.is(ip([0, 0, 0], configured('')), Infinity);
	t.is(ip([0, 0, 0], configured('\tbond-miimon 200')), Infinity);
	t.is(ip([100, 0, 0], configured('\tbond-miimon 0')), Infinity);
});

test('every format names the primary NIC, which the bond then starts with', t => {
	const networkd = (nic: string, more = '') => ({
		name: `ash/${nic}.network`,
		text: `[Match]\nName=${nic}\n[Network]\nBond=bond0\n${more}`,
	});
	for (const files of [
		[{name: 'interfaces', text: interfaces('\tbond_primary eno2')}],
		[{name: '01.yaml', text: netplan(', primary: eno2')}],
		[{name: 'ash/ip.txt', text: running('miimon 100 primary eno2 primary_reselect always')}],
		[
			{
				name: 'ash/bond0.netdev',
				text: '[NetDev]\nName=bond0\nKind=bond\n[Bond]\nMode=active-backup\n',
			},
			{name: 'ash/bond0.network', text: '[Match]\nName=bond0\n[Network]\nAddress=10.0.0.1/24\n'},
			networkd('eno1'),
			networkd('eno2', 'PrimarySlave=true\n'),
		],
	]) {
		const [server] = networkOf(importFiles(files).text ?? '').devices;
		const bond = server?.ports.find(port => port.name === 'bond0')?.over;
		t.like(bond, {ports: ['eno2', 'eno1'], failsBack: true}, files[0]?.name);
	}
});

test('a second `ovs_options` line is reported, because the running node lacks it', t => {
	const reports = (...options: string[]): boolean => {
		const lines = options.map(words => `\tovs_options ${words}\n`).join('');
		const text = `auto bond0\niface bond0 inet manual\n\tovs_type OVSBond\n\tovs_bridge vmbr0\n\tovs_bonds eno1 eno2\n${lines}
auto vmbr0\niface vmbr0 inet static\n\taddress 10.0.0.1/24\n\tovs_type OVSBridge\n\tovs_ports bond0\n`;
		return JSON.stringify(importFiles([{name: 'interfaces', text}])).includes('ifupdown2 ignores');
	};
	t.true(reports('bond_mode=balance-slb', 'lacp=active'));
	t.false(reports('bond_mode=balance-slb lacp=active'));
});
