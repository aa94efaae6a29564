import {SHUTDOWN_LIMIT_MS} from '../../model/workload/traffic/jobs.ts';
import {quantised} from './clock.ts';

/**
 * How fast the simulated machines are. Everything that is neither the network's nor a daemon's own timer stands here.
 * The figures are those of the live lab's containers, so that both engines can be compared. A real server is faster in
 * some of them, which matters only below one millisecond of latency.
 */
export type MachineProfile = {
	/** Handling a token or another totem message by a process that is awake. */
	readonly tokenMs: number;
	readonly messageMs: number;
	/** A process that has been idle for longer than `awakeMs` needs `wakePerRootMs` × √(idle time − `awakeMs`) more to wake up. */
	readonly awakeMs: number;
	readonly wakePerRootMs: number;
	/** The averages of two random times: waking up for a message while a ring forms, and writing the ring's number to disk. */
	readonly stirMs: number;
	readonly ringFileMs: number;
	/** Answering a heartbeat or a probe in a thread of its own. */
	readonly echoMs: number;
	/** The time from one socket of a host to another one of the same host. */
	readonly loopbackMs: number;
	/** One pass of a frame through a switch and through a router. The design says what a tunnel takes. */
	readonly switchMs: number;
	readonly routerMs: number;
	/** The time from starting corosync to its first JOIN, and what kronosnet's threads add to it before links are configured. */
	readonly corosyncStartMs: number;
	readonly knetThreadsMs: number;
	readonly knetLinksMs: number;
	/** The time from the order to stop until corosync announces that it leaves. */
	readonly corosyncStopMs: number;
	/** Daemons that are started together do not start in the same instant: spread evenly over this time. */
	readonly startSpreadMs: number;
	/** The time from the last daemon's exit to power-off in an orderly shutdown. The daemons' last packets still go out. */
	readonly powerOffMs: number;
	/** systemd's reboot.target and poweroff.target, `JobTimeoutSec`: a shutdown that takes longer is forced. */
	readonly shutdownLimitMs: number;
	/** The time from power to the start of the first daemon. */
	readonly bootMs: number;
	/**
	 * On a flawless path with at most this round trip, packets whose outcome is certain are not simulated. A negative
	 * value turns this off.
	 */
	readonly shortcutRttMsMax: number;
};

/**
 * Fitted to the lab's measurements (test/engines/simulator/fidelity.test.ts has the comparison):
 *  - token, awake, wakePerRoot: the rotation times of 3 and 16 nodes at seven latencies give 0.19 ms a hop (a switch
 *    and a receiving thread included) and 0.1 ms · √(wait − 5 ms) more, wait being the time since the node had the token;
 *  - echo, loopback: 42 µs round trip between two containers over the patch panel at no delay;
 *  - stir: an order of magnitude;
 *  - ringFile: replacing a file of eight bytes took 2.2 ms in the middle and 8 ms in one of ten cases, on a busy machine;
 *  - knetThreads: `wait_all_threads_status` polls every 200 ms until all threads run (libknet/threads_common.c:196);
 *  - corosyncStart: three nodes over udp, which form as soon as they run, took 0.3 s;
 *  - corosyncStop: 30 to 110 ms from SIGTERM to the others' new membership, nearly all of it before the goodbye.
 */
export const LAB_PROFILE: MachineProfile = {
	tokenMs: 0.16,
	messageMs: 0.05,
	awakeMs: 5,
	wakePerRootMs: 0.1,
	stirMs: 0.1,
	ringFileMs: 3,
	echoMs: 0.02,
	loopbackMs: 0.02,
	switchMs: 0.01,
	routerMs: 0.02,
	corosyncStartMs: 158,
	knetThreadsMs: 200,
	knetLinksMs: 5,
	corosyncStopMs: 60,
	startSpreadMs: 100,
	powerOffMs: 200,
	shutdownLimitMs: SHUTDOWN_LIMIT_MS,
	bootMs: 600,
	shortcutRttMsMax: 2,
};

/** Rounds the profile's times to the simulator's clock, so that their sums stay exact. */
export function onTheClock(profile: MachineProfile): MachineProfile {
	const {wakePerRootMs, ...times} = profile;
	const entries = Object.entries(times).map(([name, ms]) => [name, quantised(ms)]);
	return {...(Object.fromEntries(entries) as typeof times), wakePerRootMs};
}
