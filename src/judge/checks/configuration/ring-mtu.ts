import {formatDurationMs} from '../../../core/units.ts';
import type {Network, Overlay} from '../../../model/network/network.types.ts';
import {hasKnetMtu} from '../../../model/network/queries/release.ts';
import {ringMtus, sentBytesMax} from '../../../model/network/queries/ring-mtu.ts';
import {discoveryMs} from '../../../model/cluster/knet/discovery-time.ts';
import {framingOf} from '../../../model/cluster/knet/sizes.ts';
import {knetTimers} from '../../../model/cluster/knet/timers.ts';
import {preferredOf} from '../../../model/network/queries/preferred-link.ts';
import {carriedBytesMax} from '../../../model/overlays/index.ts';
import type {Check, CheckInput, CheckOutcome} from '../check.types.ts';
import {evidenceOf, failed, FORM_FIRST, NO_CLUSTER, passed, unknown, titled} from '../_outcome.ts';
import {answersInPeace} from '../_probes.ts';
import {overlayBeneath} from '../_reach-causes.ts';
import {figures} from '../_figures.ts';

const TEXT = {
	nothingPassed: 'No packet passed between any two nodes.',
	passes: (bytes: number, linkNumber: number) =>
		`Packets of ${bytes} bytes pass between the nodes on link ${linkNumber}`,
	onlyPreferred: 'Full-size packets pass on the link that corosync prefers',
	narrowSpare: ({linkNumber, pair, pathBytes}: HeardPair) =>
		` On link ${linkNumber}, at most ${pathBytes} bytes pass between ${pair}.`,
	lost: ({pair, pathBytes}: HeardPair, sender: string) =>
		`At most ${pathBytes} bytes pass between ${pair}, but ${sender}`,
	gist: ({pair, pathBytes}: HeardPair) =>
		`Packets above ${pathBytes} bytes are lost between ${pair}.`,
	tooLarge: 'Full-size packets do not fit corosync’s tunnel',
	tooLargeGist: ({pathBytes}: HeardPair, {id}: Overlay) =>
		`Packets above ${pathBytes} bytes do not fit the tunnel ${id}.`,
	knetMtu: (bytes: number) => `knet_mtu lets corosync send up to ${bytes}`,
	interfaces: (bytes: number) => `the interfaces send up to ${bytes}`,
	discovery: (lookMs: number) =>
		` With encryption, corosync then needs ${formatDurationMs(lookMs)} per peer to find the MTU; a link that flaps meanwhile forwards no traffic until then.`,
	splits: ({id, overheadBytes}: Overlay) =>
		`; the tunnel ${id} adds ${overheadBytes} bytes and fragments larger packets`,
	refuses: ({id}: Overlay) =>
		`; the tunnel ${id} fragments larger packets, or reports the MTU where fragmenting is forbidden`,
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

type HeardPair = PairMtu & {readonly pathBytes: number};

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
	judge(input) {
		const {network, runs} = input;
		if (network.cluster === null) {
			return NO_CLUSTER;
		}
		const answers = answersInPeace(runs, 'mtu').filter(({result}) =>
			result.path.startsWith('ring:'),
		);
		const measured = answers.flatMap(({result}) =>
			result.pairs.map(({from, to, mtuBytes}) => ({
				pair: `${from} and ${to}`,
				linkNumber: Number(result.path.slice('ring:'.length)),
				sentBytes: sentBytes(network, result.path, from),
				pathBytes: mtuBytes,
			})),
		);
		return measured.length === 0
			? judged(input, byDesign(network), 'static')
			: judged(input, measured, evidenceOf(answers.map(({run}) => run)));
	},
};

