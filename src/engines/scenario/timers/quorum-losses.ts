import type {DeviceId} from '../../../core/ids.ts';
import type {HistoryEvent} from '../../interface/history.types.ts';

/** Tracks the nodes that had quorum and lost it. A node that goes down, or whose corosync is stopped in order, starts afresh. */
export function followQuorumLosses(): {
	readonly nodes: ReadonlySet<DeviceId>;
	/** Returns whether the event has changed them. */
	readonly see: (event: HistoryEvent) => boolean;
} {
	const [quorate, nodes] = [new Set<DeviceId>(), new Set<DeviceId>()];
	const lose = (node: DeviceId): boolean => {
		const hadQuorum = quorate.delete(node);
		if (hadQuorum) {
			nodes.add(node);
		}
		return hadQuorum;
	};
	const forget = (node: DeviceId): boolean => {
		quorate.delete(node);
		return nodes.delete(node);
	};
	const see = (event: HistoryEvent): boolean => {
		if (event.kind === 'quorum' && event.quorate) {
			quorate.add(event.node);
			return nodes.delete(event.node);
		}
		if (event.kind === 'daemon' && event.daemon === 'corosync') {
			const hasDied = ['killed', 'exited', 'frozen'].includes(event.state);
			return hasDied ? lose(event.node) : event.state === 'stopped' && forget(event.node);
		}
		if (event.kind === 'device') {
			return (event.state === 'killed' || event.state === 'stopped') && forget(event.device);
		}
		return event.kind === 'quorum' && lose(event.node);
	};
	return {nodes, see};
}
