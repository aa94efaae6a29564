/** The laws of the next steps, over the realistic test designs and over drawn ones. */
import {readdirSync, readFileSync} from 'node:fs';
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {SCREENS} from '../../scripts/docs/screens.ts';
import {check} from '../../src/app/index.ts';
import {FENCING_PAIR, minis, oneBond, twoSpeeds} from '../judge/advice/_support/common-clusters.ts';
import {designOf} from '../judge/advice/_support/remedies-work.ts';
import {brokenLaws} from '../judge/advice/_support/step-laws.ts';
import {unevenDesign} from '../judge/advice/_support/uneven.ts';
import {sampled} from '../rooms/halves.ts';
import {DRAWS} from './_draws.ts';

const written = ['topology', 'topology/gallery', 'test/fixtures/reality/flawed'].flatMap(folder =>
	readdirSync(folder)
		.filter(name => name.endsWith('.yaml'))
		.map(name => ({name, text: readFileSync(`${folder}/${name}`, 'utf8')})),
);

const drawn = Array.from({length: DRAWS}, (_, index) => ({
	name: `design ${5001 + index}`,
	text: designOf(5001 + index),
}));

const uneven = Array.from({length: DRAWS}, (_, index) => ({
	name: `uneven design ${index + 1}`,
	text: unevenDesign(index + 1),
}));

const common = [
	{name: 'mini PCs that replicate', text: minis({})},
	{name: 'mini PCs with backups', text: minis({traffic: 'backup: {to: vault}'})},
	{
		name: 'Ceph on one switch that may fail',
		text: twoSpeeds({links: ['fast0'], purpose: 'home-ha'}),
	},
	{name: 'a pair that fences', text: FENCING_PAIR},
	{name: 'a bond to two plain switches', text: oneBond('')},
	{name: 'a bond to a stack', text: oneBond('stack: top')},
];

for (const {name, text} of sampled([...written, ...common, ...drawn, ...uneven])) {
	test.serial(`the steps of ${name} keep the laws`, async t => {
		t.timeout(600_000);
		// AVA hears of the tests before this one only when the event loop turns.
		await setImmediate();
		t.deepEqual(brokenLaws(text), []);
	});
}

for (const links of sampled([['slow0'], ['fast0'], ['slow0', 'fast0'], ['fast0', 'slow0']])) {
	test.serial(`one Ceph switch has its repair, with corosync on ${links.join(' and ')}`, t => {
		const text = twoSpeeds({links});
		t.is(check(text).result.afterNeededSteps?.blocker, null);
		t.deepEqual(brokenLaws(text), []);
	});

	for (const ceph of ['over: slow0', 'over: slow0, cluster_network: fast0']) {
		// Nothing moves Ceph onto a link that corosync prefers and has to itself.
		const mayMove = links[0] === 'slow0' || ceph.includes('fast0');
		test.serial(
			`Ceph with ${ceph} ${mayMove ? 'moves to the fast network' : 'stays'}, with corosync on ${links.join(' and ')}`,
			t => {
				const text = twoSpeeds({ceph, links, purpose: 'home-ha'});
				const steps = check(text).result.nextSteps;
				t.is(
					steps.some(({change, isFree}) => change === 'storage-elsewhere:ceph' && isFree),
					mayMove,
				);
				t.deepEqual(brokenLaws(text), []);
			},
		);
	}
}

test.serial('the file of first screens is current', async t => {
	t.timeout(600_000);
	t.is(readFileSync(SCREENS.path, 'utf8'), await SCREENS.render(), 'Run `npm run generate`.');
});
