/** The four outcomes of a check, their evidence, and the texts that many checks share. */
import {formatCommand} from '../../core/design-commands.ts';
import type {Evidence} from '../../engines/interface/engine.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {CheckInput, CheckOutcome} from './check.types.ts';
import {remedyText} from '../../outcome/words/remedies.ts';
import type {Cluster} from '../../model/network/cluster.types.ts';

type Values = CheckOutcome['values'];

/** Like the other outcomes, it rests on the design alone unless it names better evidence. */
export function passed(
	reason: string,
	values: Values = {},
	evidence: Evidence = 'static',
): CheckOutcome {
	return {status: 'pass', evidence, reason, remedy: null, values};
}

/** Replaces the check's title in one outcome, for example where the usual title of a pass would claim more than was tested. */
export const withOutcomeTitle = (title: string, outcome: CheckOutcome): CheckOutcome => ({
	...outcome,
	title,
});

export function failed(
	{
		remedy = null,
		acceptance = null,
		...rest
	}: Pick<CheckOutcome, 'reason' | 'gist' | 'title' | 'gate' | 'flaw' | 'failures' | 'toAccept'> & {
		readonly remedy?: string | null;
		readonly acceptance?: string | null;
	},
	values: Values = {},
	evidence: Evidence = 'static',
): CheckOutcome {
	return {
		status: 'fail',
		evidence,
		...rest,
		remedy: remedyText({repairs: remedy === null ? [] : [remedy], acceptance}),
		...(acceptance !== null && {acceptance, advice: remedy}),
		values,
	};
}

export const askForRun = (network: Pick<Network, 'file'> = {}): string =>
	`Run \`${formatCommand('prove', network)}\` to test this.`;

/** The outcome when no evidence decides the check. It never counts as a pass. Without a remedy, it asks for a run of `prove`. */
export function unknown(
	reason: string,
	remedy?: string,
	evidence: Evidence = 'static',
): CheckOutcome {
	const open = {status: 'unknown', evidence, reason} as const;
	return remedy === undefined
		? {...open, remedy: askForRun(), awaits: 'run', values: {}}
		: {...open, remedy, values: {}};
}

/** Builds the `reason` and `question` of a check that waits for an open question of the design. `text` is the question, and `rest` follows it. */
export const askQuestion = (text: string, rest: string) => ({
	reason: rest === '' ? text : `${text} ${rest}`,
	question: {text, rest},
});

/** Replaces an outcome's remedy, and removes `awaits` and `request`, which described the old one. */
export function withRemedy<Outcome extends Pick<CheckOutcome, 'remedy' | 'awaits'>>(
	outcome: Outcome,
	remedy: string,
): Outcome {
	const changed = {...outcome, remedy};
	Reflect.deleteProperty(changed, 'awaits');
	Reflect.deleteProperty(changed, 'request');
	return changed;
}

/** The outcome when the check does not apply to this kind of design. */
export function notApplicable(reason: string): CheckOutcome {
	return {status: 'not-applicable', evidence: 'static', reason, remedy: null, values: {}};
}

/** The outcome when the check applies to the design, but a flaw that is reported elsewhere keeps it from testing anything. */
export function untested<Outcome extends Pick<CheckOutcome, 'status' | 'reason' | 'values'>>(
	outcome: Outcome,
	because: string,
): Outcome {
	return {
		...outcome,
		awaits: 'repair',
		status: 'not-applicable',
		reason: `Not judged, because ${because}.`,
	};
}

const NO_CLUSTER = notApplicable('The design has no corosync cluster.');

/** Makes a check apply only to designs with a corosync cluster. */
export const forCluster =
	(judge: (input: CheckInput, cluster: Cluster) => CheckOutcome) =>
	(input: CheckInput): CheckOutcome =>
		input.network.cluster === null ? NO_CLUSTER : judge(input, input.network.cluster);

export const CANNOT_START = unknown(
	'corosync refuses to start with this quorum configuration.',
	'Fix `stack.corosync.quorum`.',
);

export const FORM_FIRST = 'First fix what keeps the cluster from forming.';

/** The outcome of a check that has no answer until the cluster forms. */
export const unformed = (reason: string, evidence?: Evidence): CheckOutcome => ({
	...unknown(reason, FORM_FIRST, evidence),
	awaits: 'repair',
});

export const NO_PATH = unformed('No two nodes have a path to each other.');

/** The weakest evidence of the runs that a claim rests on; `static` without any. */
export function evidenceOf(runs: readonly ScenarioRun[]): Evidence {
	const kinds = runs.map(({evidence}) => evidence);
	if (kinds.length === 0 || kinds.includes('static')) {
		return 'static';
	}
	return kinds.includes('simulated') ? 'simulated' : 'measured';
}

export const evidenceOfReadings = (readings: readonly {readonly run: ScenarioRun}[]): Evidence =>
	evidenceOf(readings.map(({run}) => run));

export const RUN_STEADY_STATE = 'Run the scenario steady-state.';

export const NOT_TIMED = unknown('No scenario timed round trips between nodes.', RUN_STEADY_STATE);

/** Whether the flaw is a link that stays full for so long that watchdogs reset nodes. */
export const staysFull = ({flaw}: Pick<CheckOutcome, 'flaw'>): boolean =>
	flaw === 'link-stays-full' || flaw === 'link-stays-full-beyond-limit';
