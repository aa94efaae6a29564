/** Says in which way a kind of failure costs one design less than the other. The figures are in the table of failures. */
import {sum} from 'es-toolkit/math';
import {losesQuorum} from '../../outcome/quorum.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {maxOf} from '../../core/lists.ts';
import {
	countGuestsWith,
	findInterruption,
	type GuestFate,
	isLowerBound,
} from '../../outcome/fates.ts';
import {findOthersPause} from '../../outcome/words/short-cells.ts';

type Measure = readonly [merit: string, read: (rows: readonly Row[]) => number];

/** Adds up the most guests that any of the failures has with each of these fates. */
const countOf =
	(...fates: readonly GuestFate[]) =>
	(rows: readonly Row[]): number =>
		sum(
			fates.map(fate =>
				maxOf(
					rows.map(row => countGuestsWith(row, fate)),
					0,
				),
			),
		);

const countLost = countOf('stopped', 'unreachable');

/** Each list has the gravest first. */
const COUNTS: readonly Measure[] = [
	['stops fewer guests', countOf('stopped')],
	['leaves fewer guests out of reach', countLost],
	['takes fewer guests down', countOf('stopped', 'unreachable', 'restarted')],
];

const TIMES: readonly Measure[] = [
	['pauses running guests for less time', rows => findInterruption(rows, 'paused')?.lastsMs ?? 0],
	['restarts guests sooner', rows => findInterruption(rows, 'restarted')?.lastsMs ?? 0],
];

/** The smallest ratio that counts as a difference. The models cannot resolve smaller ones. */
const RATIO_MIN = 1.2;

export const isClearlyLess = (value: number, other: number): boolean => other > RATIO_MIN * value;

/**
 * Words the merit to follow the design's name. Guests that stay down neither restart nor pause, and a time that is not known is not a short one, so
 * neither passes for a gain. Where the worst cases show none, single guests still have one.
 */
export function describeMilder(rows: readonly Row[], others: readonly Row[]): string {
	if (others.some(losesQuorum) && !rows.some(losesQuorum)) {
		return 'keeps quorum';
	}
	const isOpen = [
		findInterruption(rows, 'restarted'),
		findInterruption(rows, 'paused'),
		findOthersPause(rows),
	].some(time => time !== null && isLowerBound(time));
	const measures = isOpen || countLost(rows) > countLost(others) ? COUNTS : [...COUNTS, ...TIMES];
	const [merit = 'does better for some guests'] =
		measures.find(([, read]) => isClearlyLess(read(rows), read(others))) ?? [];
	return merit;
}
