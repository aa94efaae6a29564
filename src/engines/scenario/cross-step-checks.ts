/** Finds the mistakes in a scenario that involve more than one step or key. */
import type {Problem} from '../../core/errors.ts';
import {suggest} from '../../core/nearest.ts';
import type {DocumentPath, PlaceOf} from '../../core/places.ts';
import {formatDurationMs} from '../../core/units.ts';
import {isEachSelector} from '../faults/_selectors.ts';
import type {Expected} from './expect.schema.ts';
import {SCENARIO_LIMITS} from './limits.ts';
import type {ProbeSpec, Step} from './scenario.types.ts';
import {hasKind} from '../../core/of-kind.ts';

/** `unreadIds` are the ids of the steps that are missing from the list, because they have a mistake of their own. */
export function problemsOfSteps(
	steps: readonly Step[],
	placeOf: PlaceOf,
	unreadIds: readonly unknown[] = [],
): readonly Problem[] {
	return [
		...unknownHeals(steps, placeOf, unreadIds),
		...idsTwice(steps, placeOf),
		...severalEach(steps, placeOf),
		...sinceItself(steps, placeOf),
		...tooLong(steps, placeOf),
	];
}

export const conflictOfKeys = (message: string, remedy: string): Problem => ({
	code: 'conflicting-keys',
	message,
	remedy,
});

const SINCE_WITHOUT_EXPECT = '`since: first-expect` needs an earlier `expect` step.';

function unknownHeals(
	steps: readonly Step[],
	placeOf: PlaceOf,
	unreadIds: readonly unknown[],
): readonly Problem[] {
	return steps.flatMap((step, index) => {
		if (step.kind !== 'heal') {
			return [];
		}
		const known = steps
			.slice(0, index)
			.flatMap(earlier => (earlier.kind === 'fault' ? (earlier.id ?? []) : []));
		return known.includes(step.id) || unreadIds.includes(step.id)
			? []
			: [
					problemAt(placeOf, [...step.path, 'heal'], {
						code: 'unknown-name',
						message: `No earlier fault has the id "${step.id}".`,
						remedy: suggest(step.id, known, 'Ids before this step'),
					}),
				];
	});
}

/** Reports `since` on the first expectation. It would count from its own moment, so every limit would hold. */
function sinceItself(steps: readonly Step[], placeOf: PlaceOf): readonly Problem[] {
	const first = steps.find(step => step.kind === 'expect');
	return first?.expected.since === undefined
		? []
		: [
				problemAt(
					placeOf,
					first.path,
					conflictOfKeys(
						SINCE_WITHOUT_EXPECT,
						'Add one where the counting begins, or remove `since`.',
					),
				),
			];
}

/** Reports an expectation that has only timing keys, because it would always pass. */
export function expectsNothing(
	expected: Expected,
	path: DocumentPath,
	placeOf: PlaceOf,
): readonly Problem[] {
	return Object.keys(expected).some(key => key !== 'within' && key !== 'since')
		? []
		: [
				problemAt(placeOf, path, {
					code: 'missing-key',
					message: 'This expects nothing.',
					remedy: 'State what has to be true, such as `quorate: majority` or `services: running`.',
				}),
			];
}

type Head = {
	readonly each: string;
	readonly seeds?: number | undefined;
	readonly failOnHarm?: boolean | undefined;
	readonly expectAfterRepair?: Expected | undefined;
};

/** Reports top-level keys that have no effect with these steps. */
export function unusedKeys(
	head: Head,
	steps: readonly Step[],
	placeOf: PlaceOf,
): readonly Problem[] {
	const conflict = (path: DocumentPath, message: string, remedy: string): Problem =>
		problemAt(placeOf, path, conflictOfKeys(message, remedy));
	const problems: Problem[] = [];
	const isTest =
		head.failOnHarm === true ||
		head.expectAfterRepair !== undefined ||
		steps.some(({kind}) => kind === 'expect' || kind === 'run');
	if (head.seeds !== undefined && !isTest) {
		const message = '`seeds` counts how often the expectations hold, and there are none.';
		problems.push(conflict(['seeds'], message, 'Add `expect`, or `failOnHarm: true`.'));
	}
	if (head.expectAfterRepair?.since !== undefined && !hasKind(steps, 'expect')) {
		problems.push(
			conflict(['expectAfterRepair', 'since'], SINCE_WITHOUT_EXPECT, 'Add one, or remove `since`.'),
		);
	}
	if (head.each !== 'in-turn') {
		return problems;
	}
	if (!steps.some(step => selectorsOf(step).some(isEachSelector))) {
		const message = '`each: in-turn` needs a step whose target begins with `each:`.';
		problems.push(conflict(['each'], message, 'Aim a fault at `each:node`, for example.'));
	}
	const timed = steps.find(({atMs}) => atMs !== null);
	if (timed !== undefined) {
		const message = '`at` counts from the first step, which only the first turn begins with.';
		problems.push(conflict([...timed.path, 'at'], message, 'Use `after` instead.'));
	}
	return problems;
}

