/** keepalived and ucarp: who holds a moving address. */
import {createAddressDaemon, handleAddress} from '../../../model/cluster/vrrp/vrrp.ts';
import type {
	AddressConfig,
	AddressSink,
	Advertisement,
} from '../../../model/cluster/vrrp/vrrp.types.ts';
import type {AddressHolder, FloatingAddress} from '../../../model/network/workload.types.ts';
import {
	tieBreakOf,
	virtualGateways,
	vrrpVersionFor,
} from '../../../model/network/queries/address-holders.ts';
import {probedPorts} from '../../../model/network/queries/probed-port.ts';
import type {Host} from '../hosts/host.ts';
import {endAt, isLinked} from '../net/fabric.ts';
import type {PortEnd} from '../net/fabric.types.ts';
import {isWayOpen} from '../net/way.ts';
import type {World} from '../world.ts';
import {addProcess, type DaemonLogic, type Process} from './process.ts';

/** The time that keepalived or ucarp takes to start listening. */
const START_MS = 100;

/** A new master advertises first, and adds the address then. So a fault that waits for a holder does not lose that advertisement. The time is a guess. */
const ADD_ADDRESS_MS = 5;

/** IPv4 header and the protocol's packet: RFC 3768, 5; UCarp's struct carp_header. */
const PACKET_BYTES = {keepalived: 40, ucarp: 56} as const;

const PING_BYTES = 84;

/** How long UCarp sleeps between two looks at a NIC without a link (src/carp.c: docarp; src/ucarp.h). */
const UCARP_SLEEP_MS = 10_000;

/** libpcap hands packets over in batches, and UCarp asks for one each second (src/ucarp.h, CAPTURE_TIMEOUT). */
const UCARP_BATCH_MS = 1000;

type Part = {readonly address: FloatingAddress; readonly holder: AddressHolder};

export function addAddressDaemon(world: World, host: Host, part: Part): void {
	const {address, holder} = part;
	let isHeld = false;
	/** Adds or removes the address, and records that. A killed daemon does not call it, because the kernel goes on answering for the address. */
	const say = (held: boolean): void => {
		if (held !== isHeld) {
			isHeld = held;
			moveGateway(world, part, held);
			world.journal.record({
				kind: 'holder',
				node: holder.device,
				of: `address:${address.name}`,
				held,
			});
		}
	};
	addProcess(world, host, {
		name: `address:${address.name}`,
		startMs: START_MS,
		begin: process => {
			// Both daemons begin by taking away what an earlier one has left.
			say(false);
			return run(process, {...part, say});
		},
	});
}

function moveGateway({network, fabric}: World, {address, holder}: Part, isHeld: boolean): void {
	if (virtualGateways(network).has(address.address)) {
		const others = fabric.gatewayHolders.filter(other => other !== holder);
		fabric.gatewayHolders = isHeld ? [holder, ...others] : others;
		fabric.version += 1;
	}
}

function run(
	process: Process,
	{address, holder, say}: Part & {readonly say: (held: boolean) => void},
): DaemonLogic {
	const {timers, multicast, unicast, world} = process;
	const from = world.fabric.endOf(holder);
	const peers = address.holders.filter(({device}) => device !== holder.device);
	const bytes = PACKET_BYTES[address.kind];
	const sink: AddressSink = {
		advertise: advertisement => {
			if (address.unicast) {
				for (const peer of peers) {
					unicast(peer, advertisement, bytes);
				}
			} else {
				multicast(from, advertisement, bytes);
			}
		},
		setTimer: delayMs => {
			timers.arm('advertisement', delayMs, () => {
				handleAddress(daemon, {type: 'timer'});
			});
		},
		hold: () => {
			timers.arm('hold', ADD_ADDRESS_MS, () => {
				say(true);
			});
		},
		release: () => {
			timers.cancel('hold');
			say(false);
		},
	};
	const daemon = createAddressDaemon(configOf(address, holder), sink);
	handleAddress(daemon, {type: 'start'});
	const unwatch = watchHealth(process, {address, holder}, up => {
		handleAddress(daemon, {type: 'link', up});
	});
	const hear = (body: unknown): void => {
		handleAddress(daemon, {type: 'advertisement', advertisement: body as Advertisement});
	};
	return {
		receive: address.kind === 'ucarp' ? inBatches(process, hear) : hear,
		stop: () => {
			unwatch();
			handleAddress(daemon, {type: 'stop'});
		},
		killed: cause => {
			unwatch();
			if (cause === 'power') {
				say(false);
			}
		},
	};
}

/** Holds each packet back until its batch ends. The seed decides at which point of a second that is. */
function inBatches(
	{world, host, name, timers}: Process,
	hear: (body: unknown) => void,
): (body: unknown) => void {
	const phaseMs = world.prng.fork(`${host.server.id} ${name}`).below(UCARP_BATCH_MS);
	const batch: unknown[] = [];
	return body => {
		batch.push(body);
		timers.arm('batch', UCARP_BATCH_MS - ((world.nowMs + phaseMs) % UCARP_BATCH_MS), () => {
			batch.splice(0).forEach(hear);
		});
	};
}

