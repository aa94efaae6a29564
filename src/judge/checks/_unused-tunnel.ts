/** Finds a tunnel that already joins nodes which no corosync link joins, for example in two LANs behind different routers, and advises using it. */
import type {DeviceId} from '../../core/ids.ts';
import {asName} from '../../core/text.ts';
import {idleLimitsOf} from '../../model/network/default-limit.ts';
import {type DelayBudget, budgetOf} from '../../model/network/delays/budget.ts';
import {crossesInternet} from '../../model/network/delays/crossings.ts';
import type {Network} from '../../model/network/network.types.ts';
import {deviceOf, portOf} from '../../model/network/queries/lookup.ts';
import {pathTo} from '../../model/network/queries/path.ts';
import {isRented} from '../../model/network/queries/rented.ts';
import {unjoinedByAll} from '../../model/network/queries/unjoined-pairs.ts';
import {isMet} from './_requirements.ts';
import {copyingAdvice} from './latency/_distance-advice.ts';
import {highEndMs, formatDelayRange} from './latency/_ranges.ts';
import {corosyncLinks} from './_network.ts';

type Pair = readonly [DeviceId, DeviceId];

type UnusedTunnel = {
	readonly overlay: string;
	/** What a corosync link names to use it: the overlay, or the bridge that its port is in. */
	readonly over: string;
	readonly budget: DelayBudget;
};

/** Returns the tunnel that joins two nodes through the internet, if no corosync link joins them. */
function findUnusedTunnelBetween(network: Network, [from, to]: Pair): UnusedTunnel | null {
	const addresses = deviceOf(network, to).ports.flatMap(port => port.addresses);
	const tunnels = addresses.flatMap(({address}) => {
		const path = pathTo(network, {from, address});
		const step = path?.steps.find(candidate => candidate.kind === 'tunnel');
		const joinsBoth = network.overlays.some(
			({id, members}) =>
				id === step?.overlay &&
				[from, to].every(node => members.some(({device}) => device === node)),
		);
		if (path === null || step === undefined || !joinsBoth || !crossesInternet(network, path)) {
			return [];
		}
		const port = portOf(network, path.fromPort);
		return {
			overlay: step.overlay,
			over: port.overlay ?? path.fromPort.port,
			budget: budgetOf(network, path),
		};
	});
	const isUnused = ({over}: UnusedTunnel): boolean =>
		network.cluster?.rings.every(ring => ring.over !== over) === true;
	return isRented(network, [from, to]) ? null : (tunnels.find(isUnused) ?? null);
}

/** Returns the first such tunnel among the pairs of nodes that no corosync link joins. */
export function findUnusedTunnel(network: Network): UnusedTunnel | null {
	const pairs = unjoinedByAll(network, corosyncLinks(network));
	return pairs.flatMap(pair => findUnusedTunnelBetween(network, pair) ?? [])[0] ?? null;
}

export const describeMoveToTunnel = ({overlay}: UnusedTunnel): string =>
	`Move corosync’s first link to the tunnel ${asName(overlay)}, which already joins the nodes.`;

/** Advises moving corosync to the unused tunnel, or splitting the cluster if that is too slow. Returns `null` if there is no such tunnel. */
export function unusedTunnelAdvice(network: Network): string | null {
	const tunnel = findUnusedTunnel(network);
	if (tunnel === null) {
		return null;
	}
	const {overlay, budget} = tunnel;
	const split = `run a separate cluster or a single node at each site, and ${copyingAdvice(network)}`;
	const limits = idleLimitsOf(network.requirements);
	if (limits.some(limit => !isMet(limit, budget.lowMs))) {
		return `Only the tunnel ${asName(overlay)} joins the nodes, and it is too slow for corosync: ${formatDelayRange(budget)}. So ${split}.`;
	}
	return (
		describeMoveToTunnel(tunnel) +
		(mayBeTooSlow(network, tunnel) ? ` If it is too slow, ${split}.` : '')
	);
}

export const mayBeTooSlow = ({requirements}: Network, {budget}: UnusedTunnel): boolean =>
	idleLimitsOf(requirements).some(limit => !isMet(limit, highEndMs(budget)));
