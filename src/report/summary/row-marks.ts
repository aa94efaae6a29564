/** The mark that each failure has in the table. */
import type {Tone} from './answer.types.ts';
import {
	type Finding,
	findingsByFailure,
	type WithFindings,
	compareFindingSeverity,
} from '../../judge/scoring/findings/read.ts';
import {findingTone} from './findings.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {needsRepair} from '../../outcome/severity.ts';

/** The order of the table's lines. */
const TONES: readonly Tone[] = ['fail', 'unknown', 'risk', 'accepted', 'note', 'pass', 'rare'];

export const toneRank = (tone: Tone): number => TONES.indexOf(tone);

/** The finding that gives each row its mark: its own, or a more severe one that warns of its failure. */
export function findingsByRow(result: WithFindings): ReadonlyMap<string, Finding> {
	const findings = new Map(findingsByFailure(result));
	for (const {id, warning} of result.consequences) {
		const warns = warning && result.findings.find(finding => finding.id === warning.finding);
		const current = findings.get(id);
		if (
			warns !== undefined &&
			(current === undefined || compareFindingSeverity(warns, current) < 0)
		) {
			findings.set(id, warns);
		}
	}
	return findings;
}

/** The mark of a row. Where no finding names it, whatever stays down or frozen counts as harm that nobody decided on. */
export function toneOf({status, outcome, warning}: Row, finding: Finding | undefined): Tone {
	if (finding !== undefined) {
		return findingTone(finding);
	}
	const lasts = outcome.disruptions.some(needsRepair);
	const survived = lasts ? 'risk' : warning === undefined ? 'pass' : 'note';
	return ({violated: 'fail', unclear: 'unknown', accepted: 'risk', survived} as const)[status];
}