/** Calls `changed` whenever the holder becomes fit or unfit to hold the address. Returns the function that ends the watch. */
function watchHealth(
	process: Process,
	{address, holder}: Part,
	changed: (isUp: boolean) => void,
): () => void {
	const {host} = process;
	const health = {isLinked: true, isAnswered: true, hasPort: true, hasBridgePort: true};
	const isUp = (): boolean => Object.values(health).every(Boolean);
	const update = (change: Partial<typeof health>): void => {
		const wasUp = isUp();
		Object.assign(health, change);
		if (wasUp !== isUp()) {
			changed(!wasUp);
		}
	};
	watchLine(process, holder, isAnswered => {
		update({isAnswered});
	});
	// A tap takes its addresses along when it vanishes. keepalived then waits for a new one, and ucarp exits.
	const followPort = (): void => {
		const hasPort = host.tunnelPorts.get(holder.port) !== null;
		if (!hasPort && health.hasPort && address.kind === 'ucarp' && host.device.powered) {
			process.exit();
		} else {
			update({hasPort, hasBridgePort: !isEmptyBridge(host, holder.port)});
		}
	};
	update({hasPort: host.tunnelPorts.get(holder.port) !== null});
	host.tunnelPortWatchers.add(followPort);
	const unwatchLink = watchLink(process, {
		ends: holder.tracked.map(port => endAt(host.device, port)),
		patience:
			address.kind === 'ucarp' ? {linkedMs: address.intervalMs, unlinkedMs: UCARP_SLEEP_MS} : null,
		changed: up => {
			update({isLinked: up});
		},
	});
	return () => {
		host.tunnelPortWatchers.delete(followPort);
		unwatchLink();
	};
}

/** A Linux bridge loses its carrier with its last port (net/bridge/br_stp.c, br_port_state_selection). */
function isEmptyBridge({device, tunnelPorts}: Host, name: string): boolean {
	const {over} = endAt(device, name).port;
	return (
		over?.kind === 'bridge' &&
		over.implementation !== 'openvswitch' &&
		over.ports.length > 0 &&
		over.ports.every(port => tunnelPorts.get(port) === null)
	);
}

/** Runs the holder's ping check, if it has one. It reports the result whenever the last `probe.count` pings agree. */
function watchLine(
	{world, timers}: Process,
	holder: AddressHolder,
	update: (isAnswered: boolean) => void,
): void {
	const [localEnd, gateway] = probedPorts(world.network, holder)?.map(world.fabric.endOf) ?? [];
	const {probe} = holder;
	if (probe === null || localEnd === undefined || gateway === undefined) {
		return;
	}
	const passes = (from: PortEnd, to: PortEnd): boolean =>
		isWayOpen(world.router.neighbour(from, to), PING_BYTES);
	const latest: boolean[] = [];
	const ping = (): void => {
		latest.unshift(passes(localEnd, gateway) && passes(gateway, localEnd));
		latest.splice(probe.count);
		if (latest.every(result => result === latest[0])) {
			update(latest.includes(true));
		}
		timers.arm('probe', probe.intervalMs, ping);
	};
	timers.arm('probe', probe.intervalMs, ping);
}

type LinkWatch = {
	readonly ends: readonly PortEnd[];
	/** The daemon's polling intervals with and without a link, or `null` if the kernel notifies it at once. */
	readonly patience: {readonly linkedMs: number; readonly unlinkedMs: number} | null;
	readonly changed: (up: boolean) => void;
};

/** Calls `changed` when the daemon notices that its tracked links have gone or come back. Returns the function that ends the watch. */
function watchLink({world, timers}: Process, {ends, patience, changed}: LinkWatch): () => void {
	let isBelievedUp = true;
	let noticedMs = world.nowMs;
	const notice = (): void => {
		const up = ends.every(end => isLinked(world.fabric, end));
		if (up !== isBelievedUp) {
			isBelievedUp = up;
			noticedMs = world.nowMs;
			changed(up);
		}
	};
	const look = (): void => {
		const everyMs = isBelievedUp ? patience?.linkedMs : patience?.unlinkedMs;
		const sinceMs = world.nowMs - noticedMs;
		timers.arm('link', everyMs === undefined ? 0 : everyMs - (sinceMs % everyMs), notice);
	};
	world.linkWatchers.add(look);
	notice();
	return () => {
		world.linkWatchers.delete(look);
	};
}

function configOf(address: FloatingAddress, holder: AddressHolder): AddressConfig {
	return {
		protocol: address.kind === 'keepalived' ? 'vrrp' : 'carp',
		version: vrrpVersionFor(address.intervalMs),
		intervalMs: address.intervalMs,
		priority: holder.priority,
		advskew: holder.advskew,
		tieBreak: tieBreakOf(holder),
	};
}
