/**
 * Bonds: which NIC a frame leaves through, and which one a frame for the server comes in by.
 *
 *   one NIC        active-backup, balance-slb; balance-tlb and balance-alb too, whose spreading over peers is left out
 *   by its flow    balance-xor, and all with LACP: sender and switch each choose among the NICs that they believe up
 *   all NICs       broadcast, whose cables lead directly to other servers
 *   in turn        balance-rr, which sends each frame through the next NIC; the switch chooses by flow
 */
import type {BondPort} from '../../../model/network/layer2.types.ts';
import {largestAggregator} from '../../../model/network/queries/bond-members.ts';
import {isAggregated, logicalSwitch} from '../../../model/network/queries/mlag.ts';
import type {FabricDevice, FabricPlug, PortEnd} from './fabric.types.ts';

export type FabricBond = {
	readonly device: FabricDevice;
	readonly stack: BondPort;
	readonly nics: readonly BondNic[];
	/** The NIC that every flow takes with this seed while it can, or `null` if the flows are spread. */
	readonly favourite: BondNic | null;
	/** The NIC that carries all traffic while it is up. Only a bond with a primary fails back to a repaired NIC. */
	active: BondNic | null;
	/** The active NIC, or the NICs of the active aggregator. */
	inUse: readonly BondNic[];
};

export type BondNic = {
	readonly name: string;
	readonly plug: FabricPlug | null;
	/** Whether the other end of its cable is part of a bond too, which chooses the cable that a frame takes. */
	readonly meetsBond: boolean;
	/** Whether the bond considers this NIC up. It is false until the power is on. */
	up: boolean;
	/** Whether a switch at the slow LACP rate still sends to this NIC after the bond has dropped it. */
	isStaleAtSwitch: boolean;
};

/** The number of seeds in a row that spread the flows, before each NIC has its turn. */
const SPREADING_SEEDS = 2;

/**
 * A design does not say which NIC a real hash picks, and it may pick the same for all flows. So two seeds spread the flows, and
 * each of the next sends them all through one NIC. Returns the length of that cycle.
 */
export const seedsForHash = (bond: BondPort): number =>
	isAggregated(bond) ? SPREADING_SEEDS + bond.ports.length : 1;

export function createBonds(
	ends: readonly PortEnd[],
	plugs: ReadonlyMap<string, FabricPlug>,
	seed: number,
): ReadonlyMap<string, FabricBond> {
	const bonds = new Map<string, FabricBond>();
	const bonded = new Set(
		ends.flatMap(({device, port}) =>
			port.over?.kind === 'bond' ? port.over.ports.map(name => `${device.device.id}.${name}`) : [],
		),
	);
	for (const end of ends) {
		const {device, port} = end;
		if (port.over?.kind !== 'bond') {
			continue;
		}
		const prefix = `${device.device.id}.`;
		const nics = port.over.ports.map((name): BondNic => {
			const plug = plugs.get(prefix + name) ?? null;
			return {
				name,
				plug,
				meetsBond: plug !== null && bonded.has(plug.far.key),
				up: false,
				isStaleAtSwitch: false,
			};
		});
		const cycle = seedsForHash(port.over);
		const favourite = nics[((seed + cycle - 1) % cycle) - SPREADING_SEEDS] ?? null;
		const bond: FabricBond = {device, stack: port.over, nics, favourite, active: null, inUse: []};
		bonds.set(prefix + port.name, bond);
		nics.forEach(({name}) => bonds.set(prefix + name, bond));
	}
	return bonds;
}

/** Chooses the NICs in use, after one has gone down or come up. */
export function chooseActive(bond: FabricBond): void {
	if (bond.active?.up !== true || (bond.stack.failsBack === true && bond.nics[0]?.up === true)) {
		bond.active = bond.nics.find(({up}) => up) ?? null;
	}
	bond.inUse = isAggregated(bond.stack)
		? activeAggregator(bond)
		: bond.nics.filter(nic => (bond.stack.mode === 'broadcast' ? nic.up : nic === bond.active));
}

/**
 * Returns the NICs of the active aggregator. Linux keeps an aggregator while one of its links works (bonding.rst,
 * ad_select: stable).
 */
function activeAggregator(bond: FabricBond): readonly BondNic[] {
	const partnerOf = ({plug}: BondNic): string => logicalSwitch((plug?.far ?? bond).device.device);
	const working = bond.nics.filter(({up}) => up);
	const kept = bond.stack.mode === '802.3ad' ? bond.inUse.find(({up}) => up) : undefined;
	return kept === undefined
		? largestAggregator(working, partnerOf)
		: working.filter(nic => partnerOf(nic) === partnerOf(kept));
}

/** The names of two special flows, which every bond sends through its first and its last NIC. */
export const EXTREME_FLOWS = ['first', 'last'];

/** Returns the NICs that send a flow's frames. If there are several, they take turns. */
export function sendingNics(
	{inUse, stack, favourite}: FabricBond,
	flow: string,
): readonly BondNic[] {
	if (EXTREME_FLOWS.includes(flow)) {
		return flow === 'first' ? inUse.slice(0, 1) : inUse.slice(-1);
	}
	return stack.mode === 'balance-rr' ? inUse : byHash(inUse, `${flow} out`, favourite);
}

/** Whether a frame of the flow comes to the server through this NIC. A switch chooses among its own cables. */
export function takesFrom(
	{nics, inUse, stack, favourite}: FabricBond,
	name: string,
	flow: string,
): boolean {
	const nic = nics.find(candidate => candidate.name === name);
	if (nic?.meetsBond === true && isAggregated(stack)) {
		// The bond at the other end has already chosen the cable.
		return nic.up;
	}
	const local = nics.filter(
		other =>
			(other.isStaleAtSwitch || inUse.includes(other)) &&
			other.plug?.far.device === nic?.plug?.far.device,
	);
	return nic?.up === true && byHash(local, `${flow} in`, favourite)[0] === nic;
}

function byHash(
	nics: readonly BondNic[],
	flow: string,
	favourite: BondNic | null,
): readonly BondNic[] {
	if (favourite !== null && nics.includes(favourite)) {
		return [favourite];
	}
	const index = nics.length < 2 ? 0 : hash(flow) % nics.length;
	return nics.slice(index, index + 1);
}

/** Returns the 32-bit FNV-1a hash of a text. */
function hash(text: string): number {
	let value = 0x811c9dc5;
	for (const character of text) {
		value = Math.imul(value ^ (character.codePointAt(0) ?? 0), 0x01000193);
	}
	return value >>> 0;
}
