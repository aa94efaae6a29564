/** Picks the targets to break: all of them, or one from each interchangeable group. */
import {overlayId} from '../../core/ids.ts';
import type {Target} from '../faults/_target.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {groupInterchangeable} from '../../model/network/queries/interchangeable.ts';
import {joined} from '../../core/text.ts';

/** A picked target, with the names of the interchangeable ones that it stands for. */
export type Picked = {readonly target: Target; readonly standsFor: readonly string[]};

export function pickTargets(
	network: Network,
	targets: readonly Target[],
	which: 'every' | 'one-of-each-kind',
): readonly Picked[] {
	if (which === 'every') {
		return targets.map(target => ({target, standsFor: []}));
	}
	const parts = targets.map(target => ({
		target,
		devices: target.devices,
		cables: target.cables,
		overlays: target.kind === 'overlay' ? [overlayId(target.name)] : [],
	}));
	return groupInterchangeable(network, parts).flatMap(([first, ...others]) =>
		first === undefined
			? []
			: [{target: first.target, standsFor: others.map(({target}) => target.name)}],
	);
}

/** The most interchangeable targets that a title names. More become a count. */
const NAMED_MAX = 3;

/** Names a target, as in `node2`, or `node2 (the same for node3 and node4)`. */
export function pickedName({target: {name}, standsFor}: Picked): string {
	if (standsFor.length === 0) {
		return name;
	}
	const others =
		standsFor.length > NAMED_MAX ? `${String(standsFor.length)} others` : joined(standsFor);
	return `${name} (the same for ${others})`;
}
