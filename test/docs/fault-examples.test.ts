/** The step that the reference shows for each fault can be pasted into a test. */
import test from 'ava';
import {parse} from 'yaml';
import {FAULT_EXAMPLES, exampleOf} from '../../scripts/docs/fault-examples.ts';
import {loadScenario} from '../../src/app/index.ts';
import {FAULTS} from '../../src/engines/faults/index.ts';
import {shippedText} from '../_support/networks.ts';
import {proveWithoutAdvice} from '../_support/without-advice.ts';
import {faultStepSchema} from '../../src/engines/scenario/schema.ts';

test('every fault has an example that fits its keys', t => {
	for (const fault of FAULTS) {
		t.true(
			faultStepSchema(fault).safeParse(parse(exampleOf(fault.kind) ?? '')).success,
			fault.kind,
		);
	}
});

for (const {design, step} of FAULT_EXAMPLES) {
	if (design !== null) {
		test(`${step} takes place in ${design} (long)`, async t => {
			const text = `schemaVersion: 2\nsteps:\n  - ${step}\nexpect: {splitBrain: none}`;
			const scenario = loadScenario(text, 'example.yaml');
			const {result} = await proveWithoutAdvice(shippedText(design), {
				scenario,
				seed: 1,
				seeds: 1,
			});
			t.like(result.scenarios, [{status: 'completed'}]);
			t.deepEqual(
				result.findings.filter(({id}) => id.startsWith('missed-fault')),
				[],
			);
		});
	}
}
