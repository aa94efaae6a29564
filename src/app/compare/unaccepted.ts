/** Judges a design as if it accepted nothing. Accepting a failure does not make it any milder, so a comparison must not see the acceptance. */
import {difference} from 'es-toolkit/array';
import {memoize} from '../../core/memoize.ts';
import {judge} from '../../judge/scoring/judge.ts';
import {PURPOSES} from '../../model/design/presets/purposes.ts';
import type {SurvivalDemands} from '../../model/network/network.types.ts';
import type {Side} from '../../report/comparison/comparison.types.ts';
import type {ReportInput} from '../../report/report.types.ts';
import {wasStoredWithout} from '../../judge/compare/pairing.ts';

/** A run that was saved without its scope says only what it holds, so beside one both designs stay as they were judged. */
export const withoutAcceptances = (pair: Side<ReportInput>): Side<ReportInput> =>
	pair.every(({result}) => !wasStoredWithout(result, 'scope'))
		? [judgeUnaccepted(pair[0]), judgeUnaccepted(pair[1])]
		: pair;

const judgeUnaccepted = memoize((input: ReportInput): ReportInput => {
	const {result, runs} = input;
	const {requirements} = input.network;
	const {survival} = requirements;
	if (Object.keys(survival.accepted).length + listAcceptedClasses(survival).length === 0) {
		return input;
	}
	const network = {...input.network, requirements: {...requirements, survival: strip(survival)}};
	return {...input, network, result: {...result, ...judge({network, runs})}};
});

const listAcceptedClasses = ({written = [], survive}: SurvivalDemands) =>
	written.filter(kind => survive[kind] === 'accept');

/** A class that the design accepts as a whole gets its purpose's level back. A hoster keeps its level, since the only one is always allowed. */
function strip(demands: SurvivalDemands): SurvivalDemands {
	const {purpose, survive, written = [], candidates, ...rest} = demands;
	const classes = listAcceptedClasses(demands);
	const stillWritten = difference(written, classes);
	const levels = classes
		.filter(kind => kind !== 'provider')
		.map(kind => [kind, PURPOSES[purpose].survive[kind]] as const);
	return {
		...rest,
		purpose,
		survive: {...survive, ...Object.fromEntries(levels)},
		accepted: {},
		...(stillWritten.length > 0 && {written: stillWritten}),
		...(candidates && {candidates: candidates.map(strip)}),
	};
}
