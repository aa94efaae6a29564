import {minOf} from '../../../core/lists.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {Network, Overlay} from '../../../model/network/network.types.ts';
import {hasKnetMtu} from '../../../model/network/queries/release.ts';
import {ringMtus, sentBytesMax} from '../../../model/network/queries/ring-mtu.ts';
import {discoveryMs} from '../../../model/cluster/knet/discovery-time.ts';
import {framingOf} from '../../../model/cluster/knet/sizes.ts';
import {knetTimers} from '../../../model/cluster/knet/timers.ts';
import {preferredLinkOf} from '../../../model/network/queries/preferred-link.ts';
import {carriedBytesMax} from '../../../model/overlays/index.ts';
import type {Check, CheckInput, CheckOutcome} from '../check.types.ts';
import {
	evidenceOfReadings,
	failed,
	forCluster,
	unformed,
	passed,
	withOutcomeTitle,
} from '../_outcome.ts';
import {listLinkProbes} from '../_probes.ts';
import {overlayBeneath} from '../_reach-causes.ts';
import {figures} from '../_figures.ts';
import {allNodesMeet} from '../_premises.ts';
import {failsFor, pathName, about} from '../_costs.ts';
import {corosyncLinks} from '../_network.ts';
import {nameEnds} from '../_sentences.ts';
import {minBy} from 'es-toolkit/array';

const TEXT = {
	tooLarge: 'Full-size packets do not fit corosync’s tunnel',
	tooLargeGist: ({pathBytes}: ReachablePair, {id}: Overlay) =>
		`Packets above ${pathBytes} bytes do not fit the tunnel ${id}.`,
	discovery: (searchMs: number) =>
		` With encryption, corosync then needs ${formatDurationMs(searchMs)} per peer to find the MTU; a link that flaps meanwhile forwards no traffic until then.`,
	keyRace: ({kind}: Overlay, designBytes: number) =>
		` By the design, ${designBytes} bytes pass. ` +
		`The likely cause is a race in ${kind}’s key exchange, which strikes by chance at a start and leaves it with too small a size.`,
	remedy: (bytes: number, hasSetting: boolean) =>
		`Set the MTU of the corosync interfaces to ${bytes} bytes or less${hasSetting ? ', or knet_mtu in corosync.conf' : ''}, or raise the MTU along the path.`,
};

/** The path MTU between two nodes, and the MTU that the sender assumes. */
type PairMtu = {
	readonly pair: string;
	readonly linkNumber: number;
	readonly sentBytes: number;
	/** The size of the largest packet that arrived, or `null` if none did. */
	readonly pathBytes: number | null;
};

type ReachablePair = PairMtu & {readonly pathBytes: number};

export const ringMtu: Check = {
	id: 'ring-mtu',
	titles: {
		pass: 'Full-size packets pass between nodes',
		fail: 'Full-size packets are lost between nodes',
	},
	category: 'configuration',
	source:
		'RFC 1191; corosync’s netmtu is 1500 for udp, kronosnet looks for the path’s MTU every 30 s: until then large packets are lost while small ones pass.',
	gate: false,
	premises: [allNodesMeet],
	costs: network =>
		failsFor(
			ringMtus(network)
				.filter(({sentBytes: bytes, pathBytes}) => pathBytes < bytes)
				.map(mtu => about`link ${mtu.ring.linkNumber} between ${pathName(mtu)}`),
		),
	judge: forCluster(input => {
		const {network, runs} = input;
		const answers = listLinkProbes(runs, 'mtu');
		const measured = answers.flatMap(({result}) =>
			result.pairs.map(({from, to, mtuBytes}) => ({
				pair: `${from} and ${to}`,
				linkNumber: Number(result.path.slice('ring:'.length)),
				sentBytes: sentBytes(network, result.path, from),
				pathBytes: mtuBytes,
			})),
		);
		return measured.length === 0
			? judgeMtus(input, forecastMtus(network), 'static')
			: judgeMtus(input, measured, evidenceOfReadings(answers));
	}),
};

