/** What steps are written with: commands for people, and selectors for the scenario. */
import {isSubset, uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../core/ids.ts';
import {nameRanges} from '../../core/name-ranges.ts';
import {nameInId} from '../../model/network/failure-ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import type {Commands, Instruction, PlanStep} from './step.types.ts';

export function runOn(
	on: readonly string[],
	script: string | readonly string[],
	purpose?: string,
): readonly Commands[] {
	const lines = [script].flat();
	return on.length === 0 || lines.length === 0
		? []
		: [{on, lines, ...(purpose !== undefined && {purpose})}];
}

export const instruction = (text: string, commands: readonly Commands[] = []): Instruction => ({
	text,
	commands,
});

/** Runs commands that act on the whole cluster, and so are needed on one node only. */
export const runOnFirst = (
	nodes: readonly string[],
	script: string | readonly string[],
	purpose?: string,
): readonly Commands[] => runOn(nodes.slice(0, 1), script, purpose);

/** Commands for the same servers share a block. */
export function mergeCommandBlocks(blocks: readonly Commands[]): readonly Commands[] {
	const byServers = new Map<string, Commands>();
	for (const {on, lines} of blocks) {
		const known = byServers.get(on.join())?.lines ?? [];
		byServers.set(on.join(), {on, lines: uniq([...known, ...lines])});
	}
	return [...byServers.values()];
}

/** Builds a step that checks something and changes nothing. */
type StepParts = Pick<PlanStep, 'title' | 'check'> & Partial<PlanStep>;

/** Builds a step. Unless its parts say otherwise, it has no commands and nothing to undo, takes no time, costs nothing and is not simulated. */
export const planStep = (parts: StepParts): PlanStep => ({
	commands: [],
	wayBack: null,
	durationMs: 0,
	cost: null,
	scenario: [],
	...parts,
});

/** Builds a step that is manual work, so that its duration is unknown. */
export const manualStep = (parts: StepParts): PlanStep => planStep({durationMs: null, ...parts});

/** A step, and the later one that undoes it. The commands of the second are the way back from the first. */
export type Bracket = {readonly open: PlanStep; readonly close: PlanStep};

export function bracket(open: StepParts, closing: StepParts): Bracket {
	const close = planStep(closing);
	return {
		open: planStep({wayBack: instruction(`${close.title}.`, close.commands), ...open}),
		close,
	};
}

/** Wraps steps in brackets, each of which has an opening and a closing step. The first to be opened is the last to be closed. */
export function nested(
	parts: readonly (Bracket | PlanStep | null)[],
	inner: readonly PlanStep[] = [],
): readonly PlanStep[] {
	const used = parts.filter(part => part !== null);
	return [
		...used.map(part => ('open' in part ? part.open : part)),
		...inner,
		...used.flatMap(part => ('open' in part ? part.close : [])).reverse(),
	];
}

/** Links the steps of a finished plan: a rollback that is also a later step names that step, and each step says what to do if its check fails. */
export function linked(steps: readonly PlanStep[]): readonly PlanStep[] {
	// The key is the array's identity: `bracket` gives the way back and the closing step the same `commands`. A copy of it loses the link.
	const stepNumbers = new Map(steps.map(({commands}, index) => [commands, index + 1]));
	return steps.map(step => {
		const {wayBack} = step;
		const later = wayBack === null ? undefined : stepNumbers.get(wayBack.commands);
		return {
			ifFails: `Do not go on. Find the cause${wayBack === null ? '' : ', or take the way back'}.`,
			...step,
			wayBack: wayBack && {...wayBack, ...(later !== undefined && {step: later})},
		};
	});
}

/** `vm1..20` for a run of numbered names, as scenarios write it. */
export function asRanges(names: readonly string[], form = '$1$2..$3'): readonly string[] {
	const ranges = nameRanges(names).map(range =>
		range.replace(/^(\S*?\D)([1-9]\d*) to \1([1-9]\d*)$/, form),
	);
	return ranges.some(range => range.includes(' ')) ? names : ranges;
}

export function nodeSelector({cluster}: Network, nodes: readonly DeviceId[]): string | string[] {
	const members = memberIds({cluster});
	if (nodes.length > 1 && nodes.length === members.length && isSubset(members, nodes)) {
		return 'members';
	}
	const selectors = asRanges(nodes).map(name => `node:${name}`);
	return selectors.length === 1 ? selectors.join('') : selectors;
}

/** Returns `word-name`, or `word-` and the part's index if that is too long: a fault's id has at most 41 characters, and a name may have 63. */
export function faultId({failureDomains}: Network, word: string, name: string): string {
	const id = `${word}-${name}`;
	return id.length <= 41
		? id
		: `${word}-${failureDomains.findIndex(domain => nameInId(domain) === name)}`;
}
