/** Real sanlock on a real iSCSI disk: a host that loses the disk loses its service in time, and nobody runs it twice. */
import test from 'ava';
import {loadNetwork} from '../../src/app/design/load-network.ts';
import {cableId} from '../../src/core/ids.ts';
import {createDockerEngine, type DockerEngine} from '../../src/engines/docker/engine.ts';
import type {HistoryEvent} from '../../src/engines/interface/history.types.ts';
import {followWorkload, isWorkloadHealthy} from '../../src/engines/interface/workload-state.ts';
import {leaseWindows} from '../_support/lease-windows.ts';
import {leasesDesign} from '../_support/workload-designs.ts';
import {onDevice} from './_support/on-device.ts';

const IO_S = 1;

/** Far beyond a login, a join and the ten seconds for which a service is left to its own server. */
const WAIT_MS_MAX = 90_000;

/**
 * Writes eight unused blocks of the disk at once, each with its own pattern, and reads them back. They are so large that iSCSI waits for
 * the target in the middle of each. qemu-io prints only mismatches.
 */
async function writeConcurrently(engine: DockerEngine): Promise<string> {
	const forEachBlock = (command: string) =>
		Array.from({length: 8}, (_, index) => `${command} -q -P ${index + 1} ${16 + index}M 256k`);
	const commands = [...forEachBlock('aio_write'), 'aio_flush', ...forEachBlock('read')];
	const options = [
		'--format=raw',
		'--nocache',
		'--aio=native',
		...commands.map(command => `--cmd=${command}`),
	];
	return onDevice({engine}, 'a', 'qemu-io', ...options, '/srv/disks/iscsi-lun.img');
}

test.serial(
	'a cut disk ends the guest where it ran, in the time that the simulator says',
	async t => {
		const network = loadNetwork(leasesDesign(IO_S, {disk: 'initiator: libiscsi'}), 'leases.yaml');
		await using engine = createDockerEngine({network, seed: 1, onProgress: () => undefined});
		const workload = followWorkload();
		const holders = (history: readonly HistoryEvent[]) => [
			...(workload.read(history).holders.get('lease:vm') ?? []),
		];
		const isWhole = (history: readonly HistoryEvent[]): boolean =>
			isWorkloadHealthy(network, workload.read(history));
		await engine.up();
		t.is(await engine.waitFor({title: 'whole', holds: isWhole}, WAIT_MS_MAX), 'met');
		t.is(await writeConcurrently(engine), '', 'each write stores its own data');
		const [owner] = holders(engine.history());
		// The cut is in force some time before `apply` returns, so only the time before it gives a lower bound.
		const cutMs = engine.nowMs();
		await engine.apply('cut', [
			{kind: 'cut', cable: cableId(`c-${owner ?? ''}`), direction: 'both', mode: 'silent'},
		]);
		const isLost = (history: readonly HistoryEvent[]): boolean => holders(history).length === 0;
		t.is(await engine.waitFor({title: 'lease lost', holds: isLost}, WAIT_MS_MAX), 'met');
		const lost = engine.history().findLast(event => event.kind === 'holder');
		const lostS = ((lost?.atMs ?? NaN) - cutMs) / 1000;
		const [fromS] = leaseWindows(IO_S).lostS;
		t.true(lostS >= fromS, `${lostS} s`);
		await engine.heal('cut');
		// Back in the lockspace with a new generation, it may take what it had at once.
		t.is(await engine.waitFor({title: 'whole again', holds: isWhole}, WAIT_MS_MAX), 'met');
		const together = followWorkload();
		t.false(
			engine.history().some(event => (together.see(event).holders.get('lease:vm')?.size ?? 0) > 1),
		);
	},
);
