/** Says what a line of the table of failures rests on. */
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import {joined} from '../../core/text.ts';
import type {Evidence} from '../../engines/interface/engine.types.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {evidenceOn} from '../../outcome/blind-spots.ts';
import {about} from '../../outcome/disruptions.ts';
import {isPauseUnknown} from '../../outcome/fates.ts';
import type {Topic} from '../../outcome/outcome.types.ts';
import {isNoticed} from '../../outcome/severity.ts';
import {TOPICS} from '../../outcome/states.ts';
import {EVIDENCE_TAGS} from '../../outcome/words/evidence.ts';

const BEST_FIRST = ['measured', 'simulated', 'static'] as const satisfies readonly Evidence[];

/** Such as `in the lab, partly forecast; guests simulated`. The first part is about the failures, and the second about what their runs left out. */
export function describeEvidence(rows: readonly Row[], showsStops = false): string {
	const kinds = BEST_FIRST.filter(kind => rows.some(({evidence}) => evidence === kind));
	const exceptions = [
		...groupBy(
			rows.flatMap(row => listExceptions(showsStops ? row : {...row, stops: []})),
			({evidence}) => evidence,
		),
	].map(
		([evidence, group]) =>
			`${joined(uniq(group.map(({name}) => name)))} ${EVIDENCE_TAGS[evidence]}`,
	);
	return [kinds.map(kind => EVIDENCE_TAGS[kind]).join(', partly '), ...exceptions].join('; ');
}

function listExceptions(row: Row) {
	const {outcome, warning, stops = []} = row;
	const isHit = (topic: Topic): boolean => about(outcome.disruptions, topic).some(isNoticed);
	// Users lose no more than their guests do, unless their path is hit too.
	const isTold = (topic: Topic): boolean =>
		topic === 'users' ? isHit(topic) || !isHit('guests') : topic !== 'nodes';
	return [
		...TOPICS.toReversed()
			.filter(topic => isTold(topic) && (topic !== 'storage' || !isPauseUnknown(row)))
			.map(name => ({name, evidence: evidenceOn(row, name)})),
		...[...stops.map(({what}) => what), ...(warning === undefined ? [] : ['warning'])].map(
			name => ({name, evidence: 'static' as const}),
		),
	].filter(({evidence}) => evidence !== row.evidence);
}
