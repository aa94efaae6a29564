/**
 * Both engines let a BMC answer while its node is off, unless a larger failure took its power. A proof takes a node that fails alone to
 * have crashed, and one whose site or shared risk fails to have lost its BMC too. A test follows the same two assumptions.
 */
import {memoize} from '../../../core/memoize.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {fenceDeviceOf} from '../../../model/network/queries/fencing.ts';
import type {Claim} from '../../interface/expectation.types.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import {runTimeline} from '../../interface/timeline.ts';
import type {Case, ClaimAnswer} from '../expectations/answer.types.ts';

const POWER_CUTS = ['site-down', 'shared-risk'];

/** The fences that a node's own BMC confirmed while a fault had taken the node's power. */
const fencesWithoutPower = memoize((network: Network) =>
	memoize((run: ScenarioRun) =>
		run.events.flatMap(event => {
			if (
				event.kind !== 'fence' ||
				event.state !== 'acknowledged' ||
				fenceDeviceOf(network.cluster, event.node)?.sharesPower !== true
			) {
				return [];
			}
			const {node, atMs} = event;
			return runTimeline(network, run)
				.faults.filter(({fromMs, toMs}) => fromMs <= atMs && atMs <= toMs)
				.filter(({effects}) =>
					effects.some(
						effect =>
							effect.kind === 'device' && effect.action === 'kill' && effect.device === node,
					),
				)
				.map(({fault}) => ({node, atMs, isPowerCut: POWER_CUTS.includes(fault)}));
		}),
	),
);

/** Pacemaker starts no guest and moves no address before the fence, and DRBD may wait for it too. */
const AFTER_FENCE: readonly Claim['kind'][] = ['service', 'users', 'address', 'downtime'];

export function unlessBmcHadNoPower(answer: ClaimAnswer, claim: Claim, context: Case): ClaimAnswer {
	const {network, run, mark, span} = context;
	const waitsForFence =
		AFTER_FENCE.includes(claim.kind) ||
		(['stall', 'storage'].includes(claim.kind) && network.workload.drbd.length > 0);
	if (answer.status !== 'pass' || !waitsForFence || ('at' in claim && claim.at === 'none')) {
		return answer;
	}
	const toMs = (span.watchOf(claim).at(-1) ?? mark).atMs;
	// A state that was true all the time did not wait for the fence.
	const hasWaited = !('at' in claim) || answer.measured !== 0 || answer.wasInterrupted === true;
	const fence = fencesWithoutPower(network)(run).find(
		({isPowerCut, atMs}) => isPowerCut && atMs <= toMs && hasWaited,
	);
	return fence === undefined
		? answer
		: {
				status: 'unknown',
				found: `${fence.node} was fenced through its BMC, which loses power with it and would not have answered`,
			};
}

/** Names the assumption that a node without power had only crashed, if the run's failover rests on it. */
export function crashAssumption(network: Network, run: ScenarioRun): string | null {
	const crash = fencesWithoutPower(network)(run).find(({isPowerCut}) => !isPowerCut);
	return crash === undefined
		? null
		: `The run assumes a crash, in which the BMC of ${crash.node} keeps its power. A node that loses all power cannot be fenced, and its guests stay down.`;
}
