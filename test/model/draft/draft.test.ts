import test from 'ava';
import {check} from '../../../src/app/check/check.ts';
import {init} from '../../../src/app/init/init.ts';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {prove} from '../../../src/app/prove/prove.ts';
import {
	type Answers,
	isAsked,
	PART_QUESTIONS,
	QUESTIONS,
} from '../../../src/model/draft/answers.types.ts';
import {specOf} from '../../../src/model/design/load-design.ts';
import {draftDesign} from '../../../src/model/draft/draft.ts';
import {networkMisfit} from '../../../src/model/draft/misfits.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';

/** Every way to answer, for a few sizes; the purpose is only taken down. */
function* everyAnswer(): Generator<Answers> {
	const {purpose: _, ...questions} = QUESTIONS;
	const words = Object.entries(questions).map(([name, {choices}]) =>
		Object.keys(choices).map(choice => [name, choice] as const),
	);
	const combined = words.reduce<readonly (readonly (readonly [string, string])[])[]>(
		(before, choices) => before.flatMap(some => choices.map(choice => [...some, choice])),
		[[]],
	);
	for (const nodes of [2, 3, 8]) {
		for (const answers of combined) {
			const all = {nodes, purpose: 'company', ...Object.fromEntries(answers)} as Answers;
			if (all.network !== 'mesh' || networkMisfit(all) === undefined) {
				yield all;
			}
		}
	}
}

test('whatever is answered gives a valid design with a guest on each machine', t => {
	for (const answers of everyAnswer()) {
		const {text, questions} = draftDesign(answers, 'ringproof init');
		const network = loadNetwork(text, JSON.stringify(answers));
		t.is(network.cluster?.members.length, answers.nodes);
		t.is(network.workload.services.length, answers.nodes);
		t.is(
			network.cluster?.rings.length,
			answers.network === 'single' && answers.where !== 'rented' ? 1 : 2,
		);
		t.regex(text, /vmbr0: .*kind: bridge.*gateway/);
		t.deepEqual(
			network.segments.filter(({subnets}) => subnets.length > 1),
			[],
			'each subnet has its own broadcast domain',
		);
		questions.forEach((_, index) => {
			t.true(text.includes(`# Question ${String(index + 1)}: `));
		});
	}
});

test('three machines on two networks hold, also with Ceph and high availability', async t => {
	const {text} = draftDesign(
		{nodes: 3, where: 'room', network: 'redundant', storage: 'ceph', purpose: 'company-ha'},
		'ringproof init',
	);
	const {result} = await prove(text);
	t.is(result.verdict, 'ready');
});

test('with high availability the forecast finds a flaw exactly where the draft names an obstacle', t => {
	for (const answers of [...everyAnswer()].filter(({nodes}) => nodes < 8)) {
		const {text, obstacle} = draftDesign({...answers, purpose: 'company-ha'}, 'ringproof init');
		t.is(check(text).result.verdict === 'not-ready', obstacle !== null, JSON.stringify(answers));
	}
});

test('one controller is named as the obstacle only where it blocks', t => {
	for (const [answers, blocks] of [
		[{purpose: 'company-ha'}, true],
		[{purpose: 'company'}, false],
		[{purpose: 'company-ha', where: 'rooms', nodes: 4, surviveSite: 'yes'}, false],
	] as const) {
		const {text, obstacle} = init({
			storage: 'san',
			controllers: 'one',
			network: 'redundant',
			...answers,
		});
		t.deepEqual([withoutAdvice(text).verdict === 'not-ready', obstacle !== null], [blocks, blocks]);
	}
});

test('one line between two places is named as the obstacle at home only where it blocks', t => {
	for (const answers of [
		{nodes: 3, storage: 'ceph'},
		{nodes: 4, storage: 'ceph'},
		{nodes: 4, storage: 'ceph', purpose: 'home-ha'},
		{nodes: 4, storage: 'zfs', purpose: 'home-ha'},
	] as const) {
		const {text, obstacle} = init({...answers, where: 'rooms', rate: '10Gbit'});
		t.is(check(text).result.verdict === 'not-ready', obstacle !== null, JSON.stringify(answers));
	}
});

