import {readFileSync} from 'node:fs';
import test from 'ava';
import {createSimulator} from '../../../src/engines/simulator/simulator.ts';
import {CEPH_DESIGN, stallsMs} from '../../_support/ceph-stalls.ts';
import {networkOf} from '../../_support/networks.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';
import {consequenceIn, worstIn} from '../../_support/topics.ts';
import {describeDisruption} from '../../../src/outcome/words/disruption.ts';

const TEXT = readFileSync(CEPH_DESIGN, 'utf8');

async function simulated(text: string, id: string, seeds = 1): Promise<readonly number[]> {
	const network = networkOf(text);
	const stalls = Array.from({length: seeds}, (_, seed) =>
		stallsMs(createSimulator({network, seed, onProgress: () => undefined}), network, [id]),
	);
	return (await Promise.all(stalls)).flat();
}

/** Stalls fall into two groups, by whether an OSD has to find another monitor, and a median would jump between them. */
const mean = (values: readonly number[]): number =>
	values.reduce((sum, value) => sum + value, 0) / values.length;

/** Seconds in the live lab of this design, with Ceph 16.2.15. */
const MEASURED = {
	'node-crash:n3': [24.4, 24.7, 25.5, 25.6, 29.1, 30.2, 31, 32],
	'cable-cut:n3-back': [26.8, 27.1, 28.5, 30],
	'node-shutdown:n2': [15.4, 15.5, 19.6],
};

for (const [id, seconds] of Object.entries(MEASURED)) {
	test(`the simulated stall of ${id} is within 15 % of the measured one`, async t => {
		const ratio = mean(await simulated(TEXT, id, 15)) / (1000 * mean(seconds));
		t.true(Math.abs(ratio - 1) <= 0.15, String(ratio));
	});
}

test('one of two hosts cannot have the other marked down, unless the design lets it', async t => {
	for (const [keys, isLost] of [
		['', true],
		[', mon_osd_min_down_reporters: 1', false],
	] as const) {
		const text = TEXT.replace('osds: {n1..3: 1}', `osds: {n1..2: 1}, size: 2, min_size: 1${keys}`);
		const row = withoutAdvice(text).consequences.find(({id}) => id === 'server:n2');
		t.is(consequenceIn(row) === 'down', isLost);
		t.is(
			worstIn(row, 'storage').some(entry =>
				describeDisruption(networkOf(text), entry).includes('mon_osd_min_down_reporters'),
			),
			isLost,
		);
		t.is((await simulated(text, 'node-crash:n2'))[0] === Infinity, isLost);
	}
});
