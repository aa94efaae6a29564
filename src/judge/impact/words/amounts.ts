/** Amounts of lost data, in words. */
import {formatDurationMs} from '../../../core/units.ts';
import type {Loss} from '../consequence.types.ts';

export type DataLost = Pick<Loss, 'dataLostMs' | 'dataLostUnbounded'>;

/** `up to 15 min of data`; `null`: none is lost. */
export function dataLostText({dataLostMs, dataLostUnbounded}: DataLost): string | null {
	if (dataLostUnbounded === true) {
		return 'any amount of data';
	}
	return dataLostMs === undefined ? null : `up to ${formatDurationMs(dataLostMs)} of data`;
}
