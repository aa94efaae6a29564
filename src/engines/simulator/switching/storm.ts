/** Broadcast storms: a loop that no spanning tree blocks fills every cable of its domain, and nothing else gets through. */
import type {World} from '../world.ts';

/** Records a note whenever the devices in a loop change. Call it after routes have changed. An empty `storm` means that there is no loop. */
export function noticeStorm({router, switching, journal}: World): void {
	const storm = router.loops().join(', ');
	if (storm === switching.storm) {
		return;
	}
	switching.storm = storm;
	journal.record({
		kind: 'note',
		topic: 'broadcast-storm',
		text:
			storm === ''
				? 'The loop is open again: the broadcast storm is over.'
				: `Frames go round at ${storm}: a broadcast storm takes every cable of the loop's network.`,
		values: {devices: storm},
	});
}
