/** The four answers for the buyer, and what they rest on. */
import {oneOrMany} from '../../core/text.ts';
import type {Evidence} from '../../engines/interface/engine.types.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {list} from '../document/blocks.ts';
import type {List} from '../document/document.types.ts';
import type {QuestionAnswer} from '../summary/answer.types.ts';
import {leadingAnswersOf} from '../summary/answers.ts';
import {EVIDENCE_WORDS} from '../words.ts';

export function answerList(result: Result): List {
	return list(
		leadingAnswersOf(result).map(({id, tone, question, opening, text}) => ({
			tone,
			label: question,
			opening,
			link: sectionOf(id, result),
			text,
		})),
	);
}

/** The engineer's section with the figures behind an answer. */
function sectionOf(id: QuestionAnswer['id'], {answers, consequences}: Result): string {
	if (id === 'latency') {
		return (answers.latency?.idle ?? null) === null ? 'findings' : 'latency';
	}
	return consequences.length === 0 ? 'findings' : 'costs';
}

/** Explains the terms of the quorum question, or returns `null` if it is not asked. */
export const termsText = (result: Result): string | null =>
	result.answers.quorum !== undefined
		? 'Quorum is the majority that a cluster needs to work. In a split brain, two parts of it each act as the cluster. Corosync keeps the nodes in contact.'
		: null;

/** Says whether the answers are forecast, simulated or run in the lab, and what was measured on hardware. */
export function evidenceText(result: Result): string {
	const {latency, storageLatency} = result;
	const isPinged =
		latency?.otherPings !== undefined ||
		latency?.parts.some(({basis}) => basis === 'pinged') === true ||
		storageLatency?.isPinged === true;
	const hardware = isPinged
		? 'Only the ping was measured on hardware.'
		: 'Nothing was measured on hardware.';
	return `${originText(result)} ${hardware}`;
}

const RUN_KINDS = ['measured', 'simulated'] as const satisfies readonly Evidence[];

function originText({consequences, checks}: Result): string {
	const ran = RUN_KINDS.filter(kind =>
		[...consequences, ...checks].some(({evidence}) => evidence === kind),
	).map(kind => EVIDENCE_WORDS[kind]);
	if (ran.length === 0) {
		return 'The answers are forecast from the design.';
	}
	const how = ran.length === 1 ? ran.join('') : `partly ${ran.join(' and partly ')}`;
	const forecast = consequences.filter(({evidence}) => evidence === 'static').length;
	if (forecast === 0) {
		return `The answers are ${how}.`;
	}
	const alike = consequences.filter(
		row => row.evidence !== 'static' && row.sameAs !== undefined,
	).length;
	const tested = consequences.length - forecast - alike;
	const identical =
		alike === 0 ? '' : `, and ${alike} ${oneOrMany(alike, 'is', 'are')} identical to one of those`;
	return tested === 0
		? `The scenarios were ${how}, but the failures below are only forecast.`
		: `Of ${consequences.length} failures, ${tested} ${oneOrMany(tested, 'is', 'are')} ${how}${identical}. ` +
				`The ${oneOrMany(forecast, 'other is', 'others are')} only forecast.`;
}
