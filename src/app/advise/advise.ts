/**
 * Finds sets of changes that make a design ready ("turning" sets, as they turn the verdict), or that remove risks from a ready design ("improving"
 * sets). It says what each set repairs, costs and weakens.
 */
import {listedLines} from '../../model/network/default-limit.ts';
import {describeLatencyWayOut} from '../../report/summary/latency-way-out.ts';
import {tryAcceptingLatency} from './steps/accepted-latency.ts';
import {findDelayMargin} from './steps/delay-margin.ts';
import {difference} from 'es-toolkit/array';
import {workAlone} from '../../judge/explore/run/alone.ts';
import {isAccessUnchecked} from '../../judge/scoring/answers/unchecked-access.ts';
import {missesTwoMs} from '../../judge/scoring/findings/read.ts';
import {rttGateMs} from '../../model/network/rtt-gate.ts';
import {type Advice, ADVICE_SCHEMA_VERSION, type ShownAnswer} from './advice.types.ts';
import {judgeAsPullRequest} from './suggestions/as-pull-request.ts';
import {orderByDowntime} from './search/benefit.ts';
import {byEffort, harmlessFirst, includesChanges, unbeatenFirst} from './search/effort.ts';
import {lineDiff} from './suggestions/line-diff.ts';
import {shellLine} from '../shell-line.ts';
import {risksLeftIn, describeTriedSet, listUnrepaired} from './suggestions/tried-set.ts';
import {simulateIn} from './proofs/in-pool.ts';
import {isVariantReady} from './proofs/proofs.ts';
import {
	type Candidate,
	type ProvenRepairs,
	proveRepairs,
	makesReady,
} from './suggestions/prove-repairs.ts';
import {type Design, type DesignSource, openDesign} from '../design/design.ts';
import {listSpoiledAnswers} from './effects/repair-outcome.ts';
import {hasToSplit} from './plan/needed-steps.ts';
import type {WorkOptions} from '../work-options.types.ts';
import {describeScope} from '../../judge/scoring/scope.ts';
import {describeLimits, describeOutagesLeft} from '../../report/summary/limits.ts';
import {leadingAnswersOf} from '../../report/summary/answers.ts';
import {listLargeOutages} from '../../report/summary/large-outages.ts';

export type AdviseOptions = WorkOptions & {
	readonly seed?: number;
	/** Try single changes only. */
	readonly alone?: boolean;
	/**
	 * The number of the set that `changedText` and `patch` apply, from 1 (the default). It counts the turning sets, or a ready
	 * design's improving sets.
	 */
	readonly choose?: number;
};

export type Advised = {
	readonly advice: Advice;
	/** The design with the chosen changes and its comments kept, or `null` if there is no such set. */
	readonly changedText: string | null;
	/** The changed design for each of the turning sets, or of the improving ones if the design is ready. */
	readonly changedTexts: readonly string[];
};

/** @throws RingproofError (65) with every mistake of the text */
export async function advise(source: DesignSource, options: AdviseOptions = {}): Promise<Advised> {
	const {seed = 1, alone = false, workers = workAlone, onProgress = () => undefined} = options;
	const design = openDesign(source, options.file);
	const setting = {network: design.network, seed};
	await using pool = workers(setting);
	onProgress({kind: 'begin', title: `changes to ${design.network.name}`});
	const tried = await proveRepairs({
		design,
		simulate: simulateIn(pool, setting),
		alone,
		onProgress: (done, total) => onProgress({kind: 'share', done, total}),
	});
	onProgress({kind: 'end', status: 'completed', reason: null});
	const turning = listSetsThatMakeReady(tried);
	const {base, candidates, nextSteps} = tried;
	const improving = listSetsThatImprove(tried);
	const {changedText, ...risks} = afterChoice([...turning, ...improving], base, options.choose);
	const offered = [...turning, ...improving];
	const judged = await Promise.all(offered.map(set => judgeAsPullRequest(set, base, seed)));
	const describe = (set: Candidate) => judged[offered.indexOf(set)] ?? describeTriedSet(set, base);

	const {file, text, network} = design;
	const {name, title} = network;
	const advice: Advice = {
		schemaVersion: ADVICE_SCHEMA_VERSION,
		design: {name, title, file},
		seed,
		command: commandFor(design, seed),
		verdict: base.judgement.verdict,
		...(missesTwoMs(base.judgement) && {missesTwoMs: true}),
		score: base.judgement.score,
		...(base.text === null && {evidence: 'static'}),
		turning: turning.map(describe),
		...(isVariantReady(base) || turning.length > 0
			? {nearest: null, unrepaired: []}
			: describeUnrepaired(tried)),
		improving: improving.map(set => ({
			...describe(set),
			...(goesFurther(set, tried) && {goesFurther: true}),
		})),
		...(nextSteps[0] && {nextStep: nextSteps[0].text}),
		...(await offerAcceptance(tried, turning[0], seed)),
		...risks,
		tried: candidates.map(describe),
		patch: changedText === null ? [] : lineDiff(text, changedText),
		applied: null,
	};
	const changedTexts = offered.flatMap(set => set.text ?? []);
	return {advice, changedText, changedTexts};
}

