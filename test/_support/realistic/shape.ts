/** The decisions that make one cluster differ from another. */
import type {Prng} from '../../../src/core/prng.ts';

const FABRICS = [
	'one-switch',
	'two-switches',
	'active-backup',
	'mlag',
	'mlag-vlans',
	'sites',
] as const;
const STORAGES = ['ceph', 'local', 'replicated', 'gluster', 'drbd', 'iscsi', 'nfs', 'smb'] as const;

export type Shape = {
	readonly nodes: number;
	readonly guests: number;
	readonly fabric: (typeof FABRICS)[number];
	readonly storage: (typeof STORAGES)[number];
	readonly preset: string;
	readonly purpose: string | null;
	readonly lacpRate: 'slow' | 'fast';
	readonly peerCables: number;
	readonly hasQdevice: boolean;
	readonly hasHa: boolean;
	readonly hasRules: boolean;
	readonly hasPowerFeed: boolean;
	/** Two feeds. `dual`: each machine has a supply on both, each switch on one. `mixed`: node1 and the witness have one supply. */
	readonly supplies?: 'dual' | 'mixed';
	readonly memory: 'ample' | 'tight' | 'unstated';
};

export function drawShape(prng: Prng, fixed: Partial<Shape>): Shape {
	const storage = fixed.storage ?? pick(prng, [...STORAGES, 'ceph', 'ceph']);
	const nodes =
		fixed.nodes ?? Math.max(storage === 'ceph' ? 3 : 2, pick(prng, [2, 3, 3, 3, 4, 5, 6]));
	const hasHa = fixed.hasHa ?? (storage !== 'local' && prng.next() < 0.8);
	return {
		storage,
		nodes,
		hasHa,
		guests: nodes + prng.below(8 * nodes),
		fabric: pick(prng, FABRICS),
		preset: storage === 'gluster' || prng.next() < 0.3 ? 'proxmox-ve-8' : 'proxmox-ve-9',
		purpose: pick(prng, [null, null, 'home', hasHa ? 'company-ha' : 'company']),
		lacpRate: pick(prng, ['slow', 'fast']),
		peerCables: pick(prng, [1, 2, 2]),
		hasQdevice: nodes % 2 === 0 && prng.next() < 0.75,
		hasRules: prng.next() < 0.5,
		hasPowerFeed: prng.next() < 0.2,
		memory: pick(prng, ['ample', 'ample', 'ample', 'tight', 'unstated']),
		...fixed,
	};
}

export function pick<const Value>(prng: Prng, values: readonly [Value, ...Value[]]): Value {
	return values[prng.below(values.length)] ?? values[0];
}

export function nodeNames({nodes}: Shape): readonly string[] {
	return Array.from({length: nodes}, (_, index) => `node${index + 1}`);
}
