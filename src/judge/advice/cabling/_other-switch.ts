/** Where cables go that have to leave a switch: to one that the design has, or to a new one. */
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {
	copyOf,
	deviceOfEnd,
	writtenDevices,
	entryOf,
	nextName,
	nicOf,
	applySetting,
} from '../../../model/edit/spec.ts';
import {slowMediumOf} from '../../checks/latency/_distance-advice.ts';
import {type Lead, leadsAt, siteOf, switchIslands, corosyncSwitches} from './_cabling.ts';
import type {DesignAsWritten, Repair} from '../_change.ts';
import {COST_TIERS} from '../_purchase.ts';
import {switchText} from '../_names.ts';
import {findInterface, listEntries, writtenRateBps} from '../_sections.ts';

export type OtherSwitch = {
	readonly name: string;
	/** How a title names it: `switch2`, or `a new switch`. */
	readonly words: string;
	readonly add: (draft: DesignSpec) => void;
};

type SwitchRequest = {
	readonly old: string;
	readonly moved: readonly Lead[];
	/** Whether a switch that the design has will do. Fibre Channel, for example, needs a new one. */
	readonly mayExist: boolean;
	/** Storage does not move onto corosync's switches, unless it is on one already. */
	readonly isForStorage: boolean;
};

/**
 * Lists the switches that can take cables from `old`: a present one if any fits, and then a new one. A present one has to be within reach and
 * outside the stack of `old`, and have ports as fast and an MTU as large.
 */
export function listOtherSwitches(
	design: DesignAsWritten,
	{old, moved, mayExist, isForStorage}: SwitchRequest,
): readonly OtherSwitch[] {
	const {spec} = design;
	const usedByCorosync = corosyncSwitches(design);
	const avoided = isForStorage && !usedByCorosync.includes(old) ? usedByCorosync : [];
	const {site, kind, mtu, stack, price} = entryOf(spec.switches, old);
	const fastest = (leads: readonly Lead[]): number =>
		Math.max(0, ...leads.map(({cable}) => writtenRateBps(cable.rate)));
	const isForHbas = (name: string): boolean =>
		leadsAt(spec, name).some(
			({far}) => findInterface(spec, deviceOfEnd(far), nicOf(far))?.kind === 'hba',
		);
	const [present] =
		listEntries(spec.switches).find(
			([name, other]) =>
				name !== old &&
				!avoided.includes(name) &&
				isWithinReach(design, old, name) &&
				(stack === undefined || other.stack !== stack) &&
				(other.mtu ?? 1500) >= (mtu ?? 1500) &&
				!isForHbas(name) &&
				(leadsAt(spec, name).length === 0 || fastest(leadsAt(spec, name)) >= fastest(moved)),
		) ?? [];
	const name = nextName(old, writtenDevices(spec));
	const bought: OtherSwitch = {
		name,
		words: 'a new switch',
		add: draft =>
			applySetting(draft, {path: ['switches', name], value: copyOf({site, kind, mtu, price})}),
	};
	return present === undefined || !mayExist
		? [bought]
		: [{name: present, words: switchText(design, present), add: () => undefined}, bought];
}

/**
 * Whether a cable can be moved from one switch to another. They have to be at one site. Two switches that only a radio or a power line joins
 * are out of reach, since the owner would have used a patch cable if one could be laid.
 */
export function isWithinReach({spec, network}: DesignAsWritten, from: string, to: string): boolean {
	const slowMediaIds: readonly string[] = network.cables.flatMap(cable =>
		slowMediumOf(network, cable) === undefined ? [] : cable.id,
	);
	const islandOf = switchIslands(spec);
	const wiredIslandOf = switchIslands(spec, name => !slowMediaIds.includes(name));
	return (
		siteOf(spec, from) === siteOf(spec, to) &&
		(islandOf(from) !== islandOf(to) || wiredIslandOf(from) === wiredIslandOf(to))
	);
}

export function replug(draft: DesignSpec, {name, far}: Lead, to: string): void {
	const cable = entryOf(draft.cables, name);
	cable.ends = cable.ends.map(end => (end === far ? to : end));
}

/**
 * Returns the cost tier and drawback of a repair that needs MLAG. A design that already has an MLAG pair is likely to have such switches, and
 * gets neither.
 */
export const mlagCondition = ({
	switches = {},
}: DesignSpec): Partial<Pick<Repair, 'costTierMin' | 'weakens'>> =>
	Object.values(switches).some(({mlag}) => mlag !== undefined)
		? {}
		: {costTierMin: COST_TIERS.feature, weakens: 'This needs switches that support MLAG.'};
