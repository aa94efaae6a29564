import test from 'ava';
import {check} from '../../src/app/check/check.ts';
import {draftFrom, init} from '../../src/app/init/init.ts';
import {prove} from '../../src/app/prove/prove.ts';
import {askOpen, askToAccept} from '../../src/cli/init/init-questions.ts';
import {spelledInterval, spelledRate} from '../../src/cli/init/init-replies.ts';
import type {Answers} from '../../src/model/draft/answers.types.ts';
import {GALLERY} from '../../src/model/draft/gallery.ts';
import {wrappedLines} from '../../src/report/wrap.ts';

/** Gives the replies in turn, and then Enter. `counters` has the counter of each question that showed one. */
async function talk(replies: readonly string[], given: Partial<Answers> = {}) {
	const asked: string[] = [];
	const ask = (question: string) => Promise.resolve(replies[asked.push(question) - 1] ?? '');
	const outcome = await askOpen(given, ask, GALLERY);
	const counters = asked.flatMap(question => /^\n\[(\d+\/\d+)\]/.exec(question)?.[1] ?? []);
	return {
		like: undefined,
		answers: {} as Partial<Answers>,
		awaitsPlaces: false,
		...outcome,
		asked,
		counters,
	};
}

test('the questions are counted without a gap, whatever is answered', async t => {
	for (const reply of ['', '2', '3', '4']) {
		const {counters} = await talk([reply, reply, '2', reply]);
		const total = counters.length;
		t.deepEqual(
			counters.map(counter => Number.parseInt(counter)),
			counters.map((_, index) => index + 1),
		);
		t.is(counters.at(-1), `${total}/${total}`);
	}
});

test('only a yes accepts a risk, and flags that give all main answers are asked nothing', async t => {
	const acceptedBy = (replies: string[], given: Partial<Answers> = {}) =>
		askToAccept(given, ['power', 'latency'], () => Promise.resolve(replies.shift() ?? ''));
	t.deepEqual(await acceptedBy([]), []);
	t.deepEqual(await acceptedBy(['no', 'maybe', 'Y']), ['latency']);
	const all = {
		nodes: 3,
		where: 'room',
		network: 'single',
		storage: 'zfs',
		purpose: 'home',
	} as const;
	t.deepEqual(await acceptedBy(['yes', 'yes'], all), []);
});

test('the purpose is two questions, and the word of its flag answers both', async t => {
	const purposeOf = async (...replies: string[]) =>
		(await talk(['', '', '', '', ...replies])).answers.purpose;
	t.is(await purposeOf('no', '1'), 'home');
	t.is(await purposeOf('1', '2'), 'company');
	t.is(await purposeOf('yes', '1'), 'home-ha');
	t.is(await purposeOf('2', '2'), 'company-ha');
	t.is(await purposeOf('company-ha', 'b', 'home-ha'), 'home-ha');
});

test('ports are asked for until they fit, and their speed only if they name none', async t => {
	const five = ['3', 'room', 'redundant', 'zfs', 'home-ha'];
	const counted = await talk([...five, '1', 'many', '2', 'fast', '2.5 Gbit/s']);
	t.like(counted.answers, {ports: '2', rate: '2.5Gbit'});
	const withSpeeds = await talk([...five, '2x1G + 2x10G']);
	t.is(withSpeeds.counters.at(-1), '8/8');
	t.regex(init(withSpeeds.answers).ports ?? '', /2 × 1 Gbit.*corosync.*2 × 10 Gbit/);
});

test('Gluster is not offered, but its word is taken', async t => {
	const {answers, asked} = await talk(['', '', '', 'gluster']);
	t.regex(asked[3] ?? '', /Ceph/);
	t.notRegex(asked[3] ?? '', /Gluster/);
	t.is(answers.storage, 'gluster');
});

test('several data centres are asked for their places, and a distance will do', async t => {
	const before = ['2', '5', '', '', 'company', '', 'hetzner'];
	t.like((await talk([...before, 'fsn1', 'nbg1'])).answers, {places: ['fsn1', 'nbg1']});
	t.like((await talk([...before, '15 km'])).answers, {places: ['15 km']});
	t.false('places' in (await talk([...before, 'fsn1'])).answers, 'one place is not several');
});

