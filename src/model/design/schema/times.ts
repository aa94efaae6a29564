/** How long the design's machines take. Each key replaces an assumption. */
import {exercised, notJudged} from '../../../core/key-marks.ts';
import {duration} from './fields.ts';
import {section} from '../../../core/section.ts';

export const timesSchema = section('How long servers take. Each default is an assumption.', {
	serverBoot: exercised(
		duration(
			'From a server’s reset or reboot to the start of its daemons. Default: 1min, and 4min in a plan’s timetable.',
		),
	),
	serverShutdown: notJudged(duration('A server’s shutdown, in a plan’s timetable. Default: 1min.')),
	switchBoot: notJudged(
		duration(
			'From a switch’s restart until it forwards. Default: 3min, and 4min in a plan’s timetable.',
		),
	),
	edgePort: exercised(
		duration(
			'From link up until an RSTP switch forwards on a server’s port. It is 30s without edge ports. Default: 3s.',
		),
	),
	guestStart: exercised(
		duration('How long `qm start` takes. Further HA guests wait for a free worker. Default: 2s.'),
	),
	guestBoot: exercised(
		duration(
			'A guest’s boot, which is added to every restart. Default: it is not counted, and 2min in a plan’s timetable.',
		),
	),
	guestShutdown: notJudged(
		duration('The shutdown of a node’s guests, in a plan’s timetable. Default: 2min.'),
	),
	guestDiskTimeout: exercised(duration('How long a guest waits for its disk. Default: 1min.')),
	replicationJob: exercised(
		duration('How long a replication job takes when nothing has changed. Default: 3s.'),
	),
	bmcFence: exercised(
		duration('From the order to fence through a BMC until it is confirmed. Default: 4.5s.'),
	),
});
