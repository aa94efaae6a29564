/** How long corosync needs to re-form after it has lost a node, and how to shorten that. */
import {formatDurationMs} from '../../../core/units.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import {reformMsOf} from '../../../engines/readings/recovery.ts';

export const describeReformTime = (cluster: Cluster): string =>
	`With ${cluster.members.length} nodes, corosync needs ${formatDurationMs(reformMsOf(cluster))} to re-form`;

/** corosync's default consensus is 1.2 times the token. */
const LONG_CONSENSUS_FACTOR = 2;

/** Names the setting to change: an overlong consensus, or else the larger part of the token timeout, which is `token` or what the coefficient adds. */
export function reformRemedy({totem: {tokenMs, effectiveTokenMs, consensusMs}}: Cluster): string {
	if (consensusMs > LONG_CONSENSUS_FACTOR * effectiveTokenMs) {
		return 'Remove `consensus`, so that it follows the token.';
	}
	return tokenMs > effectiveTokenMs - tokenMs
		? 'Lower `token`: 3 s are enough on a local network.'
		: 'Lower token_coefficient (new Proxmox VE clusters use 125).';
}