test('Enter takes the defaults of `--yes`', async t => {
	t.is(init((await talk([])).answers).text, init().text);
});

test('only what the flags leave open is asked', async t => {
	const some = await talk(['zfs'], {
		nodes: 4,
		where: 'room',
		network: 'mlag',
		guests: 9,
		ports: '4x10G',
	});
	t.deepEqual(some.counters, ['1/5', '2/5', '3/5', '4/5', '5/5']);
	t.like(some.answers, {nodes: 4, guests: 9, storage: 'zfs'});
	t.deepEqual((await talk([], some.answers)).asked, []);
});

test('the places of two sites are asked for until each is one town', async t => {
	const {answers, asked} = await talk([
		'4',
		'sites',
		'',
		'',
		'home',
		'2x1G',
		'BER',
		'Berlin',
		'Portland',
		'Potsdam',
	]);
	t.like(answers, {where: 'sites', places: ['Berlin', 'Potsdam']});
	t.is(asked.length, 13);
	t.false('places' in (await talk(['4', 'sites'])).answers);
});

test('flags that give all five answers lead to no question about places', async t => {
	const given = {
		nodes: 4,
		where: 'sites',
		network: 'single',
		storage: 'zfs',
		purpose: 'home',
	} as const;
	t.deepEqual((await talk([], given)).asked, []);
});

test('the hoster is asked for, unless a flag names it or flags give all five answers', async t => {
	const steps = ['3', 'rented', '', '', 'home', ''];
	t.like((await talk([...steps, '9', 'hetzner'])).answers, {hoster: 'hetzner'});
	t.like((await talk([...steps, 'netcup'])).answers, {hoster: 'netcup'});
	t.is((await talk(steps, {hoster: 'dedibox'})).asked.length, 8);
	const {answers} = await talk(steps);
	t.false('hoster' in answers);
	t.deepEqual((await talk([], answers)).asked, []);
});

test('the guests, the memory and a third machine are asked for last, and Enter skips each', async t => {
	const before = ['2', 'room', 'single', 'zfs', 'home', '1x1G'];
	const {answers, counters} = await talk([...before, '0', '12', 'much', '64 GB', 'pi', 'Y']);
	t.like(answers, {guests: 12, nodeMemory: '64GiB', thirdMachine: 'yes'});
	t.is(counters.at(-1), '9/9');
	t.like((await talk([...before, '', '1.5T'])).answers, {guests: undefined, nodeMemory: '1536GiB'});
	t.is((await talk(before.with(0, '3'))).counters.at(-1), '8/8', 'three nodes cannot tie');
});

test('the hoster and the places have numbers too, and a step back reaches them', async t => {
	const replies = ['3', '5', '', '', 'company', '', 'ovh', 'fsn1', 'b', 'b', '', 'gra', 'rbx'];
	const {answers, asked, counters} = await talk(replies);
	t.is(counters.length, asked.length);
	t.like(answers, {hoster: 'ovh', places: ['gra', 'rbx']});
});

test('a step back keeps the earlier replies as defaults', async t => {
	const {answers, counters} = await talk(['b', '5', '2', '3', 'b', 'Back', 'b']);
	t.is(
		counters.map(counter => Number.parseInt(counter)).join(' '),
		'1 1 2 3 4 3 2 1 2 3 4 5 6 7 8 9 10',
	);
	t.like(answers, {nodes: 5, where: 'rooms', network: 'mlag'});
});

test('a changed reply leaves nothing behind of the choices that depended on it', async t => {
	const {answers, awaitsPlaces} = await talk(['', 'sites', '5', '5', 'b', 'b', 'b', 'rented']);
	t.deepEqual(answers, {
		nodes: 3,
		where: 'rented',
		places: ['together'],
		network: 'single',
		storage: 'local',
		purpose: 'home',
	});
	t.false(awaitsPlaces);
});

test('a reply that is no choice is asked for again, as is MLAG at a hosting company', async t => {
	const {answers, asked} = await talk(['1', '33', '2.5', '2', '0', 'rented', '4', 'mlag', '2']);
	t.like(answers, {nodes: 2, where: 'rented', network: 'redundant'});
	t.is(asked.length, 17);
});

