/** What several faults ensure. */
import type {CableId} from '../../core/ids.ts';
import type {EffectDirection} from '../interface/effect.types.ts';
import type {Postcondition} from '../interface/postcondition.types.ts';
import {type DaemonTargets, devicesOfTargets, listDaemons} from './_effects.ts';
import type {Target} from './_target.types.ts';

type State = Postcondition<'device'>['state'];

export const devicesAre = (targets: readonly Target[], state: State): readonly Postcondition[] =>
	devicesOfTargets(targets).map(device => ({kind: 'device', device, state}));

export const daemonsAre = (aimed: DaemonTargets, state: State): readonly Postcondition[] =>
	listDaemons(aimed).map(daemon => ({kind: 'daemon', ...daemon, state}));

export const containersAre = (targets: readonly Target[], state: State): readonly Postcondition[] =>
	targets.flatMap(({container}) => (container ? {kind: 'container', container, state} : []));

export const cablesAreDead = (
	cables: readonly CableId[],
	mode: 'silent' | 'no-carrier',
	direction: EffectDirection = 'both',
): readonly Postcondition[] =>
	cables.map(cable => ({kind: 'dead-cable', cable, direction, hasLink: mode === 'silent'}));

export const orderIsCarriedOut = (): readonly Postcondition[] => [{kind: 'carried-out'}];
