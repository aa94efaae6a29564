/** No finding advises a purchase that other advice makes useless, or that a part of the design makes needless. */
import test from 'ava';
import {openDesign} from '../../../../src/app/design/design.ts';
import {advise, check} from '../../../../src/app/index.ts';
import {isRepaired} from '../../../../src/app/advise/effects/repair-outcome.ts';

import {findingsByFailure, listOpenFindings} from '../../../../src/judge/scoring/findings/read.ts';
import {judge} from '../../../../src/judge/scoring/judge.ts';
import {applyEdit} from '../../../../src/studio/edit/apply-edit.ts';

const forecastOf = (text: string) => judge({network: openDesign(text).network, runs: []});

const pairOver = (delay: string): string => `
schemaVersion: 1
name: apart
sites: {east: {}, west: {}}
servers:
  a: {site: east, interfaces: {eth0: {address: 10.0.0.1/24}}}
  b: {site: west, interfaces: {eth0: {address: 10.0.0.2/24}}}
switches: {s1: {site: east}, s2: {site: west}}
cables:
  a-lan: {ends: [a.eth0, s1]}
  b-lan: {ends: [b.eth0, s2]}
  line: {ends: [s1, s2], oneWayDelay: ${delay}}
stack: {preset: proxmox-ve-9}
services: {vm1..2: {server: a, storage: local}, vm3: {server: b, storage: local}}
requirements: {purpose: home}
`;

test('the advice not to stretch comes first, and nothing is bought for the stretched cluster', async t => {
	const {result} = check(pairOver('20ms'));
	t.is(result.findings[0]?.id, 'ring-latency');
	t.like(findingsByFailure(result).get('server:a'), {waitsFor: 'ring-latency', repair: undefined});
	t.deepEqual(
		result.findings.flatMap(({toBuy = []}) => toBuy),
		[],
	);
	const {advice} = await advise(pairOver('20ms'), {alone: true});
	t.is(advice.nearest, null);
	t.deepEqual(
		advice.unrepaired.map(problem => problem.check),
		['ring-latency'],
	);
});

test('the same pair over a short line gets a third vote', t => {
	const finding = findingsByFailure(check(pairOver('0.2ms')).result).get('server:a');
	t.is(finding?.waitsFor, undefined);
	t.true((finding?.toBuy ?? []).length > 0);
});

test('the answer about guests names a node that takes fewer of them as well', t => {
	const replicated = pairOver('20ms')
		.replace('a, storage: local', 'a, replication: {to: [b]}')
		.replace('b, storage: local', 'b, replication: {to: [a]}');
	const {result} = check(replicated);
	t.regex(result.answers.guests?.text ?? '', /\ba or b\b/);
});

const WITH_FILER = `
schemaVersion: 1
name: filer
servers:
  n1..2: {interfaces: {eth0: {address: 10.0.0.$n/24}}}
  files: {role: bystander, interfaces: {eth0: {address: 10.0.0.9/24}}}
switches: {lan: {}}
cables:
  n1..2-lan: {ends: [n$n.eth0, lan]}
  files-lan: {ends: [files.eth0, lan]}
stack:
  preset: proxmox-ve-9
  nfs: {data: {server: files, clients: [n1, n2], over: eth0}}
services:
  vm1..2: {server: n1..2, storage: 'nfs:data'}
requirements: {purpose: home}
`;

const votesRepair = (text: string) => findingsByFailure(check(text).result).get('server:n1');

test('a file server runs the QDevice before a server is bought, and its own loss weighs the same', t => {
	const ids = ['witness:files'];
	t.like(votesRepair(WITH_FILER), {repair: ids, toBuy: []});
	const {text} = applyEdit(openDesign(WITH_FILER), {kind: 'repair', ids});
	const rowOf = (design: string, failure: string) =>
		forecastOf(design).consequences.find(({id}) => id === failure);
	t.not(rowOf(text, 'server:n1')?.cause, 'votes');
	t.is(rowOf(text, 'server:files')?.status, rowOf(WITH_FILER, 'server:files')?.status);
});

