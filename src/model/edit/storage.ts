/** Edits of a design's shared storage. */
import type {DesignSpec} from '../design/design.types.ts';
import type {InterfaceChoice} from '../network/interface-choice.ts';
import {WRITTEN_KINDS, writtenStores} from '../design/storage.ts';
import {drop, applySetting} from './spec.ts';

/** Removes a store, such as `nfs:guests`. The last store of a kind takes the kind's section with it. */
export function dropStore(spec: DesignSpec, store: string): void {
	const [kind = '', name = ''] = store.split(':');
	const sibling = writtenStores(spec).find(other => other.kind === kind && other.store !== store);
	if (sibling === undefined) {
		drop(spec.stack, kind);
	} else {
		applySetting(spec, {
			path: ['stack', ...WRITTEN_KINDS[sibling.kind].path, name],
			value: undefined,
		});
	}
}

/** Adds Ceph with the same number of OSDs on each of these nodes, and with three or five monitors. */
export function addCeph(spec: DesignSpec, nodes: readonly string[], over: InterfaceChoice): void {
	const monitors = nodes.slice(0, nodes.length >= 5 ? 5 : 3);
	const osds = Object.fromEntries(nodes.map(node => [node, ADDED_OSDS_PER_NODE]));
	spec.stack.ceph = {monitors, over, osds};
}

export const ADDED_OSDS_PER_NODE = 2;
