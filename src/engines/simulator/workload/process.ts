/** A daemon of the storage or of a moving address: its time to start, its timers, its packets, and what happens while it is frozen. */
import {blockOn} from '../hosts/firewall.ts';
import type {DaemonName} from '../../interface/effect.types.ts';
import type {Port, PortRef} from '../../../model/network/network.types.ts';
import {sourceAddress} from '../../../model/network/queries/routes.ts';
import {endAt} from '../net/fabric.ts';
import type {PortEnd} from '../net/fabric.types.ts';
import {launch, type Packet, type RouteNode} from '../net/frames.ts';
import {after, type World} from '../world.ts';
import {daemonExited, daemonStarted} from '../hosts/daemons.ts';
import type {Daemon, Host} from '../hosts/host.ts';
import {createTimers, type Timers} from '../hosts/timers.ts';

export type DaemonLogic = {
	/** What a daemon of another node sent. */
	readonly receive?: (body: unknown) => void;
	/** The kernel of the addressee says that nobody listens for this. */
	readonly refused?: (body: unknown) => void;
	/** Ends in order, and says so to others where its protocol does. */
	readonly stop?: () => void;
	/** The machine lost its power or the process its life. */
	readonly killed?: (cause: 'process' | 'power') => void;
};

/** IP and TCP headers. */
const RESET_BYTES = 40;

export type Process = {
	readonly world: World;
	readonly host: Host;
	readonly name: DaemonName;
	readonly timers: Timers<string>;
	/** Ends the daemon in order, of its own accord. */
	readonly exit: () => void;
	/** To the daemon of this name at this address; of the sender's own name if none is given. `from`: the port whose address sends. */
	readonly unicast: (
		to: {readonly address: string; readonly daemon?: DaemonName; readonly from?: PortRef},
		body: unknown,
		bytes: number,
	) => void;
	/** To the same daemon at every node that hears this port's multicast. */
	readonly multicast: (from: PortEnd, body: unknown, bytes: number) => void;
};

export type ProcessOptions = {
	readonly name: DaemonName;
	/** From its start to its first packet. */
	readonly startMs: number;
	readonly begin: (process: Process) => DaemonLogic;
};

/** Makes the daemon one of those that a boot of the host starts. */
export function addProcess(world: World, host: Host, options: ProcessOptions): void {
	host.wanted.set(options.name, () => {
		start(world, host, options);
	});
}

function start(world: World, host: Host, {name, startMs, begin}: ProcessOptions): void {
	let logic: DaemonLogic | null = null;
	let frozen = false;
	let ended = false;
	const unread: unknown[] = [];
	const timers = createTimers<string>(world, () => frozen);
	const end = (): DaemonLogic | null => {
		// Stops the daemon's timers and its listener. The caller then tells its logic how it ended.
		ended = true;
		timers.cancelAll();
		host.listeners.delete(name);
		return logic;
	};
	const read = (): void => {
		for (const body of unread.splice(0, unread.length)) {
			logic?.receive?.(body);
		}
	};
	const daemon: Daemon = {
		kill: () => {
			end()?.killed?.(host.device.powered ? 'process' : 'power');
		},
		stop: (atMs, whenEnded) => {
			end()?.stop?.();
			whenEnded(atMs);
		},
		freeze: () => {
			frozen = true;
		},
		thaw: () => {
			frozen = false;
			read();
			timers.catchUp();
		},
	};
	daemonStarted(world, host, {name, daemon});
	after(world, startMs, () => {
		if (ended) {
			return;
		}
		host.listeners.set(name, body => {
			unread.push(body);
			if (!frozen) {
				read();
			}
		});
		const refused = (body: unknown): void => {
			if (!frozen && !ended) {
				logic?.refused?.(body);
			}
		};
		const exit = (): void => {
			end()?.stop?.();
			daemonExited(world, host, {name, daemon});
		};
		logic = begin({world, host, name, timers, exit, ...sending({world, host, name}, refused)});
		world.journal.record({kind: 'daemon', node: host.server.id, daemon: name, state: 'ready'});
	});
}

function sending(
	{world, host, name}: Pick<Process, 'world' | 'host' | 'name'>,
	refused: (body: unknown) => void,
): Pick<Process, 'unicast' | 'multicast'> {
	const hosts = world.fabric.devices.map(({device}) => world.hosts.get(device.id));
	const ownAddresses = new Set(host.server.ports.flatMap(ownAddressesOf));
	/** The kernel of a host that runs answers for a daemon that does not, to the address that asked. */
	const refuse = (from: Host, source: string, body: unknown): void => {
		const route = from.device.powered ? world.router.unicast(from.device, source) : null;
		const arrive = (): void => {
			refused(body);
		};
		send(world, route, {sender: name, packetBytes: RESET_BYTES, multicast: false, body, arrive});
	};
	const sourceOf = ({address, from}: Parameters<Process['unicast']>[0]): string =>
		(from === undefined
			? world.router.sourceAddress(host.device, address)
			: sourceAddress(endAt(host.device, from.port).port, address)) ?? '';
	return {
		unicast: (to, body, bytes) => {
			const {address, daemon = name, from} = to;
			if (ownAddresses.has(address)) {
				after(world, world.profile.loopbackMs, atMs => {
					const listener = host.listeners.get(daemon);
					if (listener === undefined) {
						refused(body);
					} else {
						listener(body, atMs);
					}
				});
				return;
			}
			const route =
				from === undefined
					? world.router.unicast(host.device, address)
					: world.router.unicastFrom(endAt(host.device, from.port), address);
			const arrive: Packet['arrive'] = (device, _, atMs) => {
				const peer = hosts[device];
				const listener = peer?.listeners.get(daemon);
				const block =
					peer &&
					blockOn(world, {from: host.server.id, to: peer.server.id, daemon, protocol: 'tcp'});
				if (listener !== undefined && block === undefined) {
					listener(body, atMs);
				} else if (peer !== undefined && block !== 'drop') {
					refuse(peer, sourceOf(to), body);
				}
			};
			send(world, route, {sender: name, packetBytes: bytes, multicast: false, body, arrive});
		},
		multicast: (from, body, bytes) => {
			const arrive: Packet['arrive'] = (device, sent, atMs) => {
				hosts[device]?.listeners.get(name)?.(sent, atMs);
			};
			send(world, world.router.multicast(from), {
				sender: name,
				packetBytes: bytes,
				multicast: true,
				body,
				arrive,
			});
		},
	};
}

function send(world: World, route: RouteNode | null, packet: Packet): void {
	if (route !== null) {
		launch(world.queue, packet, {route, startMs: world.nowMs + world.profile.echoMs});
	}
}

function ownAddressesOf({addresses}: Port): readonly string[] {
	return addresses.map(({address}) => address);
}
