/** What a cluster depends on although no check fails. */
import type {Network} from '../../../model/network/network.types.ts';
import {hasCheck} from '../../../model/network/check-ids.ts';
import {isVersionGuessed} from '../../../model/network/queries/guessed-version.ts';
import {isOfKind} from '../../../model/network/failure-ids.ts';
import {type FindingDraft, DRAFT_DEFAULTS} from './draft.ts';
import {markAsUntried} from './untried.ts';
import {ringBudgets} from '../../checks/latency/_round-trips.ts';
import {usesMulticast} from '../../checks/_network.ts';

const NEEDS_MULTICAST: FindingDraft = {
	...DRAFT_DEFAULTS,
	id: 'needs-multicast',
	state: 'note',
	title: 'The cluster depends on multicast',
	text: 'The cluster depends on multicast: if a switch, a firewall or a provider starts to drop it, all nodes lose quorum.',
	remedy: markAsUntried('Set `transport: udpu`, which needs no multicast and costs nothing.'),
	harm: 'hidden-dependency',
	// It weighs as much as a failed check of the configuration.
	riskPoints: 0.1,
};

/** Where multicast is dropped already, or a failure drops it, another finding says so. */
export function multicastDrafts(
	network: Network,
	others: readonly FindingDraft[],
): readonly FindingDraft[] {
	const isReported = others.some(
		({checks, failures}) =>
			hasCheck(checks, 'multicast-where-needed') ||
			failures.slice(0, 1).some(id => isOfKind(id, 'multicast')),
	);
	const isAtRisk = usesMulticast(network) && !isReported && !isInTunnels(network);
	return isAtRisk && !isVersionGuessed(network) ? [NEEDS_MULTICAST] : [];
}

/** A tunnel wraps multicast in packets to single addresses, so no switch or provider beneath it sees any. */
function isInTunnels(network: Network): boolean {
	const paths = ringBudgets(network).map(({path}) => path);
	return paths.length > 0 && paths.every(({steps}) => steps.every(({kind}) => kind === 'tunnel'));
}
