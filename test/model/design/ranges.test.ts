import test from 'ava';
import {stringify} from 'yaml';
import type {DesignSpec} from '../../../src/model/design/design.types.ts';
import {drop, applySetting} from '../../../src/model/edit/spec.ts';
import {editDesignData, shortenDesign} from '../../../src/model/edit/edit-design.ts';
import {specOf} from '../../../src/model/design/load-design.ts';
import {GALLERY} from '../../../src/model/draft/gallery.ts';
import {companyDesign} from '../../_support/company-design.ts';
import {networkOf, problemsOf, shippedText} from '../../_support/networks.ts';

const COMPANY = shippedText('gallery/company');
const lineOf = (text: string, part: string): number =>
	text.split('\n').findIndex(line => line.includes(part)) + 1;

test('a range repeats an entry, fills a list, and is handed out in turn', t => {
	const {servers, cables = {}, services = {}, stack} = specOf(COMPANY);
	const nodes = ['node1', 'node2', 'node3', 'node4', 'node5'];
	t.deepEqual(Object.keys(servers), [...nodes, 'backup']);
	t.is(servers['node4']?.interfaces['bond0']?.address, '10.3.0.4/24');
	t.deepEqual(cables['node3-ceph2']?.ends, ['node3.eth3', 'switch2']);
	t.deepEqual(stack.ceph?.monitors, nodes);
	t.deepEqual(
		['vm1', 'vm7', 'vm80', 'vm81'].map(name => services[name]?.server),
		['node1', 'node2', 'node5', undefined],
	);
});

test('leading zeros stay in names and out of addresses, and prose is left alone', t => {
	const {servers, cables} = specOf(
		COMPANY.replaceAll('node1..5', 'node08..12').replace(
			'    resources',
			'    title: U1..4-$n\n    nodeid: 21..25\n    resources',
		),
	);
	t.like(servers['node09'], {
		title: 'U1..4-09',
		nodeid: 22,
		interfaces: {eth0: {address: '10.1.0.9/24'}},
	});
	t.is(cables?.['node09-ring1']?.ends[0], 'node09.eth0');
});

test('16 nodes with 300 guests fit in 60 lines', t => {
	const long = companyDesign(16, 300);
	const short = shortenDesign(long);
	t.true(short.split('\n').length <= 60, short);
	t.deepEqual(specOf(short), specOf(long));
});

test('shortening changes the meaning of no design in the gallery', t => {
	for (const text of GALLERY.map(name => shippedText(`gallery/${name}`))) {
		t.deepEqual(specOf(shortenDesign(text)), specOf(text));
	}
});

for (const [from, to, code] of [
	['memory: 8GB', 'memory: much', 'wrong-form'],
	['server: node1..5', 'server: node1..6', 'unknown-name'],
	['monitors: [node1..5]', 'monitors: [node1..4, nod5]', 'unknown-name'],
	['vm1..80', 'vm80..1', 'wrong-range'],
	['vm1..80', 'vm1..999999999', 'wrong-range'],
	['peer1..2', 'node5..6-ring1', 'duplicate-key'],
	['cpuCores: 4\n', 'count: 4\n', 'unknown-key'],
] as const) {
	test(`${to.trim()} is one error, at its own line`, t => {
		const text = COMPANY.replace(from, to);
		t.deepEqual(
			problemsOf(text).map(problem => [problem.code, problem.place?.line]),
			[[code, lineOf(text, to.trim())]],
		);
	});
}

test('ranges within ranges cannot exhaust the memory', t => {
	t.is(problemsOf('a1..4000: {b1..4000: {c1..4000: 1}}')[0]?.code, 'too-many-values');
});

const EDITS: readonly (readonly [string, (spec: DesignSpec) => void, readonly string[]])[] = [
	[
		'a change to all copies stays one line',
		spec => {
			for (const number of [1, 2, 3, 4, 5]) {
				applySetting(spec, {
					path: ['servers', `node${number}`, 'interfaces', 'eth6'],
					value: {
						address: `10.4.0.${number + 10}/24`,
					},
				});
				applySetting(spec, {
					path: ['cables', `spare${number}`],
					value: {ends: [`node${number}.eth6`, 'switch1']},
				});
			}
		},
		[
			'  node1..5:',
			'eth6: {address: 10.4.0.11..15/24}',
			'spare1..5: {ends: [node$n.eth6, switch1]}',
		],
	],
	[
		'a change to one copy splits its range',
		spec => {
			applySetting(spec, {path: ['services', 'vm7', 'memory'], value: '64GB'});
		},
		['vm1..6:', 'vm7:', 'vm8..10:', 'vm11..80:'],
	],
	[
		'a removed copy shortens its range',
		spec => {
			drop(spec.services, 'vm80');
		},
		['vm1..79:'],
	],
];

for (const [title, edit, parts] of EDITS) {
	test(title, t => {
		const edited = editDesignData(COMPANY, edit);
		const longForm = specOf(COMPANY);
		edit(longForm);
		t.deepEqual(networkOf(edited), networkOf(stringify(longForm)));
		// Each part of a range that is split keeps its comments.
		t.deepEqual([...new Set(edited.match(/#.*/g))], [...new Set(COMPANY.match(/#.*/g))]);
		t.deepEqual(
			parts.filter(part => !edited.includes(part)),
			[],
			edited,
		);
	});
}
