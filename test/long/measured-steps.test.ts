/** No step turns a failed answer into an unknown one. */
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {range} from 'es-toolkit/math';
import {planOf} from '../judge/advice/_support/offer-laws.ts';
import {designOf} from '../judge/advice/_support/remedies-work.ts';
import {listHiddenFailures, pingedTunnel, SLOW_PING} from '../judge/advice/_support/unmeasured.ts';
import {sampled} from '../rooms/halves.ts';
import {DRAWS} from './_draws.ts';

const PLACES = [
	{hoster: ['hetzner', 'ovh']},
	{hoster: ['hetzner', 'ovh'], places: ['fsn1', 'lim1']},
	{hoster: 'hetzner'},
	{places: ['together']},
];

const pinged = PLACES.flatMap(answers =>
	[2, 3].flatMap(nodes =>
		[SLOW_PING, 'mean: 11.4ms', 'sent: 1000, min: 0.9ms, mean: 1.4ms, p99: 4.1ms, max: 6.7ms'].map(
			ping => ({
				name: `${nodes} nodes with ${JSON.stringify(answers)} and ${ping}`,
				draw: () => pingedTunnel({...answers, nodes}, ping),
			}),
		),
	),
);

const drawn = range(7001, 7001 + DRAWS).map(seed => ({
	name: `design ${seed}`,
	draw: () => designOf(seed),
}));

let steps = 0;

for (const {name, draw} of sampled([...pinged, ...drawn])) {
	test.serial(`the steps for ${name} hide no failure`, async t => {
		t.timeout(600_000);
		// AVA hears of the tests before this one only when the event loop turns.
		await setImmediate();
		const plan = planOf(draw());
		steps += plan.needed.length;
		t.deepEqual(listHiddenFailures(plan), []);
	});
}

test.serial('the designs need steps', t => {
	t.true(steps > 0);
});
