/** Fencing that failed: until it succeeds, Pacemaker starts none of the lost node's resources elsewhere. */
import {groupBy} from '../../../core/group-by.ts';
import type {Observation} from '../reading/observation.types.ts';
import type {OutageFacts} from './outage-facts.types.ts';
import {hasKind, isKind, onlyKind} from '../reading/lines.ts';

const BEFORE_MS = 60_000;
const AFTER_MS = 600_000;

export const linesAroundOutage = ({between, outage}: OutageFacts): readonly Observation[] =>
	between(outage.fromMs - BEFORE_MS, outage.toMs + AFTER_MS);

/** The first error of a fence agent, if fencing failed. */
export function fenceAgentError(facts: OutageFacts): Observation | undefined {
	const lines = linesAroundOutage(facts);
	return hasKind(lines, 'fence-failed')
		? lines.find(({kind, what = ''}) => kind === 'unknown-error' && what.startsWith('fence_'))
		: undefined;
}

const showsLoss = isKind(
	'membership',
	'quorum-lost',
	'peer-lost',
	'fenced',
	'was-fenced',
	'fence-failed',
);

/** Whether the lines show the decision to fence a node, and nothing of its leaving the cluster. */
export function isOnlyToBeFenced(facts: OutageFacts, node: string): boolean {
	const lines = linesAroundOutage(facts);
	return (
		lines.some(({kind, names = []}) => kind === 'fencing' && names.includes(node)) &&
		!lines.some(showsLoss) &&
		facts.ends.every(end => end.node !== node)
	);
}

export function failedFencingLines(facts: OutageFacts): readonly string[] {
	const lines = linesAroundOutage(facts);
	const failures = groupBy(onlyKind(lines, 'fence-failed'), ({names = []}) => names[0] ?? 'a node');
	const error = fenceAgentError(facts)?.what?.replace(/\.$/, '');
	return [...failures].map(([target, targetFailures]) => {
		const lastMs = targetFailures.at(-1)?.lastMs ?? 0;
		const isSettled = lines.some(
			({kind, names = [], lastMs: atMs}) =>
				kind === 'fenced' && names.includes(target) && atMs >= lastMs,
		);
		const hasGivenUp = targetFailures.some(({detail}) => detail === 'gave-up');
		const outcome = isSettled
			? 'failed at first, which delayed the recovery of its resources'
			: `failed${hasGivenUp ? ' until Pacemaker stopped trying' : ''}, so its resources were not recovered`;
		return `Fencing of ${target} ${outcome}${error === undefined ? '' : ` (${error})`}.`;
	});
}
