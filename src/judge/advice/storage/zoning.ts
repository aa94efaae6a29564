import {uniq} from 'es-toolkit/array';
import {arrayWithController} from '../../../model/design/arrays.ts';
import {deviceOfEnd} from '../../../model/edit/spec.ts';
import {writtenDisks} from '../../../model/design/storage.ts';
import type {Repair, RepairKind} from '../_change.ts';
import {changeKey, formatNamesBriefly} from '../_repair.ts';
import {listEntries} from '../_sections.ts';

/** Widens the zoning. A host that sees one port or controller gets all of that array, and one that sees one array of a mirror gets both. */
export const zoning: RepairKind = ({spec}, {losses}) =>
	writtenDisks(spec).flatMap(({kind, name, disk}) => {
		const store = `${kind}:${name}`;
		const zones = listEntries(disk.zoning);
		if (zones.length === 0 || !losses.some(loss => loss.store === store)) {
			return [];
		}
		const wider = zones.map(
			([host, targets]) =>
				[
					host,
					uniq(targets.map(target => arrayWithController(spec, deviceOfEnd(target)) ?? target)),
				] as const,
		);
		const narrow = wider.filter(
			([host, targets]) => String(targets) !== String(disk.zoning?.[host]),
		);
		const write = (value: unknown) => changeKey(['stack', kind, name, 'zoning'], value);
		const toArrays: Repair = {
			id: `zoning:${store}`,
			title:
				`Zone ${formatNamesBriefly(narrow.map(([host]) => host))} to every controller ` +
				`and port of ${formatNamesBriefly(narrow.flatMap(([, targets]) => targets))}.`,
			change: write(Object.fromEntries(wider)),
		};
		const toAll: Repair = {
			id: `zoning:${store}:all`,
			title: `Zone ${formatNamesBriefly(zones.map(([host]) => host))} to every target of ${name}.`,
			change: write(undefined),
		};
		const hasMirror = Object.values(spec.arrays ?? {}).some(({mirror}) => mirror !== undefined);
		return narrow.length === 0 ? [toAll] : [toArrays, ...(hasMirror ? [toAll] : [])];
	});
