import test from 'ava';
import {oneSanlock, type OneSanlock} from './_support/one-sanlock.ts';

/** sanlock's default, and what it makes of it (src/timeouts.c): renewal 2, failure 8, a new host's wait 2 operations. */
const IO_MS = 10_000;
const RENEWAL_MS = 2 * IO_MS;
const FAIL_MS = 8 * IO_MS;
/** The watchdog's minute after a failed renewal. */
const DEAD_MS = FAIL_MS + 60_000;
const GRACE_MS = 40_000;
/** Both of the lab's own: how soon it asks again for the lockspace, and how long it leaves others theirs. */
const RETRY_MS = 1000;
const HOME_FIRST_MS = 10_000;

const HOME = {name: 'vm', isHome: true} as const;
const AWAY = {name: 'vm', isHome: false} as const;
const config = {hostId: 1, ioTimeoutMs: IO_MS, guests: [HOME]};

/** A host that has joined and whose number is its own for certain. */
function joined(guests: readonly (typeof HOME | typeof AWAY)[] = [HOME]): OneSanlock {
	const sanlock = oneSanlock({...config, guests});
	sanlock.start();
	sanlock.answerAll();
	sanlock.expire('check', RENEWAL_MS);
	sanlock.take();
	return sanlock;
}

/** A member that runs its guest under the lease. */
function running(): OneSanlock {
	const sanlock = joined();
	sanlock.expire('claim');
	sanlock.answerAll();
	sanlock.take();
	return sanlock;
}

test('a host joins with a higher generation than its last one, and renews from then on', t => {
	const sanlock = oneSanlock(config);
	sanlock.disk.hosts.set(1, {timestamp: 5, generation: 3});
	sanlock.start();
	t.deepEqual(
		sanlock.take(),
		[
			['timer', 'check', 1000],
			['timer', 'claim', 2000],
		].slice(0, 2),
	);
	t.deepEqual(sanlock.asked(), ['read']);
	sanlock.answerAll();
	t.deepEqual(sanlock.disk.hosts.get(1), {timestamp: 0, generation: 4});
	t.deepEqual(sanlock.take(), [
		['guard', FAIL_MS],
		['timer', 'lockspace', RENEWAL_MS],
	]);
	sanlock.expire('lockspace', RENEWAL_MS);
	sanlock.answerAll();
	t.deepEqual(sanlock.disk.hosts.get(1), {timestamp: RENEWAL_MS, generation: 4});
	t.deepEqual(sanlock.take(), [
		['guard', RENEWAL_MS + FAIL_MS],
		['timer', 'lockspace', RENEWAL_MS],
	]);
});

for (const failing of ['read', 'renew'] as const) {
	test(`a lockspace whose ${failing} fails is tried again after a second`, t => {
		const sanlock = oneSanlock(config);
		sanlock.start();
		sanlock.take();
		if (failing === 'renew') {
			sanlock.answer();
		}
		t.deepEqual(sanlock.asked(), [failing]);
		sanlock.answer('error');
		t.deepEqual(sanlock.take(), [['timer', 'lockspace', RETRY_MS]]);
		t.is(sanlock.phase(), 'joining');
		sanlock.expire('lockspace', RETRY_MS);
		sanlock.answerAll();
		t.is(sanlock.phase(), 'member');
		t.deepEqual(sanlock.disk.hosts.get(1), {timestamp: RETRY_MS, generation: 1});
	});

	test(`a member whose ${failing} fails asks again after a second, and its last success stays what it was`, t => {
		const sanlock = joined();
		sanlock.expire('lockspace');
		if (failing === 'renew') {
			sanlock.answer();
		}
		sanlock.answer('error');
		t.deepEqual(sanlock.take(), [['timer', 'lockspace', RETRY_MS]]);
		// It joined at 0 and failed at 20 s: 80 s after its success, and no sooner, it ends what it runs.
		sanlock.expire('check', FAIL_MS - RENEWAL_MS - 1);
		t.is(sanlock.phase(), 'member');
		sanlock.expire('check', 1);
		t.is(sanlock.phase(), 'joining');
	});
}

test('a lease is asked for once while the disk has not answered', t => {
	const sanlock = joined();
	sanlock.expire('claim');
	sanlock.expire('claim', 2000);
	t.deepEqual(sanlock.asked(), ['read']);
	sanlock.answerAll();
	t.deepEqual(
		sanlock.take().filter(([what]) => what === 'run'),
		[['run', 'vm']],
	);
	t.deepEqual(sanlock.disk.owners.get('vm'), {hostId: 1, generation: 1});
	sanlock.expire('claim', 2000);
	t.deepEqual(sanlock.asked(), [], 'what is held is not asked for');
});

test('a lease that a disk error kept from it is asked for again', t => {
	const sanlock = joined();
	sanlock.expire('claim');
	sanlock.answer('error');
	sanlock.expire('claim', 2000);
	t.deepEqual(sanlock.asked(), ['read']);
	sanlock.answer();
	sanlock.answer('error');
	t.false(sanlock.disk.owners.has('vm'));
	sanlock.expire('claim', 2000);
	t.deepEqual(sanlock.asked(), ['read']);
});

