import {oneOrMany} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {addController} from '../../../model/edit/arrays.ts';
import {drop} from '../../../model/edit/spec.ts';
import type {RepairKind} from '../_change.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {isForHome} from '../../checks/_network.ts';
import {hasId} from '../../../core/named-items.ts';
import {listEntries} from '../_sections.ts';

/** Replaces each array that has one controller, since few of them take a second. Both arrays of a mirror are replaced, and a home's NAS never is. */
export const secondController: RepairKind = ({spec, network}, {losses}) => {
	const single = listEntries(spec.arrays)
		.map(([name, {controllers}]) => ({name, controllers: Object.keys(controllers)}))
		.filter(({controllers}) => controllers.length === 1);
	const isLost = (controller: string): boolean =>
		losses.length === 0 || hasId(losses, `server:${controller}`);
	if (isForHome(network) || !single.some(({controllers}) => controllers.some(isLost))) {
		return [];
	}
	const names = single.map(({name}) => name);
	const change = (draft: DesignSpec): void => {
		for (const name of names) {
			addController(draft, name);
			// The title and the price describe the array that is replaced.
			['title', 'price'].forEach(key => drop(draft.arrays?.[name], key));
		}
	};
	return [
		{
			id: 'second-controller',
			title:
				`Replace ${formatNamesBriefly(names)} with ${oneOrMany(names, 'an array that has', 'arrays that have')} two controllers, cabled the same way, ` +
				`or ${oneOrMany(names, 'mirror it to a second box with failover, or ', '')}accept the risk.`,
			change,
		},
	];
};
