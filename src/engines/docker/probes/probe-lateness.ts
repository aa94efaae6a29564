/**
 * How late the probes themselves were. A processor is missing to them as to the bridges and daemons on their way, so that
 * this tells what the machine may have added to the round trips, and it tells it of the very time in which they were taken.
 */
import type {Happening} from '../../interface/history.types.ts';
import type {ProbeOutput} from './ask-peers.ts';
import type {HostPace} from './host-pace.ts';

/** A probe that leaves so much after its time has waited for a processor; on a quiet machine it is 0.04 ms. */
export const LATE_US = 1000;

/** Returns the note on how many probes left late, from the `timetable` line that each rp-probe prints. */
export function probeLateness(remarks: readonly ProbeOutput[]): Happening {
	const timetables = remarks.filter(({kind}) => kind === 'timetable');
	const sum = (name: string): number =>
		timetables.reduce((total, timetable) => total + Number(timetable[name] ?? 0), 0);
	const probes = sum('sent');
	const late = sum('late');
	return {
		kind: 'note',
		topic: 'probe-lateness',
		text: `${late} of ${probes} probes left ${LATE_US} µs or more after their time.`,
		values: {probes, late, lateRatio: probes === 0 ? 0 : late / probes, lateUs: LATE_US},
	};
}

/** The note on a host that was slow all the time, and not only now and then. */
export function slowHost({handOverUs, lateUs}: HostPace): Happening {
	return {
		kind: 'note',
		topic: 'slow-host',
		text: 'The host was too slow for the lab to tell its own work from the network’s delay.',
		values: {handOverUs: handOverUs.p50, lateUs: lateUs.p50},
	};
}
