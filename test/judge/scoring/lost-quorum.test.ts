/** Only the owner accepts that a single failure loses quorum. */
import test from 'ava';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {findingsByFailure} from '../../../src/judge/scoring/findings/read.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';
import {weightOfRow} from '../../../src/judge/scoring/findings/weights.ts';
import {stateHeading} from '../../../src/report/sections/findings.ts';
import {describeKey} from '../../../src/report/summary/key.ts';
import {smallCluster, TWO_NODE} from '../../_support/small-clusters.ts';

function onOneSwitch(requirements: string) {
	const text = `
schemaVersion: 1
name: one-switch
title: Three nodes on one switch
servers: {n1..3: {interfaces: {eth0: {address: 10.1.0.$n/24}}}}
switches: {sw: {}}
cables: {n1..3-lan: {ends: [n$n.eth0, sw], rate: 10Gbit}}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
requirements: {${requirements}}`;
	return judge({network: loadNetwork(text, 'design.yaml'), runs: []});
}

const BY_NAME = 'accept: {"switch:sw": We keep a spare.}';

for (const requirements of [
	'',
	'purpose: company',
	'purpose: two-sites',
	'purpose: none',
	'purpose: company-ha, survive: {shared: accept}',
]) {
	test(`with {${requirements}}, a switch that loses quorum is a risk until it is listed`, t => {
		const open = findingsByFailure(onOneSwitch(requirements)).get('switch:sw');
		t.is(open?.state, 'to-decide');
		t.regex(open?.acceptance ?? '', /`switch:sw`/);
		const listed = onOneSwitch([requirements, BY_NAME].filter(Boolean).join(', '));
		t.like(findingsByFailure(listed).get('switch:sw'), {
			state: 'accepted',
			accepted: {by: 'design'},
		});
	});
}

function wordsFor(requirements: string): readonly string[] {
	const judged = onOneSwitch(requirements);
	const finding = findingsByFailure(judged).get('switch:sw');
	const texts = [
		judged.answers.quorum?.text,
		finding && stateHeading(finding),
		describeKey({requirements: {profile: '', purpose: null, lines: []}}, [
			{tone: 'accepted', finding},
		]),
	];
	return texts.map(text => /accepted|allowed/.exec(text?.toLowerCase() ?? '')?.[0] ?? '');
}

test('what a home’s purpose allows is not called accepted', t => {
	t.deepEqual(wordsFor('purpose: home'), ['allowed', 'allowed', 'allowed']);
	t.deepEqual(wordsFor(`purpose: home, ${BY_NAME}`), ['accepted', 'accepted', 'accepted']);
});

test('a node that takes quorum with its guests weighs more than one that takes only them', t => {
	const pointsWith = (corosync: string): number => {
		const rest = 'services: {vm: {server: n1, network: eth0}}';
		const network = loadNetwork(smallCluster({nodes: 2, corosync, rest}), 'design.yaml');
		const row = judge({network, runs: []}).consequences.find(({id}) => id === 'server:n1');
		return row === undefined ? NaN : weightOfRow(network, row);
	};
	t.true(pointsWith(TWO_NODE) > 0);
	t.true(pointsWith('') > pointsWith(TWO_NODE));
});
