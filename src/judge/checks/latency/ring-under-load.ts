import {bug} from '../../../core/errors.ts';
import {maxOf} from '../../../core/lists.ts';
import {formatRoundTrips} from '../../../core/quantity-text.ts';
import type {Ring} from '../../../model/network/cluster.types.ts';
import type {Network, Requirement} from '../../../model/network/network.types.ts';
import {isRented} from '../../../model/network/queries/rented.ts';
import {
	hasRttGate,
	isOwnersLimit,
	isRttGate,
	withoutRttGate,
} from '../../../model/network/rtt-gate.ts';
import {isTunnel} from '../../../model/workload/traffic/channels.ts';
import {judgedLoadsOf, loadsOf, loadTitle} from '../../../model/workload/traffic/loads.ts';
import {
	healthyRoundTrips,
	isBurst,
	linksInUse,
	roundTripInUse,
	slowest,
	worstInUse,
	worstRoundTrip,
	type LoadedRoundTrip,
} from '../../../model/workload/traffic/round-trips.ts';
import {lastingLoadsOf} from '../../../model/workload/traffic/short-jobs.ts';
import {unlimitedOnEveryLink} from '../../../model/workload/traffic/unlimited.ts';
import type {Check, CheckInput, CheckOutcome} from '../check.types.ts';
import {evidenceOf, failed, NO_CLUSTER, notApplicable, passed, unknown} from '../_outcome.ts';
import {isMet, limitText, requirementsFor} from '../_requirements.ts';
import {roundedMs} from '../_words.ts';
import {linkUse, type LoadedFallback, loadedFallback} from './_fallback.ts';
import {certainP99Ms, designedRttMsMax, idlePairs} from './_latency.ts';
import {
	loadCause,
	loadMatters,
	misses,
	resetsNodes,
	slowestUnderLoad,
	unlessSkewed,
	type LoadedAnswer,
} from './_loaded.ts';
import {loadCaveats} from './_load-caveats.ts';
import {linkBudgets, ringBudgets} from './_ranges.ts';
import {crossesSlowMedium} from './_slow-medium.ts';
import {workingLinks} from '../../../model/network/queries/unjoined-pairs.ts';
import {capital} from '../../../core/text.ts';
import {asNote} from '../_breach.ts';
import {switches, switchesOf} from '../_switches.ts';
import {figures} from '../_figures.ts';

/** The figure with typical buffers, or that of a run if it is higher. The answer on latency has the range around it. */
const typicalText = ({rttMs}: LoadedRoundTrip, seenMs = 0): string =>
	formatRoundTrips(Math.max(roundedMs(rttMs), seenMs));

/** What a run showed of the judged load. A run takes the worst load, declared or not. */
const seenMsOf = ({observed, undeclared}: Pick<Found, 'observed' | 'undeclared'>): number =>
	undeclared === null ? (observed?.p99Ms ?? 0) : 0;

