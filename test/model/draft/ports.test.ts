/** A draft has the ports that its owner has, and says what it guessed. */
import test from 'ava';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {flatteringGuesses} from '../../../src/app/init/flattering-guesses.ts';
import {init} from '../../../src/app/init/init.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';
import type {Answers} from '../../../src/model/draft/answers.types.ts';
import {readPorts} from '../../../src/model/draft/ports.ts';
import {greatCircleKm} from '../../../src/model/network/delays/distance.ts';
import {hardwareOf} from '../../../src/report/summary/hardware.ts';

const networkOf = (answers: Partial<Answers>) => loadNetwork(init(answers).text, 'init.yaml');
const verdictOf = (answers: Partial<Answers>) =>
	judge({network: networkOf(answers), runs: []}).verdict;
const portsOf = (answers: Partial<Answers>) => hardwareOf(networkOf(answers))[0]?.ports;

const STORES = [
	{storage: 'local'},
	{storage: 'zfs'},
	{storage: 'ceph'},
	{storage: 'gluster'},
	{storage: 'san'},
	{storage: 'san', protocol: 'nfs'},
] as const;

test('ports are read as people write them', t => {
	const mixed = {count: 3, rates: ['2.5Gbit', '10Gbit', '10Gbit']};
	for (const text of ['2x10G+1x2.5G', '1 × 2,5 Gbit/s, 2 × 10 GbE', '1x2.5 and 2X10Gb']) {
		t.deepEqual(readPorts(text), mixed, text);
	}
	t.deepEqual([readPorts(4), readPorts(' 4 ')?.count], [{count: 4, rates: null}, 4]);
	for (const text of ['', '0', '17', '2.5', '10G', '0x1G', '2x', '2x1G+', '1x10M', '2x1GB/x']) {
		t.is(readPorts(text), null, text);
	}
});

test('two ports work with every network and storage', t => {
	for (const network of ['single', 'redundant', 'mlag'] as const) {
		for (const store of STORES) {
			const purpose = network === 'single' ? 'home' : 'company';
			const answers = {network, ...store, purpose, ports: '2x10G'} as const;
			t.is(portsOf(answers), '2 × 10G', JSON.stringify(answers));
			t.not(verdictOf(answers), 'not-ready', JSON.stringify(answers));
		}
	}
});

test('corosync gets the slowest ports, storage the fastest, and guests a port on each switch', t => {
	const usesOf = (network: Answers['network'], ports: string) =>
		init({network, ports, storage: 'ceph'}).ports?.replaceAll(/^.*: | Gbit\/s| for|\.$/g, '');
	t.is(usesOf('single', '2x1G'), '1 × 1 storage; 1 × 1 guests and corosync');
	t.is(usesOf('single', '1x1G+1x10G'), '1 × 1 corosync; 1 × 10 guests and storage');
	t.is(usesOf('single', '2x1G+2x10G'), '1 × 1 corosync; 2 × 10 storage; 1 × 1 guests');
	t.is(usesOf('mlag', '1x1G+2x10G'), '1 × 1 corosync; 2 × 10 guests and storage');
	t.is(usesOf('redundant', '4x10G'), '2 × 10 storage; 2 × 10 guests and corosync');
	t.is(
		usesOf('redundant', '6x1G+2x25G'),
		'2 × 1 corosync; 2 × 25 storage; 2 × 1 guests; 2 × 1 spare',
	);
});

test('a rented server has the ports of its hoster, and a VLAN is none', t => {
	t.is(portsOf({where: 'rented', hoster: 'hetzner', ports: 1}), '1 × 1G');
	t.is(portsOf({where: 'rented', ports: '1x3G+1x25G'}), '1 × 3G, 1 × 25G');
});

test('ports that do not fit the other answers are refused', t => {
	for (const answers of [
		{ports: 1, network: 'redundant'},
		{ports: '2x1G', rate: '10Gbit'},
		{ports: 2, where: 'rented', hoster: 'hetzner'},
		{ports: 'many'},
	] as const) {
		t.like(
			t.throws(() => init(answers)),
			{exitCode: 64},
		);
	}
});

test('a home is guessed to have gigabit, one port for each switch, and an unmanaged switch if it has one', t => {
	const home = {storage: 'ceph', purpose: 'home-ha'} as const;
	t.deepEqual([portsOf(home), portsOf({...home, network: 'redundant'})], ['1 × 1G', '2 × 1G']);
	t.like(networkOf(home).devices.at(-1), {managed: false});
	t.like(networkOf({...home, switch: 'managed'}).devices.at(-1), {managed: true});
});

test('a guess that another common answer turns into not ready is named', t => {
	const named = (answers: Partial<Answers>) =>
		flatteringGuesses(answers, init(answers)).map(({option}) => option);
	const company = {network: 'redundant', purpose: 'company-ha'} as const;
	t.deepEqual(named({...company, storage: 'ceph', rate: '1Gbit'}), ['--ports 2']);
	t.deepEqual(named({...company, storage: 'san'}), ['--controllers one']);
	t.deepEqual(named({where: 'rented', storage: 'ceph', purpose: 'company-ha'}), [
		'--hoster hetzner',
	]);
	t.deepEqual(named({}), []);
});

test('a distance stands for a place', t => {
	for (const answers of [
		{where: 'sites', places: ['15 km']},
		{where: 'sites', places: ['48.14, 11.58', '15km']},
		{where: 'rented', places: ['15,0 KM']},
	] as const) {
		const [location, other] = networkOf(answers).sites.flatMap(({location}) => location ?? []);
		t.is(location && other && Math.round(greatCircleKm(location, other)), 15);
		t.false(init(answers).unanswered.some(({answer}) => answer === 'places'));
	}
	t.is(verdictOf({where: 'sites', places: ['900km']}), 'not-ready');
	t.like(
		t.throws(() => init({where: 'sites', places: ['1km', '2km']})),
		{exitCode: 64},
	);
	const {text} = init({where: 'sites', places: ['15km']});
	t.throws(() => loadNetwork(text.replace('site1: {}', 'site1: {place: 3km}'), 'a.yaml'), {
		message: /distance/,
	});
});

test('a draft starts on a supported release, and an ended one gets one note', t => {
	const notesOf = (answers: Partial<Answers>) =>
		judge({network: networkOf(answers), runs: []}).findings.flatMap(({id, state}) =>
			id === 'release-supported' ? state : [],
		);
	t.deepEqual([notesOf({}), notesOf({storage: 'gluster'})], [[], ['note']]);
});

test('a distance in another unit, or with a separator for thousands, gets advice on how to write it', t => {
	for (const place of ['10 miles', '800 m', '1,500 km', 'ca. 15 km']) {
		const {text} = init({where: 'sites', places: ['15km']});
		t.throws(
			() => loadNetwork(text.replace(/place: 15km/, `place: "${place}"`), 'init.yaml'),
			{message: /Write kilometres without/},
			place,
		);
	}
});
