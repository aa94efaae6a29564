/** The time in a row holds for every HA master and every moment of the failure, so like nodes get the same one. */
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {range} from 'es-toolkit/math';
import {clip, longestMsOf} from '../../src/engines/interface/spans.ts';
import {runTimeline} from '../../src/engines/interface/timeline.ts';
import {downtimeOf} from '../../src/outcome/history/spans/away.ts';
import {realisticDesign} from '../_support/realistic/design.ts';
import {proveWithoutAdvice} from '../_support/without-advice.ts';
import {sampled} from '../rooms/halves.ts';
import {DRAWS} from './_draws.ts';
import type {Row} from '../../src/outcome/row.schema.ts';
import {about, durationMs, isRestart} from '../../src/outcome/disruptions.ts';

const STORAGES = ['nfs', 'replicated', 'ceph', 'iscsi', 'drbd'] as const;

const restartsOf = ({outcome}: Row) => about(outcome.disruptions, 'guests').filter(isRestart);

/** The reboots of all other nodes leave `node` as the master. */
function failureOfMaster(node: string, nodes: readonly string[], fault: object): string {
	const reboots = nodes
		.filter(other => other !== node)
		.flatMap(other => [{fault: 'node-restart', target: `node:${other}`}, {wait: '10min'}]);
	const steps = [...reboots, fault, {wait: '5min'}];
	return JSON.stringify({schemaVersion: 2, title: 'Master', steps, expect: {splitBrain: 'none'}});
}

for (const seed of sampled(range(1501, 1501 + DRAWS))) {
	test.serial(`the restarts of design ${seed} are bounds`, async t => {
		t.timeout(600_000);
		await setImmediate();
		const design = realisticDesign(seed, {
			storage: STORAGES[seed % STORAGES.length] ?? 'nfs',
			fabric: seed % 2 === 0 ? 'one-switch' : 'two-switches',
			nodes: 3,
			guests: 4,
			hasHa: true,
			hasRules: false,
			memory: 'ample',
		});
		const proof = await proveWithoutAdvice(design);
		const {result} = proof;
		const nodes = ['node1', 'node2', 'node3'];
		const rows = result.consequences.filter(({part}) => part === 'node');
		const times = rows.map(row => Math.max(...restartsOf(row).map(durationMs)));
		t.is(rows.length, nodes.length);
		t.is(new Set(times).size, 1, times.join());
		// A bound leaves nothing for other seeds to find.
		t.false(proof.runs.some(run => run.scenario === 'node-crash' && run.seeds !== undefined));

		const node = nodes[1 + (seed % 2)] ?? '';
		const kill = {fault: 'node-crash', target: `node:${node}`};
		const cuts = result.consequences
			.filter(row => row.role?.node === node && restartsOf(row).length > 0)
			.map(({id}) => [id, {fault: 'cable-cut', target: id, mode: 'no-carrier'}] as const);
		const failures = [[`server:${node}`, kill] as const, ...cuts];
		for (const [id, fault] of failures) {
			const restarts = result.consequences.filter(row => row.id === id).flatMap(restartsOf);
			t.not(restarts.length, 0, id);
			const scenario = failureOfMaster(node, nodes, fault);
			const {network, runs} = await proveWithoutAdvice(design, {scenario, seeds: 3});
			for (const run of runs) {
				const {faults, repairMs} = runTimeline(network, run);
				const within = {fromMs: faults.at(-1)?.fromMs ?? 0, toMs: repairMs};
				for (const {name, away} of downtimeOf(network, run).guests) {
					const restart = restarts.find(({ids}) => ids.includes(name));
					const promised = restart === undefined ? Infinity : durationMs(restart);
					const awayMs = longestMsOf(clip(away, within));
					t.true(awayMs <= promised, `${id}: ${name} was away for ${awayMs} ms of ${promised}`);
				}
			}
		}
	});
}
