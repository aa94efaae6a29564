/** Whether Ceph can crowd corosync out of all its links. The rate of a cable or tunnel decides that, and the size of a switch's buffer does not. */
import type {Network, Overlay} from '../../../model/network/network.types.ts';
import {overlayKindOf} from '../../../model/overlays/index.ts';
import type {RouteChannel} from '../../../model/workload/traffic/channels.ts';
import {rebuildOnEveryLink} from '../../../model/workload/traffic/unlimited.ts';
import {resetsNodes} from './_loaded.ts';
import {isForHome} from '../_network.ts';

/** Proxmox VE's manual (pveceph, Network) recommends at least this rate for Ceph alone. */
const COMPANY_RATE_BPS_MIN = 10e9;
/** The lowest rate for a home cluster. It is a judgement: many run Ceph and HA on one such NIC, and their owners accept the risk. */
const HOME_RATE_BPS_MIN = 2.5e9;

/** The lowest rate at which storage may share a cable with corosync. */
export const sharedRateBpsMin = (network: Network): number =>
	isForHome(network) || network.requirements.survival.purpose === 'none'
		? HOME_RATE_BPS_MIN
		: COMPANY_RATE_BPS_MIN;

/** Returns a cable or tunnel that is too slow to be shared, if every corosync link has one and a loss of quorum resets nodes. */
export function cephBottleneck(network: Network): RouteChannel | null {
	const {purpose} = network.requirements.survival;
	if (network.workload.ceph === null || purpose === 'home' || !resetsNodes(network)) {
		return null;
	}
	const rateBpsMin = sharedRateBpsMin(network);
	const isSlow = ({cable, rateBps}: RouteChannel): boolean =>
		(rateBps ?? Infinity) < rateBpsMin &&
		(cable === null || !network.guesses['cable-rate'].includes(cable));
	const parts = [...network.cables.map(({impairment}) => impairment.aToB), ...network.overlays];
	if (!parts.some(({rateBps}) => (rateBps ?? Infinity) < rateBpsMin)) {
		return null;
	}
	const byLink = rebuildOnEveryLink(network).map(({queues}) =>
		queues.filter(({isPrioritised}) => !isPrioritised).find(isSlow),
	);
	return byLink.includes(undefined) ? null : (byLink[0] ?? null);
}

/**
 * Returns the cable that Ceph fills once its tunnels run as fast as such tunnels do on a good processor. The estimated speed of a
 * tunnel's software is no bandwidth limit, so it protects nothing on the cable beneath.
 */
export function bottleneckBeneathTunnels(network: Network): RouteChannel | null {
	const guessed = network.guesses['tunnel-rate'];
	if (guessed.length === 0) {
		return null;
	}
	const overlays = network.overlays.map(overlay =>
		guessed.includes(overlay.id) ? {...overlay, rateBps: fastestRateBps(overlay)} : overlay,
	);
	return cephBottleneck({...network, overlays});
}

/** The top of a tunnel's range of throughput. It is doubled if both directions share one thread, because a new disk is filled in one direction only. */
const fastestRateBps = (overlay: Overlay): number =>
	overlayKindOf(overlay).throughput.rangeBps[1] * (overlay.queue.isShared ? 2 : 1);
