/** The limits on the storage's round trips. */
import type {Network, Requirement} from '../../model/network/network.types.ts';
import {isRttGate} from '../../model/network/rtt-gate.ts';
import {requirementsFor} from './_requirements.ts';

export const USUAL_STORAGE_LIMIT: Requirement = {
	metric: 'storage-rtt',
	statistic: 'p99',
	relation: '<=',
	value: 10,
	text: 'storage-rtt: p99 <= 10ms',
	origin: 'other-platform',
	source:
		'Red Hat OpenShift Data Foundation, stretch clusters: at most 10 ms of round trip between zones with data.',
};

/** Returns the design's `storage-rtt` limits, or else the usual one, the lowest first. Without corosync, `--max-rtt` applies to the storage too. */
export function storageLimits(network: Network): readonly Requirement[] {
	const stated = requirementsFor(network, 'storage-rtt');
	const mandatory = network.cluster === null ? network.requirements.lines.filter(isRttGate) : [];
	return [...mandatory, ...(stated.length > 0 ? stated : [USUAL_STORAGE_LIMIT])].sort(
		(a, b) => a.value - b.value,
	);
}
