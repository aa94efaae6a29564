/** A proof ends no run too early: a single failure that lasts a quarter of an hour does no harm that its row lacks, with its links up or down. */
import {readFileSync} from 'node:fs';
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {realisticDesign} from '../_support/realistic/design.ts';
import {pacemakerDesign} from '../_support/realistic/pacemaker.ts';
import {milderThanHeldFailures} from '../judge/impact/_support/held-law.ts';
import {sampled} from '../rooms/halves.ts';
import {DRAWS} from './_draws.ts';

/** `MORE_DESIGNS="a.yaml b.yaml"` adds files. */
const FILES = process.env['MORE_DESIGNS']?.match(/\S+/g) ?? [];

const DESIGNS = new Map([
	...FILES.map(file => [file, readFileSync(file, 'utf8')] as const),
	...Array.from({length: DRAWS}, (_, index) => [
		[`Pacemaker design ${1 + index}`, pacemakerDesign(1 + index)] as const,
		[`design ${1601 + index}`, realisticDesign(1601 + index)] as const,
	]).flat(),
]);

for (const [name, text] of sampled(DESIGNS)) {
	test.serial(`the rows of ${name} hold if their failures last`, async t => {
		t.timeout(600_000);
		await setImmediate();
		t.deepEqual(await milderThanHeldFailures(text), []);
	});
}
