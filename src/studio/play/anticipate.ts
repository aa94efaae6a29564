/**
 * Predicts the direct effect of a click, such as a cut cable, so that the picture shows it in the next frame. Everything that follows from it
 * comes from the simulator.
 */
import type {Network} from '../../model/network/network.types.ts';
import {type Click, type ClickedFault, isHeal} from './clicks.ts';
import type {Scene} from './scene.ts';

type State = {readonly part: 'cables' | 'devices'; readonly id: string; readonly isBroken: boolean};

/** `sent`: what was clicked and not answered yet; `inForce`: what was broken before. */
export function anticipate(
	network: Network,
	scene: Scene,
	{
		sent,
		inForce,
	}: {readonly sent: readonly Click['step'][]; readonly inForce: readonly ClickedFault[]},
): Scene {
	const states = sent.flatMap(step => stateAfter(step, inForce));
	if (states.length === 0) {
		return scene;
	}
	const cables = [...scene.moment.cables];
	const devices = [...scene.moment.devices];
	for (const {part, id, isBroken} of states) {
		const place = network[part].findIndex(thing => thing.id === id);
		if (place !== -1 && part === 'cables') {
			cables[place] = isBroken ? 'down' : 'up';
		} else if (place !== -1) {
			devices[place] = isBroken ? 'down' : 'running';
		}
	}
	return {...scene, moment: {...scene.moment, cables, devices}};
}

/** Predicts the state after a step, but only if the step simply breaks or repairs one part. */
function stateAfter(step: Click['step'], inForce: readonly ClickedFault[]): readonly State[] {
	const harm = isHeal(step) ? inForce.find(({id}) => id === step.heal) : step;
	const [, kind, id] = /^(cable|uplink|node|switch):(.+)$/.exec(String(harm?.target)) ?? [];
	return harm !== undefined && isPlain(harm) && id !== undefined
		? [
				{
					part: kind === 'node' || kind === 'switch' ? 'devices' : 'cables',
					id,
					isBroken: !isHeal(step),
				},
			]
		: [];
}

const isPlain = (step: ClickedFault): boolean =>
	step.fault === 'cable-cut'
		? step['direction'] === undefined
		: step.fault === 'node-kill' || step.fault === 'switch-down';
