/** Where the live lab and the simulator agree on the same plans, and where they do not. */
import {isRecoveryCutShort} from '../../../src/engines/readings/recovery.ts';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import type {Network} from '../../../src/model/network/network.types.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';
import {answersOf, isSilent, NOT_SETTLED} from './points.ts';

/** The same plans, run by run, from both engines. */
export type PairedRuns = {
	readonly network: Network;
	readonly measured: readonly ScenarioRun[];
	readonly simulated: readonly ScenarioRun[];
};

export type Disagreement = {
	/** The run's or the check's id. */
	readonly where: string;
	readonly point: string;
	readonly measured: string;
	readonly simulated: string;
	/** Of a verdict: the live lab's reason. */
	readonly why?: string;
};

export type Comparison = {
	/** Scenario runs that took place on at least one engine. */
	readonly runCount: number;
	readonly answerCount: number;
	/** Answers `not settled` from both engines. */
	readonly restlessCount: number;
	/** Checks that passed or failed on at least one engine. */
	readonly verdictCount: number;
	/** Checks of them that the live lab left open, as the machine was too busy or as it lacks what they ask for, and says so. */
	readonly unmeasured: readonly string[];
	readonly disagreements: readonly Disagreement[];
};

export function compare({network, measured, simulated}: PairedRuns): Comparison {
	const pairs = measured.map((run, index) => {
		const other = simulated[index];
		if (other?.id !== run.id) {
			throw new Error(`The engines ran different plans: ${run.id} and ${String(other?.id)}`);
		}
		return [run, other] as const;
	});
	const answers = pairs.flatMap(pair => answersOfBoth(network, pair));
	const verdicts = verdictsOfBoth({network, measured, simulated});
	const unmeasured = verdicts.filter(({leftOpen}) => leftOpen);
	return {
		runCount: pairs.filter(pair => pair.some(({events}) => events.length > 0)).length,
		answerCount: answers.length,
		restlessCount: answers.filter(answer =>
			[answer.measured, answer.simulated].every(words => words === NOT_SETTLED),
		).length,
		verdictCount: verdicts.length,
		unmeasured: unmeasured.map(({where}) => where),
		disagreements: [...answers, ...verdicts.filter(({leftOpen}) => !leftOpen)].filter(
			one => one.measured !== one.simulated,
		),
	};
}

/** A wait that only one engine came to shows as an answer that the other one does not give. */
function answersOfBoth(
	network: Network,
	[live, model]: readonly [ScenarioRun, ScenarioRun],
): readonly Disagreement[] {
	const measured = new Map(answersOf(network, live).map(({point, words}) => [point, words]));
	const simulated = new Map(answersOf(network, model).map(({point, words}) => [point, words]));
	return [...new Set([...measured.keys(), ...simulated.keys()])]
		.filter(point => point !== 'healed' || !isRecoveryCutShort(network, live))
		.map(point => ({
			where: live.id,
			point,
			measured: measured.get(point) ?? 'no answer',
			simulated: simulated.get(point) ?? 'no answer',
		}))
		.filter(answer => !(isSilent(answer.measured) && isSilent(answer.simulated)));
}

/** `leftOpen`: the live lab does not answer, and says itself that processor time or a part of the stack is lacking. */
type Verdict = Disagreement & {readonly leftOpen: boolean};

/** Every check that decides on at least one engine; what both leave open says nothing about either. */
function verdictsOfBoth({network, measured, simulated}: PairedRuns): readonly Verdict[] {
	const model = judge({network, runs: simulated}).checks;
	return judge({network, runs: measured.map(withoutLoad)})
		.checks.map((check, index) => ({
			where: check.id,
			point: 'verdict',
			measured: check.status,
			why: check.reason,
			leftOpen:
				check.status === 'unknown' &&
				(check.awaits === 'trusted-run' || check.awaits === 'simulator'),
			simulated: model[index]?.status ?? 'no answer',
		}))
		.filter(({measured: a, simulated: b}) => [a, b].some(word => DECIDED.includes(word)));
}

/** Other tests keep the machine busy throughout, so that is no excuse: only frames, probes and daemons that were late are. */
const withoutLoad = (run: ScenarioRun): ScenarioRun => ({
	...run,
	events: run.events.filter(event => event.kind !== 'note' || event.topic !== 'machine-load'),
});

const DECIDED = ['pass', 'fail'];

/** One block a disagreement, both answers under each other. */
export function tableOf(disagreements: readonly Disagreement[]): string {
	return disagreements
		.map(({where, point, measured, simulated, why}) =>
			[
				`${where}, ${point}`,
				`  live lab   ${measured}${why === undefined ? '' : `: ${why}`}`,
				`  simulator  ${simulated}`,
			].join('\n'),
		)
		.join('\n');
}
