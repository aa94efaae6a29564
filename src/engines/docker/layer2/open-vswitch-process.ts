/** Starts Open vSwitch's two daemons in a device, and follows the port states of all its bridges. */
import {executeOrThrow, type Words} from '../processes/exec.ts';
import {follow, followMonitor} from '../processes/followed-process.ts';
import {awaitServing} from '../processes/start-up.ts';
import type {Lab, LabNode} from '../lab.ts';
import {onPortChange} from './mlag-control.ts';
import {kernelBridgeReader, openVswitchReader} from './port-log.ts';
import {isOvsBridge, usesOpenVswitchInLab} from './server-steps.ts';

/** The command that starts ovsdb-server with an empty database, which the lab fills after each boot. */
const START_DATABASE: Words = [
	'sh',
	'-c',
	[
		'set -e',
		'mkdir -p /run/openvswitch /etc/openvswitch',
		'rm -f /etc/openvswitch/conf.db* /run/openvswitch/*',
		'ovsdb-tool create /etc/openvswitch/conf.db /usr/share/openvswitch/vswitch.ovsschema',
		'ovsdb-server /etc/openvswitch/conf.db --remote=punix:/run/openvswitch/db.sock --detach -vconsole:off -vsyslog:off',
		'ovs-vsctl --timeout=10 --no-wait init',
	].join('\n'),
];

/** Open vSwitch logs the states of spanning tree ports only when `ofproto_dpif` is at debug level. */
const VSWITCHD: Words = [
	// On a slow host, bulk traffic through the switches would starve the process that has to end it (lab/tools/share.c).
	...(['env', 'RP_REAL_TIME_YIELDS=1', 'LD_PRELOAD=/usr/local/bin/rp-share.so'] as const),
	'ovs-vswitchd',
	'unix:/run/openvswitch/db.sock',
	'--pidfile',
	'-vsyslog:off',
	'-vconsole:info',
	'-vofproto_dpif:console:dbg',
	'-vPATTERN:console:%D{%Y-%m-%dT%H:%M:%S.###Z}|%c|%p|%m',
];

const BRIDGE_MONITOR: Words = ['bridge', '-timestamp', 'monitor', 'link'];

/** Starts the daemons and monitors that a device's bridges need. Call it before the bridges are created. */
export async function startSwitching(lab: Lab, node: LabNode): Promise<void> {
	const {network} = lab;
	const {device} = node;
	if (usesOpenVswitchInLab(network, device)) {
		await executeOrThrow(node.container, START_DATABASE);
		const reader = openVswitchReader(network, device.id, lab.journal.unixMs);
		await follow(lab, node, {
			name: 'ovs-vswitchd',
			command: VSWITCHD,
			reader,
			onEvent: onPortChange,
			isOfDesign: device.kind === 'server',
		});
		const question = ['test', '-s', '/run/openvswitch/ovs-vswitchd.pid'] as const;
		await awaitServing(lab, node, {name: 'ovs-vswitchd', question});
	}
	if (hasSpanningKernelBridge(device)) {
		const reader = kernelBridgeReader(device.id, device.ports);
		await followMonitor(lab, node, {name: 'bridge-monitor', command: BRIDGE_MONITOR, reader});
	}
}

function hasSpanningKernelBridge(device: LabNode['device']): boolean {
	return device.kind === 'switch'
		? device.implementation === 'linux-bridge' && device.spanningTree !== 'none'
		: device.ports.some(
				port =>
					port.over?.kind === 'bridge' && !isOvsBridge(port) && port.over.spanningTree !== 'none',
			);
}
