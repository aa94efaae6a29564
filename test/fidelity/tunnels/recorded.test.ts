/**
 * Holds the simulator to times that the live lab measured on tunnels. To add a draw, copy its title, texts and `lab` from the output of
 * `npm run task fidelity -- --tunnels short --random N --json`.
 */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {gradeOf, timesText} from '../timed/grade.ts';
import type {TimedDraw, Times} from '../timed/timed.types.ts';
import {simulatedTimes} from '../timed/trial.ts';
import {TUNNEL_KINDS} from './draw-design.ts';
import {TUNNELS} from './draw.ts';

const RECORDED = JSON.parse(
	readFileSync('test/fixtures/tunnel-labs.json', 'utf8'),
) as readonly (TimedDraw & {readonly lab: Times})[];

for (const {lab, ...drawn} of RECORDED) {
	test(`the simulator agrees with the lab on ${drawn.title} (long)`, async t => {
		const seeds = await simulatedTimes(TUNNELS, drawn);
		t.is(gradeOf(lab, seeds), 'agrees', timesText(lab, seeds));
	});
}

test('the draws and the recorded labs have every kind of tunnel', t => {
	const drawn = Array.from({length: 60}, (_, index) => TUNNELS.draw('short', 1, index + 1));
	for (const draws of [drawn, RECORDED]) {
		const isMissing = (kind: string): boolean =>
			!draws.some(({designText}) => designText.includes(`kind: ${kind},`));
		t.deepEqual(TUNNEL_KINDS.filter(isMissing), []);
	}
});

test('a time outside the seeds’ range by a quarter and 5 s is a disagreement', t => {
	const none = {'no quorum': 0, 'nodes out': 0, 'two holders': 0, 'no holder': 0};
	const seeds = [20, 40].map(rejoin => ({...none, rejoin}));
	t.deepEqual(
		[9, 11, 54, 56].map(rejoin => gradeOf({...none, rejoin}, seeds)),
		['too gloomy', 'agrees', 'agrees', 'too hopeful'],
	);
});
