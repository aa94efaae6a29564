/** The manager's orders by node, worked out once for each change: a round in which nothing changed looks at no guest. */
import type {HaFiles, ServiceEntry} from './ha.types.ts';

export type NodeOrders = {
	/** The entries, by the name of the service. */
	readonly entries: Map<string, ServiceEntry>;
	/** Tools.pm, count_active_services: a node that something moves to is at work already. */
	isActive: boolean;
	awaitsFence: boolean;
};

type Index = {readonly lastUid: number; readonly byNode: ReadonlyMap<string, NodeOrders>};

const indexes = new WeakMap<HaFiles, Index>();

const noOrders = (): NodeOrders => ({entries: new Map(), isActive: false, awaitsFence: false});
const NO_ORDERS = noOrders();

/** The same object for as long as no order changes. */
export function ordersOf(files: HaFiles, node: string): Readonly<NodeOrders> {
	let index = indexes.get(files);
	if (index?.lastUid !== files.lastUid) {
		index = {lastUid: files.lastUid, byNode: byNodeOf(files)};
		indexes.set(files, index);
	}
	return index.byNode.get(node) ?? NO_ORDERS;
}

function byNodeOf({services}: HaFiles): Index['byNode'] {
	const byNode = new Map<string, NodeOrders>();
	const at = (node: string): NodeOrders => {
		const orders = byNode.get(node) ?? noOrders();
		byNode.set(node, orders);
		return orders;
	};
	services.forEach((entry, name) => {
		const orders = at(entry.node);
		orders.entries.set(name, entry);
		orders.awaitsFence ||= entry.state === 'fence';
		orders.isActive ||= entry.state !== 'error' && entry.state !== 'freeze';
		if (entry.target !== null) {
			at(entry.target).isActive = true;
		}
	});
	return byNode;
}

/** Whether a service is on its way to another node. */
export const isUnfinished = (entry: ServiceEntry | undefined): boolean =>
	entry?.state === 'fence' || entry?.state === 'recovery' || entry?.state === 'migrate';
