/** What the real daemons logged during faults in the live lab, among everyday noise. */
import test from 'ava';
import {gradeAll} from '../../bench/logs/grade.ts';

/** Of 336 answers. `npm run bench logs -- --seeds 2 --misses` lists the misses. */
const STATED = [
	{view: 'all nodes', right: 335, confidentlyWrong: 0},
	{view: 'excerpts of all nodes', right: 314, confidentlyWrong: 5},
] as const;

for (const {view, right, confidentlyWrong} of STATED) {
	test(`${view}: ${right} answers are right, and at most ${confidentlyWrong} confidently wrong`, async t => {
		const graded = [...(await gradeAll(view, 1)), ...(await gradeAll(view, 2))];
		const missed = graded.filter(({grade}) => grade !== 'right');
		const wrong = missed.filter(({grade}) => grade === 'confidently wrong');
		t.true(graded.length - missed.length >= right, JSON.stringify(missed));
		t.true(wrong.length <= confidentlyWrong, JSON.stringify(wrong));
	});
}
