/** What a comparison opens with: which design to buy, when the other would be right, and what they need. */
import {uniq, intersection, difference} from 'es-toolkit/array';
import {intersects} from '../../core/lists.ts';
import {joined} from '../../core/text.ts';
import {joinSentences} from '../../judge/checks/_sentences.ts';
import {isFatal, listRisksToDecide} from '../../judge/scoring/findings/read.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {TARGET_RTT_MS} from '../../model/network/two-ms.ts';
import type {ReportInput} from '../report.types.ts';
import {listQuestions} from '../sheet/decision.ts';
import type {Tone} from '../summary/answer.types.ts';
import {describeRisk, asClause, toSentences} from '../summary/risk-words.ts';
import {describeDecidingGuesses} from './caveats.ts';
import type {Conclusion, Side, Comparison} from './comparison.types.ts';
import type {RankedPair, Offer, Favourite} from './decision.types.ts';
import {otherSide, findExclusiveFindings, SIDES} from './differing-findings.ts';
import {describeCost, whyIncomparable} from './price.ts';
import {explainChoice, nameAdvantages} from './reasons.ts';

export const NOT_COMPARED = 'Computing power and the speed of disks are not compared.';

/** The headline continues with the first of the paragraphs. */
type Recommendation = Omit<Conclusion, 'reasons'> & {
	readonly tone: Tone;
	readonly paragraphs: readonly string[];
};

type Named = RankedPair & {readonly names: Side<string>};

export function conclusionOf(ranked: RankedPair): Conclusion {
	const {better, headline, paragraphs} = recommend(ranked);
	return {better, headline, reasons: joinSentences(...paragraphs)};
}

export function recommend(ranked: RankedPair): Recommendation {
	const named = {...ranked, names: quotedNames(ranked.comparison)};
	const {decision, pair} = ranked;
	const {paragraphs, ...opening} =
		decision.kind === 'choice' ? describeChoice(named, decision) : describeNoChoice(named);
	const guess =
		opening.better !== null &&
		describeDecidingGuesses(pair[opening.better]) !== '' &&
		'The recommendation may rest on a guess.';
	const shared = joinSentences(
		describeSharedChanges(ranked),
		describeSharedRisks(ranked),
		guess,
		goalsText(pair),
	);
	return {
		...opening,
		paragraphs: [...paragraphs, shared].filter((text, index) => index === 0 || text !== ''),
	};
}

function describeChoice(named: Named, decision: Favourite): Recommendation {
	const {side} = decision;
	const other = otherSide(side);
	const design = named.pair[side];
	const obstacle = describeObstacle(design.result);
	const {reason, condition} = explainChoice(named, decision, named.names[other]);
	const name = named.names[side];
	return {
		better: side,
		tone: obstacle === null ? 'pass' : 'risk',
		headline: obstacle === null ? `Buy ${name}` : `Choose ${name}, but do not buy it yet`,
		paragraphs: [
			joinSentences(obstacle, describeOwnChanges(named, side, 'It'), reason),
			joinSentences(
				condition,
				decision.by !== 'flaw' && describeOwnChanges(named, other, 'It then'),
			),
		],
	};
}

/** Says why a design cannot be bought as it stands after its changes, or returns `null` if it can. */
export function describeObstacle(result: Result): string | null {
	const flaw = result.findings.find(isFatal);
	if (flaw !== undefined) {
		return `No known change makes it ready: ${describeRisk(flaw, result)}.`;
	}
	const [question] = listQuestions(result);
	if (question !== undefined) {
		return `A question is still open: ${joinSentences(...question.texts.map(text => `${text}.`))}`;
	}
	return result.verdict.startsWith('ready') && result.named !== true
		? null
		: 'Not every failure has been tested.';
}

