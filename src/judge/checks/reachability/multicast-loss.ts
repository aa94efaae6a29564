import type {Network, Requirement} from '../../../model/network/network.types.ts';
import {multicastHearers, ringPath} from '../../../model/network/queries/reach.ts';
import type {Check, CheckInput, CheckOutcome, Subject} from '../check.types.ts';
import {
	evidenceOfReadings,
	failed,
	notApplicable,
	passed,
	RUN_STEADY_STATE,
	unknown,
} from '../_outcome.ts';
import {listLinkProbes} from '../_probes.ts';
import {isMet, formatRequirementLimit, requirementsFor} from '../_requirements.ts';
import {percent} from '../_words.ts';
import {isOwnersLimit} from '../../../model/network/rtt-gate.ts';
import {pathLoss} from '../../../model/network/delays/path-loss.ts';
import {allNodesMeet, multicastLasts} from '../_premises.ts';
import {costOf, about} from '../_costs.ts';
import {corosyncLinks, usesMulticast} from '../_network.ts';
import {maxBy} from 'es-toolkit/array';

const TEXT = {
	loss: ({ratio, pair, sent}: Loss, required: string) =>
		`${percent(ratio)} of ${sent === null ? 'multicast packets' : `${sent} multicast packets`} are lost ${pair}; required: ${required}.`,
};

type Loss = {
	readonly ratio: number;
	readonly pair: string;
	readonly subject?: Subject | string;
	readonly sent: number | null;
};

type LossReport = {readonly losses: readonly Loss[]; readonly evidence: CheckOutcome['evidence']};

export const multicastLoss: Check = {
	id: 'multicast-loss',
	titles: {
		pass: 'Multicast loss is within the limit',
		fail: 'Too much multicast is lost',
	},
	category: 'reachability',
	source: 'The requirement’s own source; omping counts the same: packets to the group, one way.',
	gate: true,
	premises: [allNodesMeet, multicastLasts],
	figures: {lossRatio: 'figure'},
	costs: network =>
		forecastMulticastLosses(network)
			.losses.filter(({ratio}) =>
				requirementsFor(network, 'multicast-loss').some(line => !isMet(line, ratio)),
			)
			.map(({pair, subject = pair, ratio}) => costOf(subject, 'size', ratio)),
	judge(input) {
		const {network} = input;
		// A profile's limit applies only to a transport that uses multicast.
		const limits = requirementsFor(network, 'multicast-loss').filter(
			line => isOwnersLimit(line) || usesMulticast(network),
		);
		const [line] = limits;
		if (network.cluster === null || line === undefined) {
			return notApplicable('Neither the design nor its transport needs multicast.');
		}
		const {losses, evidence} = findLosses(input);
		const worst = maxBy(losses, ({ratio}) => ratio);
		return worst === undefined
			? unknown('No scenario counted multicast loss between nodes.', RUN_STEADY_STATE)
			: judgeLoss(limits, worst, evidence);
	},
};

function judgeLoss(
	limits: readonly Requirement[],
	worst: Loss,
	evidence: CheckOutcome['evidence'],
): CheckOutcome {
	const required = limits.map(formatRequirementLimit).join(' and ');
	const reason = TEXT.loss(worst, required);
	const values = {lossRatio: worst.ratio, pair: worst.pair, packets: worst.sent};
	return limits.every(line => isMet(line, worst.ratio))
		? passed(reason, values, evidence)
		: failed(
				{
					reason,
					remedy:
						'Find where multicast is dropped, or use a transport that does not need it, as corosync 3 does by default.',
				},
				values,
				evidence,
			);
}

/** Prefers the runs' probes to the design. If real pings gave the cables their loss, a run only samples that, and counts only if a pair lost everything. */
function findLosses(input: CheckInput): LossReport {
	const probed = readProbedLosses(input);
	const repeatsPings =
		input.network.delays.statedLoss !== undefined &&
		probed?.losses.every(({ratio}) => ratio < 1) === true;
	return probed === null || repeatsPings ? forecastMulticastLosses(input.network) : probed;
}

function readProbedLosses({runs}: CheckInput): LossReport | null {
	const answers = listLinkProbes(runs, 'multicast');
	if (answers.length === 0) {
		return null;
	}
	const losses = answers
		.flatMap(({result}) => result.pairs)
		// A pair without packet counts shows only whether a node was heard.
		.filter(({heard, sent}) => !heard || sent > 0)
		.map(({from, to, heard, sent, received}) => ({
			ratio: heard ? Math.max(0, 1 - received / sent) : 1,
			pair: `from ${from} to ${to}`,
			sent: heard ? sent : null,
		}));
	return {losses, evidence: evidenceOfReadings(answers)};
}

/** Returns the losses according to the design. They count one direction only, because multicast packets get no reply. */
function forecastMulticastLosses(network: Network): LossReport {
	const losses = corosyncLinks(network).flatMap(ring =>
		ring.addresses.flatMap(from => {
			const hearers = multicastHearers(network, {ring, from: from.device});
			return ring.addresses
				.filter(({device}) => device !== from.device)
				.map(to => {
					const path = hearers.has(to.device) ? ringPath(network, {from, to}) : null;
					return {
						ratio: path === null ? 1 : pathLoss(network, path).ratio,
						pair: `from ${from.device} to ${to.device}`,
						subject: about`packets from ${from.device} to ${to.device}`,
						sent: null,
					};
				});
		}),
	);
	return {losses, evidence: 'static'};
}
