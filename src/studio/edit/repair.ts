/** Makes the repair that a finding names. */
import {changesOfRepair} from '../../app/advise/remedies.ts';
import type {Design} from '../../app/design/design.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import {refuseEdit} from '../../model/edit/spec.ts';
import {asSaved} from './as-saved.ts';

export function applyNamedRepair(
	spec: DesignSpec,
	{ids}: {readonly ids: readonly string[]},
	design: Design,
): string {
	const proposals =
		changesOfRepair(asSaved(design), ids) ??
		refuseEdit('This repair does not fit the design any more.');
	proposals.forEach(({change}) => change(spec));
	return ['Repaired.', ...proposals.flatMap(({weakens}) => weakens ?? [])].join(' ');
}
