/** The verdict as a small picture for a README: a word and a number, never a colour alone. */
import {pipelineOf} from '../../judge/scoring/pipeline.ts';
import type {Result, Verdict} from '../../judge/scoring/result.types.ts';
import {markup} from '../markup.ts';
import {pipelineWords} from '../pipeline-words.ts';
import {shownScore, VERDICT_WORDS} from '../words.ts';
import type {ReportFormat} from '../report.types.ts';
import {summariseTests} from '../test/words.ts';
import {verdictWords} from '../summary/findings.ts';
import {EVIDENCE_TAGS} from '../../outcome/words/evidence.ts';

export const badge: ReportFormat = {
	id: 'badge',
	fileName: 'badge.svg',
	title: 'The verdict as a picture for a README',
	render: ({result}) => {
		const evidence = ` (${EVIDENCE_TAGS[result.engine.evidence]})`;
		const verdict = verdictWords(result);
		// A score right after "2 ms" would read as a part of that figure.
		const gap = verdict === VERDICT_WORDS[result.verdict] ? ' ' : ', ';
		const words = pipelineWords(result) ?? [verdict, shownScore(result) ?? []].flat().join(gap);
		const gaps = pipelineOf(result).rule === 'baseline' ? ', partly compared' : ', not compared';
		return drawn(
			words.toLowerCase() + (result.notCompared ? gaps : '') + evidence,
			colourOf(result),
		);
	},
};

/** Returns the verdict whose colour the badge takes, chosen by the exit code. It is green or amber exactly where that is 0. */
function colourOf(result: Result): Verdict {
	const {rule, exitCode} = pipelineOf(result);
	const isClean =
		rule === 'test' ? summariseTests(result).tone === 'pass' : result.verdict === 'ready';
	const passed = isClean ? 'ready' : 'ready-with-risks';
	return ([passed, 'not-ready', 'inconclusive', 'not-ready'] as const)[exitCode];
}

/** White letters on each have a contrast of more than 4.5 to 1. */
const GROUNDS: Readonly<Record<Verdict, string>> = {
	ready: '#1f6b4b',
	'ready-with-risks': '#8a5b00',
	'not-ready': '#a82a2a',
	inconclusive: '#53606f',
};

const NAME = 'ringproof';
const HEIGHT = 20;
const PADDING = 8;
/** Mean width of a letter at 11 px; `textLength` makes every font keep to it. */
const LETTER_WIDTH = 6.3;

function drawn(text: string, verdict: Verdict): string {
	const nameWidth = widthOf(NAME);
	const textWidth = widthOf(text);
	const width = nameWidth + textWidth;
	const word = (content: string, x: number, ownWidth: number) =>
		markup`<text x="${x + ownWidth / 2}" y="14" textLength="${ownWidth - 2 * PADDING}" lengthAdjust="spacingAndGlyphs">${content}</text>`;
	return `${
		markup`<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${HEIGHT}" viewBox="0 0 ${width} ${HEIGHT}" role="img" aria-label="${NAME}: ${text}"><title>${NAME}: ${text}</title><clipPath id="round"><rect width="${width}" height="${HEIGHT}" rx="3"/></clipPath><g clip-path="url(#round)"><rect width="${nameWidth}" height="${HEIGHT}" fill="#343a40"/><rect x="${nameWidth}" width="${textWidth}" height="${HEIGHT}" fill="${GROUNDS[verdict]}"/></g><g fill="#ffffff" text-anchor="middle" font-family="Verdana, DejaVu Sans, sans-serif" font-size="11">${word(NAME, 0, nameWidth)}${word(text, nameWidth, textWidth)}</g></svg>`
			.markup
	}\n`;
}

function widthOf(text: string): number {
	return Math.round(text.length * LETTER_WIDTH) + 2 * PADDING;
}
