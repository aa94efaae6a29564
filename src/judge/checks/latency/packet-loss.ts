import type {Network} from '../../../model/network/network.types.ts';
import type {Check, CheckInput, CheckOutcome, Cost} from '../check.types.ts';
import {LOSS_BREAKS_RATIO, LOSS_RATIO_MAX} from '../_loss.ts';
import {evidenceOfReadings, failed, forCluster, NO_PATH, passed} from '../_outcome.ts';
import {listLinkProbes} from '../_probes.ts';
import {describeLossRamp, rampSteps} from './_ramps.ts';
import {isMet, formatRequirementLimit, lowestLimit} from '../_requirements.ts';
import {percent} from '../_words.ts';
import {figures} from '../_figures.ts';
import {type PathLoss, pathLoss} from '../../../model/network/delays/path-loss.ts';
import {describePingEnds} from '../../../model/network/delays/pinged.ts';
import {allNodesMeet} from '../_premises.ts';
import {costOf, pairName, about} from '../_costs.ts';
import {corosyncLinks} from '../_network.ts';
import {linkBudgets} from './_round-trips.ts';

const TEXT = {
	loss: ({ratio, pair, samples}: Loss, limit: string) =>
		`${percent(ratio)} of ${samples === null ? 'packets' : `${samples} round trips`} are lost between ${pair}; limit: ${limit}.`,
	pinged: ({ratio}: Loss, {ping, isOwn}: NonNullable<Loss['source']>, limit: string) =>
		`The ping ${describePingEnds(ping)} lost ${percent(ping.lossRatio)} of its packets` +
		`${isOwn ? '' : `, so corosync may lose about ${percent(ratio)} on the same cables`}; limit: ${limit}.`,
};

type Loss = Pick<PathLoss, 'ratio' | 'source'> & {
	readonly pair: string;
	readonly samples: number | null;
	readonly evidence: CheckOutcome['evidence'];
};

type DesignedLoss = Loss & PathLoss & {readonly path: string; readonly nodes: readonly string[]};

export const packetLoss: Check = {
	id: 'packet-loss',
	titles: {
		pass: 'Packet loss on the corosync path is within the limit',
		fail: 'The corosync path loses packets',
	},
	category: 'latency',
	source:
		'Run in the lab with corosync 3.1.7, three nodes, token 1000: ' +
		'0.5 % loss on each uplink makes an ordered write take 101 ms, 1 % 199 ms with membership changes, 5 % 995 ms.',
	gate: true,
	premises: [allNodesMeet],
	figures: {lossRatio: 'figure'},
	costs: listCosts,
	judge: forCluster(input => {
		const isOwn = ({source}: Loss): number => Number(source?.isOwn === true);
		const [worst] = listLosses(input).toSorted((a, b) => b.ratio - a.ratio || isOwn(b) - isOwn(a));
		return worst === undefined ? NO_PATH : judgeLoss(input, worst);
	}),
};

function judgeLoss({network, runs}: CheckInput, worst: Loss): CheckOutcome {
	const {source, evidence} = worst;
	const requirement = lowestLimit(network, 'loss');
	const isGood = isTolerated(network, worst.ratio);
	const limit = requirement
		? formatRequirementLimit(requirement)
		: `below ${percent(LOSS_RATIO_MAX)}`;
	const broken = rampSteps(network, runs, 'lossRatio').find(({broke}) => broke);
	const ramp = broken === undefined ? '' : ` In the ramp, ${describeLossRamp(network, [broken])}.`;

	const reason =
		(source === null ? TEXT.loss(worst, limit) : TEXT.pinged(worst, source, limit)) + ramp;
	const values = {...figures({lossRatio: worst.ratio}), pair: worst.pair, samples: worst.samples};
	return isGood
		? passed(reason, values, evidence)
		: failed(
				{
					reason,
					remedy: 'Fix the lossy link: corosync tolerates latency far better than loss.',
					gate: requirement !== undefined || worst.ratio >= LOSS_BREAKS_RATIO,
				},
				values,
				evidence,
			);
}

/**
 * Lists the loss of each pair as the runs' probes counted it, or by the design if there are none. Where a real ping gave the cables their
 * loss, the ping's figure is used, because a run would only be a random sample of it.
 */
function listLosses(input: CheckInput): readonly Loss[] {
	const {network, runs} = input;
	const pinged =
		network.delays.statedLoss === undefined
			? []
			: forecastPairLosses(network).filter(({hasPingedCables}) => hasPingedCables);
	const answers = listLinkProbes(runs, 'rtt');
	const evidence = evidenceOfReadings(answers);
	const probed = answers.flatMap(({result}) =>
		result.pairs
			.filter(({sent, received}) => sent > 0 && received > 0)
			.filter(
				({from, to}) =>
					!pinged.some(
						({path, nodes}) => path === result.path && nodes.includes(from) && nodes.includes(to),
					),
			)
			.map(({from, to, sent, received}) => ({
				ratio: (sent - received) / sent,
				source: null,
				pair: `${from} and ${to}`,
				samples: sent,
				evidence,
			})),
	);
	return probed.length === 0 ? forecastPairLosses(network) : [...probed, ...pinged];
}

/** Returns the packet loss between each two nodes according to the design, counting both directions of a round trip. */
function forecastPairLosses(network: Network): readonly DesignedLoss[] {
	return corosyncLinks(network).flatMap(ring =>
		linkBudgets(network)(ring).map(({from, to, path, back}): DesignedLoss => {
			const nodes = [from.device, to.device];
			const place = {path: `ring:${ring.linkNumber}`, nodes, pair: nodes.join(' and ')};
			return {...pathLoss(network, path, back), ...place, samples: null, evidence: 'static'};
		}),
	);
}

function listCosts(network: Network): readonly Cost[] {
	return forecastPairLosses(network)
		.filter(({ratio}) => !isTolerated(network, ratio))
		.map(({nodes, path, ratio}) => costOf(about`${pairName(...nodes)} on ${path}`, 'size', ratio));
}

function isTolerated(network: Network, ratio: number): boolean {
	const requirement = lowestLimit(network, 'loss');
	return requirement === undefined ? ratio < LOSS_RATIO_MAX : isMet(requirement, ratio);
}
