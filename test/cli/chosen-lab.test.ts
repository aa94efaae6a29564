import test from 'ava';
import {labToEnter} from '../../src/cli/labs/labs.ts';
import {RingproofError} from '../../src/core/errors.ts';
import type {LabInfo} from '../../src/engines/docker/cleanup.ts';

const lab = (run: string, state: LabInfo['state']) => ({run, state}) as LabInfo;

const [OF_UP, OF_PROOF] = [lab('a1', 'detached'), lab('b2', 'owned')];

test('`exec` enters the lab of `up` while a proof runs, and the proof’s if it is named or alone', t => {
	t.is(labToEnter([OF_PROOF, OF_UP], undefined), OF_UP);
	t.is(labToEnter([OF_PROOF, OF_UP], 'b2'), OF_PROOF);
	t.is(labToEnter([OF_PROOF], undefined), OF_PROOF);
});

test('between two labs of `up`, the error names `--run` and both labs', t => {
	const labs = [OF_UP, OF_PROOF, lab('c3', 'detached')];
	const error = t.throws(() => labToEnter(labs, undefined), {instanceOf: RingproofError});
	t.regex(error.problems[0]?.remedy ?? '', /`--run`: a1, c3\./);
});
