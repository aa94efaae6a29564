/** Faster cables and uplinks, with all that they need. */
import {siteOf} from '../../../model/edit/routes.ts';
import type {Cable} from '../../../model/network/network.types.ts';
import {isSwitch} from './_cabling.ts';
import type {DesignAsWritten, Proposal} from '../_change.ts';
import {lineNamed} from './_lines.ts';
import {named, repair, unique} from '../_repair.ts';
import {RUNGS} from '../_purchase.ts';

type Upgrade = {readonly id: string; readonly slow: readonly Cable[]; readonly gbit: number};

/** The owner replaces cables and NICs, but the rate of an uplink is the provider's. */
export function upgrade({spec}: DesignAsWritten, {id, slow, gbit}: Upgrade): Proposal {
	const own = slow.filter(({kind}) => kind !== 'uplink');
	const uplinks = slow.filter(({kind}) => kind === 'uplink');
	const lines = own.filter(({a, b}) => siteOf(spec, a.device) !== siteOf(spec, b.device));
	const ends = own.flatMap(({a, b}) => [a.device, b.device]);
	const switchEnds = ends.filter(device => isSwitch(spec, device));
	const sentence = (cables: readonly Cable[], text: (names: string) => string) =>
		cables.length === 0 ? [] : [text(named(cables.map(cable => cable.id)))];
	return repair({
		id,
		title: [
			...sentence(
				own,
				names => `Upgrade ${names} to ${gbit} Gbit/s, with their NICs and switch ports.`,
			),
			...sentence(uplinks, names => `Order ${gbit} Gbit/s from the provider for ${names}.`),
		].join(' '),
		purchase: {
			lines: lines.length,
			cables: own.length - lines.length,
			nics: ends.length - switchEnds.length,
			fasterSwitches: unique(switchEnds).length,
			upgrades: uplinks.length,
		},
		rungMin: RUNGS.redesign,
		change: draft =>
			slow.forEach(cable => Object.assign(lineNamed(draft, cable.id), {rate: `${gbit}Gbit`})),
	});
}
