/** Why one design is recommended, and under which condition the other would be right. Each text calls its own design “it”. */
import {joinSentences} from '../../judge/checks/_sentences.ts';
import {toSentences} from '../summary/risk-words.ts';
import {isMinor} from './advantages.ts';
import type {RankedPair, Favourite} from './decision.types.ts';
import {otherSide} from './differing-findings.ts';
import {priceGapOf, whyIncomparable, describeUnpricedExcess, describeCost} from './price.ts';

type Explained = {readonly reason: string; readonly condition: string};

export function explainChoice(
	ranked: RankedPair,
	favourite: Favourite,
	otherName: string,
): Explained {
	const {side, by} = favourite;
	const other = otherSide(side);
	const lead = joinSentences(
		...ranked.needs[side].map(({text}) => `It ${text}.`),
		describePrice(ranked, favourite),
		...ranked.needs[other].map(({text}) => `The other ${text}.`),
	);
	const onlyIf = (condition: string): string => `Buy ${otherName} only ${condition}.`;
	const merits = toSentences(nameAdvantages(ranked, side, {own: 'it', other: 'the other'}));
	const [drawback, ...more] = nameAdvantages(ranked, other, {own: 'the other', other: null});
	const drawbacks = drawback !== undefined && toSentences([`but ${drawback}`, ...more]);
	const ofOther = nameAdvantages(ranked, side, {own: 'the recommended one', other: 'it'});
	if (by === 'flaw') {
		return {
			reason: joinSentences(lead, drawbacks),
			condition: joinSentences(`Do not buy ${otherName} as it is.`, toSentences(ofOther)),
		};
	}
	if (by === 'safety' || by === 'speed') {
		return {
			reason: joinSentences(lead, merits),
			condition: onlyIf(describeRiskierCase(ranked, other)),
		};
	}
	return {
		reason: joinSentences(lead, drawbacks),
		condition: joinSentences(
			onlyIf(describeDearerCase(ranked, favourite)),
			!ranked.advantages[side].every(isMinor) && toSentences(ofOther),
		),
	};
}

const FOR_THE_REST = 'for what is not compared here, such as computing power';

/** The condition for a design that is safer, faster or neither, but loses on something else. */
function describeDearerCase(ranked: RankedPair, {side, by}: Favourite): string {
	if (by === 'job') {
		return 'if the smaller job is enough';
	}
	const [gravest] = ranked.advantages[otherSide(side)];
	const conditions = [
		priceGapOf(ranked) === null && by === 'changes' && 'if it costs less with its changes',
		gravest &&
			(gravest.weight === 'speed' ? 'if you need that speed' : 'if you cannot accept that'),
		by === 'price' &&
			describeUnpricedExcess(ranked, side) !== null &&
			'if the parts without a price cost more than the difference',
	];
	return conditions.filter(Boolean).join(', or ') || FOR_THE_REST;
}

/** The condition for a design that loses on safety or speed. */
function describeRiskierCase(ranked: RankedPair, side: 0 | 1): string {
	const [gravest] = ranked.advantages[side];
	if (gravest !== undefined && gravest.weight !== 'speed') {
		const [merit] = nameAdvantages(ranked, side, {own: 'it', other: 'the recommended one'});
		return `if this matters more to you: ${merit ?? ''}`;
	}
	const gap = priceGapOf(ranked);
	if (gap === null) {
		return 'if you can accept that, and it costs much less';
	}
	if (gap.cheaper === side) {
		return 'if you can accept that';
	}
	return gravest === undefined ? FOR_THE_REST : 'if you can accept that, and need its speed';
}

/** A lower price may leave out parts. */
function describePrice(ranked: RankedPair, {side, by}: Favourite): string {
	const gap = priceGapOf(ranked);
	if (gap === null) {
		const less =
			by === 'hardware' ? 'It has less hardware.' : by === 'changes' && 'It needs fewer changes.';
		return joinSentences(whyIncomparable(ranked), less);
	}
	const cheaper = gap.cheaper ?? side;
	const missing = describeUnpricedExcess(ranked, cheaper);
	const whose = cheaper === side ? 'its' : 'the other’s';
	const without = missing === null ? '' : `, but ${whose} price leaves out ${missing}`;
	return `It ${describeCost(ranked, side) ?? ''}${without}.`;
}

/** How many advantages of a design are named. The rest of the comparison has the others. */
const NAMED_MAX = 2;

/** What the design with the advantages is called, and the other. That is `null` where the text is about the other anyway. */
type Names = {readonly own: string; readonly other: string | null};

/** The gravest advantages of a design, as clauses. Speed is not named beside safety. */
export function nameAdvantages(
	{advantages}: RankedPair,
	side: 0 | 1,
	{own, other}: Names,
): readonly string[] {
	const ofSafety = advantages[side].filter(({weight}) => weight !== 'speed');
	const named = ofSafety.length > 0 ? ofSafety.slice(0, NAMED_MAX) : advantages[side].slice(0, 1);
	return named.map((advantage, index) => {
		const isSameDesign = other === null || 'harm' in (named[index - 1] ?? {});
		return 'harm' in advantage
			? `${isSameDesign ? '' : `with ${other}, `}${advantage.harm}`
			: `${own} ${advantage.merit}`;
	});
}
