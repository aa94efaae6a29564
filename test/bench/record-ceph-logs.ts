/**
 * Records what Ceph's OSDs and monitors log during faults in a live lab, for test/operations/explain/ceph-logs.test.ts. Needs Docker.
 *
 *   node build/test/bench/record-ceph-logs.js HOSTS
 */
import {readFile, writeFile} from 'node:fs/promises';
import {setTimeout as sleep} from 'node:timers/promises';
import {gzipSync} from 'node:zlib';
import {loadNetwork} from '../../src/app/design/load-network.ts';
import {cableId, deviceId} from '../../src/core/ids.ts';
import type {Effect} from '../../src/engines/interface/effect.types.ts';
import {followWorkload, isWorkloadHealthy} from '../../src/engines/interface/workload-state.ts';
import {CEPH_DESIGN} from '../_support/ceph-stalls.ts';
import {openLab} from '../live/_support/lab.ts';
import {followLines} from './logs/follow-lines.ts';
import type {Recording} from './logs/recording.types.ts';

const FAULT_MS = 50_000;
const SETTLE_MS = 10_000;

/** The lab's own polling, and a line for each placement group. */
const BULK = /log_channel\(audit\)|handle_command|pg_epoch/;

const cut = (cable: string): Effect => ({
	kind: 'cut',
	cable: cableId(cable),
	direction: 'both',
	mode: 'silent',
});

const FAULTS: Readonly<Record<string, (node: string) => readonly Effect[]>> = {
	none: () => [],
	'back-cut': node => [cut(`${node}-back`)],
	'front-cut': node => [cut(`${node}-front`)],
	'power-loss': node => [{kind: 'device', device: deviceId(node), action: 'kill'}],
	'osd-crash': node => [
		{kind: 'daemon', device: deviceId(node), daemon: 'ceph-osd', action: 'kill'},
	],
	'osd-stall': node => [
		{kind: 'daemon', device: deviceId(node), daemon: 'ceph-osd', action: 'freeze'},
	],
	'osd-stop': node => [
		{kind: 'daemon', device: deviceId(node), daemon: 'ceph-osd', action: 'stop'},
	],
	'monitor-crash': node => [
		{kind: 'daemon', device: deviceId(node), daemon: 'ceph-mon', action: 'kill'},
	],
	'two-monitors-crash': node =>
		['n1', 'n2', 'n3']
			.filter(other => other !== node)
			.map(other => ({
				kind: 'daemon',
				device: deviceId(other),
				daemon: 'ceph-mon',
				action: 'kill',
			})),
};

const hostCount = Number(process.argv[2] ?? 3);
const design = (await readFile(CEPH_DESIGN, 'utf8'))
	.replaceAll('n1..3', `n1..${hostCount}`)
	.replace(/monitors: \[.*?]/, 'monitors: [n1..3]');
const nodes = Array.from({length: hostCount}, (_, index) => `n${index + 1}`);

async function record(): Promise<void> {
	const lines = followLines();
	await using lab = await openLab(loadNetwork(design, 'lab.yaml'));
	const workload = followWorkload();
	const settle = async (): Promise<void> => {
		await lab.engine.waitFor(
			{
				title: 'Ceph is whole',
				holds: history => isWorkloadHealthy(lab.network, workload.read(history)),
			},
			180_000,
		);
		await sleep(SETTLE_MS);
	};
	await settle();
	await sleep(SETTLE_MS);
	const recordings: Recording[] = [];
	for (const [index, [fault, effectsOn]] of Object.entries(FAULTS).entries()) {
		const victim = `n${((index + hostCount) % 3) + 1}`;
		lines.length = 0;
		await sleep(SETTLE_MS);
		const faultMs = Date.now();
		await lab.engine.apply(fault, effectsOn(victim));
		await sleep(FAULT_MS);
		const repairMs = Date.now();
		await lab.engine.heal(fault);
		await settle();
		const kept = lines.filter(({message}) => !BULK.test(message));
		recordings.push({fault, victim, nodes, faultMs, repairMs, lines: kept});
		const file = `test/fixtures/logs/ceph/${hostCount}-hosts.json.gz`;
		await writeFile(file, gzipSync(JSON.stringify(recordings)));
		process.stdout.write(`${fault}: ${kept.length} lines\n`);
	}
}

await record();
