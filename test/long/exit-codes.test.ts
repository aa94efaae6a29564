/** A drawn design exits with 0 exactly if its screen doubts neither latency, quorum nor split brain, and the printed lines settle what they name. */
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {range} from 'es-toolkit/math';
import {blockerIdOf, pipelineOf} from '../../src/judge/scoring/pipeline.ts';
import {editDesignData} from '../../src/model/edit/edit-design.ts';
import {terminalSummary} from '../../src/report/terminal.ts';
import {withPrintedAcceptance} from '../_support/accept-risks.ts';
import {realisticDesign} from '../_support/realistic/design.ts';
import {proveWithoutAdvice} from '../_support/without-advice.ts';
import {sampled} from '../rooms/halves.ts';
import {DRAWS} from './_draws.ts';

const PURPOSES = ['home', 'company', 'home-ha'] as const;

for (const seed of sampled(range(1, 1 + DRAWS))) {
	test.serial(`the exit code of design ${seed} is that of its screen`, async t => {
		t.timeout(600_000);
		// AVA hears of the tests before this one only when the event loop turns.
		await setImmediate();
		const design = editDesignData(realisticDesign(seed), spec => {
			spec.requirements = {purpose: PURPOSES[seed % PURPOSES.length] ?? 'home'};
		});
		const {result} = await proveWithoutAdvice(design, {seed});
		const screen = terminalSummary(result, {width: 200, colour: false, reportPath: null});
		const isDoubted = /^ +[!?✕] (?:Latency|Quorum|Split brain) /m.test(screen);
		t.is(
			pipelineOf(result).exitCode === 0,
			result.verdict.startsWith('ready') && !isDoubted,
			screen,
		);
		const accepted = withPrintedAcceptance(design, result);
		if (accepted !== null) {
			const {result: after} = await proveWithoutAdvice(accepted, {seed});
			const open = new Set(pipelineOf(after).blockers.map(({id}) => id));
			t.true(after.verdict.startsWith('ready'), screen);
			t.deepEqual(
				after.findings.filter(one => one.toAccept !== undefined && open.has(blockerIdOf(one))),
				[],
				screen,
			);
		}
	});
}
