/**
 * What an engine cannot see of a fault. Every fault lists its blind spots under `unseen`. The rules in `outcome/doubts` and
 * `outcome/left-out` take the answer from a claim that rests on one, and a test holds an example of that for each.
 */
import {askedMoves} from '../interface/guests-by-hand.ts';
import type {Network} from '../../model/network/network.types.ts';
import {movedGuests} from '../../model/network/queries/moved-guests.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import type {Effect} from '../interface/effect.types.ts';
import type {EngineKind} from '../interface/engine.types.ts';
import {whyRulesAreUnknown} from '../interface/port-rules.ts';

export type BlindSpotId =
	| 'disk-writes'
	| 'users-packets'
	| 'large-packets'
	| 'migration-data'
	| 'late-storage'
	| 'flapping-ceph'
	| 'other-ports'
	| 'containers'
	| 'ha-manager'
	| 'kernel-clients'
	| 'scale-model';

type BlindSpot = {
	readonly engines: readonly EngineKind[];
	/** Completes "The engine cannot see …". */
	readonly text: string;
	/** Whether the design has anything that it could hide. */
	readonly applies: (network: Network, effects: readonly Effect[]) => boolean;
};

const hasGuests = ({workload}: Network): boolean => workload.services.length > 0;
const hasStores = (network: Network): boolean => sharedStores(network).length > 0;

export const BLIND_SPOTS: Readonly<Record<BlindSpotId, BlindSpot>> = {
	'disk-writes': {
		engines: ['simulator'],
		text: 'how long writes wait on a lossy, slow or narrow path',
		applies: hasStores,
	},
	'users-packets': {
		engines: ['simulator'],
		text: 'whether users get through a bad path, or around a silent fault in a tunnel',
		applies: (network, effects) =>
			hasGuests(network) &&
			(network.overlays.length > 0 ||
				effects.some(({kind}) => kind !== 'cut' && kind !== 'daemon')),
	},
	'large-packets': {
		engines: ['simulator', 'docker'],
		text: 'that the interface drops the large packets of storage, migrations and guests',
		applies: network => hasGuests(network) || hasStores(network),
	},
	'migration-data': {
		engines: ['simulator', 'docker'],
		text: 'whether a migration’s data gets through an impaired path',
		applies: hasGuests,
	},
	'late-storage': {
		engines: ['simulator'],
		text: 'exactly when storage returns through a tunnel, or a mount after a long outage',
		applies: network =>
			network.workload.sharedDisks.some(({initiator}) => ['nfs', 'smb'].includes(initiator)) ||
			(network.overlays.length > 0 && hasStores(network)),
	},
	'flapping-ceph': {
		engines: ['simulator'],
		text: 'how much longer Ceph stalls while TCP backs off',
		applies: ({workload}) => workload.ceph !== null,
	},
	'other-ports': {
		engines: ['simulator'],
		text: 'what uses a port other than those of corosync, the QDevice, storage and tunnels',
		applies: (network, effects) => whyRulesAreUnknown(network, effects) !== null,
	},
	containers: {engines: ['simulator'], text: 'your containers', applies: () => true},
	'ha-manager': {
		engines: ['docker'],
		text: 'what Proxmox VE’s HA manager does with guests',
		applies: (network, effects) =>
			network.cluster?.fencing === null &&
			movedGuests(network).some(
				({name}) => effects[0]?.kind !== 'guests-moved' || askedMoves(effects).has(name),
			),
	},
	'kernel-clients': {
		engines: ['docker'],
		text: 'how the kernel’s storage clients, multipath and DRBD react',
		applies: ({workload}) => workload.sharedDisks.length + workload.drbd.length > 0,
	},
	'scale-model': {
		engines: ['docker'],
		text: 'bulk traffic at its real rate',
		applies: () => true,
	},
};

/** The blind spots of any fault that can take a node or its storage away. */
export const OF_OUTAGE = ['late-storage', 'ha-manager', 'kernel-clients'] as const;

/** Those of a fault that can drop all traffic while links stay up. */
export const OF_SILENT_OUTAGE = [...OF_OUTAGE, 'users-packets'] as const;

/** Those of a fault that lets some packets pass. */
export const OF_BAD_PATH = [...OF_SILENT_OUTAGE, 'disk-writes', 'migration-data'] as const;

type AimedFault = {
	readonly unseen?: readonly BlindSpotId[];
	/** What the fault does to its targets in this design. */
	readonly effects: readonly Effect[];
};

/** Lists what an engine cannot see of a fault in a design. */
export function listUnseen(
	network: Network,
	{unseen = [], effects}: AimedFault,
	engine: EngineKind,
): readonly {readonly id: BlindSpotId; readonly text: string}[] {
	return unseen.flatMap(id => {
		const {engines, text, applies} = BLIND_SPOTS[id];
		return engines.includes(engine) && applies(network, effects) ? {id, text} : [];
	});
}
