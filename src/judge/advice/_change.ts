/** What a change to a design is: when it makes sense, what it edits, and what it costs besides money. */
import type {DesignSpec} from '../../model/design/design.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import type {Flaw} from './_problems.ts';
import type {Purchase, Rung} from './_purchase.ts';

export type Change = {
	/** The name of the change's file, in kebab case. */
	readonly id: string;
	/** Proposes edits. It returns none if the change does not fit the design, or does nothing about the problem. */
	readonly propose: (design: DesignAsWritten, problem: Flaw) => readonly Proposal[];
};

/** The file as it was written, and what it compiles to. */
export type DesignAsWritten = {
	readonly spec: DesignSpec;
	readonly network: Network;
	/** The owner's own design, if repairs have led to this one. */
	readonly original?: DesignSpec;
};

export const isHome = ({network}: DesignAsWritten): boolean =>
	network.requirements.survival.purpose.startsWith('home');

export type Proposal = {
	/** The change's id, and after a colon what it is about where it can be made in several places. */
	readonly id: string;
	/** The ids that it had up to 0.4, if those were others. Programs may still look for them. */
	readonly formerIds?: readonly string[];
	/** An instruction to the reader, such as `Add a QDevice …`. */
	readonly title: string;
	/** The daemons' options whose removal the title asks for. */
	readonly namedOptions?: readonly string[];
	/** What has to be bought or done, in words. */
	readonly costs: string;
	/** The parts to buy, with their counts. It is left out if nothing is bought. */
	readonly purchase?: Purchase;
	/** The monthly cost in euro, or `null` if the design lacks the prices. */
	readonly monthlyEur: number | null;
	/** The drawback, or `null` if there is none. */
	readonly weakens: string | null;
	/** The lowest rung that it takes, however little it buys. */
	readonly rungMin?: Rung;
	/** Whether it makes one node like the others. Such a step is never replaced by one that builds around the slip. */
	readonly correctsSlip?: true;
	/** It is worth a forecast even if every failure still harms some guests. */
	readonly sparesGuests?: true;
	/** Whether Ceph keeps more copies afterwards, which may take more disks. */
	readonly addsCopies?: true;
	/** Edits the design in place, its ranges written out. */
	readonly change: (draft: DesignSpec) => void;
};

export type CorosyncSpec = NonNullable<DesignSpec['stack']['corosync']>;

export function corosyncOf({spec}: DesignAsWritten): CorosyncSpec {
	return spec.stack.corosync ?? {};
}

/** Interfaces that all these servers have, each with an address; by default the members. */
export function commonPorts(
	{spec, network}: DesignAsWritten,
	servers: readonly string[] = memberIds(network),
): readonly string[] {
	const all = servers.map(server => spec.servers[server]?.interfaces ?? {});
	return Object.keys(all[0] ?? {}).filter(port =>
		all.every(interfaces => interfaces[port]?.address !== undefined),
	);
}

/** The field `formerIds` of a step, a finding or an advised change. It is left out if no id has changed. */
export function formerIdsOf(proposals: readonly Proposal[]): Pick<Proposal, 'formerIds'> {
	const formerIds = [...new Set(proposals.flatMap(proposal => proposal.formerIds ?? []))];
	return formerIds.length === 0 ? {} : {formerIds};
}
