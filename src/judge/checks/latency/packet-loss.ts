import {unorderedPairs} from '../../../core/lists.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {pathFigures} from '../../../model/network/queries/figures.ts';
import {ringPath} from '../../../model/network/queries/reach.ts';
import type {Check, CheckInput, CheckOutcome} from '../check.types.ts';
import {LOSS_BREAKS_RATIO, LOSS_RATIO_MAX} from '../_loss.ts';
import {evidenceOf, failed, NO_CLUSTER, NO_PATH, passed} from '../_outcome.ts';
import {answersInPeace} from '../_probes.ts';
import {rampSteps} from './_ramps.ts';
import {isMet, limitText, lowestLimit} from '../_requirements.ts';
import {percent} from '../_words.ts';
import {figures} from '../_figures.ts';

const TEXT = {
	loss: ({ratio, pair, samples}: Loss, limit: string) =>
		`${percent(ratio)} of ${samples === null ? 'packets' : `${samples} round trips`} are lost between ${pair}; limit: ${limit}.`,
	ramp: (ratio: number) => ` In the ramp, memberships changed at ${percent(ratio)} on each cable.`,
	remedy: 'Fix the lossy link: corosync tolerates latency far better than loss.',
};

type Loss = {readonly ratio: number; readonly pair: string; readonly samples: number | null};

export const packetLoss: Check = {
	id: 'packet-loss',
	titles: {
		pass: 'Packet loss on the corosync path is negligible',
		fail: 'The corosync path loses packets',
	},
	category: 'latency',
	source:
		'Run in the lab with corosync 3.1.7, three nodes, token 1000: ' +
		'0.5 % loss on each uplink makes an ordered write take 101 ms, 1 % 199 ms with membership changes, 5 % 995 ms.',
	gate: true,
	finds: ['unstable'],
	judge(input) {
		if (input.network.cluster === null) {
			return NO_CLUSTER;
		}
		const measured = fromProbes(input);
		const worst = measured?.loss ?? fromDesign(input.network);
		if (worst === null) {
			return NO_PATH;
		}
		return judged(input, worst, measured?.evidence ?? 'static');
	},
};

function judged(
	{network, runs}: CheckInput,
	worst: Loss,
	evidence: CheckOutcome['evidence'],
): CheckOutcome {
	const requirement = lowestLimit(network, 'loss');
	const isGood =
		requirement === undefined ? worst.ratio < LOSS_RATIO_MAX : isMet(requirement, worst.ratio);
	const limit = requirement ? limitText(requirement) : `below ${percent(LOSS_RATIO_MAX)}`;
	const broken = rampSteps(network, runs, 'lossRatio').find(({broke}) => broke);
	const ramp = broken === undefined ? '' : TEXT.ramp(broken.value);

	const reason = `${TEXT.loss(worst, limit)}${ramp}`;
	const values = {...figures({lossRatio: worst.ratio}), pair: worst.pair, samples: worst.samples};
	return isGood
		? passed(evidence, reason, values)
		: {
				...failed(
					evidence,
					{
						reason,
						remedy: TEXT.remedy,
					},
					values,
				),
				gate: requirement !== undefined || worst.ratio >= LOSS_BREAKS_RATIO,
			};
}

function fromProbes({runs}: CheckInput): {loss: Loss; evidence: CheckOutcome['evidence']} | null {
	const answers = answersInPeace(runs, 'rtt').filter(({result}) => result.path.startsWith('ring:'));
	const losses = answers
		.flatMap(({result}) => result.pairs)
		.filter(({sent, received}) => sent > 0 && received > 0)
		.map(({from, to, sent, received}) => ({
			ratio: (sent - received) / sent,
			pair: `${from} and ${to}`,
			samples: sent,
		}))
		.sort((a, b) => b.ratio - a.ratio);
	const [loss] = losses;
	return loss === undefined ? null : {loss, evidence: evidenceOf(answers.map(({run}) => run))};
}

/** Returns the worst packet loss between two nodes according to the design, counting both directions of a round trip. */
function fromDesign(network: Network): Loss | null {
	const losses = (network.cluster?.rings ?? []).flatMap(({addresses}) =>
		unorderedPairs(addresses).flatMap(([from, to]) => {
			const there = ringPath(network, {from, to});
			const back = ringPath(network, {from: to, to: from});
			if (there === null || back === null) {
				return [];
			}
			const arriving = [there, back].map(path => 1 - pathFigures(network, path).lossRatio);
			const ratio = 1 - arriving.reduce((product, share) => product * share, 1);
			return [{ratio, pair: `${from.device} and ${to.device}`, samples: null}];
		}),
	);
	return losses.sort((a, b) => b.ratio - a.ratio)[0] ?? null;
}
