import type {DesignSpec} from '../../../model/design/design.types.ts';
import {addMirrorArray} from '../../../model/edit/array-mirror.ts';
import {copyOf, writtenNodes} from '../../../model/edit/spec.ts';
import {siteOf} from '../cabling/_cabling.ts';
import {isDeviceLost} from '../_caused-losses.ts';
import type {RepairKind} from '../_change.ts';
import {findById} from '../../../core/named-items.ts';

/** Mirrors an array that is lost with its site to the site of the surviving nodes. The QDevice's host is the witness. */
export const mirrorArray: RepairKind = ({spec, network}, {losses}) => {
	const witness = network.cluster?.qdevice?.device;
	const unmirrored = network.workload.arrays.filter(({mirror}) => mirror === null);
	return unmirrored.flatMap(({name, site: lost}) => {
		const loss = findById(losses, `site:${lost ?? ''}`);
		const survivor = loss && writtenNodes(spec).find(node => !isDeviceLost(loss, node));
		const site = survivor === undefined ? undefined : siteOf(spec, survivor);
		if (site === undefined || witness === undefined) {
			return [];
		}
		const change = (draft: DesignSpec): string => addMirrorArray(draft, name, {site, witness});
		return {
			id: `mirror-array:${name}`,
			title:
				`Add a second array, ${change(copyOf(spec))}, at ${site}, and mirror ${name} to it synchronously, ` +
				`with a sync link for each controller and the witness on ${witness}.`,
			weakens: 'Every write waits for the other site.',
			change,
		};
	});
};