test('a host leaves the others’ guests to them for ten seconds', t => {
	const sanlock = joined([AWAY]);
	sanlock.expire('claim', HOME_FIRST_MS - 1);
	t.deepEqual(sanlock.asked(), []);
	sanlock.expire('claim', 1);
	t.deepEqual(sanlock.asked(), ['read']);
});

test('a lease is taken from an owner that has not renewed for its watchdog’s time, not sooner', t => {
	const sanlock = joined([AWAY]);
	sanlock.disk.hosts.set(2, {timestamp: 7, generation: 1});
	sanlock.disk.owners.set('vm', {hostId: 2, generation: 1});
	// It is seen once at 20 s, and never changes again.
	sanlock.expire('lockspace');
	sanlock.answerAll();
	sanlock.expire('claim', DEAD_MS);
	sanlock.answerAll();
	t.deepEqual(sanlock.disk.owners.get('vm'), {hostId: 2, generation: 1});
	sanlock.expire('claim', 1);
	sanlock.answerAll();
	t.deepEqual(sanlock.disk.owners.get('vm'), {hostId: 1, generation: 1});
});

test('an owner that came back since has forgotten what it held', t => {
	const sanlock = joined([AWAY]);
	sanlock.disk.hosts.set(2, {timestamp: 7, generation: 2});
	sanlock.disk.owners.set('vm', {hostId: 2, generation: 1});
	sanlock.expire('claim', HOME_FIRST_MS);
	sanlock.answerAll();
	t.deepEqual(sanlock.disk.owners.get('vm'), {hostId: 1, generation: 1});
});

test('without a renewal what runs is ended kindly, then not kindly, and the host joins again when all has ended', t => {
	const sanlock = running();
	// Joined at 0: its lease has failed at 80 s.
	sanlock.expire('check', FAIL_MS - RENEWAL_MS);
	t.deepEqual(sanlock.take(), [
		['timer', 'check', 1000],
		['end', 'vm', 'TERM'],
	]);
	sanlock.expire('check', GRACE_MS - 1);
	t.deepEqual(sanlock.take().at(-1), ['end', 'vm', 'TERM']);
	sanlock.expire('check', 1);
	t.deepEqual(sanlock.take().at(-1), ['end', 'vm', 'KILL']);
	t.is(sanlock.phase(), 'ending');
	t.deepEqual(sanlock.asked(), []);
	sanlock.ended('vm');
	sanlock.expire('check', 1000);
	t.deepEqual(sanlock.take(), [
		['timer', 'check', 1000],
		['guard', null],
	]);
	t.is(sanlock.phase(), 'joining');
	sanlock.answerAll();
	t.is(sanlock.disk.hosts.get(1)?.generation, 2);
});

test('a lease that comes when the host may no longer have it is given back', t => {
	const sanlock = joined();
	sanlock.expire('claim');
	sanlock.answer();
	sanlock.expire('check', FAIL_MS - RENEWAL_MS);
	// Nothing ran, so that it has begun to join again: the answer is to an earlier time’s request.
	t.is(sanlock.phase(), 'joining');
	sanlock.take();
	sanlock.answerAll();
	t.false(sanlock.take().some(([what]) => what === 'run'));
});

test('who has stopped hears no answer, and gives back what it held', t => {
	const sanlock = running();
	sanlock.expire('lockspace');
	sanlock.stop();
	t.deepEqual(sanlock.asked(), ['read', 'release']);
	sanlock.answerAll();
	t.deepEqual(sanlock.take(), [['guard', null]]);
	t.false(sanlock.disk.owners.has('vm'));
	sanlock.expire('lockspace', RENEWAL_MS);
	t.deepEqual(sanlock.asked(), []);
});

test('a member sees itself and whoever’s lease changed within the time of a failed renewal', t => {
	const sanlock = joined();
	t.deepEqual(sanlock.view(), {renews: true, alive: [1]});
	sanlock.disk.hosts.set(2, {timestamp: 1, generation: 1});
	sanlock.expire('lockspace');
	sanlock.answerAll();
	sanlock.expire('check');
	t.deepEqual(sanlock.view(), {renews: true, alive: [1, 2]});
	for (let waitedMs = 0; waitedMs < FAIL_MS; waitedMs += RENEWAL_MS) {
		sanlock.expire('lockspace', RENEWAL_MS);
		sanlock.answerAll();
	}
	sanlock.expire('check');
	t.deepEqual(sanlock.view(), {renews: true, alive: [1, 2]});
	sanlock.expire('check', 1);
	t.deepEqual(sanlock.view(), {renews: true, alive: [1]});
});

test('a renewal that is an operation overdue is one that has failed', t => {
	const sanlock = joined();
	// The last success was at 0, it is 20 s now, and 20 s + 10 s are in time.
	sanlock.expire('check', IO_MS);
	t.is(sanlock.view()?.renews, true);
	sanlock.expire('check', 1);
	t.is(sanlock.view()?.renews, false);
});
