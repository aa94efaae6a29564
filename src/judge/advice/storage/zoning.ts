import {arrayWithController} from '../../../model/design/arrays.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {deviceOf, set} from '../../../model/edit/spec.ts';
import {writtenDisks} from '../../../model/design/storage.ts';
import type {Change} from '../_change.ts';
import {named, repair, unique} from '../_repair.ts';

/** Hosts that see one port or one controller are zoned to all of its array; those that see one array of a pair, to both. */
export const zoning: Change = {
	id: 'zoning',
	propose: ({spec}, {hits}) =>
		writtenDisks(spec).flatMap(({kind, name, disk}) => {
			const store = `${kind}:${name}`;
			const zones = Object.entries(disk.zoning ?? {});
			if (zones.length === 0 || !hits.some(hit => hit.store === store)) {
				return [];
			}
			const wider = zones.map(
				([host, targets]) =>
					[
						host,
						unique(targets.map(one => arrayWithController(spec, deviceOf(one)) ?? one)),
					] as const,
			);
			const narrow = wider.filter(
				([host, targets]) => String(targets) !== String(disk.zoning?.[host]),
			);
			const write = (value: unknown) => (draft: DesignSpec) =>
				set(draft, {path: ['stack', kind, name, 'zoning'], value});
			const toArrays = repair({
				id: `zoning:${store}`,
				title: `Zone ${named(narrow.map(([host]) => host))} to every controller and port of ${named(narrow.flatMap(([, targets]) => targets))}.`,
				change: write(Object.fromEntries(wider)),
			});
			const toAll = repair({
				id: `zoning:${store}:all`,
				title: `Zone ${named(zones.map(([host]) => host))} to every target of ${name}.`,
				change: write(undefined),
			});
			const hasMirror = Object.values(spec.arrays ?? {}).some(({mirror}) => mirror !== undefined);
			return narrow.length === 0 ? [toAll] : [toArrays, ...(hasMirror ? [toAll] : [])];
		}),
};
