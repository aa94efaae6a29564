/** Drafts the plan from one design of a cluster to another, before the simulator has run it. */
import {invalid} from '../../core/errors.ts';
import {specOf} from '../../model/design/load-design.ts';
import type {PlanStart} from '../../operations/plan/state/start.ts';
import {planChange} from '../../operations/plan/change/plan-change.ts';
import type {ChangeSide} from '../../operations/plan/change/scope.ts';
import type {Plan} from '../../operations/plan/plan.types.ts';
import {patchedDesign} from '../prove/patched-design.ts';
import type {Design} from '../design/design.ts';

/** @throws RingproofError (65) for a design without a cluster */
export function draftChange(old: Design, next: Design, start: PlanStart): Plan {
	return planChange({
		old: sideOf(old),
		next: {...sideOf(next), corosync: sideOf(asOfRelease(next, old)).corosync},
		start,
		compile: patch => patchedDesign(next, patch).network,
	});
}

/**
 * Returns the new design with the old design's Proxmox VE preset. corosync's defaults are written when a cluster is
 * created, and an upgrade does not change them.
 */
function asOfRelease(design: Design, old: Design): Design {
	const [preset, newPreset] = [old, design].map(({network}) => network.cluster?.preset ?? '');
	const isUpgrade =
		preset !== newPreset &&
		[preset, newPreset].every(name => name?.startsWith('proxmox-ve-') === true);
	return isUpgrade ? patchedDesign(design, {stack: {preset}}) : design;
}

function sideOf({file, text, network}: Design): ChangeSide {
	if (network.cluster === null) {
		const message = `${file} has no corosync cluster, so there is no change to plan.`;
		throw invalid('nothing-to-plan', message, 'Give both designs a `stack.preset` with corosync.');
	}
	return {...network, file, spec: specOf(text), corosync: network.cluster};
}
