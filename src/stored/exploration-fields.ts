/** Gives an exploration of version 1 the fields that later ones always have. Its rows are converted elsewhere. */
import {maxOf} from '../core/lists.ts';
import {formatDurationMs} from '../core/units.ts';
import {HARM_MS} from '../engines/readings/thresholds.ts';
import type {Exploration} from '../judge/scoring/exploration.schema.ts';
import type {Finding} from '../judge/scoring/findings/schema.ts';
import {PLAIN_FINDING} from './fields.ts';

type Later = 'findings' | 'consequences' | 'beyond' | 'overruled';

type Earlier = Pick<
	Exploration,
	'verdict' | 'reasons' | 'simulate' | 'simulated' | 'cutSets' | 'notes'
> &
	Partial<Record<Later, readonly unknown[] | undefined>> & {
		readonly weakPoints: readonly {
			readonly minutesPerYear: number | null;
			readonly outageMinutesPerYear?: number | null | undefined;
		}[];
	};

export const completeExploration = (earlier: Earlier) => ({
	consequences: [],
	beyond: [],
	overruled: [],
	...earlier,
	findings: earlier.findings ?? findingsFromReason(earlier),
	weakPoints: earlier.weakPoints.map(point => ({
		...point,
		outageMinutesPerYear: point.outageMinutesPerYear ?? point.minutesPerYear,
	})),
	notes: [...earlier.notes, ...describeBriefSplits(earlier)],
});

function findingsFromReason({
	verdict = 'ready',
	reasons: [text] = [],
	simulate,
}: Earlier): readonly Finding[] {
	if (
		text === undefined ||
		verdict === 'ready' ||
		(verdict === 'inconclusive' && simulate === 'none')
	) {
		return [];
	}
	const state = verdict === 'ready-with-risks' ? 'to-decide' : 'blocks';
	return [
		{
			...PLAIN_FINDING,
			id: 'reason:1',
			state,
			...(verdict === 'inconclusive' && {unanswered: true}),
			title: text,
			text,
		},
	];
}

/** The first explorations counted every overlap of two quorums as a split brain. */
function describeBriefSplits({simulated, cutSets}: Earlier): readonly string[] {
	const longestMs = maxOf(
		simulated.map(({overlapMs}) => overlapMs),
		0,
	);
	const splits = cutSets.filter(({event}) => event === 'split-brain');
	const areBrief =
		splits.length > 0 &&
		longestMs <= HARM_MS.noticed &&
		splits.every(({evidence}) => evidence === 'simulated') &&
		simulated.every(
			({outcome, isOverlapLasting}) => outcome !== 'split' && isOverlapLasting !== true,
		);
	return areBrief
		? [
				`Each split brain above lasted for at most ${formatDurationMs(longestMs)}, too briefly for HA to act. Later releases do not count such an overlap.`,
			]
		: [];
}
