/** The types of advice: a `RepairKind` proposes `Repair`s for a design, and each becomes a `Proposal` once its words and parts are derived. */
import {isPrivateAcrossInternet} from './_private-subnets.ts';
import type {Extras} from './_extras.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {type CommonNetwork, listCommonNetworks} from '../../model/workload/common-networks.ts';
import type {ProblemToRepair} from './_problems.ts';
import type {PartToBuy, Purchase, CostTier} from './_purchase.ts';
import {isForHome} from '../checks/_network.ts';
import {findInterface} from './_sections.ts';

/**
 * A kind of repair, with a file of its own such as `second-switch.ts`. Results call it a change. It proposes edits, and none if it does not fit the
 * design, or does nothing about the problem.
 */
export type RepairKind = (
	design: DesignAsWritten,
	problem: ProblemToRepair,
) => readonly AnyRepair[];

/** The file as it was written, and what it compiles to. */
export type DesignAsWritten = {
	readonly spec: DesignSpec;
	readonly network: Network;
	/** The owner's own design, if repairs have led to this one. */
	readonly original?: DesignSpec;
};

export const isHome = ({network}: DesignAsWritten): boolean => isForHome(network);

/** An edit of a design. What it buys follows from the edit, in `deriveProposal`. */
export type Repair = {
	/** The name of its kind's file, and after a colon what it is about where it can be made in several places. */
	readonly id: string;
	/** An instruction to the reader, such as `Add a QDevice …`. */
	readonly title: string;
	/** The daemons' options whose removal the title asks for. */
	readonly namedOptions?: readonly string[];
	/** The spare port that the title names. Any other that the edit takes is named after the title. */
	readonly namedPort?: string | undefined;
	/** The work that it takes, if it buys nothing. */
	readonly costs?: string;
	/** What it buys beside the design's devices and cables, such as the cable to a router that is not drawn. */
	readonly extras?: Extras;
	/** A cheaper part than usual that will do: any gigabit switch, a line of 100 Mbit/s, or a new cable on the present ports. */
	readonly suffices?: 'small-switch' | 'slow-line' | 'cable';
	/**
	 * Lists the same repair without each of its optional purchases, or with a free edit in its place. `trim.ts` decides which are needless.
	 * `isNeeded` says that the repair is for a blocker, where more is optional.
	 */
	readonly listLeaner?: (isNeeded: boolean) => readonly Repair[];
	/** Set on a leaner form that, against a risk, has to do as well as the full one in every failure. Any other only has to serve the offer's purpose. */
	readonly mustDoAsWell?: true;
	/** The drawback, if there is one. */
	readonly weakens?: string | null | undefined;
	/** The lowest cost tier that it counts as, however little it buys. */
	readonly costTierMin?: CostTier;
	/** Whether it corrects a misconfiguration, such as one node's wrong VLAN. Such a step is never replaced by one that works around the mistake. */
	readonly correctsMisconfiguration?: true;
	/** Whether it saves some guests, and so is worth a forecast even if every failure still harms others. */
	readonly sparesGuests?: true;
	/** Whether Ceph keeps more copies afterwards, which may take more disks. */
	readonly addsCopies?: true;
	/** Edits the design in place. The draft has its ranges of names written out. */
	readonly change: (draft: DesignSpec) => void;
};

/** A repair whose title may be written from the design after and before its edit. */
export type AnyRepair = Omit<Repair, 'title' | 'listLeaner'> & {
	readonly title: string | ((after: DesignSpec, before: DesignSpec) => string);
	readonly listLeaner?: (isNeeded: boolean) => readonly AnyRepair[];
	/** The full form, of which `trim.ts` has left this one. */
	readonly trimmedFrom?: Proposal;
};

/** A repair as it applies to one design. */
export type Proposal = Omit<AnyRepair, 'title' | 'costs' | 'weakens'> & {
	readonly title: string;
	/** The change in one short line for the buyer, such as `A second switch at each site`. */
	readonly summary: string;
	readonly weakens: string | null;
	readonly repair: AnyRepair;
	/** The design from which its title and parts were derived, and the same after its edit. */
	readonly madeFor: DesignSpec;
	readonly edited: DesignSpec;
	readonly parts: readonly PartToBuy[];
	/** The counts of `parts`. */
	readonly purchase: Purchase;
	/** What has to be bought or done, in words. */
	readonly costs: string;
	/** The monthly cost in euro, or `null` if the design lacks the prices. */
	readonly monthlyEur: number | null;
};

export type CorosyncSpec = NonNullable<DesignSpec['stack']['corosync']>;

export function corosyncOf({spec}: DesignAsWritten): CorosyncSpec {
	return spec.stack.corosync ?? {};
}

/**
 * The networks on written interfaces of these servers, by default of the nodes. That leaves out tunnels, a routed mesh, and private subnets
 * with the internet between them.
 */
export const listWrittenNetworks = (
	{spec, network}: DesignAsWritten,
	servers?: readonly DeviceId[],
): readonly CommonNetwork[] =>
	listCommonNetworks(network, servers).filter(
		({ends}) =>
			ends.every(({device, port}) => findInterface(spec, device, port)?.address !== undefined) &&
			!isPrivateAcrossInternet(network, ends),
	);
