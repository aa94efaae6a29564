/** A needed step buys only what the verdict needs, and the order and the prices show what it buys. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {withProposals} from '../../../../src/app/design/changed-design.ts';
import {openDesign} from '../../../../src/app/design/design.ts';
import {withSettings} from '../../../../src/app/design/settings.ts';
import {check} from '../../../../src/app/index.ts';
import {specOf} from '../../../../src/model/design/load-design.ts';
import {orderCsv} from '../../../../src/report/formats/order.ts';
import {hardwareOf} from '../../../../src/report/summary/hardware.ts';
import {sumHardwarePrices} from '../../../../src/report/summary/order.ts';
import {describePurchase} from '../../../../src/report/summary/step-purchase.ts';
import {listOrderMismatches} from '../_support/needed-parts.ts';
import {planOf} from '../_support/offer-laws.ts';

const fixture = (name: string): string => readFileSync(`test/fixtures/advice/${name}.yaml`, 'utf8');

const withSet = (text: string, ...settings: string[]) => withSettings(openDesign(text), settings);

const SITES = fixture('office-and-depot');

test('a second line between the sites is recommended, and no part of the needed switches (long)', t => {
	const steps = check(SITES).result.nextSteps.filter(({toBuy}) => toBuy.length > 0);
	t.like(steps, [
		{need: 'needed', toBuy: ['2 switches', '4 NIC ports', '10 cables']},
		{need: 'recommended', parts: [{kind: 'lines', lengthKm: 13, ends: ['hq-core2', 'dp-core2']}]},
	]);
	t.regex(describePurchase(steps[1] ?? {toBuy: []}), /13 km/);
});

test('the users’ cables go into the order, and no price of another part changes (long)', t => {
	const text = SITES.replace('hq1..2:\n', '$&    price: 9000 EUR\n');
	const {proposals} = planOf(text).final;
	t.deepEqual(proposals.flatMap(listOrderMismatches), []);
	const {servers, extras} = specOf(withProposals(openDesign(text), proposals)?.text ?? '');
	t.deepEqual(servers['witness'], specOf(text).servers['witness']);
	t.like(servers['hq1'], {price: '9000 EUR', addedSincePriced: {'NIC port': 1}});
	t.like(extras, {'router-cable': {count: 2}});
});

test('the order has the length of each cable that has one, and asks for that of a line between sites', t => {
	const {network} = withSet(SITES, 'cables.hq1-lan.length=450m', 'cables.fibre-ring.length=null');
	const csv = orderCsv(network);
	t.regex(csv, /^1,Cable,hq1-lan,,"10G, 450 m"/m);
	t.regex(csv, /^1,Cable between sites,fibre-lan,,"10G, 13 km"/m);
	t.regex(csv, /^1,Cable between sites,fibre-ring,,"1G, length not given"/m);
});

test('extras count in the total', t => {
	const {network} = openDesign(`${SITES}\nextras: {pdu: {title: PDU, count: 2, price: 600 EUR}}`);
	t.deepEqual(sumHardwarePrices(hardwareOf(network)).price, [{amount: 1200, currency: 'EUR'}]);
});

test('a stored price with its additions is read, and becomes a plain amount when the part grows again', t => {
	const text = SITES.replace('hq1..2:\n', '$&    price: 9000 EUR + 1 × NIC port\n');
	t.deepEqual(sumHardwarePrices(hardwareOf(openDesign(text).network)).outdatedBy, {
		'× NIC port': 2,
	});
	const grown = withSet(text, 'servers.hq1.resources.memory=320GiB').text;
	t.like(specOf(grown).servers['hq1'], {
		price: '9000 EUR',
		addedSincePriced: {'NIC port': 1, 'GiB of memory': 64},
	});
	const priced = withSet(grown, 'servers.hq1.price=9500 EUR').text;
	t.is(specOf(priced).servers['hq1']?.addedSincePriced, undefined);
});

const CEPH = fixture('two-osd-hosts');
const NO_CABLE = 'cables.hv2-cluster=null';
const NO_NIC = 'servers.hv2.interfaces.sfp2=null';

for (const [how, settings, toBuy] of [
	['is on the cluster network', [], []],
	['lacks a port on the cluster network', [NO_CABLE, NO_NIC], ['1 NIC port', '1 cable']],
	[
		'lacks the VLAN of the cluster network',
		[
			NO_NIC,
			...[1, 2, 3].map(node => `cables.hv${node}-cluster=null`),
			...[1, 3].map(
				node =>
					`servers.hv${node}.interfaces.sfp2={kind: vlan, of: sfp1, tag: 112, address: 10.8.112.${node}/24}`,
			),
		],
		[],
	],
] as const) {
	test(`a node that ${how} gets a disk, and no server is bought`, t => {
		const [step] = check(withSet(CEPH, ...settings).text).result.nextSteps;
		t.like(step, {need: 'needed', change: 'ceph-rule:third-host'});
		t.deepEqual(step?.toBuy, ['1 disk for an OSD', ...toBuy]);
	});
}
