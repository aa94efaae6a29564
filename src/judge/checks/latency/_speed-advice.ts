/** Advice on how to make idle round trips fast enough, or the statement that nothing can at these sites. There is advice for every missed limit. */
import {crossesInternet} from '../../../model/network/delays/crossings.ts';
import {pingOn} from '../../../model/network/delays/pinged.ts';
import {settlingPingOf} from '../../../model/network/delays/settling-ping.ts';
import {overlayOf} from '../../../model/network/queries/lookup.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {SLOW_REPLIES_ADVICE} from '../_words.ts';
import {
	findBlamedDistance,
	cableAdvice,
	distanceAdvice,
	formatRttGoal,
} from './_distance-advice.ts';
import {fasterNetworks} from './_faster-networks.ts';
import {isAtHoster} from './_rented-apart.ts';
import {mayStayStretched} from './_tolerance.ts';
import {type PairBudget, ringBudgets} from './_round-trips.ts';
import {maxBy} from 'es-toolkit/array';
import {nameEnds} from '../_sentences.ts';

/** Advice, either as a clause that still needs an opening such as "To meet 2 ms,", or as complete sentences. */
type SpeedUp = {readonly clause: string} | {readonly sentences: string};

/** The advice where a limit is missed. */
export const slowPathAdvice = (network: Network): string =>
	asAdvice(
		network,
		mayStayStretched(network) ? findSpeedUpForTwoMs(network) : findSpeedUpForLimit(network),
	);

/** The advice where only the goal of 2 ms is missed. The platform allows the round trip, so the advice never calls the stretched cluster unworkable. */
export const adviceForTwoMs = (network: Network): string =>
	asAdvice(network, findSpeedUpForTwoMs(network));

/** The same two kinds of advice, beginning with "If replies are too slow", to follow a request for a ping. */
export const ifTooSlow = (network: Network): string => asCondition(findSpeedUpForLimit(network));

export const ifNotBelowTwoMs = (network: Network): string =>
	asCondition(findSpeedUpForTwoMs(network));

const asAdvice = (network: Network, way: SpeedUp): string =>
	'clause' in way ? `To meet ${formatRttGoal(network)}, ${way.clause}.` : way.sentences;

const asCondition = (way: SpeedUp): string =>
	`If replies are too slow${'clause' in way ? `, ${way.clause}.` : `: ${way.sentences}`}`;

function findSpeedUpForLimit(network: Network): SpeedUp {
	const sentences = distanceAdvice(network);
	return sentences === null ? findSpeedUpWithinSite(network) : {sentences};
}

function findSpeedUpForTwoMs(network: Network): SpeedUp {
	const distance = findBlamedDistance(network);
	if (distance === null) {
		return findSpeedUpWithinSite(network);
	}
	const {where, isOutOfReach, isTooLong, renting} = distance;
	if (renting !== null) {
		return {clause: renting};
	}
	if (isOutOfReach) {
		const goal = formatRttGoal(network);
		return {
			sentences: `No line between ${where} can meet ${goal}. That takes sites that are closer together.`,
		};
	}
	const better = isTooLong ? 'shorter' : 'faster';
	return {
		clause: isAtHoster(network)
			? 'rent the nodes at one site, or at sites in one town'
			: `keep all nodes ${network.sites.length > 1 ? 'at one site' : 'close together'}, or get a ${better} line between ${where ?? 'them'}`,
	};
}

function findSpeedUpWithinSite(network: Network): SpeedUp {
	const withSlowReplies = ringBudgets(network).find(({slowReplies}) => slowReplies !== null);
	const sentences =
		cableAdvice(network) ??
		(withSlowReplies === undefined
			? null
			: (pingBeneathText(network, withSlowReplies) ?? SLOW_REPLIES_ADVICE));
	return sentences === null ? {clause: shorterPathText(network)} : {sentences};
}

/** A ping through a tunnel does not show whether the tunnel delays its slow replies, or the network beneath it. */
function pingBeneathText(network: Network, {from, to, path}: PairBudget): string | null {
	const [tunnel, ...others] = path.steps.filter(step => step.kind === 'tunnel');
	if (tunnel === undefined || others.length > 0 || pingOn(network, tunnel.path) !== undefined) {
		return null;
	}
	const {members} = overlayOf(network, tunnel.overlay);
	const address = members.find(({device}) => device === to.device)?.underlayAddress ?? '';
	const ping = settlingPingOf(network, {from, to: {...to, address}, path: tunnel.path});
	return (
		ping &&
		'Find out whether the tunnel or the network beneath it delays the slow replies. ' +
			`Run \`${ping.command}\` on ${ping.on}, and give its output to \`${ping.reader}\`.`
	);
}

function shorterPathText(network: Network): string {
	const [faster] = fasterNetworks(network);
	if (faster !== undefined) {
		return `run corosync over a network that is as fast as ${faster.name}, and carries no storage`;
	}
	const slowest = maxBy(ringBudgets(network), ({typicalMs}) => typicalMs);
	const ofPath = slowest === undefined ? null : detourText(network, slowest);
	if (
		ofPath === null &&
		slowest !== undefined &&
		maxBy(slowest.parts, ({typicalMs}) => typicalMs)?.basis === 'stated'
	) {
		return `find a faster path between ${nameEnds(slowest)}, or correct its stated delays if a ping shows less`;
	}
	const nearer = isAtHoster(network)
		? 'rent the nodes in one data centre, on a private network'
		: 'connect the nodes to one switch, with built-in NICs and Ethernet cables';
	return ofPath ?? nearer;
}

/** Returns `null` unless the internet or a tunnel may be to blame. A ping does not show which part of its path is slow. */
function detourText(network: Network, {path, parts, pings}: PairBudget): string | null {
	if (crossesInternet(network, path)) {
		return 'connect the nodes by a private network, and not through the internet';
	}
	const tunnels = path.steps.filter(({kind}) => kind === 'tunnel').length;
	if (tunnels > 1) {
		return 'give each pair of nodes a direct tunnel, so that none is relayed';
	}
	const isTunnelSlowest = maxBy(parts, ({typicalMs}) => typicalMs)?.kind === 'tunnel';
	const beside = 'run corosync beside the tunnel, or the tunnel on faster machines';
	if (tunnels > 0 && pings.length > 0) {
		return `ping beneath the tunnel too; if that is fast, ${beside}`;
	}
	return isTunnelSlowest ? beside : null;
}