/** Offers to accept a latency that only the default limit forbids, as `prove` does. `first` is the set that comes first, if one makes the design ready. */
async function offerAcceptance(
	{base, forecast}: ProvenRepairs,
	first: Candidate | undefined,
	seed: number,
): Promise<Pick<Advice, 'latencyWayOut'>> {
	const {network} = base.design;
	const judged = {
		...base.judgement,
		requirements: {...network.requirements, lines: listedLines(network.requirements)},
	};
	const changes = first?.proposals.map(({id}) => id) ?? [];
	const latencyWayOut = describeLatencyWayOut(
		{
			...judged,
			...tryAcceptingLatency({...judged, nextSteps: []}, forecast, {needed: [], recommended: []}),
			...(await findDelayMargin({network, judged, changes, seed})),
		},
		'engineer',
	);
	return latencyWayOut === null ? {} : {latencyWayOut};
}

/** Returns the text of the chosen set, counted from 1, and the risks that it leaves. Without such a set, the risks are those of the unchanged design. */
function afterChoice(sets: readonly Candidate[], base: Candidate, choose = 1) {
	const chosen = sets[choose - 1];
	return {
		changedText: chosen?.text ?? null,
		answers: listShownAnswers(base),
		...(chosen && {answersAfter: listShownAnswers(chosen)}),
		risksLeft: risksLeftIn(chosen ?? base),
		limits: listLimits(chosen ?? base),
		...(isAccessUnchecked(base.judgement) && {isAccessUnchecked: true as const}),
	};
}

const listLimits = ({judgement, design}: Candidate): readonly string[] => [
	...describeOutagesLeft(listLargeOutages(judgement)),
	...describeLimits({...judgement, ...describeScope(design.network, judgement.consequences)}),
];

const listShownAnswers = ({judgement, design}: Candidate): readonly ShownAnswer[] =>
	leadingAnswersOf({...judgement, requirements: design.network.requirements}).map(
		({label, tone, word, cause}) => ({label, tone, word, cause}),
	);

function commandFor({file, network}: Design, seed: number): string {
	const maxRttMs = rttGateMs(network);
	const rttFlag = maxRttMs === undefined ? [] : ['--max-rtt', `${maxRttMs}ms`];
	return shellLine(['ringproof', 'advise', file, '--seed', String(seed), ...rttFlag]);
}

/**
 * Returns the sets that make the design ready: first the result's next steps, then the others by effort. One of the others is dropped if a subset of it
 * is enough. Of the others, those that do no harm come first.
 */
function listSetsThatMakeReady({
	base,
	first: [nextStepsSet],
	candidates,
}: ProvenRepairs): readonly Candidate[] {
	const ready = isVariantReady(base)
		? []
		: candidates.filter(set => set !== nextStepsSet && makesReady(set, base));
	const others = ready
		.filter(
			set =>
				!ready.some(
					other => other.proposals.length < set.proposals.length && includesChanges(set, other),
				),
		)
		.toSorted((a, b) => byEffort(base)(a, b) || b.judgement.score - a.judgement.score);
	return [
		...(nextStepsSet === undefined || isVariantReady(base) ? [] : [nextStepsSet]),
		...harmlessFirst(unbeatenFirst(orderByDowntime(others)), base),
	];
}

const goesFurther = ({proposals}: Candidate, {nextSteps}: ProvenRepairs): boolean =>
	proposals.some(({id}) => nextSteps.every(({change}) => change !== id));

/** Returns the sets that remove a ready design's risks: first the result's next steps, and then those that go further. */
function listSetsThatImprove(tried: ProvenRepairs): readonly Candidate[] {
	const {base, first} = tried;
	const sets = isVariantReady(base) ? first : [];
	const further = sets.filter(set => goesFurther(set, tried));
	return [
		...difference(sets, further),
		...harmlessFirst(unbeatenFirst(orderByDowntime(further)), base),
	];
}

/** Reports what stays unrepaired after the set with the fewest problems, or in the design itself if no set helps. */
function describeUnrepaired({
	base,
	forecast,
	candidates,
}: ProvenRepairs): Pick<Advice, 'nearest' | 'unrepaired'> {
	// A set without problems counts only if it was simulated (`text` is set), since the forecast alone cannot confirm it.
	const usable = candidates
		.filter(({problems, text}) => problems.length > 0 || text !== null)
		.filter(
			({judgement, text}) =>
				listSpoiledAnswers((text === null ? forecast : base).judgement, judgement).length === 0,
		);
	const [nearest = base] = [base, ...usable].toSorted(
		(a, b) => a.problems.length - b.problems.length || byEffort(base)(a, b),
	);
	if (hasToSplit(base) && hasToSplit(nearest)) {
		// Nothing is worth buying for a cluster that has to be split.
		return {
			nearest: null,
			unrepaired: listUnrepaired(base).filter(({check}) => check === 'ring-latency'),
		};
	}
	return {
		nearest: nearest === base ? null : describeTriedSet(nearest, base),
		unrepaired: listUnrepaired(nearest, nearest === base ? usable : []),
	};
}
