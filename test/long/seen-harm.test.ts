/** No row or answer is milder than a run of that failure: on the shipped designs, on leases and on drawn designs. */
import {readdirSync, readFileSync} from 'node:fs';
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {realisticDesign} from '../_support/realistic/design.ts';
import {proveWithoutAdvice} from '../_support/without-advice.ts';
import {leasedDesign} from '../judge/impact/_support/leased-design.ts';
import {milderThanRuns} from '../judge/impact/_support/seen-harm.ts';
import {sampled} from '../rooms/halves.ts';
import {DRAWS} from './_draws.ts';

/** `MORE_DESIGNS="a.yaml b.yaml"` adds other files. */
const FILES = [
	...readdirSync('topology', {recursive: true, encoding: 'utf8'})
		.filter(name => name.endsWith('.yaml'))
		.map(name => `topology/${name}`),
	...(process.env['MORE_DESIGNS']?.match(/\S+/g) ?? []),
];

const DESIGNS = new Map([
	...FILES.map(file => [file, readFileSync(file, 'utf8')] as const),
	...[{}, {isHa: true}, {isHa: true, pingS: 10}, {hasLeases: false}].map(
		options => [`Gluster with ${JSON.stringify(options)}`, leasedDesign(options)] as const,
	),
	...Array.from(
		{length: DRAWS},
		(_, index) => [`design ${901 + index}`, realisticDesign(901 + index)] as const,
	),
]);

for (const [name, text] of sampled(DESIGNS)) {
	test.serial(`the table and the answers of ${name} have all that its runs saw`, async t => {
		t.timeout(600_000);
		await setImmediate();
		t.deepEqual(milderThanRuns(await proveWithoutAdvice(text)), []);
	});
}
