/** Runs a scenario's commands, and records what they answered. Time passes through the agenda, so that faults end meanwhile. */
import {bug} from '../../../core/errors.ts';
import {containerText, type Containers} from '../../interface/containers.ts';
import type {CommandClaim, Expectation} from '../../interface/expectation.types.ts';
import {lastFaultEvent} from '../../interface/timeline.ts';
import type {ScenarioLab} from '../lab.ts';
import type {PlannedAction} from '../plan.types.ts';
import {answerOf} from './answer.ts';
import {type Attempts, repeatCommand} from './attempts.ts';
import {judgeJob} from './job-answer.ts';
import {wordsToRun} from './shell-line.ts';
import {ofKind} from '../../../core/of-kind.ts';

/** The time that a command gets if its step names none. */
const LIMIT_MS = 60_000;
const RECHECK_MS = 50;

/** A command that is asked again may take this much longer than it took the first time. It is a guess. */
const SLOWER_MS_MAX = 5000;

function containersIn({engine}: ScenarioLab): Containers {
	return engine.containers ?? bug('The engine runs no containers');
}

/** Resolves when the command runs, so that the next step's fault cannot come before it. */
export async function startJob(
	lab: ScenarioLab,
	{id, containers, words}: Omit<Extract<PlannedAction, {kind: 'job'}>, 'written'>,
): Promise<void> {
	await Promise.all(
		containers.map(async container => {
			const job = containersIn(lab).run(container, wordsToRun(words));
			await job.started;
			lab.jobs.set(`${id} ${containerText(container)}`, {...job, startedAtMs: lab.engine.nowMs()});
		}),
	);
}

/**
 * Waits until each command has answered as expected, or cannot any more, or the time is up. `sinceMs` is when the last change began.
 * A service that has not noticed a fault yet still looks well. So a command that is right at once is asked again at the end of its limit.
 */
export async function awaitCommands(
	lab: ScenarioLab,
	{claims, moment, withinMs}: Expectation,
	{
		sinceMs,
		beforeAskingAgain,
	}: {readonly sinceMs: number; readonly beforeAskingAgain?: () => Promise<void>},
): Promise<void> {
	const beginMs = lab.engine.nowMs();
	const commands = ofKind(claims, 'command');
	const mayPassTooEarly = commands.filter(
		claim => withinMs !== null && mayBeEarly(lab, claim, withinMs),
	);
	const endMs = beginMs + (withinMs ?? LIMIT_MS);
	const met = await awaitAnswers(
		lab,
		commands.map(claim => ({claim, ...watch(lab, claim, {withinMs, sinceMs})})),
		{moment, beginMs, endMs},
	);
	const early = met.filter(
		({claim, isFirst}) => mayPassTooEarly.includes(claim) && isFirst?.() === true,
	);
	if (early.length > 0) {
		await lab.pass(Math.max(0, endMs - lab.engine.nowMs()));
		await beforeAskingAgain?.();
		const tookMs = Math.max(...early.map(({waitedMs}) => waitedMs));
		await awaitAnswers(
			lab,
			early.map(({claim}) => ({claim, ...runOnce(lab, claim)})),
			{moment, beginMs, endMs: lab.engine.nowMs() + tookMs + SLOWER_MS_MAX, isAskedAgain: true},
		);
	}
}

/** Whether a right answer now could come from a service that has yet to notice a fault or its end. */
function mayBeEarly(lab: ScenarioLab, claim: CommandClaim, withinMs: number): boolean {
	const last = lastFaultEvent(lab.engine.history());
	if (last === undefined) {
		return false;
	}
	if (!lab.isBroken()) {
		return lab.engine.nowMs() - last.atMs < withinMs;
	}
	// A command that is meant to fail describes the outage, which is over when its fault is.
	const isMeantToFail = claim.exitCode !== 0 || claim.words.at(-1)?.startsWith('! ') === true;
	return !isMeantToFail || lab.temporary().every(({leftMs}) => leftMs > withinMs + SLOWER_MS_MAX);
}

type Watched = Pick<Attempts, 'look'> & Partial<Attempts>;
type Asked = Watched & {readonly claim: CommandClaim};

type Round = {
	readonly moment: string;
	readonly beginMs: number;
	readonly endMs: number;
	readonly isAskedAgain?: true;
};

/** Records the answer of each command, and returns those that were right. */
async function awaitAnswers(
	lab: ScenarioLab,
	asked: readonly Asked[],
	{beginMs, endMs, ...round}: Round,
): Promise<readonly (Asked & {readonly waitedMs: number})[]> {
	const {engine} = lab;
	const met: (Asked & {readonly waitedMs: number})[] = [];
	let open = asked;
	if (asked[0] !== undefined) {
		const {container: name, node} = asked[0].claim;
		lab.announce(`running the command of ${round.moment} in ${containerText({name, node})}`);
	}
	while (open.length > 0) {
		const waitedMs = engine.nowMs() - beginMs;
		const isTimeUp = engine.nowMs() >= endMs;
		open = open.filter(awaited => {
			const {isFinal, ...answer} = awaited.look();
			if (!isFinal && !isTimeUp) {
				return true;
			}
			const {node, container, job} = awaited.claim;
			// At the end of the limit, a service may be about to recover.
			const isLate = !answer.isMet && (!isFinal || round.isAskedAgain === true);
			awaited.end?.();
			engine.record({kind: 'command', node, container, job, ...round, waitedMs, isLate, ...answer});
			met.push(...(answer.isMet ? [{...awaited, waitedMs}] : []));
			return false;
		});
		if (open.length > 0) {
			await lab.pass(RECHECK_MS);
		}
	}
	return met;
}

function watch(
	lab: ScenarioLab,
	claim: CommandClaim,
	{withinMs, sinceMs}: {readonly withinMs: number | null; readonly sinceMs: number},
): Watched {
	const {history, nowMs} = lab.engine;
	const container = {name: claim.container, node: claim.node};
	if (claim.job !== null) {
		const job =
			lab.jobs.get(`${claim.job} ${containerText(container)}`) ??
			bug(`The job ${claim.job} was not started`);
		return {look: () => judgeJob(claim, job, {sinceMs, history, enactedAfter: lab.enactedAfter})};
	}
	const {run} = containersIn(lab);
	if (claim.way === 'until-met' && withinMs !== null) {
		return repeatCommand(claim, {
			run: options => run(container, wordsToRun(claim.words), options),
			nowMs,
			withinMs,
		});
	}
	return runOnce(lab, claim);
}

function runOnce(lab: ScenarioLab, claim: CommandClaim): Watched {
	const {state} = containersIn(lab).run(
		{name: claim.container, node: claim.node},
		wordsToRun(claim.words),
	);
	return {look: () => answerOf(claim, state())};
}
