/** Tries a lab of two nodes and one cable, which shows whether labs really run on this Docker daemon. */
import {requireAble} from '../../app/unsupported-features.ts';
import {loadNetwork} from '../../app/design/load-network.ts';
import {unavailable} from '../../core/errors.ts';
import type {DockerClient} from '../../engines/docker/client.ts';
import {createDockerEngine} from '../../engines/docker/engine.ts';
import {imageWith} from '../../engines/docker/image.ts';
import type {Condition} from '../../engines/interface/engine.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {neededDaemons} from '../../model/network/queries/needed-daemons.ts';

const design = (preset: string): string => `schemaVersion: 2
name: doctor
title: Two nodes and one cable
servers:
  node1..2: {interfaces: {eth0: {address: 10.0.0.$n/24}}}
cables:
  cable: {ends: [node1.eth0, node2.eth0], oneWayDelay: 0.1ms, rate: 1Gbit}
stack:
  preset: ${preset}
  corosync: {links: [{over: eth0}]}
`;

/** There is one preset for each Debian release, because only one of their images may have been built. */
const PRESETS = ['proxmox-ve-8', 'proxmox-ve-9', 'proxmox-ve-7'] as const;

const FORMED: Condition = {
	title: 'both nodes are members',
	holds: history =>
		history.some(event => event.kind === 'membership' && event.members.length === 2),
};

const FORM_LIMIT_MS = 60_000;

export type Trial = {
	/** Why the Docker daemon refused real-time priority, or `null` if it granted it. */
	readonly realTimeRefusal: string | null;
};

/** @throws RingproofError (69) with the reason why the lab did not run */
export async function tryLab(client: DockerClient): Promise<Trial> {
	const network = await trialNetwork(client);
	const engine = createDockerEngine({network, seed: 1, onProgress: () => undefined});
	await requireAble(engine);
	await engine.up();
	try {
		await engine.startCluster(memberIds(network));
		if ((await engine.waitFor(FORMED, FORM_LIMIT_MS)) !== 'met') {
			throw unavailable(
				'cluster-not-formed',
				'Two nodes on one cable did not form a cluster within a minute.',
				{
					remedy: 'Run `ringproof up` on a design, and look at its nodes with `ringproof exec`.',
				},
			);
		}
		return {realTimeRefusal: engine.realTimeRefusal()};
	} finally {
		await engine.down();
	}
}

async function trialNetwork(client: DockerClient): Promise<Network> {
	const networkOf = (preset: string): Network => loadNetwork(design(preset), 'doctor');
	for (const network of PRESETS.map(networkOf)) {
		if ((await imageWith(client, neededDaemons(network))) !== null) {
			return network;
		}
	}
	return networkOf(PRESETS[0]);
}
