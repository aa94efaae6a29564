/** Finds the expectations that are about a part which the design lacks. Most are not judged, and a few are simply true. */
import {sharedStoresOf} from '../interface/workload-state.ts';
import type {Network} from '../../model/network/network.types.ts';
import {leasedDisk} from '../../model/network/queries/leases.ts';
import {movedGuests} from '../../model/network/queries/moved-guests.ts';
import {hasMtuPath} from './measurements/mtu-answer.ts';

type WhyMissing = (network: Network) => string | null;

const corosync: WhyMissing = ({cluster}) =>
	cluster === null ? 'the design has no corosync' : null;

const guests: WhyMissing = ({workload}) =>
	workload.services.length === 0 ? 'the design has no guests' : null;

const guestOnSharedStorage: WhyMissing = network => {
	const shared = new Set(sharedStoresOf(network).map(({store}) => store));
	return network.workload.services.some(({storage}) => shared.has(storage))
		? null
		: 'no guest has its disks on shared storage';
};

const resetter: WhyMissing = network =>
	movedGuests(network).length > 0 ||
	(network.cluster?.fencing ?? null) !== null ||
	leasedDisk(network.workload) !== null
		? null
		: 'nothing resets a node in a design without HA guests, fencing or leases';

/** The part that each key of an expectation needs. `roundTripMax` is left out, because its probes find out whether there are two ends. */
const NEEDED_PARTS: Readonly<Record<string, WhyMissing>> = {
	quorate: corosync,
	membershipsMax: corosync,
	withoutQuorumMax: corosync,
	config: corosync,
	links: corosync,
	services: guests,
	users: guests,
	downtimeMax: guests,
	stopMax: guests,
	stallMax: guests,
	dataLostMax: guests,
	addresses: ({workload}) =>
		workload.addresses.length === 0 ? 'the design has no virtual IP' : null,
	storage: network =>
		sharedStoresOf(network).length === 0 ? 'the design has no shared storage' : null,
	splitBrain: network =>
		network.cluster === null &&
		sharedStoresOf(network).length + network.workload.addresses.length === 0
			? 'the design has no corosync, shared storage or virtual IP'
			: null,
	mtu: network => (hasMtuPath(network) ? null : 'no cable joins two servers of one subnet'),
};

/** These expectations rule out a harm. Their subject exists, but nothing in the design can do that harm to it. */
const NEEDED_DANGERS: Readonly<Record<string, WhyMissing>> = {
	reset: resetter,
	stallMax: guestOnSharedStorage,
};

/** Says what the design lacks for a key of an expectation to be judged, or returns `null`. */
export const missingPart = (network: Network, key: string): string | null =>
	NEEDED_PARTS[key]?.(network) ?? null;

/** Says why the harm that a key of an expectation rules out cannot happen in this design, or returns `null`. */
export const missingDanger = (network: Network, key: string): string | null =>
	NEEDED_DANGERS[key]?.(network) ?? null;
