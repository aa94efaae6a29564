import test from 'ava';
import {advise} from '../../../../src/app/advise/advise.ts';
import {check} from '../../../../src/app/check/check.ts';
import {CEPH_ON_ETH0, loadedDesign} from '../../../_support/loaded-design.ts';

/** The repairs that each make the design meet the limit by themselves, the best first. */
async function repairsOf(
	options: Parameters<typeof loadedDesign>[0],
	maxRtt = '2ms',
): Promise<readonly string[]> {
	const text = loadedDesign({...options, purpose: `none, maxRtt: ${maxRtt}`});
	const {advice} = await advise(text, {alone: true});
	return advice.turning.flatMap(({changes}) => changes.map(({id}) => id));
}

test('migration on corosync’s cables is moved, since a limit’s bursts would still delay it', async t => {
	t.deepEqual(await repairsOf({}, '1.4ms'), [
		'traffic-network:migration',
		'second-ring-link:own-switch',
		'second-ring-link:other-switch',
	]);
});

test('a priority queue takes the switch’s share of the wait behind Ceph', async t => {
	t.true((await repairsOf({stack: CEPH_ON_ETH0}, '4.7ms')).includes('priority-queue'));
});

test('a free link is preferred to the one that Ceph fills', async t => {
	const links = '{over: eth0}, {over: eth1}';
	const repairs = await repairsOf({stack: CEPH_ON_ETH0, links, switches: 'kind: unmanaged'});
	t.is(repairs[0], 'link-priority');
});

test('a repair that leaves only the fallback link loaded comes before a purchase, in `check` and in `advise`', async t => {
	const text = loadedDesign({
		stack: CEPH_ON_ETH0,
		links: '{over: eth0}, {over: eth1}',
		guest: 'storage: ceph, highlyAvailable: true',
		purpose: 'home-ha',
		switches: 'kind: unmanaged',
	});
	t.like(
		check(text).result.findings.find(({id}) => id === 'ring-under-load'),
		{state: 'to-decide', repair: ['link-priority'], toBuy: []},
	);
	const {advice} = await advise(text, {alone: true});
	t.true(
		advice.improving.some(({changes}) => String(changes.map(({id}) => id)) === 'link-priority'),
	);
});
