import test from 'ava';
import {nearest, suggest} from '../../src/core/nearest.ts';

test('a word that resembles none of the candidates gets no suggestion', t => {
	t.is(nearest('keyboard', ['eth0', 'eth1']), undefined);
	t.is(nearest('ab', ['xy', 'zz']), undefined);
	t.is(nearest('anything', []), undefined);
});

test('a typo and a wrong case are recognised', t => {
	t.is(nearest('serveur', ['switch1', 'serveur1']), 'serveur1');
	t.is(nearest('adress', ['gateway', 'address']), 'address');
	t.is(nearest('EnsureMulticast', ['ensuremulticast']), 'ensuremulticast');
	t.is(nearest('eht0', ['eth0', 'tap0']), 'eth0');
	t.is(nearest('delay', ['oneWayDelay', 'jitter', 'rate']), 'oneWayDelay');
	t.is(nearest('delay', ['oneWayDelay', 'delayMax']), undefined);
});

test('a suggestion lists what is known, and a long list is cut short', t => {
	t.is(suggest('x', [], 'Known'), 'Known: none.');
	t.is(suggest('eht0', ['eth0'], 'Known'), 'Did you mean `eth0`? Known: `eth0`.');
	const many = Array.from({length: 45}, (_, index) => `port${index}`);
	t.regex(suggest('zzzzzzzzz', many, 'Known'), /`port29` and 15 more\.$/);
});
