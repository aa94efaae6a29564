/** Reads in which order Pacemaker tries its fence devices, and which node it spares first. */
import {uniq} from 'es-toolkit/array';
import {
	ANY_FAILURE,
	noteDropped,
	noteMinor,
	type Notes,
} from '../../../model/draft/import-notes.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {serverNameOfHost} from '../cluster/names.ts';
import type {Sourced} from '../facts.types.ts';
import {parsePacemakerDurationMs} from '../formats/cib.ts';
import type {Cib, CibFenceDevice} from '../pacemaker.types.ts';

export type Levels = readonly (readonly CibFenceDevice[])[];

/** The agents of the project fence-agents that switch the outlets of a PDU. */
const PDU_AGENT = /apc|pdu|eaton|raritan|wti|netio|powerman|emerson|cyberpower|baytech|rps10/;

/** Whether a level can confirm the fence of a node that has lost power. */
export const switchesOutlets = (level: Levels[number]): boolean =>
	level.every(({agent}) => PDU_AGENT.test(agent));

/** Returns a node's levels. Without any, Pacemaker tries each of its devices in turn. */
export function levelsFor(
	{name}: ImportedNode,
	devices: readonly CibFenceDevice[],
	{fenceLevels}: Cib,
): Levels {
	const own = fenceLevels
		.filter(({node}) => serverNameOfHost(node) === name)
		.map(level => devices.filter(({ids}) => ids.some(id => level.devices.includes(id))))
		.filter(level => level.length > 0);
	return own.length > 0 ? own : devices.map(device => [device]);
}

/** A design has one device for each node. That can stand for a BMC with a PDU behind it, except for the time. */
export function reportLevels({fenceLevels, fenceDevices, from}: Sourced<Cib>, notes: Notes): void {
	const isPlain = (id: string): boolean =>
		fenceDevices.some(
			({ids, agent}) => ids.includes(id) && !/kdump|heuristics|watchdog|sbd|scsi|mpath/.test(agent),
		);
	if (fenceLevels.some(({node, devices}) => node === '' || !devices.every(isPlain))) {
		noteDropped(notes, 'Pacemaker has fencing levels; the design has one device for each node.', {
			from,
			...ANY_FAILURE,
		});
	} else if (uniq(fenceLevels.map(({node}) => node)).length < fenceLevels.length) {
		const text =
			'Pacemaker tries a later fencing level only after the first has failed. Write the whole time as `times.bmcFence`.';
		noteDropped(notes, text, {from});
	}
}

/** Returns `priority-fencing-delay` if it has an effect, and all resources count alike as in a design. */
export function priorityDelayMs(
	{properties, priorities, from}: Sourced<Cib>,
	notes: Notes,
): number | null {
	const delayMs = parsePacemakerDurationMs(properties.get('priority-fencing-delay')) ?? 0;
	if (delayMs <= 0) {
		return null;
	}
	const [first = 0, ...others] = uniq(priorities);
	if (others.length > 0 || first < 0) {
		const text =
			'Pacemaker has a `priority-fencing-delay` with resources of different priorities. The design leaves it out.';
		noteDropped(notes, text, {from, ...ANY_FAILURE, checks: ['fencing-race']});
		return null;
	}
	if (first === 0) {
		noteMinor(
			notes,
			'`priority-fencing-delay` has no effect, because no resource has a `priority`.',
			from,
		);
	}
	return first === 0 ? null : delayMs;
}