test('redundancy in two rooms or sites is ready, with at most a room to decide on', async t => {
	const rooms = init({
		where: 'rooms',
		network: 'redundant',
		storage: 'ceph',
		purpose: 'company-ha',
	});
	const sites = init({
		nodes: 2,
		where: 'sites',
		network: 'mlag',
		storage: 'zfs',
		purpose: 'company-ha',
		places: ['48.14, 11.58', '48.15, 11.58'],
	});
	const {verdict, findings} = (await prove(rooms.text)).result;
	const open = findings.filter(({state}) => state === 'to-decide');
	t.is(verdict, 'ready-with-risks');
	t.true(open.every(({failures}) => failures[0]?.startsWith('site:') === true));
	t.is((await prove(sites.text)).result.verdict, 'ready');
});

const restOf = (answers: Partial<Answers>) => check(init(answers).text).result.latency;

test('no delay is invented: rooms stay below 2 ms, and sites are unknown until they have places', t => {
	for (const where of ['rooms', 'sites'] as const) {
		t.notRegex(init({where, network: 'mlag', storage: 'san', protocol: 'fc'}).text, /oneWayDelay/);
	}
	t.true((restOf({where: 'rooms'})?.highMs ?? Infinity) < 2);
	t.is(restOf({where: 'sites'})?.highMs, null);
	// Light needs 5 ms for the 500 km and back.
	t.true((restOf({where: 'sites', places: ['München', 'Berlin']})?.lowMs ?? 0) > 4.5);
});

test('a draft requires 2 ms, and offers its platform’s limit just where it may miss them', t => {
	for (const [answers, mayMiss] of [
		[{}, false],
		[{network: 'mesh'}, false],
		[{where: 'rented', places: ['fsn1']}, false],
		[{medium: 'usb'}, true],
		[{where: 'sites'}, true],
		[{where: 'rented', places: ['fsn1', 'nbg1']}, true],
		[{where: 'rented', vpn: 'openvpn'}, true],
	] as const) {
		const {text, openRisks} = init(answers);
		const requiresTwoMs = (design: string) =>
			loadNetwork(design, 'init.yaml').requirements.defaultLimit !== undefined;
		t.true(requiresTwoMs(text), JSON.stringify(answers));
		t.deepEqual(openRisks, mayMiss ? ['latency'] : []);
		t.is(requiresTwoMs(text.replace('# lines:', 'lines:')), !mayMiss);
		t.false(requiresTwoMs(init({...answers, accept: ['latency']}).text));
	}
});

