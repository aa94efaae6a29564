/** Forecasts a result from the design alone. Checks that need a run stay unknown. */
import type {ReportInput} from '../../report/report.types.ts';
import {type Clock, platformClock} from '../clock.ts';
import {conclude, concludeWithoutAdvice, type Found} from '../prove/conclude.ts';
import {shellLine} from '../shell-line.ts';
import {type DesignSource, openDesign} from '../design/design.ts';

export type CheckOptions = {
	/** The design's file name, for messages and reports. */
	readonly file?: string;
	readonly clock?: Clock;
};

/** @throws RingproofError (65) with every mistake of the text */
export const check = (source: DesignSource, options: CheckOptions = {}): ReportInput =>
	conclude(forecast(source, options));

/** The same without any advice, for a design that is only compared. */
export const checkToCompare = (source: DesignSource, options: CheckOptions): ReportInput =>
	concludeWithoutAdvice(forecast(source, options));

function forecast(source: DesignSource, {file, clock = platformClock}: CheckOptions): Found {
	const startedAtMs = clock();
	const design = openDesign(source, file);
	return {
		design,
		runs: [],
		engine: {kind: 'static', evidence: 'static', versions: {}, notes: []},
		// A forecast uses no randomness, and a constant seed keeps its results comparable.
		seed: 1,
		startedAtMs,
		durationMs: clock() - startedAtMs,
		command: shellLine(['ringproof', 'check', design.file]),
	};
}