function judged(
	{network}: CheckInput,
	pairs: readonly PairMtu[],
	evidence: CheckOutcome['evidence'],
): CheckOutcome {
	// A pair of which nothing at all came through has no MTU: the check cluster-forms says why.
	const heard = pairs.flatMap(pair =>
		pair.pathBytes === null ? [] : [{...pair, pathBytes: pair.pathBytes}],
	);
	// A small MTU on a fallback link matters only after the preferred link has failed.
	const first = preferredOf(network.cluster?.rings ?? [])?.linkNumber;
	const onFirst = heard.filter(({linkNumber}) => linkNumber === first);
	const [narrowest] = (onFirst.length > 0 ? onFirst : heard).toSorted(
		(a, b) => a.pathBytes - a.sentBytes - (b.pathBytes - b.sentBytes),
	);
	if (narrowest === undefined) {
		return unknown(TEXT.nothingPassed, FORM_FIRST, evidence);
	}
	const {pair, sentBytes: port, pathBytes} = narrowest;
	const lookMs = knetLookMs(network, narrowest);
	const values = {
		pair,
		pathBytes,
		portBytes: port,
		...overheadOf(network),
		...(lookMs === null ? {} : figures({discoveryMs: lookMs})),
	};
	if (pathBytes >= port) {
		const reason = `${TEXT.passes(port, narrowest.linkNumber)}${splitWords(network)}.`;
		const spare = heard.find(one => one.pathBytes < one.sentBytes);
		return spare === undefined
			? passed(evidence, reason, values)
			: titled(TEXT.onlyPreferred, passed(evidence, reason + TEXT.narrowSpare(spare), values));
	}
	const {title, ...words} = tooNarrowWords(network, narrowest, lookMs);
	const outcome = failed(evidence, words, values);
	return title === undefined ? outcome : titled(title, outcome);
}

function tooNarrowWords(network: Network, narrowest: HeardPair, lookMs: number | null) {
	const tunnel = refusingTunnel(network, narrowest);
	const limit = TEXT.lost(narrowest, senderWords(network, narrowest.sentBytes));
	const discovery = lookMs === null ? '' : TEXT.discovery(lookMs);
	const remedy = TEXT.remedy(narrowest.pathBytes, hasKnetMtu(network));
	return tunnel === undefined
		? {title: undefined, reason: `${limit}.${discovery}`, gist: TEXT.gist(narrowest), remedy}
		: {
				title: TEXT.tooLarge,
				reason: `${limit}${TEXT.refuses(tunnel)}.${discovery}`,
				gist: TEXT.tooLargeGist(narrowest, tunnel),
				remedy,
			};
}

function byDesign(network: Network): readonly PairMtu[] {
	return ringMtus(network).map(({from, to, ring, sentBytes, pathBytes}) => ({
		pair: `${from.device} and ${to.device}`,
		linkNumber: ring.linkNumber,
		sentBytes,
		pathBytes,
	}));
}

function sentBytes(network: Network, path: string, device: string): number {
	const ring = network.cluster?.rings.find(({linkNumber}) => `ring:${linkNumber}` === path);
	const end = ring?.addresses.find(address => address.device === device);
	return end === undefined ? 0 : sentBytesMax(network, end);
}

/** Returns how long encrypted kronosnet takes to discover a smaller path MTU, or `null` if that slow search does not apply. */
function knetLookMs({cluster}: Network, {pathBytes, sentBytes: port}: HeardPair): number | null {
	if (
		cluster?.transport !== 'knet' ||
		!cluster.secauth ||
		cluster.knetMtuBytes !== null ||
		pathBytes >= port
	) {
		return null;
	}
	const timeouts = cluster.rings.map(
		({heartbeat}) => knetTimers(heartbeat, cluster.totem.effectiveTokenMs).pingTimeoutMs,
	);
	return discoveryMs({
		framing: framingOf(cluster),
		pingTimeoutMs: Math.max(...timeouts),
		interfaceBytes: port,
		pathBytes,
	});
}

function senderWords({cluster}: Network, bytes: number): string {
	return cluster?.knetMtuBytes === bytes ? TEXT.knetMtu(bytes) : TEXT.interfaces(bytes);
}

function ringOverlay(network: Network): Overlay | undefined {
	return (network.cluster?.rings ?? []).flatMap(ring => overlayBeneath(network, ring) ?? [])[0];
}

function overheadOf(network: Network): Readonly<Record<string, number>> {
	const overlay = ringOverlay(network);
	return overlay === undefined ? {} : {tunnelOverheadBytes: overlay.overheadBytes};
}

/** Returns a note if corosync's tunnel fragments oversized packets, which then arrive as two packets instead of one. */
function splitWords(network: Network): string {
	const overlay = ringOverlay(network);
	return overlay?.splitsLargePackets === true ? TEXT.splits(overlay) : '';
}

/** Returns the link's tunnel if it fragments or refuses what is too large. Packets beyond what its software carries are just lost. */
function refusingTunnel(
	network: Network,
	{linkNumber, sentBytes: bytes}: HeardPair,
): Overlay | undefined {
	const ring = network.cluster?.rings.find(one => one.linkNumber === linkNumber);
	const overlay = ring && overlayBeneath(network, ring);
	return overlay?.honoursDontFragment === true && bytes <= carriedBytesMax(overlay)
		? overlay
		: undefined;
}
