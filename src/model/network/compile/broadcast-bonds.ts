/** A broadcast bond is modelled only as part of a mesh. Behind switches its frames arrive twice, and make their tables flap. */
import type {Cable} from '../network.types.ts';
import {reportMistake, type Compilation} from './compilation.ts';
import type {DraftDevices} from './draft.types.ts';

export function checkBroadcastBonds(
	compilation: Compilation,
	devices: DraftDevices,
	cables: readonly Cable[],
): void {
	for (const {id, ports} of devices.values()) {
		for (const {name, over} of ports) {
			if (over?.kind !== 'bond' || over.mode !== 'broadcast') {
				continue;
			}
			const peers = cables
				.flatMap(({a, b}) => [
					{near: a, far: b},
					{near: b, far: a},
				])
				.filter(({near}) => near.device === id && over.ports.includes(near.port))
				.map(({far}) => far.device);
			const isMesh =
				new Set(peers).size === peers.length &&
				peers.every(peer => devices.get(peer)?.kind === 'server');
			if (!isMesh) {
				reportMistake(compilation, ['servers', id, 'interfaces', name, 'mode'], {
					code: 'broadcast-without-mesh',
					message: `Ringproof models the broadcast bond \`${id}.${name}\` only if each of its cables leads directly to a different server.`,
					remedy:
						'Use `mode: active-backup` or `802.3ad` for a bond into switches, or for two cables to one server.',
				});
			}
		}
	}
}
