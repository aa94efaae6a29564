/** The timers of a tinc daemon. They end with the process, and wait while it is frozen. */
import {readOn} from '../../hosts/connection.ts';
import {after} from '../../world.ts';
import type {TincNode} from './tinc.types.ts';

export function setTincTimer(node: TincNode, delayMs: number, work: () => void): void {
	const {world, starts} = node;
	after(world, delayMs, () => {
		if (node.starts !== starts) {
			return;
		}
		if (node.frozen) {
			node.overdue.push(work);
		} else {
			work();
		}
	});
}

/** A daemon that runs again reads its connections before it looks at its timers (net.c, main_loop). */
export function runOverdueTimers({socket, overdue}: TincNode): void {
	if (socket !== null) {
		readOn(socket);
	}
	for (const work of overdue.splice(0)) {
		work();
	}
}
