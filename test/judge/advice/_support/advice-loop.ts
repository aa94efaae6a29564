/** Follows the advice on a design as its owner would, and says where that does not end well. */
import {parseDocument, type YAMLSeq} from 'yaml';
import {checkToCompare} from '../../../../src/app/check/check.ts';
import {compareOffers} from '../../../../src/app/compare/compare-offers.ts';
import {advise, check, prove} from '../../../../src/app/index.ts';
import type {Result} from '../../../../src/judge/scoring/result.types.ts';
import {conclusionOf} from '../../../../src/report/comparison/conclusion.ts';

const purchasesOf = ({nextSteps}: Result): readonly string[] =>
	nextSteps.flatMap(({toBuy}) => toBuy).sort();

const isReady = ({verdict}: Pick<Result, 'verdict'>): boolean => verdict.startsWith('ready');

function reordered(text: string): string {
	const document = parseDocument(text);
	for (const section of ['providers', 'switches', 'cables']) {
		(document.get(section) as YAMLSeq | undefined)?.items.reverse();
	}
	return String(document);
}

/** The laws that the forecast alone can break. */
export function brokenPurchaseLaws(text: string): readonly string[] {
	const {result} = check(text);
	const purchases = purchasesOf(result);
	const smallServers = purchases
		.map(part => Number(/^(\d+) small server/.exec(part)?.[1] ?? 0))
		.reduce((sum, count) => sum + count, 0);
	return broken({
		'a design that is not ready has a needed step':
			result.verdict !== 'not-ready' || result.nextSteps.some(({need}) => need === 'needed'),
		'the steps buy at most one small server': smallServers <= 1,
		'the order in the file does not change what is bought':
			String(purchases) === String(purchasesOf(check(reordered(text)).result)),
	});
}

/** The laws of the patch. `advise` has proven it with the first seed, and `seeds` are further ones. */
export async function brokenPatchLaws(
	text: string,
	seeds: readonly number[],
): Promise<readonly string[]> {
	const {advice, changedText} = await advise(text);
	const [patch] = [...advice.turning, ...advice.improving];
	if (changedText === null || patch === undefined) {
		const isStretched = (check(text).result.answers.latency?.idle?.lowMs ?? 0) >= 2;
		return broken({
			'a design that is not ready has a patch': advice.verdict !== 'not-ready' || isStretched,
		});
	}
	const proofs: Pick<Result, 'verdict'>[] = [patch];
	for (const seed of seeds) {
		proofs.push((await prove(changedText, {seed})).result);
	}
	return broken({
		'the patched design is ready with every seed': proofs.every(isReady),
		'the patch does not lower the score': patch.score >= advice.score,
		'a comparison does not prefer the design without the patch':
			(await betterOf(text, changedText)) !== 0,
	});
}

/** Which of two designs `compare` prefers, by their forecasts. */
export async function betterOf(first: string, second: string): Promise<0 | 1 | null> {
	const forecast = (text: string, file: string) => checkToCompare(text, {file});
	const {ranked} = await compareOffers(
		[forecast(first, 'a.yaml'), forecast(second, 'b.yaml')],
		forecast,
	);
	return conclusionOf(ranked).better;
}

const broken = (laws: Readonly<Record<string, boolean>>): readonly string[] =>
	Object.entries(laws).flatMap(([law, holds]) => (holds ? [] : law));
