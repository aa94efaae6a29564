import test from 'ava';
import {check} from '../../../src/app/check/check.ts';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {init} from '../../../src/app/init/init.ts';
import {findGuestOrderThreshold} from '../../../src/judge/assumptions/guest-order.ts';
import {specOf} from '../../../src/model/design/load-design.ts';
import type {Answers} from '../../../src/model/draft/answers.types.ts';
import {type GuestList, guestListText} from '../../../src/model/draft/guest-list.ts';
import {serverMemory} from '../../../src/model/workload/capacity.ts';
import {fatesWithout, lacksMemory} from '../../../src/model/workload/placement.ts';

const GIB = 2 ** 30;

const listOf = (guests: readonly (readonly [string, number])[]) => ({
	file: 'my guests.csv',
	guests: guests.map(([name, gib]) => ({
		name,
		memoryMib: gib * 1024,
		cpuCores: Math.ceil(gib / 4),
		diskMib: gib * 30 * 1024,
	})),
});

const UNEVEN = listOf(
	[192, 96, 64, 64, 48, 32, 24, 16, 16, 8, 8, 8, 4, 4, 2, 1.5, 0.5].map((gib, index) => [
		`vm${index}`,
		gib,
	]),
);

const COMPANY = {nodes: 4, network: 'redundant', purpose: 'company-ha', guestList: UNEVEN} as const;

const LAYOUTS: Record<string, Partial<Answers>> = {
	Ceph: {storage: 'ceph'},
	ZFS: {storage: 'zfs', nodes: 3},
	'an array': {storage: 'san'},
	'two rooms': {storage: 'ceph', where: 'rooms', surviveSite: 'yes'},
};

for (const [name, layout] of Object.entries(LAYOUTS)) {
	test(`with ${name}, uneven guests fit after the loss of any node, in any order`, t => {
		const {text} = init({...COMPANY, ...layout});
		const {network, result} = check(text);
		for (const node of serverMemory(network).keys()) {
			t.false(lacksMemory(fatesWithout(network, [node])), node);
		}
		t.is(findGuestOrderThreshold(network), null);
		const sizes = /memory|capacity|disks-fit|can-move|failures-survived/;
		t.deepEqual(
			result.checks.filter(({id, status}) => sizes.test(id) && status === 'fail'),
			[],
		);
		t.deepEqual(
			network.workload.services.map(({memoryBytes, diskBytes}) => [memoryBytes, diskBytes]),
			UNEVEN.guests.map(({memoryMib, diskMib}) => [memoryMib * 2 ** 20, diskMib * 2 ** 20]),
		);
	});
}

test('guests are spread by size, and not by their order in the list', t => {
	const guestList = listOf([64, 8, 64, 8].map((gib, index) => [`vm${index}`, gib]));
	const network = loadNetwork(init({nodes: 2, guestList}).text, 'cluster.yaml');
	t.deepEqual(
		[...serverMemory(network).values()].map(({guestBytes}) => guestBytes / GIB),
		[72, 72],
	);
});

test('every name becomes a valid one of its own, and the original stays as the title', t => {
	const valid = ['101', 'yes', 'null', '1e3', 'constructor', 'Buro-1', 'a'];
	const changed = [
		'=cmd()',
		'Büro 1',
		'Büro/1',
		'a',
		'数据库',
		'__proto__',
		'node1',
		'switch1',
		'x'.repeat(80),
		'web1..3',
		'1..3',
		'$n: #x',
		'b$n1',
		'b$n2',
		'b$n3',
		'${x}',
	];
	const draft = init({guestList: listOf([...valid, ...changed].map(name => [name, 1]))});
	const services = Object.entries(specOf(draft.text).services ?? {});
	t.deepEqual(
		services.flatMap(([name, {title}]) => (title === undefined ? name : [])).sort(),
		valid.toSorted(),
	);
	t.deepEqual(services.flatMap(([, {title}]) => title ?? []).sort(), changed.toSorted());
	t.is(loadNetwork(draft.text, 'cluster.yaml').workload.services.length, services.length);
	t.true(draft.questions.some(({text}) => text.endsWith('repeats a.')));
});

