import test from 'ava';
import {check} from '../../../src/app/check/check.ts';
import {listOpenFindings} from '../../../src/judge/scoring/findings/read.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';
import type {CheckResult} from '../../../src/judge/scoring/result.types.ts';
import {answersOf} from '../../../src/report/summary/answers.ts';
import {networkOf} from '../../_support/networks.ts';
import {realisticDesign} from '../../_support/realistic/design.ts';
import {tells} from '../../_support/tells.ts';
import {findingsOfChecks} from '../../_support/findings.ts';

const slowLacp = networkOf(
	realisticDesign(1, {
		nodes: 3,
		guests: 3,
		fabric: 'mlag-vlans',
		lacpRate: 'slow',
		hasHa: true,
		storage: 'replicated',
	}),
);

/** The findings for the slow LACP of that design, and for a run that had no quorum for so long. */
function withOutage(longestMs: number) {
	const results = judge({network: slowLacp, runs: []}).checks.flatMap((result): CheckResult[] => {
		if (result.id === 'outage-after-fault') {
			return [{...result, status: 'fail', evidence: 'simulated', values: {longestMs}}];
		}
		return result.id === 'switching-vs-watchdog' ? [result] : [];
	});
	return findingsOfChecks(slowLacp, results);
}

test('slow LACP speaks for the outage that it causes, and blocks in its place', t => {
	const findings = withOutage(65_000);
	t.is(findings.length, 1);
	t.like(findings[0], {
		id: 'switching-vs-watchdog',
		state: 'blocks',
		evidence: 'simulated',
		explains: ['outage-after-fault'],
		weight: 2.05,
	});
});

test('slow LACP is not blamed for an outage that is far longer, or as short as corosync’s own timers', t => {
	t.is(withOutage(600_000).length, 2);
	t.is(withOutage(9000).length, 2);
});

const twoSites = (qdevice: {address: string; cables: string}): string => `
schemaVersion: 1
name: two-sites
sites: {east: {}, west: {}, third: {}}
servers:
  e1: {site: east, interfaces: {eno1: {address: 10.0.0.1/24}}}
  w1: {site: west, interfaces: {eno1: {address: 10.0.0.2/24}}}
  q:
    site: third
    role: arbiter
    interfaces:
      eno1: {}
      eno2: {}
      bond0: {kind: bond, mode: active-backup, ports: [eno1, eno2], address: ${qdevice.address}/24}
switches: {se: {site: east}, sw: {site: west}}
cables:
  east: {ends: [e1.eno1, se]}
  west: {ends: [w1.eno1, sw]}
  fibre: {ends: [se, sw], oneWayDelay: 0.1ms}
  first: {ends: [q.eno1, se], oneWayDelay: 0.1ms}
  second: {ends: [q.eno2, ${qdevice.cables}], oneWayDelay: 0.1ms}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eno1}], quorum: {device: {net: {host: q}}}}}
requirements: {purpose: two-sites}
`;

test('a QDevice that no node reaches is the finding, and no second path is advised', t => {
	const {result} = check(twoSites({address: '10.9.0.9', cables: 'sw'}));
	const [first, ...others] = listOpenFindings(result);
	t.like(first, {id: 'qdevice-reachable', state: 'blocks', cause: 'qdevice-path'});
	tells(t, first?.text ?? '', ['q', '10.9.0.0/24']);
	t.false(others.some(({cause}) => cause === 'qdevice-path'));
	t.is(answersOf(result).find(({id}) => id === 'quorum')?.tone, 'fail');
});

test('a QDevice that hangs on one site is named by the finding about that site', t => {
	const independence = (cables: string) => {
		const {result} = check(twoSites({address: '10.0.0.9', cables}));
		return {result, found: result.checks.find(({id}) => id === 'arbiter-independence')};
	};
	const {result, found} = independence('se');
	t.like(found, {status: 'fail', values: {reachedThrough: 'site:east'}});
	const finding = listOpenFindings(result).find(({failures}) => failures.includes('site:east'));
	t.true(finding?.text.startsWith(found?.reason ?? '?'));
	t.is(independence('sw').found?.status, 'pass');
});
