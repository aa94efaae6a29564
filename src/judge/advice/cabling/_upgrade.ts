/** Faster cables and uplinks, with all that they need. */
import type {Cable} from '../../../model/network/network.types.ts';
import type {Repair} from '../_change.ts';
import {lineNamed} from './_lines.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {COST_TIERS} from '../_purchase.ts';

type Upgrade = {readonly id: string; readonly slow: readonly Cable[]; readonly gbit: number};

/** Proposes to raise these cables to `gbit`. The title has the owner upgrade their own cables, and order faster uplinks from the provider. */
export function proposeFasterCables({id, slow, gbit}: Upgrade): Repair {
	const ownersCables = slow.filter(({kind}) => kind !== 'uplink');
	const uplinks = slow.filter(({kind}) => kind === 'uplink');
	const sentence = (cables: readonly Cable[], text: (names: string) => string) =>
		cables.length === 0 ? [] : [text(formatNamesBriefly(cables.map(({id}) => id)))];
	return {
		id,
		title: [
			...sentence(
				ownersCables,
				names => `Upgrade ${names} to ${gbit} Gbit/s, with their NICs and switch ports.`,
			),
			...sentence(uplinks, names => `Order ${gbit} Gbit/s from the provider for ${names}.`),
		].join(' '),
		costTierMin: COST_TIERS.redesign,
		change: draft =>
			slow.forEach(cable => Object.assign(lineNamed(draft, cable.id), {rate: `${gbit}Gbit`})),
	};
}
