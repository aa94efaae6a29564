/** How long a restart may take, with an address that has to follow and with a limit of the owner's. */
import test from 'ava';
import {prove} from '../../../src/app/prove/prove.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';
import {networkOf} from '../../_support/networks.ts';
import {rentedDesign} from '../../_support/rented-design.ts';

type Variant = {
	readonly movesIn: string;
	readonly purpose?: string;
	readonly limit?: string;
	readonly boot?: string;
};

const designOf = ({movesIn, purpose = 'company-ha', limit, boot = '0s'}: Variant): string =>
	`${rentedDesign()
		.replaceAll(/to: (hoster|vrack)/g, '$&, rate: 10Gbit')
		.replace('users: hoster', `$&, addressMovesIn: ${movesIn}`)
		.replace(
			'purpose: company-ha',
			`purpose: ${purpose}${limit === undefined ? '' : `, lines: ['service-away: max < ${limit}']`}`,
		)}times: {guestBoot: ${boot}}\n`.replace('times: {guestBoot: 0s}\n', '');

const violatedIn = (design: string): readonly string[] =>
	judge({network: networkOf(design), runs: []})
		.consequences.filter(({status}) => status === 'violated')
		.map(({id}) => id);

const isTooSlow = (variant: Variant): boolean =>
	violatedIn(designOf(variant)).includes('server:r1');

test('a failover IP may take as long as hosters need, and no longer', t => {
	t.false(isTooSlow({movesIn: '2min'}));
	t.true(isTooSlow({movesIn: '10min'}));
});

test('the time for an address is not granted to the restart itself', t => {
	const manyGuests = designOf({movesIn: '1s'}).replace('shop:', 'shop1..9:');
	t.false(violatedIn(manyGuests).includes('server:r1'));
	t.true(violatedIn(`${manyGuests}times: {guestStart: 3min}\n`).includes('server:r1'));
});

test('a stated boot comes on top of the purpose’s time', t => {
	t.false(isTooSlow({movesIn: '1s', boot: '3min'}));
});

test('the owner’s limit replaces the purpose’s time, whether it is longer or shorter', t => {
	t.false(isTooSlow({movesIn: '10min', boot: '3min', limit: '20min'}));
	t.true(isTooSlow({movesIn: '2min', limit: '3min'}));
	t.true(isTooSlow({movesIn: '10min', limit: '10min', purpose: 'company'}));
});

test('HA that restarts a guest, however slowly, fails no failure that the design survives without it', t => {
	for (const purpose of ['home', 'company', 'two-sites']) {
		for (const slow of [{movesIn: '2min'}, {movesIn: '60min'}, {movesIn: '1s', boot: '10min'}]) {
			const design = designOf({...slow, purpose});
			const without = violatedIn(design.replace('highlyAvailable: true, ', ''));
			t.deepEqual(
				violatedIn(design).filter(id => !without.includes(id)),
				[],
				JSON.stringify([purpose, slow]),
			);
		}
	}
});

test('the simulator agrees that slow HA is no worse than none (long)', async t => {
	const {result} = await prove(designOf({movesIn: '60min', purpose: 'company', boot: '10min'}));
	t.not(result.verdict, 'not-ready');
});