const TEXT = {
	noTraffic: 'The design has no guests or storage whose traffic crosses a cable.',
	free: 'No bulk traffic fills a queue that corosync waits in.',
	notJudged: (trip: LoadedRoundTrip) =>
		`No declared traffic delays corosync. ${capital(loadTitle(trip.load))} is judged only if the design declares it.`,
	slowAtRest: (limit: Requirement) =>
		`Round trips are not ${limitText(limit)} even when idle, which the check ring-latency judges.`,
	shared: (storage: string) => `${storage} shares corosync’s only link. `,
	forecast: (trip: LoadedRoundTrip, seenMs: number) =>
		`Round trips between ${trip.pair.join(' and ')} typically take ${typicalText(trip, seenMs)} when ${loadCause(trip)}`,
	observed: ({p99Ms}: LoadedAnswer) =>
		`Under load, one round trip in a hundred takes ${formatRoundTrips(p99Ms)} or more`,
	observedAtMost: ({p99Ms}: LoadedAnswer) =>
		`In the run under load, 99 % took at most ${formatRoundTrips(p99Ms)}.`,
	required: (limit: Requirement) => `; required: ${limitText(limit)}.`,
	unlimited: (trip: LoadedRoundTrip) =>
		`Corosync has no link to spare when ${loadCause(trip)}. If that bulk traffic drops its packets, watchdogs reset nodes.`,
	watchdog: ' No corosync link stays within the limit, and watchdogs reset nodes that lose quorum.',
	onlyBursts: 'Such bursts reset no node.',
	withoutHa: 'Without HA, that resets no node.',
	fallback: ({linkNumber, over}: Ring, trip: LoadedRoundTrip, limit: Requirement) =>
		`If corosync falls back to link ${linkNumber} (${over}), ` +
		`its round trips typically take ${typicalText(trip)} when ${loadCause(trip)}; required: ${limitText(limit)}.`,
	prefer: ({linkNumber}: Ring) => `Give link ${linkNumber} the highest \`knet_link_priority\`.`,
	move: (kind: string) =>
		`Limit that traffic with \`traffic.${kind}.limit\`, or move it to a network on another NIC with \`traffic.${kind}.over\`.`,
	moveLimited: (kind: string) =>
		`Move that traffic to a network on another NIC with \`traffic.${kind}.over\`, or give corosync a link of its own. ` +
		'Its rate is capped already, but its bursts still fill the queue.',
	lowerLimit: (kind: string) =>
		`Lower \`traffic.${kind}.limit\` to well below the cable’s rate, or move that traffic to a network on another NIC with \`traffic.${kind}.over\`.`,
	relieve: (kind: string) =>
		'Give corosync a second link on cables of its own, ' +
		`or ${kind === 'limited' ? 'lower the limits under `traffic`' : `set \`traffic.${kind}.limit\` below the cable’s rate`}.`,
	offTheTunnel: (overlay: string) =>
		`Take that traffic or corosync off tunnel ${overlay}. Faster NICs do not speed up a tunnel’s software.`,
	separate: 'Give this corosync link a NIC and cables of its own, or make the shared ones faster.',
	rentOthers: 'Rent servers that have a further NIC for corosync, or faster ports.',
};

export const ringUnderLoad: Check = {
	id: 'ring-under-load',
	titles: {
		pass: 'Round trips stay within the limit under load',
		fail: 'Bulk traffic delays corosync beyond the limit',
	},
	category: 'latency',
	source:
		'pve-docs, pvecm, Migration Network: other traffic on corosync’s network disrupts it. A full queue adds its size over the cable’s rate.',
	gate: false,
	caveats: loadCaveats,
	judge(input) {
		const {network, runs} = input;
		if (network.cluster === null) {
			return NO_CLUSTER;
		}
		if (loadsOf(network).length === 0) {
			return notApplicable(TEXT.noTraffic);
		}
		const trip = roundTripInUse(network);
		const found = {
			trip,
			undeclared: undeclaredOf(network, trip),
			observed: slowestUnderLoad(runs, linksInUse(network)),
			fallback: loadedFallback(network),
		};
		const outcome = withResetWarning(
			network,
			inProportion(network, found, outcomeOf(input, found)),
		);
		return {
			...outcome,
			values: {
				...outcome.values,
				...valuesOf({...found, observed: unlessSkewed(network, found.observed)}),
			},
		};
	},
};

type Found = {
	readonly trip: LoadedRoundTrip | null;
	/** The round trip under traffic that does not count against this design, where that is slower. */
	readonly undeclared: LoadedRoundTrip | null;
	readonly observed: LoadedAnswer | null;
	readonly fallback: LoadedFallback | null;
};

function undeclaredOf(network: Network, judged: LoadedRoundTrip | null): Found['undeclared'] {
	const loads = loadsOf(network).filter(load => !judgedLoadsOf(network).includes(load));
	const trips = linksInUse(network).map(ring =>
		worstRoundTrip(network, {ring, loads, failure: null}),
	);
	const worst = slowest([judged, ...trips]);
	return worst === judged ? null : worst;
}

/**
 * Nodes are reset by a link that stays full. So a delay is only a note without HA, or if limited traffic causes it in
 * bursts. A mandatory limit is held against every delay.
 */
function inProportion(network: Network, {trip}: Found, outcome: CheckOutcome): CheckOutcome {
	if (outcome.status !== 'fail' || hasRttGate(network)) {
		return outcome;
	}
	const noted = (why: string) => asNote({...outcome, reason: `${outcome.reason} ${why}`});
	if (trip === null) {
		return asNote(outcome);
	}
	if (!loadMatters(network)) {
		return noted(TEXT.withoutHa);
	}
	return keptFull(network, trip) === null ? noted(TEXT.onlyBursts) : outcome;
}

/** A mandatory limit is missed by bursts and what-ifs too, which reset no node. What does reset nodes is the same with and without it. */
function withResetWarning(network: Network, outcome: CheckOutcome): CheckOutcome {
	const needsWarning = outcome.status === 'fail' && switchesOf(outcome).resetsNodes !== true;
	if (!needsWarning || !hasRttGate(network) || !resetsNodes(network)) {
		return outcome;
	}
	const plain = withoutRttGate(network);
	const usual = ringUnderLoad.judge({network: plain, runs: []});
	const {resetsNodes: resets, isShortJob} = switchesOf(usual);
	if (resets === true && outcome.gate === true) {
		const isSameLoad = outcome.reason.includes(String(usual.values['cause']));
		return {
			...outcome,
			reason: isSameLoad ? outcome.reason + TEXT.watchdog : `${outcome.reason} ${usual.reason}`,
			values: {...outcome.values, ...switches({resetsNodes: true, missesRttGate: true})},
		};
	}
	const unlimited = unlimitedOnEveryLink(plain);
	const warning = unlimited === null ? '' : TEXT.unlimited(unlimited);
	return {
		...outcome,
		reason: outcome.reason.includes(warning) ? outcome.reason : `${outcome.reason} ${warning}`,
		values: {...outcome.values, ...(isShortJob === true && switches({isShortJob}))},
	};
}

function outcomeOf(input: CheckInput, {trip, undeclared, observed, fallback}: Found): CheckOutcome {
	const {network} = input;
	const limits = requirementsFor(network, 'rtt');
	const missed = limits.filter(limit => misses(trip, limit));
	const unlimited = resetsNodes(network) ? unlimitedOnEveryLink(network) : null;
	if (trip !== null && missed.length > 0) {
		const seenMs = seenMsOf({observed: unlessSkewed(network, observed), undeclared});
		const slow = tooSlow(network, {trip, seenMs}, missed);
		return unlimited !== null && isBurst(trip)
			? {...slow, reason: `${TEXT.unlimited(unlimited)} ${slow.reason}`}
			: slow;
	}
	const idleMs = idleP99Ms(input);
	const seen = limits.find(limit => isMet(limit, idleMs) && !isMet(limit, observed?.p99Ms ?? 0));
	// A run takes the worst load, declared or not.
	if (observed !== null && seen !== undefined && undeclared === null) {
		const reason = `${TEXT.observed(observed)}${TEXT.required(seen)}`;
		const remedy = remedyFor(network, trip, seen);
		return {...failed(evidenceOf([observed.run]), {reason, remedy}), gate: isRttGate(seen)};
	}
	const spare = slowFallback(network, fallback, unlimited === null);
	if (spare !== null) {
		return spare;
	}
	return unlimited === null
		? holds({trip, observed: unlessSkewed(network, observed), undeclared}, limits, atRestMs(input))
		: {
				...unknown(TEXT.unlimited(unlimited), TEXT.relieve(unlimited.load.kind)),
				values: switches({unlimited: true}),
			};
}

function holds(
	{trip, observed, undeclared}: Omit<Found, 'fallback'>,
	limits: readonly Requirement[],
	idleMs: number,
): CheckOutcome {
	const [limit] = limits.toSorted((a, b) => a.value - b.value);
	if (limit !== undefined && !isMet(limit, Math.max(idleMs, trip?.idleMs ?? 0))) {
		return notApplicable(TEXT.slowAtRest(limit));
	}
	const free = undeclared === null ? TEXT.free : TEXT.notJudged(undeclared);
	const forecast =
		trip === null
			? free
			: `${TEXT.forecast(trip, seenMsOf({observed, undeclared}))}${limit === undefined ? '.' : TEXT.required(limit)}`;
	return observed === null
		? passed('static', forecast)
		: passed(evidenceOf([observed.run]), `${forecast} ${TEXT.observedAtMost(observed)}`);
}

function tooSlow(
	network: Network,
	{trip, seenMs}: {readonly trip: LoadedRoundTrip; readonly seenMs: number},
	missed: readonly Requirement[],
): CheckOutcome {
	const asked = missed.find(isRttGate);
	const everywhere = missed.find(limit => freeLink(network, limit) === undefined);
	const limit = asked ?? everywhere ?? missed[0] ?? bug('A round trip is too slow for no limit.');
	const isFull =
		asked === undefined &&
		everywhere !== undefined &&
		resetsNodes(network) &&
		misses(keptFull(network, trip), everywhere);
	const resets = isFull && staysFull(network, trip, everywhere);
	const reason = `${sharedText(network, trip)}${TEXT.forecast(trip, seenMs)}${TEXT.required(limit)}${resets ? TEXT.watchdog : ''}`;
	return {
		...failed(
			'static',
			{reason, remedy: remedyFor(network, trip, limit)},
			switches({resetsNodes: resets, ...(isFull !== resets && {isShortJob: true})}),
		),
		gate: asked !== undefined || (resets && network.requirements.survival.purpose !== 'home'),
	};
}

/** Whether more than short jobs keep the link too slow. Those count too against an owner's limit, and where no bandwidth limit would help. */
function staysFull(network: Network, trip: LoadedRoundTrip, limit: Requirement): boolean {
	if (requirementsFor(network, 'rtt').some(isOwnersLimit) || crossesSlowMedium(network)) {
		return true;
	}
	const loads = lastingLoadsOf(network);
	return (
		(loads.includes(trip.load) && !isBurst(trip)) ||
		misses(worstInUse(network, {loads, withoutBursts: true}), limit)
	);
}

/** Says that storage shares the only corosync link. That is the real flaw, while the latency figure may rest on a guessed buffer size. */
function sharedText(network: Network, {load}: LoadedRoundTrip): string {
	const isStorage = load.kind === 'disks' || load.kind === 'rebuild';
	return isStorage && workingLinks(network).length === 1
		? TEXT.shared(network.workload.ceph === null ? 'Storage traffic' : 'Ceph')
		: '';
}

/** Returns the worst round trip under sustained load. A burst drains within 100 ms, so it causes no token loss. */
function keptFull(network: Network, trip: LoadedRoundTrip): LoadedRoundTrip | null {
	return isBurst(trip)
		? worstInUse(network, {loads: judgedLoadsOf(network), withoutBursts: true})
		: trip;
}

/** A link that stays within the limit under every load. */
function freeLink(network: Network, limit: Requirement): Ring | undefined {
	const links = [...healthyRoundTrips(network)];
	const isUsable = (ring: Ring): boolean =>
		linksInUse(network).includes(ring) ||
		(linkUse(network, ring) === 'spare' &&
			linkBudgets(network)(ring).every(({typicalMs}) => isMet(limit, typicalMs)));
	return links.find(([ring, trip]) => isUsable(ring) && !misses(trip, limit))?.[0];
}

function remedyFor(network: Network, trip: LoadedRoundTrip | null, limit: Requirement): string {
	const free = freeLink(network, limit);
	return free === undefined || linksInUse(network).includes(free)
		? trafficRemedy(network, trip)
		: TEXT.prefer(free);
}

const ownNicRemedy = (network: Network): string =>
	isRented(network) ? TEXT.rentOthers : TEXT.separate;

function trafficRemedy(network: Network, trip: LoadedRoundTrip | null): string {
	const tunnel = trip?.queues.find(isTunnel);
	if (tunnel !== undefined) {
		return TEXT.offTheTunnel(tunnel.overlay);
	}
	const {kind, limitBps = null} = trip?.load.flows[0] ?? {};
	if (trip === null || (kind !== 'migration' && kind !== 'replication' && kind !== 'backup')) {
		return ownNicRemedy(network);
	}
	if (limitBps === null) {
		return TEXT.move(kind);
	}
	return isBurst(trip) ? TEXT.moveLimited(kind) : TEXT.lowerLimit(kind);
}

const atRestMs = (input: CheckInput): number =>
	maxOf(
		ringBudgets(input.network).map(({lowMs}) => lowMs),
		idleP99Ms(input) || (designedRttMsMax(input.network) ?? 0),
	);

/** Where the host may have slowed the round trips, only their lower bound and the design's own delay count. */
const idleP99Ms = (input: CheckInput): number =>
	maxOf(
		idlePairs(input).map(idle =>
			idle.isSkewed
				? Math.max(certainP99Ms(idle), designedRttMsMax(input.network) ?? 0)
				: (idle.pair.p99Ms ?? 0),
		),
		0,
	);

function valuesOf({trip: judged, undeclared, observed, fallback}: Found): CheckOutcome['values'] {
	const trip = judged ?? undeclared;
	return {
		...(judged === null && undeclared !== null && {onlyUndeclared: true}),
		...figures({rttMsMax: trip && roundedMs(trip.rttMs)}),
		...(trip !== null && {
			cause: loadCause(trip),
			...(trip.failure !== null && switches({afterFailure: true})),
			idleMs: roundedMs(trip.idleMs),
			bufferBytes: trip.queues[0]?.queueBytes ?? null,
		}),
		...(undeclared !== null && {
			undeclaredRttMsMax: roundedMs(undeclared.rttMs),
			undeclaredKind: undeclared.load.kind,
		}),
		...(observed !== null && {
			p50Ms: observed.p50Ms,
			p99Ms: observed.p99Ms,
			p99Evidence: observed.run.evidence,
		}),
		...(fallback !== null && {
			fallbackLink: fallback.ring.linkNumber,
			...figures({fallbackRttMsMax: roundedMs(fallback.trip.rttMs)}),
			fallbackCause: loadCause(fallback.trip),
		}),
	};
}

/** A spare link that is too slow even when idle is reported by spare-links. */
function slowFallback(
	network: Network,
	fallback: Found['fallback'],
	mayNote: boolean,
): CheckOutcome | null {
	if (fallback === null || !(mayNote || hasRttGate(network))) {
		return null;
	}
	const {ring, trip} = fallback;
	const missed = requirementsFor(network, 'rtt').find(
		limit => isMet(limit, trip.idleMs) && misses(trip, limit),
	);
	if (missed === undefined) {
		return null;
	}
	const slow = failed('static', {
		reason: TEXT.fallback(ring, trip, missed),
		remedy: trafficRemedy(network, trip),
	});
	return hasRttGate(network) ? slow : asNote(slow);
}
