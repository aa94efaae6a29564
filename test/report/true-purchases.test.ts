/** What a report says of purchases and reserves holds when its reader acts on it. */
import test from 'ava';
import {check} from '../../src/app/index.ts';
import {findById} from '../../src/core/named-items.ts';
import {listNewParts} from '../../src/judge/advice/_new-parts.ts';
import {NO_PROBLEM} from '../../src/judge/advice/_problems.ts';
import {separateRisk} from '../../src/judge/advice/shared-risks/separate-risk.ts';
import {cephReserveBytes} from '../../src/judge/checks/storage/capacity-with-one-node-down.ts';
import {specOf} from '../../src/model/design/load-design.ts';
import {fixLabel} from '../../src/report/summary/findings.ts';
import {describeLimits} from '../../src/report/summary/limits.ts';
import {shortTable} from '../../src/report/summary/short-table.ts';
import {type Changes, compiled, withKeys} from '../_support/key-edits.ts';
import {shippedText} from '../_support/networks.ts';
import {withoutAdvice} from '../_support/without-advice.ts';
import type {CausedLoss} from '../../src/judge/advice/_caused-losses.ts';
import {testSomeCases} from './_support/claims/some-cases.ts';

const CEPH = `schemaVersion: 2
name: five
servers:
  n1..5: {resources: {disk: 10TB}, interfaces: {eth0: {address: 10.0.0.$n/24}}}
switches: {lan: {}}
cables: {n1..5-lan: {ends: [n$n.eth0, lan], rate: 25Gbit}}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}]}
  ceph: {over: eth0, monitors: [n1..3], osds: {n1..5: 4}}
services: {db: {server: n1, disk: 1TB, storage: ceph, highlyAvailable: true}}
`;

const asWritten = (changes: Changes, text = CEPH) => {
	const changed = withKeys(text, changes);
	return {spec: specOf(changed), network: compiled(changed)};
};

test('guests can take all of Ceph’s reserve, and no more, without a finding', t => {
	const reserveBytes = cephReserveBytes(asWritten({}).network) ?? NaN;
	const statusWith = (share: number) => {
		const disk = `${Math.round((1e12 + (share * reserveBytes) / 3) / 1e9)}GB`;
		const {checks} = withoutAdvice(withKeys(CEPH, {'services/db/disk': disk}));
		return findById(checks, 'capacity-with-one-node-down')?.status;
	};
	t.deepEqual([0.99, 1.01].map(statusWith), ['pass', 'fail']);
});

test('spreading a rack leaves every node in some rack, whichever repairs came before', t => {
	const rack = (...devices: string[]) => asWritten({sharedRisks: {rack1: {kind: 'rack', devices}}});
	const thinned = rack('n1', 'n4');
	const losses = [{id: 'shared-risk:rack1'} as CausedLoss];
	const [repair] = separateRisk(thinned, {...NO_PROBLEM, losses});
	const {spec} = rack('n1', 'n2', 'n3', 'n4');
	repair?.change(spec);
	t.deepEqual(
		Object.values(spec.sharedRisks ?? {}).map(({devices}) => devices),
		[['n1', 'n2', 'n3'], ['n4']],
	);
});

test('a switch that one step adds and the next makes managed is bought once', t => {
	const {spec: original} = asWritten({'switches/lan/kind': 'unmanaged'});
	const added = asWritten({switches: {lan: {kind: 'unmanaged'}, spare: {kind: 'unmanaged'}}});
	const {spec: managed} = asWritten({switches: {lan: {}, spare: {}}});
	t.like(listNewParts({...added, original}, managed), {length: 1, 0: {kind: 'switches'}});
});

test('a fix that is not among the steps says that it replaces them', t => {
	const {result} = check(shippedText('openvpn-two-node'));
	const planned = result.findings.find(({repair}) => repair !== undefined);
	t.is(planned && fixLabel(planned, result), 'Fix');
	t.regex(
		(planned && fixLabel({...planned, repair: ['other']}, result)) ?? '',
		/in place of the steps/,
	);
});

const PAIR = `schemaVersion: 2
name: pair
power: {ups1..2: {}}
servers:
  db1..2:
    power: [ups1, ups2]
    interfaces: {eth0: {address: 10.0.0.$n/24}}
switches: {lan: {}}
cables:
  db1..2-lan: {ends: [db$n.eth0, lan]}
stack:
  preset: rhel-ha
  corosync: {links: [{over: eth0}], quorum: {two_node: true}}
  fencing: {agent: fence_ipmilan, at: lan}
  drbd: {data: {nodes: [db1, db2], over: eth0}}
services: {postgres: {server: db1, storage: 'drbd:data', highlyAvailable: true}}
`;

test('a line of failures does not say of all what only some do', t => {
	const {lines} = shortTable(check(PAIR).result);
	const ofNodes = lines.find(({rows}) => rows.some(({id}) => id === 'server:db2'));
	t.regex(ofNodes?.cells.at(-1) ?? '', /^if it runs there, postgres restarts/);
	const {cells = [], rows = []} = ofNodes ?? {};
	const cell = cells.at(-1) ?? '';
	const ofHost = rows.filter(({id}) => id === 'server:db1');
	t.like(testSomeCases(cell, rows), [{isTrue: true}]);
	t.like(testSomeCases(cell.replace('if it runs there, ', ''), rows), [{isTrue: false}]);
	t.like(testSomeCases(cell, ofHost), [{isTrue: false}]);
});

test('a BMC that dies with both supplies is named among what was not judged', t => {
	t.regex(describeLimits(check(PAIR).result).join(' '), /both supplies in db1 and db2/);
	const independent = withKeys(PAIR, {'stack/fencing/independentPower': true});
	t.notRegex(describeLimits(check(independent).result).join(' '), /both supplies/);
});
