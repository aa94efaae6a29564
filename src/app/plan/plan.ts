/** Plans work on a running cluster: whether it is safe, and which steps it takes. It changes nothing on the cluster. */
import {EXIT, isFailure, usage} from '../../core/errors.ts';
import type {InputFile} from '../../operations/import/import.ts';
import {
	findPart,
	formatPartNames,
	uniqueParts,
	includesPart,
	isLostWith,
} from '../../operations/plan/parts.ts';
import type {Plan} from '../../operations/plan/plan.types.ts';
import {EXPERIMENTAL} from '../../operations/plan/render/words.ts';
import {formatPlanScenario} from '../../operations/plan/render/scenario.ts';
import {planRolling, type RollingKind} from '../../operations/plan/rolling.ts';
import {planShutdown} from '../../operations/plan/shutdown.ts';
import {dependsOnTimers, withoutProof, withProof} from '../../operations/plan/simulated.ts';
import {withoutStaleCondition} from '../../operations/plan/state/condition.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {withStateRead} from '../../operations/plan/state/on-change.ts';
import {type PlanStart, startAsRead} from '../../operations/plan/state/start.ts';
import {planStop} from '../../operations/plan/stop/plan-stop.ts';
import {type Design, type DesignSource, openDesign} from '../design/design.ts';
import {isImported} from '../design/is-imported.ts';
import {withRecordedDamage} from '../../operations/plan/state/recorded-damage.ts';
import {withAgeOfState} from '../../operations/plan/state/report-age.ts';
import {
	withOmissions,
	withOtherCephParts,
	withPossibleGuestServers,
	withWarnings,
} from '../../operations/plan/state/unknowns.ts';
import {linked} from '../../operations/procedures/shell.ts';
import {withEveryTurn, withoutRepeats} from '../../operations/plan/sample-turns.ts';
import type {Failure} from '../../outcome/catalogue/failure.types.ts';

export type PlanOptions = {
	/** The design's file name, for messages and commands. */
	readonly file?: string;
	/** Give one of these four options. `stop` names the parts of the design that are stopped together. */
	readonly stop?: string | readonly string[];
	readonly rolling?: RollingKind;
	readonly shutdown?: boolean;
	/** The design that the cluster is to become. */
	readonly to?: DesignSource;
	/** Parts that are down already. */
	readonly down?: string | readonly string[];
	/** Reports of the cluster's present state, such as the output of `pvereport`. Without them, it is assumed to be healthy. */
	readonly reports?: readonly InputFile[];
	/** Whether the simulator runs the steps. Default: yes, except for a stop whose failover waits for no timer. */
	readonly simulate?: boolean;
	/** The plan's date, by which the age of the reports is judged. Default: the present. */
	readonly now?: Date;
	readonly signal?: AbortSignal;
};

/** @throws RingproofError with every mistake of the text (65), or for a part that the design lacks (64) */
export async function plan(source: DesignSource, options: PlanOptions = {}): Promise<Plan> {
	// oxlint-disable-next-line ringproof/deterministic -- This is only the default of the argument `now`.
	const {rolling, shutdown = false, reports, now = new Date()} = options;
	const design = openDesign(source, options.file);
	const {network, file} = design;
	const partsOf = (names: PlanOptions['stop'] = []): readonly Failure[] =>
		uniqueParts([names].flat().map(name => findPart(network, name)));
	const [parts, down] = [partsOf(options.stop), partsOf(options.down)];
	requireOneQuestion([parts.length > 0, rolling !== undefined, shutdown, options.to !== undefined]);
	requireNotDown(parts, down);
	const live =
		reports === undefined
			? null
			: (await import('../../operations/plan/state/read-live.ts')).readLive(network, reports);
	const start = startAsRead({design: network, file, down, live});
	const next = options.to === undefined ? null : openDesign(options.to, 'new.yaml');
	const forecast =
		next === null
			? forecastPlan(start, {parts, rolling})
			: withStateRead(
					(await import('./draft-change.ts')).draftChange(design, next, start),
					start,
					next.network,
				);
	const draft = {
		...forecast,
		experimental: EXPERIMENTAL,
		plannedAt: now.toISOString(),
		steps: linked(forecast.steps),
	};
	if (next !== null && draft.steps.length === 0) {
		return draft;
	}
	const isTimed = dependsOnTimers(network, parts);
	const planned = await simulatedOrAssumed(draft, next ?? design, {...options, isTimed});
	const stoppedNodes = memberIds(network).filter(
		node =>
			rolling === 'nodes' ||
			shutdown ||
			(next !== null && !memberIds(next.network).includes(node)) ||
			isLostWith(parts, node),
	);
	const guessed = isImported(design)
		? withPossibleGuestServers(planned, start, stoppedNodes)
		: planned;
	// A shutdown stops all of Ceph's clients first.
	const known = withOmissions(
		shutdown ? guessed : withWarnings(withOtherCephParts(guessed, start), start, parts),
		start,
	);
	const state = {live, isChange: next !== null, now};
	return withoutStaleCondition(withAssumedState(withRecordedDamage(known, start), state));
}

