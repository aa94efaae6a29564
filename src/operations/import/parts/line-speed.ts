/** The speed that a NIC and its switch have agreed on, where a report has it. */
import type {DocumentPath} from '../../../core/places.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import type {ImportedNic} from '../cluster/networks.ts';
import type {Notes} from '../../../model/draft/import-notes.ts';
import {findNamed} from '../named.ts';
import {cite} from '../notes.ts';

export const cableNameOfNic = ({node, name}: ImportedNic): string =>
	`${node}-${name.replaceAll(/[^A-Za-z0-9_-]/g, '-')}`;

export function lineSpeed(
	nodes: readonly ImportedNode[],
	{node, name}: ImportedNic,
	{notes, path}: {notes: Notes; path: DocumentPath},
): {readonly rate?: string} {
	const found = findNamed(nodes, node)?.facts.speeds.find(({nic}) => nic === name);
	if (found === undefined) {
		return {};
	}
	const {megabits} = found;
	cite(notes, path, found.from);
	return {
		rate: megabits % 1000 === 0 ? `${megabits / 1000}Gbit` : `${megabits}Mbit`,
	};
}