function judgeMtus(
	{network}: CheckInput,
	pairs: readonly PairMtu[],
	evidence: CheckOutcome['evidence'],
): CheckOutcome {
	// A pair between which no packet arrived has no MTU. The check cluster-forms reports that.
	const reachable = pairs.filter((pair): pair is ReachablePair => pair.pathBytes !== null);
	// A small MTU on a fallback link matters only after the preferred link has failed.
	const preferred = preferredLinkOf(corosyncLinks(network))?.linkNumber;
	const onPreferred = reachable.filter(({linkNumber}) => linkNumber === preferred);
	const narrowest = minBy(
		onPreferred.length > 0 ? onPreferred : reachable,
		pair => pair.pathBytes - pair.sentBytes,
	);
	if (narrowest === undefined) {
		return unformed('No packet passed between any two nodes.', evidence);
	}
	const {pair, sentBytes: senderBytes, pathBytes} = narrowest;
	const searchMs = knetDiscoveryMs(network, narrowest);
	const values = {
		pair,
		pathBytes,
		portBytes: senderBytes,
		...overheadOf(network),
		...(searchMs !== null && figures({discoveryMs: searchMs})),
	};
	if (pathBytes >= senderBytes) {
		const reason = `Packets of ${senderBytes} bytes pass between the nodes on link ${narrowest.linkNumber}${describeFragmentation(network)}.`;
		const spare = reachable.find(candidate => candidate.pathBytes < candidate.sentBytes);
		return spare === undefined
			? passed(reason, values, evidence)
			: withOutcomeTitle(
					'Full-size packets pass on the link that corosync prefers',
					passed(
						reason +
							` On link ${spare.linkNumber}, at most ${spare.pathBytes} bytes pass between ${spare.pair}.`,
						values,
						evidence,
					),
				);
	}
	return failed(describeSmallMtu(network, narrowest, {searchMs, evidence}), values, evidence);
}

function describeSmallMtu(
	network: Network,
	narrowest: ReachablePair,
	{
		searchMs,
		evidence,
	}: {readonly searchMs: number | null; readonly evidence: CheckOutcome['evidence']},
) {
	const tunnel = refusingTunnel(network, narrowest);
	const limit = `At most ${narrowest.pathBytes} bytes pass between ${narrowest.pair}, but ${describeSender(network, narrowest.sentBytes)}`;
	const discovery = searchMs === null ? '' : TEXT.discovery(searchMs);
	const race = evidence === 'measured' ? findKeyRace(network, narrowest) : null;
	const remedy = TEXT.remedy(race?.designBytes ?? narrowest.pathBytes, hasKnetMtu(network));
	if (race !== null) {
		const {overlay, designBytes} = race;
		const fits = designBytes >= narrowest.sentBytes;
		return {
			title: fits ? `${overlay.kind} passes smaller packets than its path allows` : TEXT.tooLarge,
			reason: `${limit}.${TEXT.keyRace(overlay, designBytes)}${discovery}`,
			gist: TEXT.tooLargeGist(narrowest, overlay),
			remedy: fits
				? 'Do not lower the MTU for this. After a start, ping between the nodes with full-size packets (ping -M do). ' +
					`Where they fail, as between ${narrowest.pair} here, restart ${overlay.kind} on the node that sends them. ` +
					'That interrupts its tunnels, so do it on one node at a time.'
				: remedy,
		};
	}
	return tunnel === undefined
		? {
				reason: `${limit}.${discovery}`,
				gist: `Packets above ${narrowest.pathBytes} bytes are lost between ${narrowest.pair}.`,
				remedy,
			}
		: {
				title: TEXT.tooLarge,
				reason: `${limit}; the tunnel ${tunnel.id} fragments larger packets, or reports the MTU where fragmenting is forbidden.${discovery}`,
				gist: TEXT.tooLargeGist(narrowest, tunnel),
				remedy,
			};
}

