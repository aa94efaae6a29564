/** Notes that a cluster depends on multicast, although no check fails. */
import type {Network} from '../../../model/network/network.types.ts';
import type {Rule} from './rule.types.ts';
import {flaw} from '../findings/flaw.ts';
import {hasId} from '../../../core/named-items.ts';
import {isOfKind} from '../../../model/network/failure-ids.ts';
import {isVersionGuessed} from '../../../model/network/queries/guessed-version.ts';
import {markAsUntried} from '../findings/untried.ts';
import {ringBudgets} from '../../checks/latency/_round-trips.ts';
import {usesMulticast} from '../../checks/_network.ts';

const NEEDS_MULTICAST = flaw({
	id: 'needs-multicast',
	cause: 'needs-multicast',
	state: 'note',
	title: 'The cluster depends on multicast',
	reason:
		'The cluster depends on multicast: if a switch, a firewall or a provider starts to drop it, all nodes lose quorum.',
	remedy: markAsUntried('Set `transport: udpu`, which needs no multicast and costs nothing.'),
});

export const needsNoMulticast: Rule = {
	id: 'needs-multicast',
	titles: {pass: 'The cluster does not depend on multicast'},
	category: 'reachability',
	source: 'corosync.conf(5), `transport`.',
	gate: false,
	find({network}, earlier) {
		// Where multicast is dropped already, or a failure drops it, another flaw says so.
		const isReported = earlier.some(
			({checks, rows}) =>
				hasId(checks, 'multicast-where-needed') ||
				rows.slice(0, 1).some(({id}) => isOfKind(id, 'multicast')),
		);
		const isAtRisk = usesMulticast(network) && !isReported && !isInTunnels(network);
		return isAtRisk && !isVersionGuessed(network) ? [NEEDS_MULTICAST] : [];
	},
};

/** A tunnel wraps multicast in packets to single addresses, so no switch or provider beneath it sees any. */
function isInTunnels(network: Network): boolean {
	const paths = ringBudgets(network).map(({path}) => path);
	return paths.length > 0 && paths.every(({steps}) => steps.every(({kind}) => kind === 'tunnel'));
}
