/** Designs whose truth is known: none that the tool judged rightly may be judged wrongly again. */
import test from 'ava';
import {designFindings} from './_support/judge-design.ts';
import {assertAsKnown} from './_support/known.ts';

/** A design whose ring falls apart all the time takes half a minute of computing. */
const TIMEOUT_MS = 900_000;

for (const {id, title, find} of designFindings()) {
	test(`${id}: ${title}`, async t => {
		t.timeout(TIMEOUT_MS);
		assertAsKnown(t, await find());
	});
}
