import {uniq} from 'es-toolkit/array';
import type {CableId} from '../../../core/ids.ts';
import {intersects} from '../../../core/lists.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Ring} from '../../../model/network/cluster.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {portKey} from '../../../model/network/queries/lookup.ts';
import {shareSegment} from '../../../model/network/queries/shared-segments.ts';
import {cablesOf} from '../../../model/network/queries/storage-paths.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {storagePaths} from '../../../model/workload/storage-paths.ts';
import type {RouteChannel} from '../../../model/workload/traffic/channels.ts';
import {cablesFilledByStorage} from '../../../model/workload/traffic/filled-by-storage.ts';
import {channelTitle} from '../../../model/workload/traffic/share.ts';
import type {Check, CheckInput, CheckOutcome, Cost} from '../check.types.ts';
import {evidenceOf, failed, forCluster, passed, withOutcomeTitle} from '../_outcome.ts';
import {roundedMs} from '../_words.ts';
import {capital, joined, listed, oneOrMany} from '../../../core/text.ts';
import {formatRateBps} from '../../../core/quantity-text.ts';
import {bottleneckBeneathTunnels, cephBottleneck} from './_starved-by-ceph.ts';
import {workingLinks} from '../../../model/network/queries/unjoined-pairs.ts';
import {asNote} from '../_vendor-rules.ts';
import {loadMatters} from './_loaded.ts';
import {failsFor, WHOLE_CLUSTER} from '../_costs.ts';
import {linksInUse} from '../../../model/workload/traffic/round-trips.ts';
import {cablesOfRings, isPassiveKnet} from '../_network.ts';
import {NO_STORAGE_TRAFFIC} from '../_nothing-to-check.ts';
import {preferredLinkOf} from '../../../model/network/queries/preferred-link.ts';
import {adviseToPrefer} from './_load-advice.ts';
import {nameLink} from '../_sentences.ts';

const TEXT = {
	shared: (cables: readonly string[], storage: string) =>
		`Traffic from ${storage} can fill ${oneOrMany(cables, 'cable', 'the cables')} ${listed(cables)}, ` +
		'and then corosync’s packets can be delayed or dropped on every link',
	starved: (links: number, bottleneck: RouteChannel, observed: string) =>
		`Ceph shares ${oneOrMany(links, 'corosync’s only link', 'every corosync link')}, ` +
		`and a storage rebuild fills ${channelTitle(bottleneck)} (${formatRateBps(bottleneck.rateBps ?? 0)})${observed}. ` +
		'Corosync’s packets can then be delayed or dropped, and watchdogs reset the nodes that lose quorum.',
	oneSegment: (link: Ring, storage: string) =>
		`${capital(nameLink(link))} is in one broadcast domain with ${storage}. Linux answers ARP on any NIC, so storage traffic may arrive on corosync’s.`,

	remedy:
		'Give corosync its own cables, and keep the storage network as a low-priority second link.',
};

const SCENARIO = 'storage-fills-the-ring';

export const ringAndStorage: Check = {
	id: 'ring-and-storage',
	titles: {
		pass: 'Corosync uses a link free of storage traffic',
		fail: 'Corosync shares its link with storage traffic',
	},
	category: 'latency',
	source:
		'pve-docs, pvecm: a network of its own for corosync, storage only as a fallback of low priority; a full link delays the token and loses packets.',
	gate: false,
	costs: listCosts,
	judge: forCluster(input => {
		const outcome = judgeSharing(input);
		return outcome.status === 'fail' && !loadMatters(input.network) ? asNote(outcome) : outcome;
	}),
};

function judgeSharing(input: CheckInput): CheckOutcome {
	const {network} = input;

	const storage = storagePaths(network);
	if (storage.length === 0) {
		return NO_STORAGE_TRAFFIC;
	}
	const shares = workingLinks(network).map(ring => ({
		ring,
		shared: cablesOfRings(network, [ring]).filter(cable =>
			cablesFilledByStorage(network).has(cable),
		),
	}));
	const free = shares.filter(({shared}) => shared.length === 0);
	const titles = joined(uniq(storage.map(({title}) => title)));
	const saturated = findSaturatedRtt(input.runs);
	const shared = uniq(shares.flatMap(share => share.shared));
	const values = {
		links: shares.length,

		shared: shared.join(', '),
		...(saturated !== null && {fullP50Ms: roundedMs(saturated.p50Ms)}),
	};
	const evidence = saturated === null ? 'static' : evidenceOf([saturated.run]);
	const [firstFree] = free;
	const preferred = isPassiveKnet(network) ? preferredLinkOf(workingLinks(network)) : undefined;
	if (firstFree === undefined) {
		const reason = `${TEXT.shared(shared, titles)}${describeSaturatedRtt(saturated)}.`;
		return blockingIfSlow(
			network,
			failed({reason, remedy: TEXT.remedy}, values, evidence),
			saturated,
		);
	}
	if (preferred !== undefined && !free.some(({ring}) => ring === preferred)) {
		const reason =
			`Corosync prefers ${nameLink(preferred)}, which shares cables with ${titles}. ` +
			`Storage cannot fill ${nameLink(firstFree.ring)}, but that takes over only when the first is down, not when it is saturated.`;
		return failed(
			{
				reason,
				gist: `Corosync prefers its link on ${preferred.over}, which it shares with ${titles}.`,
				remedy: adviseToPrefer(firstFree.ring),
			},
			values,
		);
	}
	const link =
		preferred ??
		(free.find(({ring}) => !sharesSegmentWithStorage(network, ring)) ?? firstFree).ring;
	const ringCables = cablesOfRings(network, [link]);
	const isCrossed = storage.some(({path}) => intersects(cablesOf(path), ringCables));
	const [reason, title] = describePass(link, titles, {isCrossed, shared, preferred});
	const apart = passed(`${reason}${describeSaturatedRtt(saturated)}.`, values, evidence);
	return failIfOneSegment(
		network,
		{link, titles},
		title === null ? apart : withOutcomeTitle(title, apart),
	);
}

