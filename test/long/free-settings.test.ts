/** The law of drafts: none has a finding that a free setting of `init`'s own would remove. */
import test from 'ava';
import {init} from '../../src/app/init/init.ts';
import {RingproofError} from '../../src/core/errors.ts';
import {createPrng, type Prng} from '../../src/core/prng.ts';
import {
	type Answers,
	isAsked,
	mayHaveTunnel,
	PART_QUESTIONS,
	QUESTIONS,
	VPN_QUESTION,
} from '../../src/model/draft/answers.types.ts';
import {impliedBy} from '../../src/model/draft/mesh.ts';
import {freeRemedies} from '../_support/free-remedies.ts';
import {DRAWS} from './_draws.ts';

function drawAnswers(prng: Prng): Partial<Answers> {
	const answers: Record<string, unknown> = {nodes: 2 + prng.below(5)};
	const draw = (name: string, values: readonly unknown[], chance = 0.25): void => {
		if (prng.next() < chance) {
			answers[name] = values[prng.below(values.length)];
		}
	};
	for (const [name, {choices}] of Object.entries(QUESTIONS)) {
		draw(name, Object.keys(choices), 1);
	}
	Object.assign(answers, impliedBy(answers));
	draw('vpn', Object.keys(VPN_QUESTION.choices), mayHaveTunnel(answers) ? 0.5 : 0);
	draw('places', [['48.14, 11.58', '48.15, 11.58']], mayHaveTunnel(answers) ? 0.7 : 0);
	for (const [name, {choices}] of Object.entries(PART_QUESTIONS)) {
		draw(name, Object.keys(choices), isAsked(name, answers) ? 0.25 : 0);
	}
	draw('backupEvery', ['1d']);
	draw('ports', [2, 3, 4, 6, '2x1G+2x10G']);
	return answers;
}

/** Draws until `init` takes the answers. */
function drawDraft(prng: Prng) {
	for (;;) {
		const answers = drawAnswers(prng);
		try {
			return {answers, ...init(answers)};
		} catch (error) {
			if (!(error instanceof RingproofError) || error.exitCode !== 64) {
				throw error;
			}
		}
	}
}

test('no draft has a finding that a free setting would remove', t => {
	t.timeout(DRAWS * 60_000);
	const found = Array.from({length: 2 * DRAWS}, (_, seed) => {
		const {answers, text, command} = drawDraft(createPrng(seed, 'drafts'));
		return freeRemedies(text, answers).map(remedy => `${command}: ${remedy}`);
	});
	t.deepEqual(found.flat(), []);
});