/**
 * Returns the link's tunnel if it can lose a race for its keys, and less passes than the design allows. tinc's own probes then go
 * unanswered, so it keeps the largest size that it had found until then (tinc 1.0 net_packet.c, send_mtu_probe).
 */
function findKeyRace(network: Network, {linkNumber, pathBytes}: ReachablePair) {
	const overlay = tunnelOfLink(network, linkNumber);
	const onLink = ringMtus(network).filter(({ring}) => ring.linkNumber === linkNumber);
	const designBytes = onLink.length === 0 ? 0 : minOf(onLink.map(mtu => mtu.pathBytes));
	return overlay !== undefined && overlay.lateStartMsMax > 0 && pathBytes < designBytes
		? {overlay, designBytes}
		: null;
}

function tunnelOfLink(network: Network, linkNumber: number): Overlay | undefined {
	const ring = corosyncLinks(network).find(link => link.linkNumber === linkNumber);
	return ring && overlayBeneath(network, ring);
}

function forecastMtus(network: Network): readonly PairMtu[] {
	return ringMtus(network).map(mtu => ({
		...mtu,
		pair: nameEnds(mtu),
		linkNumber: mtu.ring.linkNumber,
	}));
}

function sentBytes(network: Network, path: string, device: string): number {
	const ring = corosyncLinks(network).find(({linkNumber}) => `ring:${linkNumber}` === path);
	const end = ring?.addresses.find(address => address.device === device);
	return end === undefined ? 0 : sentBytesMax(network, end);
}

/** Returns how long encrypted kronosnet takes to discover a smaller path MTU, or `null` if that slow search does not apply. */
function knetDiscoveryMs(
	{cluster}: Network,
	{pathBytes, sentBytes: senderBytes}: ReachablePair,
): number | null {
	if (
		cluster?.transport !== 'knet' ||
		!cluster.secauth ||
		cluster.knetMtuBytes !== null ||
		pathBytes >= senderBytes
	) {
		return null;
	}
	const timeouts = cluster.rings.map(
		({heartbeat}) => knetTimers(heartbeat, cluster.totem.effectiveTokenMs).pingTimeoutMs,
	);
	return discoveryMs({
		framing: framingOf(cluster),
		pingTimeoutMs: Math.max(...timeouts),
		interfaceBytes: senderBytes,
		pathBytes,
	});
}

function describeSender({cluster}: Network, bytes: number): string {
	return cluster?.knetMtuBytes === bytes
		? `knet_mtu lets corosync send up to ${bytes}`
		: `the interfaces send up to ${bytes}`;
}

function ringOverlay(network: Network): Overlay | undefined {
	return corosyncLinks(network).flatMap(ring => overlayBeneath(network, ring) ?? [])[0];
}

function overheadOf(network: Network): Readonly<Record<string, number>> {
	const overlay = ringOverlay(network);
	return overlay === undefined ? {} : {tunnelOverheadBytes: overlay.overheadBytes};
}

/** Returns a note if corosync's tunnel fragments oversized packets, which then arrive as two packets instead of one. */
function describeFragmentation(network: Network): string {
	const overlay = ringOverlay(network);
	return overlay?.splitsLargePackets === true
		? `; the tunnel ${overlay.id} adds ${overlay.overheadBytes} bytes and fragments larger packets`
		: '';
}

/** Returns the link's tunnel if it fragments or refuses what is too large. Packets beyond what its software carries are just lost. */
function refusingTunnel(
	network: Network,
	{linkNumber, sentBytes: bytes}: ReachablePair,
): Overlay | undefined {
	const overlay = tunnelOfLink(network, linkNumber);
	return overlay?.honoursDontFragment === true && bytes <= carriedBytesMax(overlay)
		? overlay
		: undefined;
}
