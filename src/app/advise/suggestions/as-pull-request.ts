/** Compares a suggestion with the unchanged design as `prove --baseline` would, if a pull request made its changes. */
import {FOLDERS_DESIGN} from '../../../core/design-commands.ts';
import {describeChange} from '../../../report/comparison/change-text.ts';
import {compareWithBaseline} from '../../compare/baseline.ts';
import {buildResult} from '../../prove/conclude.ts';
import type {TriedSet} from '../advice.types.ts';
import type {JudgementWithRuns} from '../proofs/in-pool.ts';
import type {Candidate} from './prove-repairs.ts';
import {describeTriedSet} from './tried-set.ts';
import {type DesignChange, listChanges} from '../../../judge/compare/changes.ts';
import {joinSentences} from '../../../judge/checks/_sentences.ts';

/**
 * Describes a set of changes, and adds the drawbacks that the impact table does not show and the keys for `acceptRegressions`. These are left out if the
 * unchanged design was not simulated (`base.text` is `null`).
 */
export async function judgeAsPullRequest(
	candidate: Candidate,
	base: Candidate,
	seed: number,
): Promise<TriedSet> {
	const set = describeTriedSet(candidate, base);
	if (base.text === null) {
		return set;
	}
	const [earlier, proof] = [toComparableProof(base, seed), toComparableProof(candidate, seed)];
	const {result, bySeeds} = await compareWithBaseline(
		proof,
		{baseline: earlier.result, earlier},
		{},
	);
	const changes = listChanges(
		earlier,
		{...proof, bySeeds},
		{kinds: ['harm', 'protection'], direction: 'worse'},
	);
	// Several tests can show the same lost failover.
	const {lostFailover = changes.filter(losesFailover).map(describeDrawback).at(-1)} = set;
	const others = changes.filter(change => !losesFailover(change)).map(describeDrawback);
	// A run that does more harm says the same, and more exactly.
	const [silent] = changes.some(({kind}) => kind === 'harm')
		? []
		: listChanges(earlier, proof, {kinds: ['silent'], direction: 'worse'});
	const ofSilent =
		silent && `A failure with its links up then has a worse impact: ${describeChange(silent)}.`;
	const harm = joinSentences(set.harm, ...others, ofSilent);
	return {
		...set,
		...(lostFailover !== undefined && {lostFailover}),
		...(harm !== '' && {harm}),
		regressions: result.pipeline.acceptable ?? [],
	};
}

/** Whether a test does more harm because nodes are no longer reset, so that their guests stay down. Harm without that list of nodes counts too. */
const losesFailover = (change: DesignChange): boolean =>
	change.kind === 'harm' && change.noLongerReset?.length !== 0;

const describeDrawback = (change: DesignChange): string =>
	change.kind === 'harm'
		? `The test “${change.title}” then does more harm: ${change.now}.`
		: describeChange(change);

function toComparableProof({design: {network}, judgement, text}: Candidate, seed: number) {
	const {runs = [], ...judged}: JudgementWithRuns = judgement;
	const engine = {kind: 'simulator', evidence: 'simulated', versions: {}, notes: []} as const;
	const design = {file: FOLDERS_DESIGN, text: text ?? '', network};
	const found = {design, runs, engine, seed, startedAtMs: 0, durationMs: 0, command: ''};
	return {network, runs, result: buildResult(found, {...judged, nextSteps: []})};
}
