/** One draw on a tunnel: a design, and one timed fault that is followed by a rest. */
import {createPrng, type Prng} from '../../../src/core/prng.ts';
import {oneOf} from '../_support/draw-design.ts';
import {withFault} from '../timed/fault.ts';
import type {Length, Subject} from '../timed/timed.types.ts';
import {drawTunnelDesign, type TunnelDesign} from './draw-design.ts';
import {timesOf} from './times.ts';

const FAULT_SECONDS: Record<Length, readonly number[]> = {
	short: [3, 8, 25, 40, 70],
	long: [420, 600, 900],
};

/** A long rest outlasts OpenVPN's longest pause. */
const REST_SECONDS: Record<Length, number> = {short: 60, long: 330};

export const TUNNELS: Subject = {
	name: 'tunnels',
	draw(length, seed, index) {
		const prng = createPrng(seed, `${length} tunnel ${index}`);
		const design = drawTunnelDesign(prng.fork('design'));
		return withFault(design, {
			fault: drawFault(prng.fork('fault'), design),
			seconds: oneOf(prng.fork('length'), FAULT_SECONDS[length]),
			restSeconds: REST_SECONDS[length],
		});
	},
	timesOf: (events, {cluster}) => timesOf(events, cluster?.members.map(({device}) => device) ?? []),
};

function drawFault(prng: Prng, {nodes, kind}: TunnelDesign): string {
	const one = oneOf(prng, nodes);
	const other = oneOf(
		prng,
		nodes.filter(node => node !== one),
	);
	const cable = `target: 'cable:${one}-public'`;
	const ofEveryKind = [
		`cable-cut, ${cable}`,
		`cable-cut, ${cable}, mode: no-carrier`,
		`cable-cut, ${cable}, direction: ${oneOf(prng, ['aToB', 'bToA'])}`,
		`cable-flap, ${cable}, down: ${oneOf(prng, [1, 4])}s, up: 4s`,
		`impairment, ${cable}, extraDelay: ${oneOf(prng, [20, 200, 600])}ms`,
		`impairment, ${cable}, loss: ${oneOf(prng, [5, 15, 30])}%`,
		`partition, target: [[${one}]]`,
		"provider-down, target: 'provider:public'",
		`node-kill, target: ${one}`,
		`node-freeze, target: ${one}`,
		`daemon-kill, daemon: corosync, target: ${one}`,
	];
	// The fault `route-loss` does not affect Open vSwitch's tunnels.
	const ofRoutes = kind === 'gre' ? [] : [`route-loss, target: [${one}, ${other}]`];
	const ofMulticast = kind === 'wireguard' ? [] : [`multicast-block, target: 'node:${one}'`];
	const ofDaemons = ['openvpn', 'openvpn-p2p', 'tinc'].includes(kind)
		? ['kill', 'kill', 'freeze'].map(what => `daemon-${what}, daemon: overlay, target: ${one}`)
		: [];
	return oneOf(prng, [...ofEveryKind, ...ofRoutes, ...ofMulticast, ...ofDaemons]);
}
