/** Which power supply goes to which feed. The verdict on a feed's failure rests on it. */
import {uniq} from 'es-toolkit/array';
import {groupsOf} from '../../../core/group-by.ts';
import {feedsOf} from '../../../model/network/queries/power.ts';
import {formatNameRanges} from '../../procedures/blocks.ts';
import {instruction} from '../../procedures/shell.ts';
import type {SetupStep} from '../export.types.ts';
import type {Network} from '../../../model/network/network.types.ts';

export function powerStep(network: Network): SetupStep | null {
	const plugged = uniq(network.power.flatMap(({devices}) => devices));
	if (plugged.length === 0) {
		return null;
	}
	const byFeeds = groupsOf(plugged, device =>
		feedsOf(network, device)
			.map(({id}) => id)
			.join(),
	);
	const rows = byFeeds.map(devices => [
		formatNameRanges(devices),
		...feedsOf(network, devices[0]).map(({title}) => title),
	]);
	return {
		title: 'Power',
		left: ['Plug each power supply into the feed that the table gives it.'],
		commands: [],
		tables: [{head: ['Device', 'First supply', 'Second supply'], rows}],
		check: instruction(
			'follow each cord. Where a feed supplies nothing that is in use yet, switch it off once: only the devices without another feed go off.',
		),
	};
}
