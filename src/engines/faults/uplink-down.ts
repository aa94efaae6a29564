import * as z from 'zod';

import {cablesOfTargets, cuts} from './_effects.ts';
import {defineFault, notRealisable} from './_fault.ts';
import {linkLossSchema} from './_params.ts';
import {OF_SILENT_OUTAGE} from './_unseen.ts';
import {cableOf} from '../../model/network/queries/lookup.ts';
import {cablesAreDead} from './_postconditions.ts';

export const uplinkDown = defineFault({
	kind: 'uplink-down',
	title: 'Uplink failure of',
	description: 'An uplink to a provider fails. If the target is a node, all its uplinks fail.',
	accepts: ['cable', 'node'],
	unseen: OF_SILENT_OUTAGE,
	params: z.strictObject({mode: linkLossSchema.default('no-carrier')}),
	start({network, targets, params: {mode}}) {
		return targets.flatMap(({cables, selector}) => {
			const targetUplinks = cables.filter(id => cableOf(network, id).kind === 'uplink');
			if (targetUplinks.length === 0) {
				throw notRealisable(
					`"${selector}" has no uplink to a provider.`,
					'Use cable-cut for a cable inside a site.',
				);
			}
			return cuts(targetUplinks, mode);
		});
	},
	ensures: ({network, targets, params: {mode}}) =>
		cablesAreDead(
			cablesOfTargets(targets).filter(id => cableOf(network, id).kind === 'uplink'),
			mode,
		),
});