test('a draft accepts a single part only if it is told to, and its comments accept the same', t => {
	const acceptedIn = (design: string) =>
		Object.keys(loadNetwork(design, 'init.yaml').requirements.survival.accepted);
	for (const [answers, risk, ids] of [
		[{power: 'one'}, 'power', ['shared-risk:ups1']],
		[{firewall: 'one'}, 'firewall', ['server:fw1', 'cable:fw1-lan', 'uplink:uplink1']],
		[{firewall: 'pair', uplinks: 'one'}, 'uplinks', ['uplink:uplink1', 'switch:wan-switch']],
	] as const) {
		const {text, openRisks} = init(answers);
		t.deepEqual([acceptedIn(text), openRisks], [[], [risk]]);
		const uncommented = text.replaceAll(/^ {2}# (?=accept:| {2}\S+: YOUR REASON)/gm, '  ');
		t.deepEqual(acceptedIn(uncommented), []);
		t.deepEqual(acceptedIn(uncommented.replaceAll('YOUR REASON', 'We have a spare.')), [...ids]);
		const told = init({...answers, accept: [risk]});
		t.deepEqual([acceptedIn(told.text), told.openRisks], [[...ids], []]);
		t.regex(told.command, new RegExp(`--accept ${risk}$`));
	}
});

test('rented nodes share a site for each place, and the last place holds for the rest', t => {
	const {text} = init({nodes: 4, where: 'rented', places: ['fsn1', 'hel1', 'fsn1']});
	const {devices, sites} = loadNetwork(text, 'init.yaml');
	t.deepEqual(
		devices.flatMap(({kind, site}) => (kind === 'server' ? site : [])),
		['site1', 'site2', 'site1', 'site1'],
	);
	t.is(sites.length, 2);
});

test('a medium or an access line lies on the path between the nodes', t => {
	for (const answers of [
		{medium: 'powerline'},
		{where: 'rooms', medium: 'moca'},
		{where: 'sites', line: 'dsl'},
	] as const) {
		t.true((restOf(answers)?.lowMs ?? 0) > 2, JSON.stringify(answers));
	}
	t.true((restOf({medium: 'usb'})?.highMs ?? 0) > 2);
});

test('places that are ambiguous, too many or without use are refused', t => {
	for (const answers of [
		{where: 'sites', places: ['Portland']},
		{where: 'sites', places: ['gra', 'rbx', 'sbg']},
		{places: ['gra']},
	] as const) {
		t.like(
			t.throws(() => init(answers)),
			{exitCode: 64},
		);
	}
});

test('nodes are sized so that all guests fit with one node down', t => {
	for (const storage of ['ceph', 'zfs', 'gluster'] as const) {
		const {text} = init({
			nodes: 5,
			guests: 83,
			guestMemory: '24GiB',
			network: 'mlag',
			storage,
			purpose: 'company-ha',
		});
		const {result, network} = check(text);
		t.is(network.workload.services.length, 83);
		t.deepEqual(
			result.checks.filter(({id, status}) => status === 'fail' && id !== 'release-supported'),
			[],
		);
		t.regex(text, /node1\.\.5:[^]*guest1\.\.\d+:/, 'equal entries are written once');
	}
});

test('the speed and the nodes’ size are taken as given, and a guessed speed is recorded', t => {
	const owned = {
		storage: 'zfs',
		rate: '2.5Gbit',
		nodeMemory: '16GB',
		nodeCores: 4,
		nodeDisk: '1TB',
	} as const;
	const {network} = check(init(owned).text);
	t.deepEqual([...new Set(network.cables.map(({impairment}) => impairment.aToB.rateBps))], [2.5e9]);
	t.like(network.devices[0], {resources: {cpuCores: 4, memoryBytes: 16e9, diskBytes: 1e12}});
	t.deepEqual(network.guesses['cable-rate'], []);
	t.is(check(init({storage: 'zfs'}).text).network.guesses['cable-rate'].length, 3);
	t.throws(() => init({rate: '10'}), {message: /speed/});
});

test('a draft names its users, and keeps each of its guesses for the report', t => {
	for (const answers of [{}, {where: 'rented'}, {network: 'redundant', storage: 'san'}] as const) {
		const {text, questions} = init(answers);
		const result = withoutAdvice(text);
		t.is(result.users.basis, 'stated');
		t.deepEqual(
			result.design.assumptions.toSorted(),
			questions.map(question => question.text).toSorted(),
		);
	}
});

test('only an array with two controllers is asked for its takeover', t => {
	const asks = (controllers: 'one' | 'two') =>
		init({storage: 'san', controllers}).questions.some(({text}) => text.includes('takeover'));
	t.deepEqual([asks('one'), asks('two')], [false, true]);
});

const TWO_ROOMS = {
	nodes: 4,
	where: 'rooms',
	network: 'redundant',
	storage: 'san',
	purpose: 'company-ha',
	surviveSite: 'yes',
} as const;

test('a quote with one array gets one, and a second that nobody asked for is listed', t => {
	const [two, one] = [init(TWO_ROOMS), init({...TWO_ROOMS, arrays: 'one', power: 'one'})];
	t.deepEqual(Object.keys(specOf(two.text).arrays ?? {}), ['san-a', 'san-b']);
	t.regex(two.additions.join(' '), /second array/);
	t.deepEqual(Object.keys(specOf(one.text).arrays ?? {}), ['san']);
	t.notRegex(one.additions.join(' '), /second array/);
	t.regex(one.additions.join(' '), /2 switches and 1 UPS in each room, and 2 lines/);
	t.regex(one.obstacle ?? '', /only array/);
	t.is(withoutAdvice(one.text).verdict, 'not-ready');
});

test('two rooms take the length of their cables', t => {
	for (const length of ['300m', '1,5 km']) {
		const {text, questions} = init({...TWO_ROOMS, places: [length]});
		t.like(specOf(text).cables, {line1: {length}, line2: {length}});
		t.false(questions.some(question => question.text.startsWith('How long are the cables')));
	}
	t.throws(() => init({...TWO_ROOMS, places: ['Munich']}), {message: /length of the cables/});
});

test('every answer that applies and is not given is listed as an assumption', t => {
	const openIn = (answers: Partial<Answers>) => init(answers).unanswered.map(({answer}) => answer);
	for (const answers of [{}, {where: 'sites', storage: 'san', firewall: 'pair'}] as const) {
		const applying = Object.keys(PART_QUESTIONS).filter(name => isAsked(name, answers));
		t.deepEqual(
			Object.keys(PART_QUESTIONS).filter(name => openIn(answers).some(open => open === name)),
			applying.filter(name => !(name in answers)),
		);
	}
	t.deepEqual(
		openIn({where: 'rented', places: ['fsn1'], rate: '1Gbit', guests: 4, backupEvery: '1d'}),
		['hoster', 'guestMemory', 'nodeMemory'],
	);
});
