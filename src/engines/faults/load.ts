/** A fault that starts the design's bulk traffic, as flows that take their real routes and share the cables. */
import * as z from 'zod';

import {TRAFFIC_KINDS} from '../../model/network/traffic.types.ts';
import {possibleGuestPorts} from '../../model/workload/traffic/flows.ts';
import {listTrafficLoads} from '../../model/workload/traffic/loads.ts';
import {linksInUse, slowest, worstRoundTrip} from '../../model/workload/traffic/round-trips.ts';
import {defineFault, NotModelled, notRealisable} from './_fault.ts';
import {devicesOfTargets} from './_effects.ts';

const params = z.strictObject({
	traffic: z
		.enum(['worst', ...TRAFFIC_KINDS])
		.prefault('worst')
		.describe(
			'Which traffic runs. `rebuild`: storage restores copies; `disks`: guests use shared storage; ' +
				'`guests`: their own NICs. Default: `worst`, whichever delays corosync most.',
		),
});

export const load = defineFault({
	kind: 'load',
	title: 'Bulk traffic on',
	description:
		'Migration, backup, replication or storage traffic runs at full speed on the networks that the design gives it. Migration evacuates one of the targets.',
	accepts: ['node', 'group', 'site'],
	unseen: ['scale-model', 'ha-manager'],
	params,
	start({network, targets, params: {traffic}}) {
		const nodes = devicesOfTargets(targets);
		const loads = listTrafficLoads(network)
			.filter(({kind}) => traffic === 'worst' || kind === traffic)
			.filter(({node}) => node === null || nodes.includes(node))
			.map(source => ({
				...source,
				flows: source.flows.filter(
					({from, to}) => nodes.includes(from.device) || nodes.includes(to.device),
				),
			}))
			.filter(({flows}) => flows.length > 0);
		const trips = linksInUse(network).map(ring =>
			worstRoundTrip(network, {ring, loads, failure: null}),
		);
		const chosen = slowest(trips)?.load ?? loads[0];
		const lacksGuests =
			(traffic === 'worst' || traffic === 'guests') &&
			nodes.some(node => possibleGuestPorts(network, node).length > 0);
		if (chosen === undefined && lacksGuests) {
			throw new NotModelled(
				'The guests’ traffic cannot be run, because the design does not say which network they are on. Give them a `network`.',
			);
		}
		if (chosen === undefined) {
			throw notRealisable(
				traffic === 'worst'
					? 'The design has no guests or storage whose traffic crosses a cable.'
					: `The design has no traffic of the kind "${traffic}" there.`,
				'Add `services`, shared storage or `traffic.backup` to the design.',
			);
		}
		return [{kind: 'load', flows: chosen.flows, ...(lacksGuests && {lacksGuests})}];
	},
	ensures: ({targets}) => [{kind: 'traffic', devices: devicesOfTargets(targets)}],
});
