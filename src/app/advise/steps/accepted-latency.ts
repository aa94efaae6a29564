/** Forecasts a design after its owner has accepted the latency that misses the default limit, so that the offer can say where it ends. */
import {compileSpecIfValid} from '../../../judge/advice/_edited.ts';
import {
	type Finding,
	isBlocker,
	listBlockers,
	listRisksToDecide,
	mainText,
} from '../../../judge/scoring/findings/read.ts';
import {judge, type Judgement} from '../../../judge/scoring/judge.ts';
import type {Result} from '../../../judge/scoring/result.types.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import type {PlannedSteps} from '../plan/repair-steps.ts';
import {listLiftedBlockers} from '../effects/repair-outcome.ts';
import {searchFrom, type Variant, withChanges} from '../search/search.ts';
import {hasId} from '../../../core/named-items.ts';

const isOfLatency = ({id}: Finding): boolean => id === 'ring-latency';

/** Tries the acceptance alone, and then in place of the steps for the latency. `base` is the forecast of the design that `judgement` is about. */
export function tryAcceptingLatency(
	judgement: Judgement & Pick<Result, 'nextSteps'>,
	base: Variant,
	{needed, recommended}: PlannedSteps,
): Pick<Result, 'afterAcceptingLatency'> {
	const {findings, nextSteps} = judgement;
	const accepted = withAcceptance(base, findings.filter(isBlocker).find(isOfLatency));
	if (accepted === undefined) {
		return {};
	}
	const stepsOf = (repairs: typeof needed) =>
		nextSteps.filter(({change}) => repairs.some(({proposals}) => hasId(proposals, change)));
	const kept = needed.filter(({finding}) => !isOfLatency(finding));
	const replacesStep = nextSteps.some(
		step => step.need === 'needed' && !stepsOf(kept).includes(step),
	);
	// No forecast can show that a blocker is gone which only a run has found.
	const [unseen] = listLiftedBlockers(judgement, base.judgement);
	const describe = ({judgement: after}: Variant, steps: typeof nextSteps) => {
		const [blocker] = listBlockers(after);
		return {
			blocker: blocker ? mainText(blocker, after) : unseen ? mainText(unseen, judgement) : null,
			risks: listRisksToDecide(after).length,
			keepsSteps: steps.map(step => nextSteps.indexOf(step) + 1),
		};
	};
	const alone = describe(accepted, []);
	const apply = (repairs: typeof needed) =>
		withChanges(
			searchFrom(accepted),
			repairs.flatMap(({proposals}) => proposals),
		);
	const withKept = alone.blocker !== null && replacesStep ? apply(kept) : undefined;
	// The replaced step may have lifted another block too. A step that was only recommended for it is needed then.
	const left = withKept?.judgement.findings.filter(isBlocker) ?? [];
	const all = [...kept, ...recommended.filter(({finding}) => hasId(left, finding.id))];
	const withSteps = all.length > kept.length ? apply(all) : withKept;
	const combined = withSteps && describe(withSteps, stepsOf(all));
	return {afterAcceptingLatency: combined?.blocker === null ? combined : alone};
}

/** Writes into the design the very entry that the finding offers. */
function withAcceptance({design}: Variant, finding: Finding | undefined): Variant | undefined {
	const {spec, network} = design;
	const {lines, profile} = finding?.toAccept ?? {};
	if ((lines ?? profile) === undefined || network.requirements.defaultLimit === undefined) {
		return undefined;
	}
	const added =
		lines === undefined ? {profile} : {lines: [...(spec.requirements?.lines ?? []), ...lines]};
	const requirements = {...spec.requirements, ...added} as NonNullable<DesignSpec['requirements']>;
	const changed = compileSpecIfValid({...spec, requirements});
	return changed === null
		? undefined
		: {design: changed, proposals: [], judgement: judge({network: changed.network, runs: []})};
}
