/** Edits that switch a design to knet and set the priority of its links. */
import {maxOf} from '../../../core/lists.ts';
import {editableLinks} from '../../../model/edit/switches.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {STACK_PRESETS} from '../../../model/design/presets/stacks.ts';
import {drop} from '../../../model/edit/spec.ts';
import type {InterfaceChoice} from '../../../model/network/interface-choice.ts';
import {corosyncLinks} from '../../checks/_network.ts';
import type {Repair} from '../_change.ts';
import {setKeys} from '../_sections.ts';

/** Whether the design's corosync has knet, which came with version 3. No repair upgrades the platform to get it. */
export const hasKnet = ({stack}: DesignSpec): boolean =>
	STACK_PRESETS[stack.preset].corosync?.version === 3;

/** Switches corosync 3 to knet, its default transport. */
export function switchToKnet(draft: DesignSpec): void {
	const totem = draft.stack.corosync?.totem;
	if (hasKnet(draft) && totem?.transport !== 'knet') {
		drop(totem, 'transport');
	}
}

/** The highest priority of a link (corosync.conf(5), knet_link_priority). */
const PRIORITY_MAX = 255;

/** Gives one link a higher priority than all others have. */
export function preferLink(draft: DesignSpec, network: Network, linkNumber: number): void {
	const priorities = corosyncLinks(network).map(({knetLinkPriority}) => knetLinkPriority);
	const priority = Math.min(PRIORITY_MAX, maxOf(priorities) + 10);
	for (const [index, link] of editableLinks(draft, network).entries()) {
		if (index === linkNumber) {
			link.knet_link_priority = priority;
		} else if (link.knet_link_priority === priority) {
			link.knet_link_priority = priority - 1;
		}
	}
}

export function addLink(
	draft: DesignSpec,
	network: Network,
	{over, isPreferred}: {readonly over: InterfaceChoice; readonly isPreferred: boolean},
): void {
	const count = editableLinks(draft, network).push({over});
	if (isPreferred) {
		preferLink(draft, network, count - 1);
	}
}

export const moveLinkTo =
	(network: Network, linkNumber: number, over: InterfaceChoice): Repair['change'] =>
	draft =>
		setKeys(editableLinks(draft, network)[linkNumber], {over});
