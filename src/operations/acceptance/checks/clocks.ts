/** Whether the nodes' clocks agree, and are kept that way. */
import {maxOf} from '../../../core/lists.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {groupIn} from '../../import/formats/_lines.ts';
import type {AcceptanceCheck} from '../acceptance.types.ts';
import {answersOf, type MatchedNode} from '../match.ts';
import {clockPairs, type Measured} from '../measure.ts';
import {type Machine, READ} from '../read/machine.ts';
import {clockOffsetMs, clockPing} from '../read/pings.ts';
import {gapOf, outputOf} from '../../collect/script.ts';
import {
	buildAcceptanceCheck,
	failedItem,
	type ItemMeasurement,
	nodeItem,
	passedItem,
	unmeasuredItem,
} from './_check.ts';

/** Ceph's mon_clock_drift_allowed. */
const APART_MS_MAX = 50;

export function clockChecks(measured: Measured): readonly AcceptanceCheck[] {
	const {nodes} = measured;
	const offsets = offsetsOf(measured);
	const apart = (nodes.length < 2 ? [] : nodes).map(node =>
		nodeItem(node, {designed: `within ${APART_MS_MAX} ms`}, () =>
			judgeOffset(offsets.get(node), [...offsets.values()]),
		),
	);
	return [
		...buildAcceptanceCheck({id: 'clock-offset', title: 'Clocks', worstBy: 'apartMs'}, apart),
		...buildAcceptanceCheck(
			{id: 'time-service', title: 'Time service'},
			nodes.map(node => nodeItem(node, {designed: 'synchronised'}, judgeService)),
		),
	];
}

/** Returns each clock's offset from the first node's. Where timestamps do not pass, chrony's distance from its server is used. */
function offsetsOf(measured: Measured): ReadonlyMap<MatchedNode, number> {
	const read = measured.nodes.filter(({machine}) => machine !== null);
	const pairs = clockPairs(measured, measured.pairs);
	const offsetMsOf = (node: MatchedNode): number => {
		const [stamped] = pairs
			.filter(({to}) => to === node.server.id)
			.flatMap(pair => clockOffsetMs(answersOf(measured.pinged, pair.from), clockPing(pair)) ?? []);
		return node === read[0] ? 0 : (stamped ?? chronyOffsetMs(node) - chronyOffsetMs(read[0]));
	};
	return new Map(
		read.map(node => [node, offsetMsOf(node)] as const).filter(([, ms]) => !Number.isNaN(ms)),
	);
}

const trackingOf = (machine: Machine | null | undefined): string =>
	(machine && outputOf(machine.answers, READ.chrony)) ?? '';

/** Returns the clock's offset as chrony reports it, or `NaN` if it is not known. */
function chronyOffsetMs(node: MatchedNode | undefined): number {
	const tracking = trackingOf(node?.machine);
	const [, seconds, direction] =
		/^System time\s*: ([\d.]+) seconds (fast|slow)/m.exec(tracking) ?? [];
	return isChronySynchronised(tracking)
		? Number(seconds) * (direction === 'fast' ? 1000 : -1000)
		: NaN;
}

/** Whether chrony follows a time source. The reference id 7F7F0101 is the machine's own clock, and does not count. */
const isChronySynchronised = (tracking: string): boolean =>
	/^Leap status\s*: (Normal|Insert|Delete)/m.test(tracking) && !tracking.includes('7F7F0101');

const REMEDY = 'Give all nodes the same NTP servers, and check `chronyc sources`.';

/** Of two clocks that are too far apart, the one further from the median is blamed. */
function judgeOffset(offsetMs: number | undefined, all: readonly number[]): ItemMeasurement {
	if (offsetMs === undefined || all.length < 2)
		return unmeasuredItem('no ping with timestamps was answered');
	const medianMs = all.toSorted((a, b) => a - b)[Math.floor((all.length - 1) / 2)] ?? 0;
	const nearerToMedian = all.filter(
		other => Math.abs(other - medianMs) <= Math.abs(offsetMs - medianMs),
	);
	const apartMs = maxOf(nearerToMedian.map(other => Math.abs(other - offsetMs)));
	// The timestamps count whole milliseconds.
	const text = apartMs <= 1 ? 'within 1 ms' : `${formatDurationMs(apartMs)} from another node`;
	return {
		...(apartMs > APART_MS_MAX ? failedItem(text, REMEDY) : passedItem(text)),
		values: {apartMs},
	};
}

function judgeService(machine: Machine): ItemMeasurement {
	const tracking = trackingOf(machine);
	const byKernel = groupIn(
		outputOf(machine.answers, READ.timedatectl) ?? '',
		/^NTPSynchronized=(yes|no)$/m,
	);
	const hasChrony = tracking.includes('Leap status');
	if (!hasChrony && byKernel === null) return unmeasuredItem(gapOf(machine.answers, READ.chrony));
	return (hasChrony ? isChronySynchronised(tracking) : byKernel === 'yes')
		? passedItem('synchronised')
		: failedItem('not synchronised', REMEDY);
}
