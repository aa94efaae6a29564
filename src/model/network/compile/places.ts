/** Where a guest may run, and in which order its HA manager would have it there. */
import {isSubset, uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import type {DocumentPath} from '../../../core/places.ts';
import type {ServiceSpec} from '../../design/design.types.ts';
import type {Guest} from '../workload.types.ts';
import {entryAt, reportMistake, type Compilation} from './compilation.ts';
import type {DraftDevices} from './draft.types.ts';
import {resolveServers} from './ends.ts';

type Placed = {
	readonly spec: ServiceSpec;
	readonly path: DocumentPath;
	readonly server: DeviceId;
	readonly members: readonly DeviceId[];
};

/** Node affinity of Proxmox VE 9 (Rules/NodeAffinity.pm): servers outside a rule that is not strict have the priority -1. */
const OUTSIDE = -1;

export function placesOf(
	compilation: Compilation,
	devices: DraftDevices,
	placed: Placed,
): Pick<Guest, 'group' | 'tiers' | 'failback' | 'isFailbackOff' | 'nodeRule'> {
	const {spec, path, server, members} = placed;
	const priorities = Array.isArray(spec.group) ? undefined : spec.group;
	const {failback = priorities !== undefined} = spec;
	const ruleNodes =
		spec.group === undefined
			? members
			: resolveServers(compilation, devices, {names: spec.group, path: [...path, 'group']}).map(
					({id}) => id,
				);
	const group = groupOf(placed, ruleNodes);
	// In a list without priorities, a guest that returns prefers its own server to the others.
	const home = priorities === undefined && failback ? server : null;
	const priorityOf = (device: DeviceId): number =>
		device === home ? 1 : ruleNodes.includes(device) ? (entryAt(priorities, device) ?? 0) : OUTSIDE;
	const tiers = spec.highlyAvailable === true ? tiersOf(group, priorityOf) : [group];
	const [first = []] = tiers;
	if (failback && !first.includes(server)) {
		const better = first.join(' or ');
		reportMistake(compilation, [...path, 'server'], {
			code: 'server-not-preferred',
			message: `The HA manager moves it from \`${server}\` to ${better}, with a higher priority.`,
			remedy: `Write \`server: ${first[0] ?? ''}\`, or \`failback: false\`.`,
		});
	}
	const nodeRule = nodeRuleOf(ruleNodes, members, priorityOf);
	return {group, tiers, failback, isFailbackOff: spec.failback === false, nodeRule};
}

function nodeRuleOf(
	ruleNodes: readonly DeviceId[],
	members: readonly DeviceId[],
	priorityOf: (device: DeviceId) => number,
): Guest['nodeRule'] {
	if (new Set(ruleNodes.map(priorityOf)).size > 1) {
		return 'ranked';
	}
	return isSubset(ruleNodes, members) ? 'none' : 'flat';
}

/** Returns the nodes that may run a guest. Its own server is always among them. */
function groupOf(
	{spec: {strict = true}, server, members}: Placed,
	ruleNodes: readonly DeviceId[],
): readonly DeviceId[] {
	const open = strict ? ruleNodes : uniq([...ruleNodes, ...members]);
	return open.includes(server) ? open : [server, ...open];
}

function tiersOf(
	group: readonly DeviceId[],
	priorityOf: (device: DeviceId) => number,
): Guest['tiers'] {
	const priorities = uniq(group.map(priorityOf)).sort((a, b) => b - a);
	return priorities.map(priority => group.filter(device => priorityOf(device) === priority));
}
