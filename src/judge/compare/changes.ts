/**
 * Lists what got worse or better between two designs, each with its costs by subject and amount. A pipeline blocks on this list and an acceptance is
 * held against it, `compare` ranks by it, and advice takes its drawbacks from it.
 */
import type {Network} from '../../model/network/network.types.ts';
import type {Cost} from '../checks/check.types.ts';
import type {Compared} from '../scoring/judge.ts';
import type {Blocker} from '../scoring/pipeline.ts';
import type {Result, Verdict} from '../scoring/result.types.ts';
import type {IdentifiedChange, WithNetwork} from './change.types.ts';
import {findWorseChecks} from './checks.ts';
import {findCostlierFailures, findCostlierSilentFailures} from './failures.ts';
import {findWorseFindings} from './findings.ts';
import type {WorseHarm} from './other-harm.ts';
import {findLostProtections} from './protections.ts';
import {findSlowerLinks} from './round-trips.ts';

export type JudgedDesign = {
	readonly result: Compared;
	/** Protections, silent failures and the subjects of checks are compared only if both designs have it. */
	readonly network?: Network | undefined;
	/** What repeating its runs in both designs has shown. */
	readonly bySeeds?: BySeeds | undefined;
};

/** What further seeds have shown of a result's failures. */
export type BySeeds = {
	/** Whether an expectation that was not met is worse than in the baseline, by its id as a blocker. */
	readonly isWorse: ReadonlyMap<string, boolean>;
	/** The result with a passing run in place of each that failed by chance. Its checks and findings are compared. */
	readonly steady: Result;
	/** What is worse with other seeds than the result's. */
	readonly blockers: readonly (Blocker & {readonly costs: readonly Cost[]})[];
	readonly harm: readonly IdentifiedChange<WorseHarm>[];
	/** The runs that did harm, and that the earlier design cannot repeat. */
	readonly notRepeated: readonly string[];
	/** How often each design failed, where that depends on the seed. */
	readonly notes: readonly string[];
};

type Rule<Side, Change> = (before: Side, after: Side) => readonly Change[];

const onResults =
	<Change>(rule: Rule<Compared, Change>): Rule<JudgedDesign, Change> =>
	(before, after) =>
		rule(before.result, after.result);

const onDesigns =
	<Change>(rule: Rule<WithNetwork, Change>): Rule<JudgedDesign, Change> =>
	({network: old, result: baseline}, {network, result}) =>
		old && network ? rule({network: old, result: baseline}, {network, result}) : [];

/** The verdicts, from the readiest to the least ready. */
const READINESS: readonly Verdict[] = ['ready', 'ready-with-risks', 'inconclusive', 'not-ready'];

function findWorseVerdict({verdict: before}: Compared, after: Compared) {
	const status: Blocker['status'] = after.verdict === 'inconclusive' ? 'unknown' : 'fail';
	const isWorse = READINESS.indexOf(after.verdict) > READINESS.indexOf(before);
	return isWorse ? [{id: 'verdict', status, before, after}] : [];
}

const RULES = {
	check: findWorseChecks,
	failure: onResults(findCostlierFailures),
	silent: onDesigns(findCostlierSilentFailures),
	link: onResults(findSlowerLinks),
	finding: onResults(findWorseFindings),
	verdict: onResults(findWorseVerdict),
	harm: (_: JudgedDesign, {bySeeds}: JudgedDesign) => bySeeds?.harm ?? [],
	protection: onDesigns(findLostProtections),
};

type ChangeKind = keyof typeof RULES;

/** One difference between two designs. A change for the better is found by comparing them in reverse, so its facts describe that reverse edit. */
export type DesignChange<Kind extends ChangeKind = ChangeKind> = {
	[Key in Kind]: IdentifiedChange<ReturnType<(typeof RULES)[Key]>[number]> & {
		readonly kind: Key;
		readonly direction: 'worse' | 'better';
	};
}[Kind];

type Filter<Kind> = {
	readonly kinds?: readonly Kind[];
	readonly direction?: DesignChange['direction'];
};

/**
 * Lists the changes from `before` to `after`. Runs that failed by chance do not count. The search for repairs asks about thousands of designs, so only
 * what passes the filter is worked out.
 */
export function listChanges<Kind extends ChangeKind>(
	before: JudgedDesign,
	after: JudgedDesign,
	{kinds = Object.keys(RULES) as Kind[], direction: only}: Filter<Kind> = {},
): readonly DesignChange<Kind>[] {
	return (only ? [only] : (['worse', 'better'] as const)).flatMap(direction => {
		const [from, to] = direction === 'worse' ? [before, after] : [after, before];
		const steady = {...to, result: to.bySeeds?.steady ?? to.result};
		return kinds.flatMap(kind =>
			RULES[kind](from, steady).map(facts => ({...facts, kind, direction})),
		);
	});
}

/** The changes of one kind for the worse, between two judgements. */
export const listWorseChanges = <Kind extends ChangeKind>(
	kind: Kind,
	before: Compared,
	after: Compared,
) => listChanges({result: before}, {result: after}, {kinds: [kind], direction: 'worse'});
