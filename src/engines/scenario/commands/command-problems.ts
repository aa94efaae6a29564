/** Finds the keys of commands that do not fit together. */
import type {Problem} from '../../../core/errors.ts';
import {suggest} from '../../../core/nearest.ts';
import type {PlaceOf} from '../../../core/places.ts';
import type {Expected} from '../expect.schema.ts';
import type {Step} from '../scenario.types.ts';
import {conflictOfKeys, problemAt} from '../cross-step-checks.ts';

type Run = Extract<Step, {kind: 'run'}>;

export function problemsOfCommands(steps: readonly Step[], placeOf: PlaceOf): readonly Problem[] {
	return steps.flatMap((step, index) => {
		const jobs = steps
			.slice(0, index)
			.flatMap(earlier => (earlier.kind === 'run' ? (earlier.id ?? []) : []));
		const problem =
			step.kind === 'run'
				? problemOfRun(step, jobs)
				: step.kind === 'expect'
					? problemOfExpected(step.expected, jobs)
					: null;
		return problem === null ? [] : problemAt(placeOf, step.path, problem);
	});
}

const expectsAnswer = ({exitCode, output, outputMatches}: Expected): boolean =>
	(exitCode ?? output ?? outputMatches) !== undefined;

function problemOfRun(
	{command, limitMs, isBackground, id}: Run,
	jobs: readonly string[],
): Problem | null {
	if (isBackground && (expectsAnswer(command) || limitMs !== null)) {
		return conflictOfKeys(
			'Nothing waits for a command in the background, so this step cannot expect anything of it.',
			'Give it an `id`, and add a step such as `expect: {job: ID, exitCode: 0, within: 30s}`.',
		);
	}
	if (id !== null && !isBackground) {
		return conflictOfKeys(
			'Only a command in the background has an `id`.',
			'Add `background: true`, or remove `id`.',
		);
	}
	return id !== null && jobs.includes(id)
		? {
				code: 'duplicate-name',
				message: `An earlier command has the id "${id}" already.`,
				remedy: 'Give every command an id of its own.',
			}
		: null;
}

function problemOfExpected(expected: Expected, jobs: readonly string[]): Problem | null {
	const {run, in: container, job} = expected;
	const namesCommand = (run ?? container) !== undefined;
	if (job === undefined) {
		const isComplete = run !== undefined && container !== undefined;
		return isComplete || !(namesCommand || expectsAnswer(expected))
			? null
			: {
					code: 'missing-key',
					message: 'An expectation about a command needs `run` and `in`, or `job`.',
					remedy: 'Write `{run: COMMAND, in: SERVICE}`.',
				};
	}
	if (namesCommand) {
		return conflictOfKeys(
			'`job` names a command that runs already.',
			'Remove `run` and `in`, or `job`.',
		);
	}
	return jobs.includes(job)
		? null
		: {
				code: 'unknown-name',
				message: `No earlier command in the background has the id "${job}".`,
				remedy: suggest(job, jobs, 'Ids before this step'),
			};
}
