/** Picks from lists of effects what many readers ask for. */
import type {Effect} from './effect.types.ts';
import type {CableId, DeviceId} from '../../core/ids.ts';
import {ofKind} from '../../core/of-kind.ts';

export const effectsOfAll = (
	faults: readonly {readonly effects: readonly Effect[]}[],
): readonly Effect[] => faults.flatMap(({effects}) => effects);

/** The cables that are cut in any way. */
export const listCutCables = (effects: readonly Effect[]): readonly CableId[] =>
	ofKind(effects, 'cut').map(({cable}) => cable);

/** The cables that have lost their link. */
export const listUnpluggedCables = (effects: readonly Effect[]): readonly CableId[] =>
	effects.flatMap(effect =>
		effect.kind === 'cut' && effect.mode === 'no-carrier' ? effect.cable : [],
	);

/** The devices that are turned off, and not only frozen. */
export const listPoweredOffDevices = (effects: readonly Effect[]): readonly DeviceId[] =>
	effects.flatMap(effect =>
		effect.kind === 'device' && effect.action !== 'freeze' ? effect.device : [],
	);
