import {counted} from '../../../core/text.ts';
import {maxOf, unorderedPairs} from '../../../core/lists.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {standings} from '../../impact/forecast/index.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Check, CheckOutcome} from '../check.types.ts';
import {startsOf, type Start} from './_formation.ts';
import {CANNOT_START, evidenceOf, failed, NO_CLUSTER, passed} from '../_outcome.ts';
import {ADD_A_TUNNEL, lacksTunnel} from '../_missing-tunnel.ts';
import {unusedTunnelAdvice} from '../_unused-tunnel.ts';
import {causeOf, type ReachCause} from '../_reach-causes.ts';
import {roundedMs} from '../_words.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {figures} from '../_figures.ts';

const TEXT = {
	reachable: (members: number) => `All ${members} nodes reach each other on a common link.`,
	neverForms: (reason: string) => `Not all nodes can join: ${reason}.`,
	formed: (members: number, starts: number, slowestMs: number) =>
		`All ${members} nodes joined in ${counted(starts, 'start')}${slowestMs === 0 ? '' : `, within ${formatDurationMs(slowestMs)}`}.`,
	largest: (largest: number, members: number) =>
		largest === members
			? `All ${members} nodes joined, but never stayed together`
			: `At most ${largest} of ${members} nodes joined`,
	sometimes: (formed: number, starts: number) =>
		`The cluster formed in only ${formed} of ${starts} starts`,
	unexplained: 'the design lets all nodes reach each other, so the cause lies elsewhere',
	lookAtHistory:
		'Check the membership and tunnel events in the histories for when they lost contact.',
};

export const clusterForms: Check = {
	id: 'cluster-forms',
	titles: {
		pass: 'The cluster forms',
		fail: 'The cluster does not form',
	},
	category: 'reachability',
	source:
		'corosync, exec/totemsrp.c: a membership holds only nodes that all reach each other; it never relays.',
	gate: true,
	judge({network, runs}) {
		const {cluster} = network;
		if (cluster === null) {
			return NO_CLUSTER;
		}
		const starts = startsOf(network, runs);
		return starts.length === 0 ? fromDesign(network) : fromStarts(network, starts);
	},
};

function fromDesign(network: Network): CheckOutcome {
	const forecast = standings(network, []);
	const count = network.cluster?.members.length ?? 0;
	if (forecast === null) {
		return CANNOT_START;
	}
	if (forecast.whole.outcome === 'whole') {
		return passed('static', TEXT.reachable(count), {
			members: count,
		});
	}
	const {cause, reason, remedy} = explain(network);
	return failed(
		'static',
		{reason: TEXT.neverForms(reason), remedy},
		{members: count, ...figures({cause})},
	);
}

function fromStarts(network: Network, starts: readonly Start[]): CheckOutcome {
	const evidence = evidenceOf(starts.map(({run}) => run));
	const count = network.cluster?.members.length ?? 0;
	const good = starts.filter(({whole}) => whole);
	const slowestMs = maxOf(
		good.map(({tookMs}) => tookMs ?? 0),
		0,
	);
	const values = {
		members: count,
		starts: starts.length,
		formed: good.length,
		slowestMs: roundedMs(slowestMs),
	};
	if (good.length === starts.length) {
		return passed(evidence, TEXT.formed(count, starts.length, slowestMs), values);
	}
	const largest = maxOf(starts.map(start => start.largest));
	const {cause, reason, remedy} = explain(network);
	const seen =
		good.length === 0 ? TEXT.largest(largest, count) : TEXT.sometimes(good.length, starts.length);
	return failed(
		evidence,
		{reason: `${seen}; ${reason}.`, remedy},
		{...values, ...figures({cause})},
	);
}

/** Explains the first pair of nodes that cannot reach each other. A missing client-to-client path takes precedence over other causes. */
function explain(network: Network): Readonly<Record<'cause' | 'reason' | 'remedy', string>> {
	const cluster = network.cluster;
	const members = memberIds({cluster});
	const pairs = unorderedPairs(members);
	const causes = pairs.flatMap(pair => {
		// A pair that reaches each other on one link needs no other.
		const perRing = (cluster?.rings ?? []).map(ring => causeOf(network, ring, pair));
		const [first] = perRing;
		return perRing.some(cause => cause === null) || first === undefined || first === null
			? []
			: [first];
	});
	const cause: ReachCause | undefined =
		causes.find(({kind}) => kind === 'no-client-to-client') ?? causes[0];
	return cause === undefined
		? {
				cause: 'unknown',
				reason: TEXT.unexplained,
				remedy: TEXT.lookAtHistory,
			}
		: {
				cause: cause.kind,
				reason: cause.sentence,
				remedy: lacksTunnel(network) ? ADD_A_TUNNEL : (unusedTunnelAdvice(network) ?? cause.remedy),
			};
}
