/** Finds the stored round trips that are slower than the one that the latency answer begins with, so that no mark hides them. */
import {mayMissTarget, TARGET_RTT_MS} from '../../../../model/network/two-ms.ts';
import {highEndMs} from '../../../checks/latency/_ranges.ts';
import type {Unworded} from '../answers.types.ts';
import type {DecidingLoad, LatencyAnswer, Range} from '../schema.ts';
import {type Basis, FORMS, type FormText} from '../../../../outcome/words/forms.ts';
import {maxBy} from 'es-toolkit/array';

type Answer = Unworded<LatencyAnswer> & {readonly idle: Range};

type SlowerFigure = Range & {readonly text: FormText};

/** A round trip is close to a limit, or to another round trip, from this share of it on. */
export const CLOSE_SHARE = 0.9;

/** Lists them in this order: under the planned load, under any other, after a failure, and on the spare link. */
export function listSlowerFigures(answer: Answer, first: Range, basis: Basis): SlowerFigure[] {
	const {idle, afterFailure} = answer;
	const figures = listLoads(answer, first, basis);
	const part = afterFailure?.failure ?? null;
	if (
		afterFailure !== null &&
		part !== null &&
		matters(answer, afterFailure, [first, ...figures])
	) {
		const isOnlyEstimate = basis !== 'estimated' && basis !== 'stated';
		figures.push({...afterFailure, text: FORMS.slowerIf({...afterFailure, part, isOnlyEstimate})});
	}
	// An owner who counts on a spare link has to know that it is slow.
	const spare = findSlowestSpare(answer, 'idle');
	if (spare && spare !== first && mayMissTarget(spare) && highEndMs(spare) > highEndMs(idle)) {
		figures.push({...spare, text: FORMS.spareLink(spare)});
	}
	return figures;
}

function listLoads(answer: Answer, first: Range, basis: Basis): SlowerFigure[] {
	const {idle, loaded, limitMs, mark} = answer;
	const load = findLeadingLoad(answer);
	if (load === undefined || loaded === null) {
		return [];
	}
	const figures: SlowerFigure[] = [];
	// A yes begins with a bound that covers every load.
	if (load !== first && mark !== 'pass' && isClearlySlower(load, idle, limitMs)) {
		const isOnlyEstimate = basis !== 'estimated';
		figures.push({...load, text: FORMS.slowerIf({...load, ...describeLoad(load), isOnlyEstimate})});
	}
	if (matters(answer, loaded, [load, first])) {
		const which = loaded.excuse === 'undeclared' ? 'Unplanned' : 'Other';
		figures.push({...loaded, text: FORMS.otherLoad({...loaded, which})});
	}
	return figures;
}

/** A figure beyond the first one under load is given only if it may miss the target, and is slower than all that are shown. */
const matters = ({limitMs}: Answer, range: Range, shown: readonly Range[]): boolean =>
	mayMissTarget(range) && shown.every(other => isClearlySlower(range, other, limitMs));

/** A small difference counts only if the target or the limit lies in between. Of two ranges without an upper end, the lower ends count, from the target on. */
function isClearlySlower(range: Range, other: Range, limitMs: number | null): boolean {
	const [ms, otherMs] =
		range.highMs === null && other.highMs === null
			? [range.lowMs, Math.max(other.lowMs, CLOSE_SHARE * TARGET_RTT_MS)]
			: [highEndMs(range), highEndMs(other)];
	const isBetween = (markMs: number): boolean => otherMs < markMs && markMs <= ms;
	return CLOSE_SHARE * ms > otherMs || [TARGET_RTT_MS, limitMs ?? TARGET_RTT_MS].some(isBetween);
}

type Load = NonNullable<LatencyAnswer['loaded']> & Partial<DecidingLoad>;

/** The load that the answer names first, which is a planned one if any delays corosync. */
export function findLeadingLoad(answer: Unworded<LatencyAnswer>): Load | undefined {
	const load = answer.plannedLoad ?? answer.decidingLoad ?? answer.loaded;
	return typeof load?.cause === 'string' ? load : undefined;
}

/** `loaded` does not say which traffic it is. */
export const describeLoad = ({traffic = 'bulk', isAfterFailure = false, peaksAfterFailure}: Load) =>
	({traffic, link: 'the link', isAfterFailure, peaksAfterFailure}) as const;

/** The range of the fallback link with the largest high end. */
export const findSlowestSpare = ({links}: Answer, when: 'idle' | 'loaded'): Range | undefined =>
	maxBy(
		links.flatMap(link => (link.isFallback ? (link[when] ?? []) : [])),
		highEndMs,
	);
