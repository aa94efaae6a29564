/** The real keepalived on an LACP bond, against the simulator. */
import test from 'ava';
import {loadNetwork} from '../../src/app/design/load-network.ts';
import {deviceId} from '../../src/core/ids.ts';
import {createDockerEngine} from '../../src/engines/docker/engine.ts';
import type {Engine} from '../../src/engines/interface/engine.types.ts';
import {followWorkload} from '../../src/engines/interface/workload-state.ts';
import {createSimulator} from '../../src/engines/simulator/simulator.ts';
import {balancersOnPair} from '../_support/mlag-design.ts';

/** Twice the 30 s after which a port that has lost its partner sends LACP again. */
const WAIT_MS_MAX = 60_000;

/** Longer than a backup waits for its master. */
const STEADY_MS = 5000;

/** Returns who holds the address before, during and after a reboot of both switches. */
async function rebootSwitches(engine: Engine): Promise<readonly string[]> {
	const workload = followWorkload();
	const holders = (): string =>
		[...(workload.read(engine.history()).holders.get('address:vip') ?? [])].join(' ');
	const holdersOnce = async (expected: string): Promise<string> => {
		const title = `the holders are ${expected}`;
		await engine.waitFor({title, holds: () => holders() === expected}, WAIT_MS_MAX);
		return holders();
	};
	await engine.up();
	const before = await holdersOnce('lb2');
	await engine.apply(
		'reboot',
		['sw1', 'sw2'].map(name => ({kind: 'device', device: deviceId(name), action: 'kill'})),
	);
	const during = await holdersOnce('');
	await engine.heal('reboot');
	await holdersOnce('lb2');
	await engine.pass(STEADY_MS);
	return [before, during, holders()];
}

test('after both switches of an MLAG pair reboot, both engines give the address to the same server', async t => {
	const network = loadNetwork(balancersOnPair('keepalived'), 'balancers.yaml');
	const options = {network, seed: 1, onProgress: () => undefined};
	await using lab = createDockerEngine(options);
	const inLab = await rebootSwitches(lab);
	t.deepEqual(inLab, ['lb2', '', 'lb2']);
	t.deepEqual(await rebootSwitches(createSimulator(options)), inLab);
});
