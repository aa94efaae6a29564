/** Notes a part that does great harm if it fails with its links up. */
import type {Rule} from './rule.types.ts';
import {SILENT_OUTAGE} from '../findings/read.ts';
import {flaw} from '../findings/flaw.ts';
import {isSilentOutage} from '../../../outcome/weights.ts';

/** A silent failure changes no verdict, but it lowers the ceiling of a ready design's score. */
export const silentFailuresSurvived: Rule = {
	id: 'silent:outage',
	titles: {pass: 'No part that fails with its links up takes quorum or every guest'},
	category: 'redundancy',
	source: 'The silent failures in the table.',
	gate: false,
	find: ({silentFailures, users, checks}, earlier) =>
		silentFailures.some(row => isSilentOutage(row, users.guests)) &&
		earlier.every(({state}) => state !== 'blocks') &&
		!checks.some(({gate, status}) => gate && status === 'unknown')
			? [SILENT_FLAW]
			: [],
};

const SILENT_FLAW = flaw({
	id: SILENT_OUTAGE,
	cause: 'remark',
	state: 'note',
	title: 'A part can fail with its links up',
	reason:
		'A switch or cable that fails with its links up takes quorum or every guest. No requirement covers that.',
});
