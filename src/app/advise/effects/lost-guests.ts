/** Counts the guests that are lost in a failure until somebody acts. */
import type {Row} from '../../../outcome/row.schema.ts';
import {idsOf} from '../../../outcome/disruptions.ts';
import {countGuestsWith, listFates} from '../../../outcome/fates.ts';
import {needsRepair} from '../../../outcome/severity.ts';

export const countGuestsStopped = (row: Row): number => countGuestsWith(row, 'stopped');

/** Counts the guests that are stopped or that users cannot reach. A cold start loses none that ran. */
export const countGuestsLost = (row: Row): number =>
	row.class === 'cold-start' ? 0 : idsOf(listFates(row).filter(needsRepair)).length;
