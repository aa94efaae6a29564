/** Lists the parts that a path needs and the parts that a removal hits. A path can break only if the two lists overlap. */
import type {DeviceId} from '../../../core/ids.ts';
import type {Cable, Device, Network} from '../network.types.ts';
import {cableOf, deviceOf, lookupOf, overlayOf} from './lookup.ts';
import {underlayQuestion} from './nat.ts';
import {pathTo} from './path.ts';
import type {PathStep} from './path.types.ts';
import {tunnelName, type Removal} from './removal.ts';

/** A part that a path depends on. Overlays and tunnels are strings, such as `overlay vpn`. */
export type PathNeed = Device | Cable | string;

/** What this removal takes away, wholly or in part. */
export function hitBy(network: Network, removal: Removal): ReadonlySet<PathNeed> {
	const {devices, cables, oneWayCuts, overlays, tunnels, multicastBlockedAt} = removal;
	const lookup = lookupOf(network);
	return new Set([
		...[...devices, ...multicastBlockedAt].flatMap(id => lookup.devices.get(id) ?? []),
		...[...cables, ...oneWayCuts.keys()].flatMap(id => lookup.cables.get(id) ?? []),
		...[...overlays].map(id => `overlay ${id}`),
		...[...tunnels].map(name => `tunnel ${name}`),
	]);
}

export function needsOfPath(
	network: Network,
	{devices, steps}: {readonly devices: readonly DeviceId[]; readonly steps: readonly PathStep[]},
): readonly PathNeed[] {
	const needs: PathNeed[] = devices.map(id => deviceOf(network, id));
	for (const step of steps) {
		if (step.kind === 'cable') {
			needs.push(cableOf(network, step.cable));
		} else {
			needs.push(...needsOfTunnel(network, step));
		}
	}
	return needs;
}

type TunnelStep = Extract<PathStep, {kind: 'tunnel'}>;

/** A tunnel lives while its packets get through both ways. */
function needsOfTunnel(
	network: Network,
	{overlay, from, to, path}: TunnelStep,
): readonly PathNeed[] {
	const ends = {from: to, to: from};
	const back = pathTo(network, underlayQuestion(network, overlayOf(network, overlay), ends));
	return [
		`overlay ${overlay}`,
		// A tunnel's name depends on which end the design lists first, so both orders are needed.
		`tunnel ${tunnelName(overlay, {a: from, b: to})}`,
		`tunnel ${tunnelName(overlay, {a: to, b: from})}`,
		...needsOfPath(network, path),
		...(back === null ? [] : needsOfPath(network, back)),
	];
}