function describeNoChoice(named: Named): Recommendation {
	const {decision, names, needs, pair} = named;
	const merits = SIDES.map(side =>
		toSentences(nameAdvantages(named, side, {own: names[side], other: names[otherSide(side)]})),
	);
	const changes = joinSentences(...SIDES.map(side => describeOwnChanges(named, side, names[side])));
	if (decision.kind === 'equal') {
		const obstacle = describeObstacle(pair[0].result) ?? describeObstacle(pair[1].result);
		return {
			better: null,
			tone: obstacle === null ? 'pass' : 'risk',
			headline:
				obstacle === null
					? 'The two are equal, so buy either'
					: 'The two are equal, but buy neither yet',
			paragraphs: [
				joinSentences('They cost the same, and no failure tells them apart.', obstacle),
				changes,
			],
		};
	}
	const cost = describeCost(named, 0);
	const price = cost === null ? whyIncomparable(named) : `${names[0]} ${cost}.`;
	const jobs = SIDES.flatMap(side => needs[side].map(({text}) => `${names[side]} ${text}.`));
	const question =
		decision.kind === 'open-answer'
			? [
					`For ${names[decision.side]}, ${decision.question.texts.join('. ')}.`,
					'The choice depends on that.',
				]
			: decision.kind === 'open-job'
				? ['Which job does the cluster have to do?']
				: ['Which of the two costs less? Buy that one.'];
	return {
		better: null,
		tone: 'unknown',
		headline: 'Answer one question first',
		paragraphs: [joinSentences(...question, ...jobs, price), joinSentences(...merits), changes],
	};
}

const summariesOf = ({changes}: Offer): readonly string[] =>
	uniq(changes.map(({summary}) => asClause(summary)));

const listSharedChanges = ({offers}: RankedPair): readonly string[] =>
	intersection(summariesOf(offers[0]), summariesOf(offers[1])).toSorted();

function describeSharedChanges(ranked: RankedPair): string | null {
	const shared = listSharedChanges(ranked);
	return shared.length === 0 ? null : `Both need ${joined(shared)}.`;
}

/** Names the gravest risk that neither design avoids, and a miss of 2 ms even where the owner allows it. */
function describeSharedRisks(ranked: RankedPair): string {
	const {pair, comparison, decision} = ranked;
	const side = decision.kind === 'choice' ? decision.side : 0;
	const {result} = pair[side];
	const own = findExclusiveFindings(ranked, side);
	const areSlow = comparison.latency.every(latency => latency?.belowTarget === 'no');
	const [risk] = listRisksToDecide(result).filter(
		finding =>
			finding.unanswered !== true &&
			finding.missesTwoMs !== true &&
			!own.some(({id, failures}) => id === finding.id || intersects(failures, finding.failures)) &&
			pair[otherSide(side)].result.findings.some(({id}) => id === finding.id),
	);
	return joinSentences(
		risk && `Both have this risk: ${describeRisk(risk, result)}.`,
		areSlow && `In both, round trips can exceed ${TARGET_RTT_MS} ms.`,
	);
}

function describeOwnChanges(ranked: RankedPair, side: 0 | 1, name: string): string | null {
	const own = difference(summariesOf(ranked.offers[side]), listSharedChanges(ranked));
	return own.length === 0 ? null : `${name} needs ${joined(own)}.`;
}

/** Whether the designs were judged for different purposes, guessed or stated. The oldest results have none. */
export function haveOtherGoals(results: readonly Result[]): boolean {
	const [first, second] = results.map(({requirements}) => requirements.purpose?.name);
	return first !== undefined && second !== undefined && first !== second;
}

const goalsText = (pair: Side<ReportInput>): string | null =>
	haveOtherGoals(pair.map(({result}) => result))
		? 'The goals differ, so the two verdicts do not apply the same requirements.'
		: null;

/** The designs' titles, or their files if they have the same title. */
function quotedNames(comparison: Comparison): Side<string> {
	const [firstTitle, secondTitle] = comparison.titles;
	return firstTitle === secondTitle
		? distinctFileNames(comparison)
		: [`“${firstTitle}”`, `“${secondTitle}”`];
}

/** The files' names without their folders, if those tell the two designs apart. */
export function distinctFileNames({designs}: Comparison): readonly [string, string] {
	const [first = '', second = ''] = designs.map(path => path.split(/[/\\]/).at(-1));
	if (first !== second) {
		return [first, second];
	}
	return designs[0] === designs[1] ? [`${first} (first)`, `${second} (second)`] : designs;
}
