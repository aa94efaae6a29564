/** Real OSDs and clients beside the simulated ones. A busy machine may be late, so only the least that timers take is held. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {OSD_HEARTBEAT_GRACE_MS} from '../../src/model/cluster/ceph-osd/timing.ts';
import {createDockerEngine} from '../../src/engines/docker/engine.ts';
import {createSimulator} from '../../src/engines/simulator/simulator.ts';
import {CEPH_DESIGN, stallsMs} from '../_support/ceph-stalls.ts';
import {networkOf} from '../_support/networks.ts';

/** The client may take two seconds to come to an object that is hit. */
const LEAST_MS = OSD_HEARTBEAT_GRACE_MS - 2000;

const outcomeOf = (stallMs: number): string =>
	stallMs === Infinity
		? 'until the repair'
		: stallMs >= LEAST_MS
			? 'for the grace'
			: `for ${stallMs} ms`;

test('writes block until a lost host is marked down, and for good without the cluster network', async t => {
	// The runner looks for stalls of the host from here on.
	t.log(`started at ${new Date().toISOString()}`);
	const network = networkOf(readFileSync(CEPH_DESIGN, 'utf8'));
	const expected = {
		'node-crash:n1': 'for the grace',
		'cable-cut:n3-back': 'for the grace',
		'switch-down:back': 'until the repair',
	};
	for (const create of [createSimulator, createDockerEngine]) {
		const engine = create({network, seed: 1, onProgress: () => undefined});
		const stalls = await stallsMs(engine, network, Object.keys(expected));
		t.log(`${engine.evidence}: ${stalls.map(Math.round).join(', ')} ms`);
		t.deepEqual(stalls.map(outcomeOf), Object.values(expected), engine.evidence);
	}
});
