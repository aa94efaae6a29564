import test from 'ava';
import {memoizeByList} from '../../src/core/memoize.ts';

test('lists share an answer only if they have the same items in the same order', t => {
	let count = 0;
	const numberOf = memoizeByList(() => (count += 1));
	const [a, b] = [{}, {}];
	const lists = [[a, b], [a, b], [b, a], [a], [], [], [a, b, a], [a]];
	t.deepEqual(lists.map(numberOf), [1, 1, 2, 3, 4, 4, 5, 3]);
});
