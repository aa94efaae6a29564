/** Amounts of lost data, in words. */
import {formatDurationMs} from '../../core/units.ts';
import type {DataLost} from '../outcome.types.ts';

/** Returns words such as `up to 15 min of data`, or `null` if none is lost. */
export function dataLostText({dataLostMs, dataLostUnbounded}: DataLost): string | null {
	if (dataLostUnbounded === true) {
		return 'any amount of data';
	}
	return dataLostMs === undefined ? null : `up to ${formatDurationMs(dataLostMs)} of data`;
}
