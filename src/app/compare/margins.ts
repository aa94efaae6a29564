/** The margins that an edit has moved, for the reviewer of a pull request. They decide nothing. */
import type {Evidence} from '../../engines/interface/engine.types.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {compareFigures} from './compare.ts';
import {formatBytes} from '../../core/quantity-text.ts';
import {formatDurationMs} from '../../core/units.ts';
import {isClearlyMore} from '../../judge/compare/amounts.ts';

type Margin = {
	readonly subject: string;
	readonly amounts: readonly (number | null | undefined)[];
	readonly evidence: Evidence;
	readonly format: (amount: number) => string;
};

/** A figure of runs has moved only if it differs by more than chance explains. */
export function listMovedMargins(baseline: Result, result: Result) {
	return listMargins(baseline, result).flatMap(
		({subject, amounts: [was, is], evidence, format}) => {
			if (typeof was !== 'number' || typeof is !== 'number') {
				return [];
			}
			const hasMoved = isClearlyMore(
				{measure: 'figure', amount: Math.max(was, is), evidence},
				Math.min(was, is),
			);
			const [before, after] = [format(was), format(is)];
			return hasMoved && before !== after ? {subject, before, after} : [];
		},
	);
}

function listMargins(baseline: Result, result: Result): readonly Margin[] {
	const ofRuns = result.engine.evidence;
	return [
		{
			subject: 'Spare memory after a failure',
			amounts: [baseline, result].map(({memoryLeft}) => memoryLeft?.bytes),
			evidence: 'static',
			format: bytes => (bytes < 0 ? `${formatBytes(-bytes)} too little` : formatBytes(bytes)),
		},
		{
			subject: 'Slowest restart',
			amounts: [baseline, result].map(({answers}) => answers.guests?.restartWithinS),
			evidence: 'static',
			format: seconds => formatDurationMs(1000 * seconds),
		},
		...compareFigures(baseline, result).map(({kind, title, ms}): Margin => ({
			subject: title,
			amounts: ms,
			evidence: kind === 'pause' ? ofRuns : 'static',
			format: formatDurationMs,
		})),
	];
}
