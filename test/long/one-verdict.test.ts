/** On drawn designs, summary, findings and verdict agree, and better hardware never gets a worse result. */
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {range} from 'es-toolkit/math';
import {check} from '../../src/app/index.ts';
import {createPrng} from '../../src/core/prng.ts';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import {realisticDesign} from '../_support/realistic/design.ts';
import {drawShape, pick, type Shape} from '../_support/realistic/shape.ts';
import {contradictionsIn} from '../judge/scoring/_support/one-answer.ts';
import {sampled} from '../rooms/halves.ts';
import {DRAWS} from './_draws.ts';

const FIRST = Number(process.env['FIRST_DRAW'] ?? 101);

const VERDICTS = ['not-ready', 'inconclusive', 'ready-with-risks', 'ready'];

function shapeOf(seed: number): Shape {
	const prng = createPrng(seed, 'one verdict');
	const shape = drawShape(prng, {});
	const purposes = shape.hasHa
		? (['home-ha', 'company-ha'] as const)
		: (['home', 'company'] as const);
	return {...shape, guests: 2 * shape.nodes, purpose: pick(prng, purposes)};
}

const atRate = (text: string, rate: string) =>
	text.replaceAll(/rate: [\d.]+[GM]bit/g, `rate: ${rate}`);

/** Pairs of a design and a better one. */
function improvements(seed: number): readonly (readonly [string, string, string])[] {
	const shape = shapeOf(seed);
	const drawn = (change: Partial<Shape>) => realisticDesign(seed, {...shape, ...change});
	const [slow, middle, fast] = ['1Gbit', '2.5Gbit', '10Gbit'].map(rate => atRate(drawn({}), rate));
	const pairs = [
		['2.5 for 1 Gbit', slow ?? '', middle ?? ''],
		['10 for 2.5 Gbit', middle ?? '', fast ?? ''],
		['a second cable between the switches', drawn({peerCables: 1}), drawn({peerCables: 2})],
		['a second power supply', drawn({supplies: 'mixed'}), drawn({supplies: 'dual'})],
		['a second switch', drawn({fabric: 'one-switch'}), drawn({fabric: 'active-backup'})],
	] as const;
	return pairs.filter(([, before, after]) => before !== after);
}

/** The larger, the better. A forecast leaves the verdict open, so its findings tell the verdict that they allow. */
function gradesOf(result: Result) {
	const known = result.findings.filter(({id}) => id !== 'untested');
	const hasRisks = known.some(({state}) => state === 'to-decide');
	const verdict = known.some(({state}) => state === 'blocks')
		? result.verdict
		: hasRisks
			? 'ready-with-risks'
			: 'ready';
	const {limitMs, belowTarget = 'no'} = result.answers.latency ?? {};
	return {
		verdict: VERDICTS.indexOf(verdict),
		score: result.score,
		limit: limitMs ?? Infinity,
		'answer to 2 ms': ['no', 'unknown', 'probably', 'yes'].indexOf(belowTarget),
	};
}

for (const seed of sampled(range(FIRST, FIRST + DRAWS))) {
	test.serial(`design ${seed} has one verdict, which better hardware does not worsen`, async t => {
		t.timeout(600_000);
		await setImmediate();
		const results = new Map<string, Result>();
		const resultOf = (text: string): Result => {
			const result = results.get(text) ?? check(text).result;
			results.set(text, result);
			return result;
		};
		const worse = improvements(seed).flatMap(([name, ...texts]) => {
			const [before = [], after = []] = texts.map(text => Object.entries(gradesOf(resultOf(text))));
			return after.flatMap(([grade, now], index) => {
				const was = before[index]?.[1] ?? 0;
				// A second switch puts another hop and its queue on some paths.
				const isLonger = name === 'a second switch' && grade === 'answer to 2 ms';
				return now < was && !isLonger ? `${name}: the ${grade} falls from ${was} to ${now}` : [];
			});
		});
		t.deepEqual([...new Set([...results.values()].flatMap(contradictionsIn)), ...worse], []);
	});
}
