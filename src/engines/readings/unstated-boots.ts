/** The boots that a run counts no time for. */
import type {Effect} from '../interface/effect.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {deviceOf} from '../../model/network/queries/lookup.ts';
import {listPoweredOffDevices} from '../interface/effect-lists.ts';

/** Lists the boot times that follow these effects, and that the design does not state. */
export function listUnstatedBoots(
	network: Network,
	effects: readonly Effect[],
): readonly ('reset-time' | 'switch-boot')[] {
	const times = {server: ['reset-time'], switch: ['switch-boot'], router: []} as const;
	return listPoweredOffDevices(effects)
		.flatMap(id => times[deviceOf(network, id).kind])
		.filter(time => network.times?.[time] === undefined);
}
