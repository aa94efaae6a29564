/** Gives a result of an earlier release what every later one has, so that no reader has to know its age. */
import type {Row} from '../../impact/index.ts';
import {mainText, toActOn, type WithFindings} from '../findings/read.ts';
import {shownRemedy} from '../findings/untried.ts';
import type {NextStep} from '../next-steps.ts';
import type {Result, StoredResult} from '../result.types.ts';
import {rebuiltAnswers, withAccessCaveat} from './answers.ts';
import {rebuiltFindings} from './findings.ts';

export function upToDate(stored: StoredResult): Result {
	const found = {
		...stored,
		consequences: stored.consequences.map(withFenceMark),
		findings: stored.findings ?? rebuiltFindings(stored),
		...(stored.findings === undefined && {hasRebuiltFindings: true as const}),
	};
	return {
		...found,
		answers:
			stored.answers === undefined
				? rebuiltAnswers(found)
				: withAccessCaveat(stored.answers, stored),
		nextSteps: stored.nextSteps ?? stepsFromRemedies(found),
	};
}

/** Results of 0.3.0 and earlier have a remedy for each finding, and no list. */
const stepsFromRemedies = (result: WithFindings): readonly NextStep[] =>
	toActOn(result).flatMap(finding => {
		const {id, state, remedy, toBuy = []} = finding;
		return remedy === null
			? []
			: {
					need: state === 'blocks' ? 'needed' : 'recommended',
					text: shownRemedy(remedy),
					why: mainText(finding, result),
					toBuy,
					isFree: false,
					drawback: null,
					findings: [id],
					kind: finding.repair === undefined ? 'advice' : 'repair',
				};
	});

/** Results of 0.9.0 have this text in place of `awaitsFence`. It must stay as it is when today's messages change. */
const OLDER_FENCE_TEXT = 'both sides keep quorum, but neither can fence the other';

const withFenceMark = (row: Row): Row => ({
	...row,
	cells: row.cells.map(cell =>
		cell.text === OLDER_FENCE_TEXT ? {...cell, awaitsFence: true} : cell,
	),
});