test('several hosters are asked for by name, and then their tunnel', async t => {
	const {answers} = await talk(['3', '6', 'ovh', 'hetzner, Hetzner ovh', 'tinc']);
	t.like(answers, {where: 'rented', hoster: ['hetzner', 'hetzner', 'ovh'], vpn: 'tinc'});
	t.regex(init(answers).command, /--hoster hetzner --hoster ovh/);
});

test('a mesh and a tunnel are the last choices, and only they change the questions that follow', async t => {
	const mesh = await talk(['3', 'room', '4', 'home-ha', '2', '1x1G+2x10G']);
	t.like(mesh.answers, {network: 'mesh', storage: 'ceph', ports: '1x1g+2x10g'});
	t.notRegex((await talk(['6', 'room'])).asked[2] ?? '', /mesh/);
	t.regex(mesh.asked[2] ?? '', /mesh/);
	const rented = await talk(['3', 'rented', '3', 'openvpn', 'zfs', 'home']);
	t.deepEqual(rented.answers, {
		nodes: 3,
		where: 'rented',
		places: ['together'],
		network: 'single',
		vpn: 'openvpn',
		storage: 'zfs',
		purpose: 'home',
	});
	t.like((await talk(['4', 'sites', '6', '2'])).answers, {line: 'ftth', vpn: 'tinc'});
	t.like((await talk(['4', 'sites', '5', '2'])).answers, {
		line: 'dsl',
		vpn: undefined,
		storage: 'ceph',
	});
	t.is((await talk(['3', 'rented', '3', 'tinc', 'b', 'b', '1'])).answers.vpn, undefined);
});

test('with a flag for a mesh or a tunnel, no reply leads to a refusal', async t => {
	for (const given of [{network: 'mesh'}, {vpn: 'tinc'}, {vpn: 'tinc', storage: 'san'}] as const) {
		for (const reply of ['1', '2', '4', '5']) {
			const {answers} = await talk([reply, '', reply, reply], given);
			t.notThrows(() => init(answers), JSON.stringify(answers));
		}
	}
});

test('the first question leads to the gallery, and back', async t => {
	t.is((await talk(['g', '99', '3'])).like, GALLERY[2]);
	t.like(await talk(['gallery', 'b', '4']), {like: undefined, answers: {nodes: 4}});
});

test('a NAS is not taken for an array with two controllers, and a flag is not overruled', async t => {
	const replies = ['3', 'room', 'redundant', '5', 'company-ha'];
	t.is(check(init((await talk(replies)).answers).text).result.verdict, 'not-ready');
	const flagged = await talk(replies.with(3, 'san'), {controllers: 'one'});
	t.like(flagged.answers, {storage: 'san', controllers: 'one'});
});

test('two places can be required to survive each other', async t => {
	const {answers} = await talk(['4', 'rooms', 'mlag', 'ceph', 'yes', '3']);
	t.regex(init(answers).text, /purpose: two-sites-ha/);
});

test('nodes at an unknown distance are not ready until they have places', async t => {
	const verdictOf = async (replies: readonly string[], given?: Partial<Answers>) => {
		const {answers, awaitsPlaces} = await talk(replies, given);
		return (await prove(draftFrom(answers, awaitsPlaces).text)).result.verdict;
	};
	t.is(await verdictOf(['', 'sites']), 'inconclusive');
	t.is(await verdictOf(['', '5']), 'inconclusive');
	t.is((await prove(init({where: 'sites'}).text)).result.verdict, 'inconclusive', 'from flags');
	t.regex(await verdictOf(['', 'sites'], {places: ['48.14, 11.58', '48.15, 11.58']}), /^ready/);
});

test('everyday spellings are understood, a title stays text, and an added QDevice is named', t => {
	t.deepEqual([spelledRate('10'), spelledInterval('Daily')], ['10Gbit', '1d']);
	const title = 'Head office: “new” #1';
	const {text, additions} = init({nodes: 2, network: 'redundant', title});
	t.is(check(text).network.title, title);
	t.regex(additions.join(), /adds a QDevice/);
	t.deepEqual(init({nodes: 3}).additions, []);
	t.throws(() => init({title: 'two\nlines'}), {message: /one line/});
});

test('a long choice is wrapped at words, under its first word', t => {
	t.is(wrappedLines('Which?\n  1 a switch fails', 14), 'Which?\n  1 a switch\n    fails');
});
