/**
 * WireGuard begins a handshake with the first packet. If both ends begin at once, each discards its own to answer the other's, and
 * they try again after 5 s (wireguard-go, device/noise-protocol.go). The lab starts all corosyncs in the same millisecond, so their
 * pings can cross at every retry. Real servers do not start in step, so the lab lets one end of each tunnel send first.
 */
import type {DeviceId} from '../../../core/ids.ts';
import {unorderedPairs} from '../../../core/lists.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {overlayOf} from '../../../model/network/queries/lookup.ts';
import type {Path, PathQuestion} from '../../../model/network/queries/path.types.ts';
import {ringPath} from '../../../model/network/queries/reach.ts';
import {overlayKindOf} from '../../../model/overlays/index.ts';
import {labNodeOf, type Lab} from '../lab.ts';
import {executeOwn} from '../processes/exec.ts';

/** Only the request matters, since it begins the handshake. A fault may keep the answer away. */
const ONE_PING = ['ping', '-n', '-c', '1', '-W', '1'] as const;

/** Opens the WireGuard sessions between nodes whose corosync is about to start. */
export async function beginHandshakes(lab: Lab, starting: readonly DeviceId[]): Promise<void> {
	await Promise.all(
		firstPings(lab.network, starting).map(({from, address}) =>
			executeOwn(labNodeOf(lab, from).container, [...ONE_PING, address]),
		),
	);
}

/** Returns one ping for each tunnel. They go only where corosync will send, so they open no NAT that would otherwise stay closed. */
export function firstPings(
	network: Network,
	starting: readonly DeviceId[],
): readonly PathQuestion[] {
	const pairs = (network.cluster?.rings ?? []).flatMap(({addresses}) =>
		unorderedPairs(addresses.filter(({device}) => starting.includes(device))),
	);
	const opened = new Set<string>();
	return pairs.flatMap(([from, to]) => {
		const path = ringPath(network, {from, to});
		const closed = sessionsOn(network, path).filter(session => !opened.has(session));
		closed.forEach(session => opened.add(session));
		return closed.length === 0 ? [] : {from: from.device, address: to.address};
	});
}

/** Names the WireGuard sessions that a path needs, also those beneath another tunnel. Both directions have the same name. */
function sessionsOn(network: Network, path: Path | null): readonly string[] {
	return (path?.steps ?? [])
		.filter(step => step.kind === 'tunnel')
		.flatMap(({overlay, from, to, path: underlay}) =>
			overlayKindOf(overlayOf(network, overlay)).handshakesCanCross === true
				? [overlay, ...[from, to].sort()].join(' ')
				: sessionsOn(network, underlay),
		);
}
