/** The engine's probes, with the packet counts and timeouts of the live lab's tools. */
import {quorumStatus} from '../../../model/cluster/votequorum/status.ts';
import {activeFlows} from '../../interface/effective.ts';
import {orderedPairs, probedBytesMax} from '../../interface/probe-pairs.ts';
import type {Probe, ProbeResult, QuorumState} from '../../interface/probe.types.ts';
import {silentQuorum} from '../../interface/silent-quorum.ts';
import {isFrozen} from '../hosts/corosync.ts';
import {flowRateBps} from '../load.ts';
import {activeEffects, mtuOf} from '../world.ts';
import {echo} from './echo.ts';
import {canAnswer, probeEnds, type ProbeEnd} from './ends.ts';
import {probeSimulatedMulticast} from './multicast.ts';
import type {ProbeContext} from './probe.types.ts';
import {probeSimulatedRtt} from './rtt.ts';

const MTU_MIN_BYTES = 68;
const MTU_TIMEOUT_MS = 300;
const MTU_TRIES = 3;

export function runSimulatedProbe(context: ProbeContext, probe: Probe): ProbeResult {
	switch (probe.kind) {
		case 'rtt':
			return probeSimulatedRtt(context, probe);
		case 'multicast':
			return probeSimulatedMulticast(context, probe);
		case 'mtu': {
			const pairs = orderedPairs(probeEnds(context.world, probe.path));
			return {
				kind: 'mtu',
				path: probe.path,
				pairs: pairs.map(([from, to]) => ({
					from: from.device,
					to: to.device,
					mtuBytes: canAnswer(from) ? findMtu(context, from, to) : null,
				})),
			};
		}
		case 'quorum':
			return probeQuorum(context);
		case 'names':
			return probeNames(context);
		case 'flows':
			return probeFlows(context, probe.durationMs);
	}
}

function probeFlows({world, pass}: ProbeContext, durationMs: number): ProbeResult {
	pass(durationMs);
	return {
		kind: 'flows',
		flows: activeFlows(activeEffects(world)).map(flow => ({
			id: flow.id,
			from: flow.from.device,
			to: flow.to.device,
			rateBps: flowRateBps(world, flow),
		})),
	};
}

/** Finds the path's MTU by bisection, because packets that are too large vanish without an error. Returns `null` if none gets through. */
function findMtu(context: ProbeContext, from: ProbeEnd, to: ProbeEnd): number | null {
	const crosses = (packetBytes: number): boolean => sizeCrosses(context, {from, to, packetBytes});
	let good = MTU_MIN_BYTES;
	let bad = probedBytesMax(context.world.network) + 1;
	if (!crosses(good)) {
		return null;
	}
	while (bad - good > 1) {
		const middle = Math.floor((good + bad) / 2);
		if (crosses(middle)) {
			good = middle;
		} else {
			bad = middle;
		}
	}
	return good;
}

type SizeRequest = {
	readonly from: ProbeEnd;
	readonly to: ProbeEnd;
	readonly packetBytes: number;
};

function sizeCrosses({world, pass}: ProbeContext, {from, to, packetBytes}: SizeRequest): boolean {
	if (packetBytes > mtuOf(world, from.device, from.port.port)) {
		return false;
	}
	const answers: number[] = [];
	const answered = (rttMs: number): void => {
		answers.push(rttMs);
	};
	for (let tries = 0; tries < MTU_TRIES && answers.length === 0; tries += 1) {
		echo(world, {from, to, packetBytes, dontFragment: true, answerBytes: MTU_MIN_BYTES, answered});
		pass(MTU_TIMEOUT_MS, () => answers.length > 0);
	}
	return answers.length > 0;
}

/** Files and caches that change behind the design's back are not modelled: names mean what the design says. */
function probeNames({world: {network, hosts}}: ProbeContext): ProbeResult {
	return {
		kind: 'names',
		answers: network.names.map(({at, name, address}) => ({
			at,
			name,
			address: hosts.get(at)?.device.powered === true ? address : null,
		})),
	};
}

function probeQuorum({world, corosyncOf}: ProbeContext): ProbeResult {
	const members = world.network.cluster?.members ?? [];
	return {
		kind: 'quorum',
		nodes: members.map(({device}): QuorumState => {
			const corosync = corosyncOf(device);
			if (corosync === undefined || isFrozen(corosync)) {
				return silentQuorum(device);
			}
			return {node: device, running: true, ...quorumStatus(corosync.quorum)};
		}),
	};
}
