/** The timeline of a failed test shows what its row names, and for whom. */
import test from 'ava';
import {CEPH_CLUSTER, chaosTest} from '../../../_support/chaos.ts';
import {shippedText} from '../../../_support/networks.ts';

async function keyEventsAfter(design: string, body: object) {
	const {timeline, cause, claims} = await chaosTest(design, body);
	return {lines: timeline.map(({text}) => text), timeline, cause: cause ?? '', claims};
}

test('a membership that keeps changing is shown, with the time in which nobody has quorum', async t => {
	const {lines} = await keyEventsAfter(shippedText('tinc-three-node'), {
		steps: [{fault: 'route-loss', target: ['node1', 'node2']}, {wait: '2min'}],
		expect: {membershipsMax: 0},
	});
	t.true(lines.includes('the membership of all 3 nodes keeps changing'), lines.join('\n'));
	t.true(lines.some(line => line.endsWith('without quorum while a membership forms')));
});

test('storage that comes back for some nodes names the guests that it does not come back for', async t => {
	const {lines} = await keyEventsAfter(shippedText('gallery/company-san'), {
		steps: [
			{fault: 'cable-cut', target: 'cable:node1-iscsi1', mode: 'no-carrier'},
			{wait: '1min'},
			{fault: 'switch-hang', target: 'switch:switch2'},
		],
		expect: {storage: 'usable'},
	});
	t.deepEqual(lines.slice(1), [
		'the 15 guests of node1 paused',
		'the 15 guests of node1 running again',
		'Hang of the switch switch2',
		'the storage “vms” stalled',
		'all 45 guests paused',
		'the storage “vms” usable again',
		'30 of 45 guests running again',
	]);
});

test('an outage that begins as a stall begins so in the timeline too', async t => {
	const cut = {fault: 'partition', target: ['node1']};
	const {timeline, claims} = await keyEventsAfter(CEPH_CLUSTER, {
		steps: [cut],
		expect: {downtimeMax: '1s'},
	});
	const guestLines = timeline.filter(({text}) =>
		/^(all 20 guests|the 4 guests of node1)/.test(text),
	);
	t.deepEqual(
		guestLines.map(({text}) => text.replace('the 4 guests of node1 ', '')),
		['all 20 guests paused', 'down', 'running again'],
	);
	t.is(
		Math.round((guestLines.at(-1)?.atMs ?? 0) - (guestLines[0]?.atMs ?? 0)),
		Math.round(claims[0]?.measured ?? 0),
	);
	t.true(timeline.some(({text}) => text === 'Ceph usable again'));
});

for (const mode of ['silent', 'no-carrier']) {
	test(`users who are cut off by a ${mode} cut are in the timeline, with the outcome’s cause`, async t => {
		const {lines, cause} = await keyEventsAfter(CEPH_CLUSTER, {
			steps: [{fault: 'cable-cut', target: 'cable:office2', mode}],
			expect: {users: 'reached'},
		});
		t.true(cause.endsWith('node2 cannot reach office.'), cause);
		t.true(lines.includes('the 4 guests of node2 unreachable'), lines.join('\n'));
	});
}

test('a guest that runs in the wrong place is shown there', async t => {
	const {lines, claims} = await keyEventsAfter(CEPH_CLUSTER, {
		steps: [{fault: 'node-kill', target: 'node:node1'}],
		expect: {services: {vm1: 'node:node1'}},
	});
	const [place] = /node\d$/.exec(lines.find(line => line.startsWith('vm1 on')) ?? '') ?? [];
	t.true(claims[0]?.found.includes(place ?? 'nowhere'), `${claims[0]?.found}\n${lines.join('\n')}`);
});

test('the resets are the cause when no node runs corosync after them', async t => {
	const steps = ['ring', 'storage'].map(name => ({fault: 'switch-down', target: `switch:${name}`}));
	const {cause} = await keyEventsAfter(CEPH_CLUSTER, {
		steps,
		expect: {quorate: 'members', within: '90s'},
	});
	t.regex(cause, /no partition has quorum.*, and the watchdog resets all 5 nodes/);
});

test('a guest without room on its new node has that as its cause', async t => {
	const {cause} = await keyEventsAfter(CEPH_CLUSTER.replace('memory: 2GiB', 'memory: 12GiB'), {
		steps: [{fault: 'node-kill', target: 'node:node2'}],
		expect: {services: 'running'},
	});
	t.regex(cause, /^node2 was down\. .* memory/);
});
