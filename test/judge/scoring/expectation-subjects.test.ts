/** An expectation that fails in both designs is compared guest by guest. */
import test from 'ava';
import {type Expectation, missesByMore} from '../../../src/judge/scoring/changes/of-tests.ts';

const MINUTE_MS = 60_000;

const failing = (hit: readonly string[], more: Partial<Expectation> = {}): Expectation => ({
	moment: 'step 4',
	claim: 'no guest is down for more than 5 min',
	key: 'downtimeMax',
	status: 'fail',
	found: 'some were',
	measured: null,
	hit,
	place: null,
	evidence: 'simulated',
	...more,
});

const same = (name: string): string => name;

test('a guest that newly misses a limit is worse, whatever another gains', t => {
	t.true(missesByMore(failing(['db']), failing(['scratch']), same));
	t.true(missesByMore(failing(['db']), failing(['scratch', 'web']), same));
	t.false(missesByMore(failing(['db']), failing(['db', 'web']), same));
});

test('a renamed guest is compared with itself, and a new one only adds to the count', t => {
	const earlierName = (name: string) => ({shop: 'db', web: 'web'})[name];
	t.false(missesByMore(failing(['shop']), failing(['db']), earlierName));
	t.true(missesByMore(failing(['shop']), failing(['web']), earlierName));
	t.false(missesByMore(failing(['wiki']), failing(['db']), earlierName));
	t.true(missesByMore(failing(['shop', 'wiki']), failing(['db']), earlierName));
});

test('lost data is worse long before it doubles', t => {
	const losing = (minutes: number) =>
		failing(['db'], {key: 'dataLostMax', measured: minutes * MINUTE_MS});
	t.true(missesByMore(losing(30), losing(20), same));
	t.false(missesByMore(losing(21), losing(20), same));
});
