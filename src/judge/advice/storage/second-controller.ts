import type {DesignSpec} from '../../../model/design/design.types.ts';
import {addController} from '../../../model/edit/arrays.ts';
import {partsAdded} from '../cabling/_cabling.ts';
import type {Change} from '../_change.ts';
import {named, repair} from '../_repair.ts';

/** An array with one controller gets a second, cabled like the first. Both arrays of a pair get one. A home's NAS cannot take one. */
export const secondController: Change = {
	id: 'second-controller',
	propose({spec, network}, {hits}) {
		const {purpose} = network.requirements.survival;
		const isHome = purpose === 'home' || purpose === 'home-ha';
		const single = Object.entries(spec.arrays ?? {})
			.map(([name, {controllers}]) => ({name, controllers: Object.keys(controllers)}))
			.filter(({controllers}) => controllers.length === 1);
		const isLost = (controller: string): boolean =>
			hits.length === 0 || hits.some(({id}) => id === `server:${controller}`);
		if (isHome || !single.some(({controllers}) => controllers.some(isLost))) {
			return [];
		}
		const names = single.map(({name}) => name);
		const change = (draft: DesignSpec): void => names.forEach(name => addController(draft, name));
		return [
			repair({
				id: 'second-controller',
				title: `Give ${named(names)} a second controller, cabled like the first.`,
				purchase: {...partsAdded(spec, change), controllers: names.length},
				change,
			}),
		];
	},
};
