import test from 'ava';
import {cardInName, countCardsByName} from '../../../src/model/network/card-names.ts';

test('a predictable name tells its card, whatever its function and port', t => {
	const cards = {
		ens1: ['ens1', 'ens1f0', 'ens1f1', 'ens1f1np1', 'ens1np0', 'ens1d1', 'ens1f0v3', 'ens1f0np0s2'],
		ens10: ['ens10f0'],
		enp65s0: ['enp65s0f0np0', 'enp65s0f1np1', 'enp65s0d1'],
		enP2p1s0: ['enP2p1s0f1'],
		ibp3s0: ['ibp3s0f1'],
	};
	for (const [card, names] of Object.entries(cards)) {
		t.deepEqual(new Set(names.map(cardInName)), new Set([card]));
	}
});

test('other names tell no card', t => {
	const names = ['eth0', 'nic0', 'eno1', 'eno2np1', 'enx00e04c680001', 'enp0s20f0u2', 'ens1f0.40'];
	t.deepEqual(new Set(names.map(cardInName)), new Set([null]));
});

test('two ports are on several cards only if their names tell so', t => {
	const counts = {
		one: ['ens1f0 ens1f1', 'enp1s0 enp1s0d1'],
		several: ['ens1f0 ens2f0', 'enp1s0 enp2s0', 'eno1 ens1f0', 'eth0 ens1f0 ens2f0'],
		unknown: ['eno1 eno2', 'eth0 eth1', 'nic0 ens1f0', 'eno1 eth0'],
	};
	for (const [count, sets] of Object.entries(counts)) {
		sets.forEach(names => t.is<string, string>(countCardsByName(names.split(' ')), count, names));
	}
});
