/** The laws of the steps that `prove` and `advise` share. Each is tried by a proof of the changed design's text. */
import {planAroundSplit} from '../../../../src/app/advise/plan/after-split.ts';
import {buildNextSteps} from '../../../../src/app/advise/steps/next-steps.ts';
import {
	isVariantReady,
	type ProvenSet,
	proverFor,
} from '../../../../src/app/advise/proofs/proofs.ts';
import {provePlan} from '../../../../src/app/advise/proofs/prove-plan.ts';
import {searchFrom} from '../../../../src/app/advise/search/search.ts';
import {withProposals} from '../../../../src/app/design/changed-design.ts';
import {type Design, openDesign} from '../../../../src/app/design/design.ts';
import type {Proposal} from '../../../../src/judge/advice/_change.ts';
import {proveNetwork} from '../../../../src/judge/explore/run/prove-network.ts';
import {isUnformed} from '../../../../src/judge/scoring/answers/state-and-mark.ts';
import {gistOf, isOfCheck, isFatal} from '../../../../src/judge/scoring/findings/read.ts';
import {judge, type Judgement} from '../../../../src/judge/scoring/judge.ts';
import type {NextStep} from '../../../../src/judge/scoring/next-steps.ts';
import {specOf} from '../../../../src/model/design/load-design.ts';
import {sharesSlowPing} from '../../../../src/model/network/delays/budget.ts';
import type {Network} from '../../../../src/model/network/network.types.ts';
import {falseCures} from './worth-laws.ts';
import {ringBudgets} from '../../../../src/judge/checks/latency/_round-trips.ts';
import {listWorseChanges} from '../../../../src/judge/compare/changes.ts';
import {describeChange} from '../../../../src/report/comparison/change-text.ts';

/** Returns the steps of a design, and one line for each law that they break. */
export async function provenSteps(text: string, {withRecommended = false} = {}) {
	const design = openDesign(text);
	const {network} = design;
	const forecast = judge({network, runs: []});
	const base = {design: {spec: specOf(text), network}, proposals: [], judgement: forecast};
	const search = searchFrom(base);
	const prove = proverFor(design, changed => proveNetwork(changed, 1));
	const before = await proveNetwork(network, 1);
	const plan = await provePlan(planAroundSplit(before, search), {before, search, prove});
	const {nextSteps, afterNeededSteps} = buildNextSteps(network, before, plan);
	const proofOf = (proposals: readonly Proposal[]) => prove({...base, proposals});
	const broken: string[] = [];

	const sets = new Set([plan.unblocked, ...(withRecommended ? [plan.final] : [])]);
	for (const {proposals} of [...sets].filter(set => set.proposals.length > 0)) {
		const after = await proofOf(proposals);
		const steps = nextSteps.filter(({change}) => proposals.some(({id}) => id === change));
		if (after === null) {
			broken.push('the repaired design cannot be proven');
		} else {
			broken.push(...untoldHarm(before, after.judgement, steps));
			broken.push(...falseCures(before, after.judgement, steps).map(id => `${id} is not cured`));
			broken.push(...(escapesPing(network, after.design.network) ? ['a step escapes a ping'] : []));
		}
	}
	if (afterNeededSteps?.blocker === null) {
		broken.push(...(await brokenPromises(design, plan.unblocked.proposals, proofOf)));
	}
	return {verdict: before.verdict, nextSteps, afterNeededSteps, broken};
}

/** The needed steps make the design ready, and no fewer do. What the forecast refuses is not simulated, which bounds the cost. */
async function brokenPromises(
	design: Design,
	needed: readonly Proposal[],
	proofOf: (proposals: readonly Proposal[]) => Promise<ProvenSet | null>,
): Promise<readonly string[]> {
	const isReadyWith = async (proposals: readonly Proposal[]): Promise<boolean> => {
		const proof = await proofOf(proposals);
		return proof !== null && isVariantReady(proof);
	};
	const broken = (await isReadyWith(needed)) ? [] : ['the steps do not make it ready'];
	for (const spare of needed.length > 1 ? needed : []) {
		const others = needed.filter(other => other !== spare);
		const changed = withProposals(design, others);
		const isOpen = changed && !judge({network: changed.network, runs: []}).findings.some(isFatal);
		if (isOpen === true && (await isReadyWith(others))) {
			broken.push(`${spare.id} is not needed`);
		}
	}
	return broken;
}

const escapesPing = (before: Network, after: Network): boolean =>
	ringBudgets(after).some(sharesSlowPing) && !ringBudgets(before).some(sharesSlowPing);

function untoldHarm(before: Judgement, after: Judgement, steps: readonly NextStep[]): string[] {
	if (isUnformed(before) || before.consequences.length === 0) {
		return [];
	}
	const drawbacks = steps.map(({drawback}) => drawback).join(' ');
	const isCostStated = /has a worse impact|no longer restart|does not move its guests/.test(
		drawbacks,
	);
	const [failures, findings] = [
		listWorseChanges('failure', before, after),
		listWorseChanges('finding', before, after),
	];
	return [
		...failures.flatMap(change =>
			change.old === undefined || isCostStated ? [] : `It costs more: ${describeChange(change)}`,
		),
		...findings.flatMap(({finding, isNewHarm}) => {
			const isStated =
				drawbacks.includes(gistOf(finding, after)) || (!isOfCheck(finding) && isCostStated);
			return isNewHarm && finding.state !== 'blocks' && !isStated ? `${finding.id} is new` : [];
		}),
	];
}
