/** Writes the faults of a what-if as a chaos test. The what-if runs that very test, so a saved one repeats it. */
import {Document, isMap, visit} from 'yaml';
import {invalid, RingproofError, usage} from '../../core/errors.ts';
import {nearest} from '../../core/nearest.ts';
import {formatDurationMs, parseDurationMs} from '../../core/units.ts';
import {NAMED_TARGET_KINDS, targetsOfKind} from '../../engines/faults/_named-targets.ts';
import {
	isVaryingSelector,
	resolveSelector,
	SELECTOR_PATTERN,
} from '../../engines/faults/_selectors.ts';
import type {Target} from '../../engines/faults/_target.types.ts';
import {FAULTS} from '../../engines/faults/index.ts';
import {parseScenario} from '../../engines/scenario/load-scenario.ts';
import {planNamed} from '../../engines/scenario/plan-tests.ts';
import type {Scenario} from '../../engines/scenario/scenario.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {WhatIfFault} from './what-if.types.ts';
import {createPrng} from '../../core/prng.ts';

const SETTLE = {wait: 'settled'};

function writeTest(faults: readonly WhatIfFault[], waits: readonly object[]): string {
	const steps = faults.flatMap(({whenSettled, ...step}, index) =>
		whenSettled === true && index > 0 && !('after' in step || 'at' in step)
			? [SETTLE, step]
			: [step],
	);
	// Without a name, a saved test takes that of its file.
	const test = new Document(
		{schemaVersion: 2, steps: [...steps, ...waits, SETTLE, {expect: {splitBrain: 'none'}}]},
		{aliasDuplicateObjects: false},
	);
	visit(test, (_, node) => {
		if (isMap(node) && node !== test.contents) {
			node.flow = true;
		}
	});
	const text = test.toString({lineWidth: 0, flowCollectionPadding: false});
	return `${text}  # Add what else you expect, such as {expect: {services: running}}.\n`;
}

/** A what-if is a question, so its test passes with the harm that it found. */
export const allowingHarm = (text: string): string =>
	`${text}# The design forbids what these faults cost. Remove the next line, and harm that it forbids fails the test.\n` +
	'failOnHarm: false\nexpect: {splitBrain: none}\n';

/**
 * Any part that the fault can hit may be named without its kind. A target that is left to chance is drawn here, so that every seed and the saved
 * test break the same part.
 */
export function withSelectors(network: Network, step: WhatIfFault, seed: number): WhatIfFault {
	const {fault, target} = step;
	const targets = listNamedTargets(network, fault);
	const selectorOf = (word: unknown): unknown => {
		if (typeof word !== 'string' || word.includes(':')) {
			return word;
		}
		if (SELECTOR_PATTERN.test(word)) {
			const context = {network, prng: createPrng(seed, 'what-if')};
			return isVaryingSelector(word) ? (resolveSelector(word, context)[0]?.selector ?? word) : word;
		}
		const names = targets.map(({name}) => name);
		const first = word.replace(/\.\..*/, '');
		const meant = names.includes(first) ? first : nearest(first, names);
		const found = targets.find(({name}) => name === meant) ?? targets[0];
		// A mistyped name stays as it is, so that the error says which part may be meant.
		return found === undefined ? word : found.selector.replace(/:.*/, () => `:${word}`);
	};
	const selectorsOf = (word: unknown) =>
		(typeof word === 'string' && !word.includes(':') ? word.split(',') : [word]).map(selectorOf);
	const selectors = [target].flat().flatMap(selectorsOf);
	return target === undefined
		? step
		: {...step, target: selectors.length === 1 ? selectors[0] : selectors};
}

/** The parts of a design that a kind of fault can hit, the servers first. */
export function listNamedTargets(network: Network, fault: string): readonly Target[] {
	const {accepts = []} = FAULTS.find(({kind}) => kind === fault) ?? {};
	return NAMED_TARGET_KINDS.flatMap(named =>
		named === 'container' ? [] : targetsOfKind(network, named),
	).filter(({kind}) => accepts.includes(kind));
}

/** A long weekend. Every second is simulated with several seeds, and no timer of a cluster runs nearly as long. */
const DURATION_MS_MAX = 72 * 3_600_000;

function requireShortFaults(faults: readonly WhatIfFault[]): void {
	for (const [key, value] of faults.flatMap(fault => Object.entries(fault))) {
		if (key !== 'target' && (parseDurationMs(String(value)) ?? 0) > DURATION_MS_MAX) {
			throw invalid(
				'scenario-too-long',
				`\`${key}=${String(value)}\` is longer than the ${formatDurationMs(DURATION_MS_MAX)} that a what-if takes.`,
				'Shorten it. A fault without `for` lasts until the cluster has settled.',
			);
		}
	}
}

/** @throws RingproofError (65) with every mistake in the faults, or (64) for a target that stands for several runs */
export function testOfFaults(
	network: Network,
	faults: readonly WhatIfFault[],
	{seed, waits}: {readonly seed: number; readonly waits: readonly object[]},
): {readonly text: string; readonly scenario: Scenario} {
	requireShortFaults(faults);
	const text = writeTest(
		faults.map(fault => withSelectors(network, fault, seed)),
		waits,
	);
	try {
		const scenario = parseScenario(text, 'what-if.yaml');
		const [plan, ...others] = planNamed([scenario], {network, seed});
		if (others.length > 0) {
			throw usage(
				'wrong-target',
				'A target with `each:` stands for several runs.',
				'Name one target, or let `prove` try them all.',
			);
		}
		if (plan?.refusal !== null) {
			throw invalid(
				'fault-not-realisable',
				plan?.refusal ?? 'The design has no such target.',
				'Name another fault or target.',
			);
		}
		return {text, scenario: {...scenario, timesRoundTrips: true}};
	} catch (error) {
		// Nobody has seen the text that the places are in.
		throw error instanceof RingproofError
			? new RingproofError(
					error.exitCode,
					error.problems.map(({place: _, message, ...problem}) => ({
						...problem,
						message: message
							.replace(/^what-if, steps\[\d+]: /, '')
							.replace(/`step \d+\./, '`')
							.replace(/`step \d+`/, 'this fault'),
					})),
				)
			: error;
	}
}