/** Reports faults that reuse the id of an earlier fault. */
function idsTwice(steps: readonly Step[], placeOf: PlaceOf): readonly Problem[] {
	const faults = steps.filter(step => 'fault' in step);
	return faults
		.filter(({id}, index) => id !== null && faults.findIndex(other => other.id === id) < index)
		.map(({id, path}) =>
			problemAt(placeOf, [...path, 'id'], {
				code: 'duplicate-name',
				message: `An earlier fault has the id "${String(id)}" already.`,
				remedy: 'Give every fault an id of its own.',
			}),
		);
}

/** Reports a second, different `each:` selector. A run has only one target that `each` stands for. */
function severalEach(steps: readonly Step[], placeOf: PlaceOf): readonly Problem[] {
	const found = steps.flatMap(step =>
		selectorsOf(step)
			.filter(isEachSelector)
			.map(selector => ({selector, path: step.path})),
	);
	const [first] = found;
	return found
		.filter(({selector}) => selector !== first?.selector)
		.map(({selector, path}) =>
			problemAt(placeOf, [...path, 'target'], {
				code: 'several-each',
				message: `"${selector}" comes after "${first?.selector ?? ''}": a scenario can repeat over one kind of component only.`,
				remedy: 'Write two scenarios, or use `all:` or `any-one-` for one of them.',
			}),
		);
}

/** Reports the first step that would end after the time limit of a scenario. */
function tooLong(
	steps: readonly Step[],
	placeOf: PlaceOf,
	lastingMs: (step: Step) => number = () => 0,
): readonly Problem[] {
	let atMs = 0;
	for (const step of steps) {
		atMs = Math.max(atMs + step.afterMs, step.atMs ?? 0) + ownDurationMs(step);
		const endMs = atMs + lastingMs(step);
		if (endMs > SCENARIO_LIMITS.durationMs) {
			return [
				problemAt(placeOf, step.path, {
					code: 'scenario-too-long',
					message:
						`The scenario would last ${formatDurationMs(endMs)} up to the end of this step; ` +
						`no engine runs one for more than ${formatDurationMs(SCENARIO_LIMITS.durationMs)}.`,
					remedy:
						endMs > atMs
							? 'Shorten the fault, or give it an `id` and end it with `heal`.'
							: 'Shorten a wait, a hold, or the number and interval of round trips.',
				}),
			];
		}
	}
	return [];
}

/** A file's run waits for the faults that end by themselves, so one counts towards its length unless a step heals it first. */
export function faultsTooLong(steps: readonly Step[], placeOf: PlaceOf): readonly Problem[] {
	const isHealedFirst = (fault: Extract<Step, {kind: 'fault'}>): boolean =>
		steps
			.slice(steps.indexOf(fault))
			.find(step =>
				step.kind === 'heal'
					? step.id === fault.id
					: step.kind === 'wait' && typeof step.until === 'string' && step.limitMs === null,
			)?.kind === 'heal';
	const lastingMs = (step: Step): number =>
		step.kind === 'fault' && !isHealedFirst(step)
			? (step.forMs ?? step.fault.statedMs(step.params) ?? 0)
			: 0;
	return tooLong(steps, placeOf).length > 0 ? [] : tooLong(steps, placeOf, lastingMs);
}

/** Returns the duration that a step states. Other waits are bounded by the cluster's timers. */
function ownDurationMs(step: Step): number {
	if (step.kind === 'wait') {
		return waitMs(step);
	}
	if (step.kind === 'ramp') {
		// `confirm` ends once the membership changes, so only the run shows how long it takes.
		return step.values.length * (step.holdMs + (step.probe === null ? 0 : probeMs(step.probe)));
	}
	if (step.kind === 'run') {
		return step.limitMs ?? 0;
	}
	if (step.kind === 'expect') {
		return step.expected.within ?? 0;
	}
	return step.kind === 'probe' ? probeMs(step.probe) : 0;
}

function waitMs({until, limitMs}: Extract<Step, {kind: 'wait'}>): number {
	return typeof until === 'string' ? (limitMs ?? 0) : until.durationMs;
}

function probeMs({kind, count, intervalMs}: ProbeSpec): number {
	return kind === 'rtt' ? count * intervalMs : 0;
}

export function problemAt(placeOf: PlaceOf, path: DocumentPath, problem: Problem): Problem {
	const place = placeOf(path);
	return place === undefined ? problem : {...problem, place};
}

export const selectorsOf = (step: Step): readonly string[] =>
	'targets' in step ? step.targets : [];
