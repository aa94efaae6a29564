/**
 * Holds the simulator to times that the live lab measured on storage. To add a draw, copy its title, texts and `lab` from the output of
 * `npm run task fidelity -- --storage short --random N --json`, or with `--stretched`.
 */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {gradeOf, timesText} from '../timed/grade.ts';
import type {TimedDraw, Times} from '../timed/timed.types.ts';
import {simulatedTimes} from '../timed/trial.ts';
import {STORAGE, STORAGE_KINDS} from './draw.ts';
import {STRETCHED} from './stretched.ts';

const RECORDED = JSON.parse(
	readFileSync('test/fixtures/storage-labs.json', 'utf8'),
) as readonly (TimedDraw & {readonly lab: Times})[];

for (const {lab, ...drawn} of RECORDED) {
	test(`the simulator agrees with the lab on ${drawn.title} (long)`, async t => {
		const seeds = await simulatedTimes(STORAGE, drawn);
		t.is(gradeOf(lab, seeds), 'agrees', timesText(lab, seeds));
	});
}

/** `grade` marks the draws on which the simulator is known to be too gloomy. */
const RECORDED_STRETCHED = JSON.parse(
	readFileSync('test/fixtures/stretched-labs.json', 'utf8'),
) as readonly (TimedDraw & {readonly lab: Times; readonly grade?: 'too gloomy'})[];

for (const {lab, grade = 'agrees', ...drawn} of RECORDED_STRETCHED) {
	test(`the simulator is no more hopeful than the lab on ${drawn.title} (long)`, async t => {
		const seeds = await simulatedTimes(STRETCHED, drawn);
		t.true(['agrees', grade].includes(gradeOf(lab, seeds)), timesText(lab, seeds));
	});
}

test('the draws are valid designs, and they and the recorded labs have every kind of storage', t => {
	const drawn = Array.from({length: 24}, (_, index) => STORAGE.draw('short', 1, index + 1));
	t.notThrows(() => drawn.map(({designText}) => loadNetwork(designText, 'design.yaml')));
	for (const draws of [drawn, RECORDED]) {
		const isMissing = (kind: string): boolean => !draws.some(({title}) => title.includes(kind));
		t.deepEqual(STORAGE_KINDS.filter(isMissing), []);
	}
});
