/** A size that `init` guessed neither blocks nor buys, and is printed on no list of parts. */
import test from 'ava';
import {check} from '../../../src/app/check/check.ts';
import {init} from '../../../src/app/init/init.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';
import type {Answers} from '../../../src/model/draft/answers.types.ts';
import {hardwareOf} from '../../../src/report/summary/hardware.ts';
import {networkOf} from '../../_support/networks.ts';

const SIZE_CHECKS = ['guests-fit-in-memory', 'disks-fit', 'capacity-with-one-node-down'];

function shortagesOf(answers: Partial<Answers>): readonly string[] {
	const {findings} = judge({network: networkOf(init(answers).text), runs: []});
	return findings
		.filter(({state}) => state === 'blocks' || state === 'to-decide')
		.filter(({cause, checks}) => cause === 'memory' || checks.some(id => SIZE_CHECKS.includes(id)))
		.map(({text}) => text);
}

const LAYOUTS: readonly Partial<Answers>[] = [
	{nodes: 2, purpose: 'home-ha', guests: 10, nodeMemory: '32GiB', nodeDisk: '500GiB'},
	{nodes: 3, purpose: 'home', guests: 20, nodeMemory: '24GiB', nodeDisk: '256GB'},
	{nodes: 3, purpose: 'company-ha', guests: 4, nodeMemory: '128GiB', where: 'rented'},
	{nodes: 5, purpose: 'home-ha', guests: 33, nodeMemory: '64GB', nodeDisk: '1TB'},
	{
		nodes: 4,
		purpose: 'company-ha',
		guests: 17,
		nodeMemory: '48GiB',
		where: 'rooms',
		surviveSite: 'yes',
	},
];

for (const storage of ['local', 'zfs', 'ceph', 'gluster', 'san'] as const) {
	test(`with ${storage}, guests of no given size fit, and so do those of the size that init allows${storage === 'san' ? '' : ' (long)'}`, t => {
		for (const layout of LAYOUTS) {
			const answers = {...layout, storage};
			const {text, command} = init(answers);
			t.deepEqual(shortagesOf(answers), [], command);
			const [, guestMemory = ''] = /Guests of up to (\S+) fit/.exec(text) ?? [];
			t.deepEqual(shortagesOf({...answers, guestMemory}), [], `${command} with ${guestMemory}`);
		}
	});
}

test('a size that was given stays, and is judged', t => {
	const answers = {...LAYOUTS[0], storage: 'zfs'} as const;
	const buysMemory = (given: Partial<Answers>) =>
		check(init(given).text).result.nextSteps.some(({toBuy}) => toBuy.join().includes('memory'));
	t.false(buysMemory(answers));
	t.true(buysMemory({...answers, guestMemory: '8GiB'}));
	t.notDeepEqual(shortagesOf({...answers, guestMemory: '3.25GiB'}), []);
	t.notDeepEqual(shortagesOf({...answers, guestDisk: '100GiB'}), []);
});

test('the parts have only the cores and disks that somebody gave, by an option or in the file', t => {
	const sizesOf = (text: string, name = 'Cluster node') =>
		hardwareOf(networkOf(text)).find(({item}) => item === name)?.specification;
	const {text} = init({nodeMemory: '64GiB'});
	t.is(sizesOf(text), '64 GiB RAM');
	t.is(sizesOf(text.replace('cpuCores: 8', 'cpuCores: 6')), '6 cores, 64 GiB RAM');
	t.is(
		sizesOf(init({nodeCores: 8, nodeDisk: '500GiB'}).text),
		'8 cores, 32 GiB RAM assumed, 500 GiB disk',
	);
	const san = init({storage: 'san'}).text;
	t.is(sizesOf(san, 'Storage array'), '2 controllers');
	t.is(
		sizesOf(san.replace(/capacity: \w+/, 'capacity: 900GiB'), 'Storage array'),
		'2 controllers, 900 GiB',
	);
});