test('a draft records what the list leaves open, and its command names the file', t => {
	const guestList = {
		file: 'my guests.csv',
		guests: [{name: 'a', memoryMib: 1536}],
		leftOut: ['1 template (b)'],
	};
	const {text, command, unanswered} = init({guestList, guestDisk: '40GiB', nodeMemory: '64GiB'});
	const {services, servers, assumptions = []} = specOf(text);
	t.like(services, {a: {memory: '1536MiB', cpuCores: 2, disk: '40GiB'}});
	t.like(servers, {node1: {resources: {memory: '64GiB'}}});
	for (const words of ['1 template (b)', 'no cores for 1 guest', 'no disk for 1 guest']) {
		t.true(JSON.stringify(assumptions).includes(words), words);
	}
	t.regex(command, /--guest-list ["']my guests\.csv["']/);
	t.false(unanswered.some(({answer}) => answer.startsWith('guest')));
	t.throws(() => init({guestList, guests: 4}), {message: /Leave out `--guests`/});
});

const RULED = {
	file: 'vInfo.csv',
	clusters: ['Main Site'],
	guests: [
		{name: 'erp', memoryMib: 64 * 1024},
		{name: 'DC 1', memoryMib: 4096},
		{name: 'dc2', memoryMib: 4096},
		{name: 'sql', memoryMib: 64 * 1024},
		{name: 'test', memoryMib: 2048, highlyAvailable: false},
	],
	rules: [
		{name: 'DCs', keepsApart: true, guests: [1, 2]},
		{name: 'ERP', keepsApart: false, guests: [0, 3]},
		{name: 'Too many', keepsApart: true, guests: [0, 1, 2, 3]},
	],
};

test('anti-affinity and disabled HA reach the draft, and the other rules are named', t => {
	const {text, questions, command, guests} = init({
		...COMPANY,
		nodes: 3,
		storage: 'ceph',
		guestList: RULED,
	});
	const {network, result} = check(text);
	t.like(network.workload.services, [
		{name: 'erp', apartFrom: []},
		{name: 'DC-1', apartFrom: ['dc2']},
		{name: 'dc2', apartFrom: ['DC-1']},
	]);
	t.is(specOf(text).services?.['test']?.highlyAvailable, undefined);
	t.is(result.checks.find(({id}) => id === 'ha-rules-valid')?.status, 'pass');
	t.true(questions.some(question => question.text.includes('(ERP and Too many)')));
	t.regex(command, /--cluster ["']Main Site["']/);
	t.regex(guests ?? '', /largest are erp \(64 GiB\), sql \(64 GiB\) and DC 1 \(4 GiB\)/);
});

test('without HA, every rule is named as left out', t => {
	const {text, questions} = init({guestList: RULED});
	t.true(
		loadNetwork(text, 'cluster.yaml').workload.services.every(
			({apartFrom}) => apartFrom.length === 0,
		),
	);
	t.true(questions.some(question => question.text.includes('(DCs, ERP and Too many)')));
});

test('a list that may lack disks leaves their total unconfirmed', t => {
	const listed = listOf([['a', 4]]);
	const questionsOf = (doubts: Partial<GuestList>) => {
		const {text} = init({...COMPANY, storage: 'ceph', guestList: {...listed, ...doubts}});
		return loadNetwork(text, 'cluster.yaml').unconfirmed.filter(entry =>
			entry.text.includes('Total disk'),
		).length;
	};
	t.deepEqual(
		[{}, {hasOnlyBootDisks: true}, {furtherDisks: ['`Data disk`']}].map(questionsOf),
		[0, 1, 1],
	);
	t.regex(guestListText(listed), /1 guest with 4 GiB of memory and 120 GiB of disks/);
});
