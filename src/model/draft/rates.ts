/** The speeds of a draft on the owner's premises. Where none was given, they are guesses of what is common for the purpose. */
import type {Answers} from './answers.types.ts';
import {hasHomeHardware, hasNetworkStorage} from './machines.ts';
import {readPorts} from './ports.ts';

/** The link speed in a home, and for corosync, a QDevice and firewalls. */
export const SLOW_RATE = '1Gbit';

/** Returns the link speed for guests, storage and the cables between switches. */
export function fastRate(answers: Answers): string {
	const {storage, network, rate, ports, nodes} = answers;
	if (network === 'mesh') {
		// A mesh is there to save the fast switch, and takes the fastest ports.
		return readPorts(ports)?.rates?.at(-nodes) ?? SLOW_RATE;
	}
	const inCompany = storage === 'ceph' && network !== 'single' ? '25Gbit' : '10Gbit';
	return rate ?? (hasHomeHardware(answers) ? SLOW_RATE : inCompany);
}

/** Returns the link speed of a mesh's direct cables. */
export const meshRate = (answers: Answers): string =>
	answers.rate ?? (hasHomeHardware(answers) ? '10Gbit' : '25Gbit');

/**
 * Returns the link speed of a node's guests, and of the lines between two places. A faster line would fill the queues in front of
 * the nodes, in which corosync waits.
 */
export const guestRate = (answers: Answers): string =>
	answers.network === 'single' && !hasNetworkStorage(answers)
		? (answers.rate ?? SLOW_RATE)
		: fastRate(answers);
