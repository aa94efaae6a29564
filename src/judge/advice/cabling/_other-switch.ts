/** Where cables go that have to leave a switch: to one that the design has, or to a new one. */
import {parseRateBps} from '../../../core/units.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {
	copyOf,
	deviceOf,
	devicesOf,
	entryOf,
	nextName,
	nicOf,
	set,
} from '../../../model/edit/spec.ts';
import {makeshiftOf} from '../../checks/latency/_distance-advice.ts';
import {type Lead, leadsAt, siteOf, switchIslands, corosyncSwitches} from './_cabling.ts';
import type {DesignAsWritten} from '../_change.ts';
import {RUNGS} from '../_purchase.ts';
import {switchText} from '../_names.ts';

export type OtherSwitch = {
	readonly name: string;
	/** `switch2`, or `a new switch`. */
	readonly words: string;
	readonly add: (draft: DesignSpec) => void;
};

type Wanted = {
	readonly old: string;
	readonly moved: readonly Lead[];
	/** `false`: it has to be a switch of its own, as for Fibre Channel. */
	readonly mayExist: boolean;
	/** Storage does not move onto corosync's switches, unless it is on one already. */
	readonly isForStorage: boolean;
};

/** One that is there has to stand at the same site, run ports as fast, pass frames as large, and restart by itself. */
export function switchesBeside(
	design: DesignAsWritten,
	{old, moved, mayExist, isForStorage}: Wanted,
): readonly OtherSwitch[] {
	const {spec} = design;
	const ofCorosync = corosyncSwitches(design);
	const avoided = isForStorage && !ofCorosync.includes(old) ? ofCorosync : [];
	const {site, kind, mtu, stack, price} = entryOf(spec.switches, old);
	const fastest = (leads: readonly Lead[]): number =>
		Math.max(0, ...leads.map(({cable}) => parseRateBps(cable.rate ?? '') ?? 0));
	const isForHbas = (name: string): boolean =>
		leadsAt(spec, name).some(
			({far}) => spec.servers[deviceOf(far)]?.interfaces[nicOf(far)]?.kind === 'hba',
		);
	const [present] =
		Object.entries(spec.switches ?? {}).find(
			([name, other]) =>
				name !== old &&
				!avoided.includes(name) &&
				isWithinReach(design, old, name) &&
				(stack === undefined || other.stack !== stack) &&
				(other.mtu ?? 1500) >= (mtu ?? 1500) &&
				!isForHbas(name) &&
				(leadsAt(spec, name).length === 0 || fastest(leadsAt(spec, name)) >= fastest(moved)),
		) ?? [];
	const name = nextName(old, devicesOf(spec));
	const bought: OtherSwitch = {
		name,
		words: 'a new switch',
		add: draft => set(draft, {path: ['switches', name], value: copyOf({site, kind, mtu, price})}),
	};
	return present === undefined || !mayExist
		? [bought]
		: [{name: present, words: switchText(design, present), add: () => undefined}, bought];
}

/** Whether a cable can be moved from one switch to another. Nobody joins two switches by radio or power line that a patch cable could join. */
export function isWithinReach({spec, network}: DesignAsWritten, from: string, to: string): boolean {
	const makeshifts: readonly string[] = network.cables.flatMap(cable =>
		makeshiftOf(network, cable) === undefined ? [] : cable.id,
	);
	const islandOf = switchIslands(spec);
	const wiredIslandOf = switchIslands(spec, name => !makeshifts.includes(name));
	return (
		siteOf(spec, from) === siteOf(spec, to) &&
		(islandOf(from) !== islandOf(to) || wiredIslandOf(from) === wiredIslandOf(to))
	);
}

export function replug(draft: DesignSpec, {name, far}: Lead, to: string): void {
	const cable = entryOf(draft.cables, name);
	cable.ends = cable.ends.map(end => (end === far ? to : end));
}

/** A design that has an MLAG pair already is likely to have switches that can do it. */
export const mlagCondition = ({switches = {}}: DesignSpec) =>
	Object.values(switches).some(({mlag}) => mlag !== undefined)
		? {}
		: {rungMin: RUNGS.feature, weakens: 'This needs switches that support MLAG.'};
