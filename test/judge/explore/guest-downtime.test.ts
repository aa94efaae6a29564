import test from 'ava';
import {explore} from '../../../src/app/index.ts';
import {explorationText} from '../../../src/report/exploration/document.ts';
import {companyDesign} from '../../_support/company-design.ts';
import {shippedText} from '../../_support/networks.ts';
import {drawInfrastructure, infrastructureDesign} from '../../_support/realistic/infrastructure.ts';

const MINUTES_A_YEAR = 365.25 * 24 * 60;

const STRIP = `
schemaVersion: 1
name: strip
title: db1 and its BMC on one power strip
servers:
  db1..3: {interfaces: {eth0: {address: 192.168.1.1$n/24}}}
switches: {sw: {}}
cables:
  db1..3-sw: {ends: [db$n.eth0, sw], rate: 1Gbit}
sharedRisks:
  strip: {devices: [db1], cables: [db1-sw], reliability: {mtbf: 8760h, mttr: 4h}}
stack:
  preset: rhel-ha
  corosync: {links: [{over: eth0}]}
  fencing: {agent: fence_ipmilan, at: sw}
  ceph: {monitors: [db1, db2, db3], over: eth0, osds: {db1: 1, db2: 1, db3: 1}}
services:
  web: {server: db1, storage: ceph, highlyAvailable: true}
`;

const forecast = async (text: string) =>
	(await explore(text, {depth: 1, simulate: 'none'})).exploration;

const sanDesign = (firewalls: 1 | 2): string =>
	infrastructureDesign({
		...drawInfrastructure(1),
		storage: 'iscsi',
		controllers: 2,
		nodes: 3,
		switches: 2,
		corosync: 'lan-and-switch',
		hasQdevice: false,
		hasHa: true,
		hasRooms: false,
		isPacemaker: false,
		feeds: 0,
		firewalls,
		statesUsers: true,
	});

test('a guest that stays down for want of fencing is down for the whole repair of the power strip', async t => {
	const {cutSets, workload, weakPoints, guestDowntime} = await forecast(STRIP);
	const stripMinutes = (MINUTES_A_YEAR * 4) / (8760 + 4);
	t.true(
		cutSets.some(({subject, elements}) => subject === 'web' && elements[0] === 'shared-risk:strip'),
	);
	const web = workload.find(({subject}) => subject === 'web');
	t.true((web?.minutesPerYear?.lower ?? 0) > stripMinutes);
	const strip = weakPoints.find(({element}) => element === 'shared-risk:strip');
	t.is(strip?.outageMinutesPerYear?.toFixed(3), stripMinutes.toFixed(3));
	for (const {events, minutesPerYear} of weakPoints) {
		t.true(minutesPerYear === null || events.some(({event}) => event === 'no-quorum'));
	}
	t.is(guestDowntime?.causes[0]?.failure, 'shared-risk:strip');
	t.true((guestDowntime?.minutesPerYear.lower ?? 0) > stripMinutes);
});

test('the yearly figure counts the only firewall and line, and names the chassis that has no failure rate (long)', async t => {
	const exploration = await forecast(sanDesign(1));
	const {causes = [], unrated} = exploration.guestDowntime ?? {};
	t.deepEqual(
		causes.slice(0, 2).map(({failure}) => failure),
		['uplink:firewall1-line', 'server:firewall1'],
	);
	t.deepEqual(unrated, [{failure: 'shared-risk:chassis', guestsDown: 3, guestsInterrupted: 0}]);
	const text = explorationText(exploration, {width: 200, colour: false, verbose: false});
	t.regex(text, /as its users see it: more than \d+ (h|min)/);
	t.regex(text, /failure rate: “chassis” \(takes down every guest\)/);
	t.notRegex(text, /% available/);
});

test('two unreliable lines cost the time in which both are down (long)', async t => {
	const lines = 'reliability: {uplink: {mtbf: 99h, mttr: 1h}}\n';
	const {guestDowntime} = await forecast(sanDesign(2) + lines);
	const {lower = 0, upper = 0} = guestDowntime?.minutesPerYear ?? {};
	t.true(lower > MINUTES_A_YEAR * 0.01 * 0.01, String(lower));
	t.true(upper < 2 * MINUTES_A_YEAR * 0.01 * 0.01, String(upper));
});

test('without a guest network, the verdict says so and nothing is ticked off as free of single points of failure', async t => {
	const textOf = async (design: string): Promise<string> =>
		explorationText(await forecast(design), {width: 200, colour: false, verbose: false});
	const unknown = await textOf(companyDesign(5, 10));
	t.regex(unknown.split('\n\n')[0] ?? '', /has\s+no\s+guest\s+network/);
	t.regex(unknown, /\? No single point of failure found, but users’ paths were not checked/);
	const known = await textOf(shippedText('gallery/company'));
	t.notRegex(known, /has no guest network/);
	t.regex(known, /✓ No part that the design describes is a single point/);
});
