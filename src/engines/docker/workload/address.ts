/** Runs keepalived and ucarp, and asks the kernel which node has the address. */
import type {DaemonName} from '../../interface/effect.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {rankedHolders} from '../../../model/network/queries/address-holders.ts';
import type {AddressHolder, FloatingAddress} from '../../../model/network/workload.types.ts';
import {pidFileOf} from '../processes/pid-file.ts';
import type {Words} from '../processes/exec.ts';
import {putFiles} from '../files.ts';
import {labNodeOf, type Lab} from '../lab.ts';
import {addressedInterface} from '../layer2/server-steps.ts';
import {awaitSubscription} from '../processes/netlink-monitor.ts';
import {runDaemon} from '../processes/node-daemons.ts';
import {awaitServing, hasSocket} from '../processes/start-up.ts';
import {BEHIND_FIREWALL} from '../routing/firewall.ts';
import {addressCommand, addressFiles} from './address-files.ts';
import {createObserver} from './observer.ts';

/** The preferred holder starts first, because ucarp never takes the address from one that was quicker. */
export async function startAddress(lab: Lab, address: FloatingAddress): Promise<void> {
	for (const holder of rankedHolders(address)) {
		await startHolder(lab, address, asWired(lab.network, holder));
	}
}

/** Maps a holder's ports to the lab's interfaces. A NIC that carries Open vSwitch tunnels has its addresses on a bridge. */
export function asWired(network: Network, holder: AddressHolder): AddressHolder {
	const server = network.devices.find(({id}) => id === holder.device);
	const wired = (name: string): string => {
		const port = server?.ports.find(candidate => candidate.name === name);
		return server?.kind === 'server' && port !== undefined
			? addressedInterface(network, server, port)
			: name;
	};
	const probe = holder.probe && {...holder.probe, port: wired(holder.probe.port)};
	return {...holder, port: wired(holder.port), tracked: holder.tracked.map(wired), probe};
}

async function startHolder(
	lab: Lab,
	address: FloatingAddress,
	holder: AddressHolder,
): Promise<void> {
	const node = labNodeOf(lab, holder.device);
	const daemon: DaemonName = `address:${address.name}`;
	await putFiles(node.container, addressFiles(address, holder));
	const observer = watchAddress(lab, address, holder);
	const start = async (): Promise<void> => {
		await observer.start();
		await awaitSubscription(node.container, observerName(address));
		const daemonCommand = addressCommand(daemon, address, holder);
		const command: Words =
			address.kind === 'ucarp' ? [...BEHIND_FIREWALL, ...daemonCommand] : daemonCommand;
		const program = address.kind === 'keepalived' ? 'Keepalived_vrrp' : 'ucarp';
		await runDaemon(lab, node, {daemon, command, program, onLine: () => undefined});
	};
	node.wanted.set(daemon, start);
	await start();
	// keepalived writes its own pid file once it has read its configuration.
	const hasParent: Words = ['test', '-s', `${pidFileOf(daemon)}.parent`];
	// ucarp opens its second socket once its timer runs (src/carp.c: docarp).
	const question = address.kind === 'keepalived' ? hasParent : hasSocket(daemon, 2);
	await awaitServing(lab, node, {name: daemon, question});
}

const observerName = ({name}: FloatingAddress): string => `watch-${name}`;

/** Records who holds a virtual IP by watching the kernel, which also shows an address that a killed daemon left behind. */
function watchAddress(lab: Lab, address: FloatingAddress, holder: AddressHolder) {
	const {device} = holder;
	const wanted = `${address.address}/${address.prefixLength}`;
	let held = false;
	const setHeld = (isHeld: boolean): void => {
		if (isHeld !== held) {
			held = isHeld;
			lab.journal.record({kind: 'holder', node: device, of: `address:${address.name}`, held});
		}
	};
	return createObserver(lab, labNodeOf(lab, device), {
		name: observerName(address),
		// A filter by `dev` would miss a tap that is created anew.
		command: ['ip', '-o', 'monitor', 'address'],
		onLine: line => {
			const words = line.split(/\s+/);
			if (words.includes(wanted) && words.includes(holder.port)) {
				setHeld(!line.startsWith('Deleted'));
			}
		},
		onEnd: () => {
			setHeld(false);
		},
	});
}
