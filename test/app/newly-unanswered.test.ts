/** What only a newer Ringproof cannot answer makes no unchanged test worse. */
import test from 'ava';
import {compareWithBaseline} from '../../src/app/compare/baseline.ts';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import {proveWithoutAdvice} from '../_support/without-advice.ts';

/** It does not say which network its guest is on, so a cut cable may or may not harm it. */
const DESIGN = `schemaVersion: 2
name: two
servers:
  n1..3: {interfaces: {eth0: {address: 10.0.0.$n/24}, eth1: {address: 10.0.1.$n/24}}}
switches: {a: {}, b: {}}
cables:
  n1..3-a: {ends: [n$n.eth0, a]}
  n1..3-b: {ends: [n$n.eth1, b]}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}, {over: eth1}]}}
services: {vm1: {server: n1}}
`;

const TEST = `schemaVersion: 2
name: cut
failOnHarm: true
steps: [{fault: cable-cut, target: 'ring:0', for: 30s}]
`;

const withBuild = (result: Result, build: string): Result => ({
	...result,
	inputs: {build, design: DESIGN, scenarios: {cut: 'digest'}},
});

/** The result of a build that passed the test. */
const asPassed = (result: Result): Result => ({
	...result,
	tests: (result.tests ?? []).map(one => ({
		...one,
		outcome: 'passed',
		claims: one.claims.map(claim => ({...claim, status: 'pass'})),
	})),
	scenarios: result.scenarios.map(run => ({
		...run,
		expectations: run.expectations.map(part => ({...part, status: 'pass'})),
	})),
});

test('a test is excused only if it is unchanged, another build answered it, and this one cannot in either design', async t => {
	const proof = await proveWithoutAdvice(DESIGN, {scenario: TEST});
	const now = withBuild(proof.result, 'new');
	t.is(now.outcome, 'could-not-tell');
	const passed = withBuild(asPassed(now), 'old');
	const compare = async (baseline: Result, {again = now, sameTests = ['cut']} = {}) => {
		const earlier = {network: proof.network, result: again, sameTests: new Set(sameTests)};
		const options = {baseline, earlier, isOutdated: true};
		return (await compareWithBaseline({...proof, result: now}, options, {})).result;
	};
	const excused = await compare(passed);
	t.like(excused.pipeline, {exitCode: 0, newKnowledge: [{status: 'unknown'}]});
	t.regex(excused.notCompared?.join() ?? '', /cannot answer it in either design: the test cut/);
	for (const result of [
		await compare(passed, {sameTests: []}),
		await compare(passed, {again: asPassed(now)}),
		await compare(withBuild(now, 'old')),
		await compare(withBuild(passed, 'new')),
	]) {
		t.is(result.pipeline.exitCode, 2);
	}
});
