/** The report's first page, for the buyer: the verdict with the four answers, the decision, what it costs, what each failure does, and lines to sign on. */
import type {Result} from '../../judge/scoring/result.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {aside, section, text} from '../document/blocks.ts';
import type {Blocks, SectionBlock} from '../document/document.types.ts';
import {blocksMarkup, prose} from '../document/html.ts';
import {inLabSection} from '../in-lab.ts';
import {markup, type Markup} from '../markup.ts';
import type {ReportInput} from '../report.types.ts';
import {decidingGuessText, dependenceText, mayRestOnGuess} from '../summary/assumed.ts';
import {describeMadeUpSizes} from '../summary/made-up-sizes.ts';
import {describeGoalForBuyer, triedText} from '../summary/verdict-scope.ts';
import {dayAndMinute, shownScore} from '../words.ts';
import {answerList, evidenceText} from './answers.ts';
import {briefOf} from './brief.ts';
import {decisionSection, describeSigning} from './decision.ts';
import {priceSection, describeClusterPurchase} from './purchase.ts';
import {signatureBlock} from './signature.ts';
import {explainOutsideMark, whatIfTable} from './what-if.ts';
import {describeTableGap} from '../summary/short-table.ts';

export function sheetOf(input: ReportInput): Markup {
	const {result, network} = input;
	const {design, startedAt} = result;
	return markup`<div class="sheet"><header>
<p class="masthead"><span class="kicker">Cluster readiness report</span> <span class="meta"><time datetime="${startedAt}">${dayAndMinute(startedAt)}</time> · ${triedText(result)}</span></p>
<h1><bdi>${design.title}</bdi></h1>
<p class="lead">${describeClusterPurchase(network)}</p>
</header>
${verdictMarkup(input)}
<div id="basis">${blocksMarkup(basisBlocks(input))}</div>
${blocksMarkup([decisionSection(input), priceSection(input)])}
<div id="what-if">${blocksMarkup(whatIfBlocks(result))}</div>
${blocksMarkup([remarksSection(network), signatureBlock(describeSigning(result))])}</div>`;
}

/** The sheet without its layout. It begins with the verdict. */
export function sheetBlocks(input: ReportInput): Blocks {
	const {result, network} = input;
	const {tone, word, meaning, caveat} = briefOf(input);
	return [
		{kind: 'answer', tone, word: `${word}.`},
		text(describeClusterPurchase(network)),
		text([meaning, describeGoalForBuyer(result), caveat].filter(Boolean).join(' ')),
		answerList(result),
		...basisBlocks(input),
		decisionSection(input),
		priceSection(input),
		section('What each failure does', ...whatIfBlocks(result)),
		remarksSection(network),
	];
}

/** The heading says whose words these are, since nothing has checked them. */
const remarksSection = ({remarks = []}: Network): SectionBlock => ({
	...section('Remarks of the design’s author', ...remarks.map(text)),
	id: 'remarks',
});

function verdictMarkup(input: ReportInput): Markup {
	const {result} = input;
	const {tone, word, meaning, caveat} = briefOf(input);
	const score = shownScore(result);
	return markup`<section id="verdict" class="verdict ${tone}" aria-label="Verdict">
<div><p class="verdict-word">${word}</p>${score === null ? null : markup`<p class="score"><strong>${score}</strong> of 100</p>`}
<p class="meaning">${prose(meaning)}</p><p class="goal">${describeGoalForBuyer(result)} ${caveat}</p></div>
<div id="gists">${blocksMarkup([answerList(result)])}</div>
</section>`;
}

const whatIfBlocks = (result: Result): Blocks => [
	whatIfTable(result),
	aside([explainOutsideMark(result), describeTableGap(result)].filter(Boolean).join(' ')),
];

/**
 * The only place where the first page mentions guesses: those that the buyer has to confirm, and in small print those that the verdict rests on.
 * The others are written for an engineer, and are listed under “Assumed”.
 */
function basisBlocks(input: ReportInput): Blocks {
	const {result, network} = input;
	const toConfirm = [decidingGuessText(input), describeMadeUpSizes(network)];
	const smallPrint = [
		mayRestOnGuess(result) && dependenceText(result, 'The verdict'),
		evidenceText(result),
	];
	return [
		text(toConfirm.filter(Boolean).join(' ')),
		aside(smallPrint.filter(Boolean).join(' ')),
		inLabSection(result),
	];
}