type Sharing = {
	/** Whether storage traffic crosses the link, although it cannot fill it. */
	readonly isCrossed: boolean;
	/** The cables of other links that it can fill. */
	readonly shared: readonly CableId[];
	readonly preferred: Ring | undefined;
};

/** Returns the reason of a pass, and its title if the usual one would be untrue. */
function describePass(
	link: Ring,
	storage: string,
	{isCrossed, shared, preferred}: Sharing,
): readonly [reason: string, title: string | null] {
	// Without a preferred link, corosync uses the shared ones too.
	const usesShared = shared.length > 0 && preferred === undefined;
	return isCrossed
		? [
				`${capital(nameLink(link))} shares cables with ${storage}, but slower cables keep that traffic from filling them`,
				'Storage traffic is too slow to fill corosync’s link',
			]
		: [
				`${capital(nameLink(link))} shares no cable with ${storage}`,
				usesShared ? 'One of the links that corosync uses is free of storage traffic' : null,
			];
}

function failIfOneSegment(
	network: Network,
	{link, titles}: {readonly link: Ring; readonly titles: string},
	apart: CheckOutcome,
): CheckOutcome {
	return sharesSegmentWithStorage(network, link)
		? failed(
				{
					reason: TEXT.oneSegment(link, titles),
					remedy: 'Give corosync and storage a VLAN each.',
					flaw: 'one-segment',
				},
				apart.values,
			)
		: apart;
}

/** Turns the risk of a shared link into a blocking failure if the link is too slow for Ceph. */
function blockingIfSlow(
	network: Network,
	risk: CheckOutcome,
	saturated: SaturatedRtt | null,
): CheckOutcome {
	const typical = cephBottleneck(network);
	const bottleneck = typical ?? bottleneckBeneathTunnels(network);
	if (bottleneck === null) {
		return risk;
	}
	const condition =
		typical === null
			? ' if the tunnel’s software keeps up, as it does on a fast processor'
			: describeSaturatedRtt(saturated);
	const reason = TEXT.starved(workingLinks(network).length, bottleneck, condition);
	const remedy =
		bottleneck.cable === null
			? `Take Ceph or corosync off tunnel ${bottleneck.overlay}, and give it cables of its own. Faster NICs do not speed up a tunnel’s software.`
			: TEXT.remedy;
	return failed({reason, remedy, gate: true, flaw: 'link-stays-full'}, risk.values, risk.evidence);
}

/** A storage network on the link's own interfaces does not count, because its paths show that traffic already. */
function sharesSegmentWithStorage(network: Network, {addresses}: Ring): boolean {
	const ends = sharedStores(network)
		.flatMap(({networks}) => networks)
		.filter(ofOne => !intersects(ofOne.map(portKey), addresses.map(portKey)))
		.flat();
	return addresses.some(ringEnd => ends.some(end => shareSegment(network, ringEnd, end)));
}

type SaturatedRtt = {readonly run: ScenarioRun; readonly p50Ms: number};

/**
 * Returns the round trip of the slowest pair on the fastest link while storage saturated its cables. knet stays on a congested
 * link as long as its heartbeats arrive, but a free link can be given a higher priority.
 */
function findSaturatedRtt(runs: readonly ScenarioRun[]): SaturatedRtt | null {
	const run = runs.find(({scenario, status}) => scenario === SCENARIO && status === 'completed');
	const links = (run?.events ?? []).flatMap(event =>
		event.kind === 'probe' && event.result.kind === 'rtt'
			? [Math.max(...event.result.pairs.map(({p50Ms}) => p50Ms ?? Infinity))]
			: [],
	);
	const p50Ms = Math.min(...links);
	return run === undefined || !Number.isFinite(p50Ms) ? null : {run, p50Ms};
}

function describeSaturatedRtt(saturated: SaturatedRtt | null): string {
	return saturated === null
		? ''
		: `; round trips took ${formatDurationMs(saturated.p50Ms)} with storage saturating the cables`;
}

function listCosts(network: Network): readonly Cost[] {
	const filled = cablesOfRings(network, linksInUse(network)).filter(cable =>
		cablesFilledByStorage(network).has(cable),
	);
	return failsFor(
		storagePaths(network)
			.filter(({path}) => intersects(cablesOf(path), filled))
			.map(({store = WHOLE_CLUSTER}) => store),
	);
}