function withAssumedState(
	planned: Plan,
	{
		live,
		isChange,
		now,
	}: {readonly live: PlanStart['live']; readonly isChange: boolean; readonly now: Date},
): Plan {
	const aged = live === null ? planned : withAgeOfState(planned, live, now.getTime());
	return aged.answer === 'yes' && (live === null || isChange)
		? {...aged, reason: `${aged.reason}. This assumes that everything else is healthy`}
		: aged;
}

function forecastPlan(
	start: PlanStart,
	{parts, rolling}: {readonly parts: readonly Failure[]; readonly rolling: RollingKind | undefined},
): Plan {
	if (rolling !== undefined) {
		return planRolling(start, rolling);
	}
	return parts.length > 0 ? planStop(start, parts) : planShutdown(start);
}

function requireOneQuestion(asked: readonly boolean[]): void {
	const count = asked.filter(Boolean).length;
	if (count !== 1) {
		throw usage(
			'usage',
			count === 0 ? 'There is nothing to plan.' : 'A plan answers one question.',
			'Give one of `--stop PART`, `--rolling nodes`, `--rolling switches` and `--shutdown`, or a second design.',
		);
	}
}

function requireNotDown(parts: readonly Failure[], down: readonly Failure[]): void {
	const both = parts.filter(part => includesPart(down, part));
	if (both.length > 0) {
		throw usage(
			'usage',
			`\`--stop\` and \`--down\` both name ${formatPartNames(both)}.`,
			'`--down` is for other parts, which are lost already.',
		);
	}
}

/** @param design the design that the simulator runs, which for a change is the new one */
async function simulatedOrAssumed(
	forecast: Plan,
	design: Design,
	{isTimed, simulate, signal}: PlanOptions & {readonly isTimed: boolean},
): Promise<Plan> {
	return (simulate ?? (isTimed && forecast.answer !== 'no'))
		? simulated(design, simulate === true ? withEveryTurn(forecast) : forecast, signal)
		: withTimersAssumed(forecast, isTimed);
}

function withTimersAssumed(forecast: Plan, isTimed: boolean): Plan {
	const assumption = `${isTimed ? 'Every failover is quick enough' : 'Pauses are short'}: a forecast knows no lengths. \`--simulate\` measures them.`;
	return forecast.answer === 'no'
		? forecast
		: {...forecast, assumptions: [...forecast.assumptions, assumption]};
}

/** Runs the plan in the simulator. The simulator is imported only here, so that a forecast answers as quickly as `check`. */
async function simulated(design: Design, forecast: Plan, signal?: AbortSignal): Promise<Plan> {
	const {prove} = await import('../prove/prove.ts');
	try {
		const {result, runs, network} = await prove(design, {
			scenario: formatPlanScenario(withoutRepeats(forecast)),
			seed: 1,
			...(signal !== undefined && {signal}),
		});
		const [[test], [run]] = [result.tests ?? [], runs];
		return test === undefined || run === undefined
			? withoutProof(forecast, 'No scenario was run.')
			: withProof(forecast, {network, test, run});
	} catch (error) {
		if (isFailure(error, EXIT.unavailable)) {
			return withoutProof(forecast, error.problems.map(({message}) => message).join(' '));
		}
		throw error;
	}
}
