/** Which repairs are needed, in which order, and what is said of a blocker that they leave. */
import {readFileSync} from 'node:fs';
import assert from 'node:assert';
import test from 'ava';
import {isFree} from '../../../../src/app/advise/search/effort.ts';
import {withUnblockingSteps} from '../../../../src/app/advise/plan/needed-steps.ts';
import {buildNextSteps} from '../../../../src/app/advise/steps/next-steps.ts';
import {planRepairs} from '../../../../src/app/advise/plan/plan-repairs.ts';
import {findPlannedRepair} from '../../../../src/app/advise/plan/planned-repair.ts';
import {findRepairsByFinding} from '../../../../src/app/advise/remedies.ts';
import {searchFrom, type Variant} from '../../../../src/app/advise/search/search.ts';
import {openDesign} from '../../../../src/app/design/design.ts';
import {check, init} from '../../../../src/app/index.ts';
import {listOpenFindings, isFatal} from '../../../../src/judge/scoring/findings/read.ts';
import {judge} from '../../../../src/judge/scoring/judge.ts';
import {specOf} from '../../../../src/model/design/load-design.ts';
import {shippedText} from '../../../_support/networks.ts';
import {withoutChange} from '../../../../src/app/advise/search/trim.ts';
import {madeUpFinding} from '../../../_support/findings.ts';

function searchOf(text: string) {
	const {network} = openDesign(text);
	const judgement = judge({network, runs: []});
	const search = searchFrom({design: {spec: specOf(text), network}, proposals: [], judgement});
	return {network, judgement, search};
}

function planOf(text: string) {
	const {network, judgement, search} = searchOf(text);
	return {network, judgement, search, plan: planRepairs(judgement, search)};
}

const PAIR = shippedText('openvpn-two-node');

test('a recommended repair that lifts a blocker becomes a needed one', t => {
	const {search, plan} = planOf(PAIR);
	const blockersOf = ({judgement}: Variant) => listOpenFindings(judgement).filter(isFatal);
	const asWishes = {needed: [], recommended: plan.needed};
	t.is(withUnblockingSteps(search, asWishes, blockersOf)?.length, 1);
	t.is(withUnblockingSteps(search, plan, blockersOf), undefined);
});

test('the design is called ready after the needed steps only if they leave no blocker', t => {
	const {network, judgement, search, plan} = planOf(shippedText('openvpn-two-node-public-ring'));
	t.is(buildNextSteps(network, judgement, plan).afterNeededSteps?.blocker, null);
	const futile = {...plan, unblocked: search.base};
	t.is(typeof buildNextSteps(network, judgement, futile).afterNeededSteps?.blocker, 'string');
});

test('nothing is bought against a risk while a blocker has no repair', t => {
	const {text} = init({nodes: 3, ports: '1x10G', storage: 'ceph', purpose: 'home-ha'});
	const {judgement, search, plan} = planOf(text);
	t.false(plan.recommended.every(isFree));
	const ofRun = madeUpFinding('blocks', {id: 'run:failed'});
	const proof = {...judgement, findings: [ofRun, ...judgement.findings]};
	t.true(planRepairs(proof, search).recommended.every(isFree));
});

test('two sites get a second switch each, and no line from every node to the other site (long)', t => {
	const text = readFileSync('test/fixtures/reality/owners/n13-ceph-two-plus-one.yaml', 'utf8');
	const needed = check(text).result.nextSteps.filter(({need}) => need === 'needed');
	t.deepEqual(
		needed.map(({change}) => change),
		['balance-votes', 'second-switch:lan1+lan2:without-mlag'],
	);
});

test('a lighter list is not kept if it leaves more risk (long)', t => {
	const {nextSteps} = check(shippedText('campus-san')).result;
	t.true(nextSteps.some(({toBuy}) => toBuy.some(part => part.endsWith('switches'))));
});

const realistic = (name: string) =>
	check(readFileSync(`test/fixtures/reality/${name}.yaml`, 'utf8')).result;

test('without HA, nothing is bought for the quorum that goes with an allowed switch', t => {
	const result = realistic('sound/b23-home-lab');
	t.true(listOpenFindings(result).some(({cause}) => cause === 'partition'));
	t.deepEqual(
		result.nextSteps.flatMap(({toBuy}) => toBuy),
		[],
	);
});

test('a witness does not move to a third site for free', t => {
	const [first] = realistic('flawed/a24-arbiter-at-a-site').nextSteps;
	t.like(first, {change: 'witness', isFree: false, toBuy: ['1 small server']});
});

test('a finding’s fix has the earlier step without which its own does not work', t => {
	const text = readFileSync('test/fixtures/reality/owners/n15-fire-compartments-drbd.yaml', 'utf8');
	const {judgement, search, plan} = planOf(text);
	const unfenced = judgement.findings.find(({id}) => id === 'services-run-once');
	t.deepEqual(unfenced && findPlannedRepair(unfenced, plan, search)?.proposals.map(({id}) => id), [
		'witness',
		'fencing:sbd',
	]);
});

const ONE_SWITCH = `
schemaVersion: 1
name: office
servers:
  pve1..3: {interfaces: {eno1: {address: 10.0.0.$n/24}}}
switches: {lan: {}}
cables:
  pve1..3-lan: {ends: [pve$n.eno1, lan]}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eno1}]}
services:
  web: {server: pve1, highlyAvailable: true, replication: {to: [pve2, pve3], every: 15min}}
`;

test('a blocker that has a repair is not searched again, which led to a longer and dearer list', t => {
	const needed = check(ONE_SWITCH).result.nextSteps.filter(({need}) => need === 'needed');
	t.deepEqual(
		needed.map(({change}) => change),
		['second-switch:lan'],
	);
});

test('a free setting before a purchase costs no second search for the purchase (long)', t => {
	const {judgement, search} = searchOf(shippedText('campus-san'));
	findRepairsByFinding(judgement, search);
	const known = new Set(search.variants.values());
	const {unblocked} = planRepairs(judgement, search);
	const needed = ['shared-disk:locks', 'second-switch:access+blades2+blades1:without-mlag'];
	t.deepEqual(
		unblocked.proposals.map(({id}) => id),
		needed,
	);
	const others = [...search.variants.values()].filter(
		variant =>
			!known.has(variant) && needed.some((id, index) => variant.proposals[index]?.id !== id),
	);
	t.deepEqual(others, []);
});

test('a change keeps a true reason if the change whose harm it undid is left out', t => {
	const {judgement, search} = searchOf(ONE_SWITCH);
	findRepairsByFinding(judgement, search);
	const linked = [...search.variants.values()].find(
		({proposals}) => String(proposals.map(({id}) => id)) === 'second-ring-link:own-switch',
	);
	const [link] = linked?.proposals ?? [];
	assert(linked && link);
	// These stages are for the users whom the link leaves cut off.
	const later = planRepairs(linked.judgement, searchFrom(linked, search)).needed;
	const needed = withoutChange(search, later, link) ?? [];
	t.deepEqual(
		[later, needed].map(([stage]) => stage?.finding.cause),
		['users', 'partition'],
	);
	for (const {finding, before} of needed) {
		t.true(before.judgement.findings.includes(finding), finding.text);
	}
});