for (const [what, text] of [
	['a guest', WITH_FILER.replace('services:', '$&\n  nas: {server: n2, machine: files}')],
	[
		'a block target',
		WITH_FILER.replace(
			/nfs: .*/,
			'iscsi: {data: {target: files, initiators: [n1, n2], over: eth0, protection: cluster-lvm}}',
		).replace('nfs:data', 'iscsi:data'),
	],
	[
		'at the site of one node',
		WITH_FILER.replace('servers:', 'sites: {east: {}, west: {}}\n$&')
			.replace(
				/n1\.\.2: \{inter.*/,
				`n1: {site: east, interfaces: {eth0: {address: 10.0.0.1/24}}}
  n2: {site: west, interfaces: {eth0: {address: 10.0.0.2/24}}}`,
			)
			.replace('role: bystander', '$&, site: west'),
	],
] as const) {
	test(`a storage server that is ${what} is not offered for the QDevice`, t => {
		// A guest may get a machine of its own first.
		const repairs = check(text).result.findings.map(({repair = []}) => repair[0]);
		t.false(repairs.includes('witness:files'));
	});
}

const weighted = (votes: number): string => `
schemaVersion: 1
name: weighted
servers:
  n1: {votes: ${votes}, interfaces: {eth0: {address: 10.0.0.1/24}}}
  n2..3: {interfaces: {eth0: {address: 10.0.0.$n/24}}}
switches: {lan: {}}
cables: {n1..3-lan: {ends: [n$n.eth0, lan]}}
stack: {preset: proxmox-ve-9}
services: {vm1..3: {server: n1..3, storage: local}}
requirements: {purpose: home}
`;

test('a missing second link is accepted with its switch and cables, whatever the votes are', t => {
	for (const votes of [1, 3]) {
		const findings = forecastOf(weighted(votes)).findings;
		t.is(findings.find(({checks}) => checks.includes('redundant-ring-links'))?.state, 'accepted');
	}
});

test('a check that finds the same under an accepted failure is not repaired', t => {
	const judgement = forecastOf(weighted(1));
	const id = 'redundant-ring-links';
	const text = judgement.checks.find(checked => checked.id === id)?.reason ?? '';
	const [any] = judgement.findings;
	const risk = any && ({...any, id, text, state: 'to-decide', checks: [id], failures: []} as const);
	t.false(listOpenFindings(judgement).some(({checks}) => checks.includes(id)));
	t.is(risk && isRepaired(risk, judgement, judgement), false);
});

const RENTED = `
schemaVersion: 1
name: rented
providers: {public: {preset: routed}, private: {preset: switched}}
servers:
  n1..3:
    interfaces:
      eth0: {address: 198.51.100.$n/24, gateway: 198.51.100.254}
      eth1: {address: 10.0.0.$n/24}
uplinks:
  n1..3-public: {from: n$n.eth0, to: public, rate: 1Gbit}
  n1..3-private: {from: n$n.eth1, to: private, rate: 10Gbit}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth1}]}
  ceph: {monitors: [n1..3], over: eth1, osds: {n1..3: 1}}
services: {vm1..3: {server: n1..3, storage: ceph, highlyAvailable: true, network: eth1}}
requirements: {purpose: company-ha, accept: {'provider:private': The provider runs it.}}
`;

test('rented nodes get a NIC for corosync only if no public one is idle', t => {
	const withoutPublic = RENTED.replaceAll(/ +(eth0|n1\.\.3-public):.*\n/g, '');
	const boughtFor = (text: string) => check(text).result.nextSteps.flatMap(({toBuy}) => toBuy);
	t.deepEqual(boughtFor(RENTED), []);
	t.regex(String(boughtFor(withoutPublic.replace('10Gbit', '1Gbit'))), /3 NIC ports/);
});

test('with a second link, a node that loses only its storage network keeps its guests', t => {
	const causeOf = (text: string) =>
		forecastOf(text).consequences.find(({id}) => id === 'uplink:n1-private')?.cause;
	t.not(causeOf(RENTED), 'storage-path');
	t.is(causeOf(RENTED.replace('{over: eth1}]', '{over: eth1}, {over: eth0}]')), 'storage-path');
});
