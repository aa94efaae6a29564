/**
 * A login without a timeout of its own. libiscsi leaves the number of SYNs to the kernel (lib/socket.c, tcp_syncnt), so an attempt to
 * connect backs off for two minutes, unless ARP fails. No other attempt begins meanwhile.
 */
import {SESSION_TIMING} from '../../../model/cluster/iscsi/timing.ts';
import {SYN_RETRIES} from '../../../model/cluster/tcp.ts';
import type {StackEnd} from '../../../model/network/workload.types.ts';
import {hostOf} from '../world.ts';
import {
	type Backoff,
	carriesTcp,
	hasArpFailed,
	hasRetransmitted,
	startBackoff,
	startOpening,
} from './backoff.ts';
import type {Process} from './process.ts';

const {silenceMs, keepalivesOpenMax, answerMs} = SESSION_TIMING.libiscsi;

/** How long a path has been silent when its session ends. The ARP entry has aged since then. */
const SILENT_MS = silenceMs + keepalivesOpenMax * answerMs;

type Login = (own: StackEnd, portal: StackEnd, post: () => void) => void;

/** Returns the function to call for each login that the initiator would begin. `post` sends one. */
export function patientLogin({world, host, timers}: Process, timer: string): Login {
	const prng = world.prng.fork(`${timer} ${host.server.id} ${world.nowMs}`);
	let phase: 'closed' | 'opening' | 'connected' = 'closed';
	let last: Backoff | null = null;
	const attempt = (backoff: Backoff, post: () => void, retries: number): void => {
		const {from, to} = backoff.path;
		post();
		if (carriesTcp(world, from, to)) {
			phase = 'connected';
		} else if (retries >= SYN_RETRIES || hasArpFailed(backoff)) {
			phase = 'closed';
		} else {
			phase = 'opening';
			timers.arm(timer, Math.ceil(backoff.dueMs - world.nowMs), () => {
				hasRetransmitted(backoff);
				attempt(backoff, post, retries + 1);
			});
		}
	};
	return (own, portal, post) => {
		if (phase !== 'opening') {
			const from = {host, address: own.address};
			const to = {host: hostOf(world, portal.device), address: portal.address};
			const path = {world, from, to, prng};
			const before = phase === 'connected' ? startBackoff(path, world.nowMs - SILENT_MS) : last;
			last = startOpening(path, before);
			attempt(last, post, 0);
		}
	};
}
