/** The lab's bulk traffic: which flows run, at which scale, and how fast they are. */
import {EXIT, RingproofError} from '../../../core/errors.ts';
import {joined} from '../../../core/text.ts';
import type {Effect} from '../../interface/effect.types.ts';
import {activeFlows} from '../../interface/effective.ts';
import type {Happening} from '../../interface/history.types.ts';
import type {ProbeResult} from '../../interface/probe.types.ts';
import type {Flow} from '../../../model/network/traffic.types.ts';
import type {Lab} from '../lab.ts';
import {setAllCables} from '../panel/wiring.ts';
import {chosenFlows} from './chosen-flows.ts';
import {connectIperfFlow} from './iperf.ts';
import {isUnlimited, scaleFor, UNLIMITED_FLOW_BPS, type Scale} from './scale.ts';
import type {FlowConnection} from './traffic.types.ts';
import {tunnelLimits} from './tunnel-limits.ts';

/** For all connections to carry data. Another fault may keep some from ever doing so. */
const CONNECT_MS_MAX = 20_000;
const ASK_AGAIN_MS = 100;

/** Makes the flows and the cables' scale be what these effects say. */
export async function updateTraffic(lab: Lab, active: readonly Effect[]): Promise<void> {
	const {network, traffic} = lab;
	const flows = chosenFlows(active);
	if (flows.length + traffic.connections.length === 0) {
		return;
	}
	const isSame =
		flows.length === traffic.connections.length &&
		flows.every(({id}, index) => id === traffic.connections[index]?.flow.id);
	if (!isSame) {
		await Promise.all(traffic.connections.map(({stop}) => stop()));
	}
	const scale = scaleFor(network, active);
	traffic.scale = scale;
	await setAllCables(lab);
	const paced = tunnelLimits(network, flows);
	if (flows.length > 0) {
		lab.journal.record(scaleNote(scale, {running: flows.length, all: activeFlows(active).length}));
	}
	if (paced.overlays.size > 0) {
		lab.journal.record(tunnelNote([...paced.overlays]));
	}
	if (!isSame) {
		traffic.connections = flows.map((flow, index) => {
			const limitBps =
				paced.ratesBps.get(flow.id) ??
				(isUnlimited(network, flow) ? UNLIMITED_FLOW_BPS : flow.limitBps);
			return connectIperfFlow(lab, flow, {
				index,
				limitBps: limitBps === null ? null : limitBps / scale.factor,
			});
		});
		await awaitConnections(lab);
	}
}

const isSilent = ({received}: FlowConnection): boolean => received().bits === 0;

/** It counts its pauses and not the time that passes, since this process reads the receivers' counts only while it gets a processor. */
async function awaitConnections({traffic, journal}: Lab): Promise<void> {
	for (
		let leftMs = CONNECT_MS_MAX;
		leftMs > 0 && traffic.connections.some(isSilent);
		leftMs -= ASK_AGAIN_MS
	) {
		await journal.pass(ASK_AGAIN_MS);
	}
}

/** Ends the scenario where round trips beside a flow that never ran would pass for those under load. */
export function requireTraffic({traffic, active}: Lab): void {
	const silent = traffic.connections.find(isSilent);
	if (silent !== undefined && active().every(({kind}) => kind === 'load')) {
		throw new RingproofError(EXIT.inconclusive, [
			{
				code: 'flow-not-running',
				message: `No TCP data arrived for the flow "${silent.flow.id}", so round trips under load were not timed.`,
				remedy: 'Check the path’s MTU and loss, or run the scenario with `--engine simulator`.',
			},
		]);
	}
}

/** The receivers' counts over this time, at the design's rates. Where only some flows run, none has its true share. */
export async function probeFlows(lab: Lab, durationMs: number): Promise<ProbeResult> {
	const {connections, scale} = lab.traffic;
	const flows = activeFlows(lab.active());
	const before = connections.map(({received}) => received());
	await lab.journal.pass(durationMs);
	const ratesBps = connections.map(({received}, index) => {
		const bits = received().bits - (before[index]?.bits ?? 0);
		const seconds = received().seconds - (before[index]?.seconds ?? 0);
		return seconds === 0 ? 0 : Math.round((scale.factor * bits) / seconds);
	});
	const runsAll = connections.length === flows.length;
	const paced = tunnelLimits(lab.network, flows).ratesBps;
	const isShown = (flow: Flow): boolean =>
		runsAll && !isUnlimited(lab.network, flow) && !paced.has(flow.id);
	return {
		kind: 'flows',
		flows: flows.map((flow, index) => ({
			id: flow.id,
			from: flow.from.device,
			to: flow.to.device,
			rateBps: isShown(flow) ? (ratesBps[index] ?? null) : null,
		})),
	};
}

function tunnelNote(overlays: readonly string[]): Happening {
	const text =
		`Bulk traffic through ${joined(overlays)} was paced to the tunnel’s throughput. ` +
		'The lab cannot fill a tunnel’s queue, so the wait in it comes from the forecast.';
	return {kind: 'note', topic: 'tunnel-paced', text, values: {overlays: overlays.join(', ')}};
}

function scaleNote(
	{factor, slowdown}: Scale,
	{running, all}: {readonly running: number; readonly all: number},
): Happening {
	const sentences = [
		factor === 1
			? 'Bulk traffic was real TCP at the design’s rates.'
			: `Bulk traffic was real TCP, with the cables’ rates scaled to 1/${factor} and their buffers reduced too.`,
		slowdown > 1 &&
			`Delays were ${slowdown} times as long, and the lab’s round trips are divided by ${slowdown}.`,
		running < all && `Only ${running} of its ${all} flows ran, so their shares are not known.`,
	];
	const text = sentences.filter(sentence => sentence !== false).join(' ');
	return {kind: 'note', topic: 'load-scale', text, values: {factor, slowdown}};
}
