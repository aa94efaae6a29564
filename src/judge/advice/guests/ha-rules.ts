import {uniq} from 'es-toolkit/array';
import type {DesignSpec, ServiceSpec} from '../../../model/design/design.types.ts';
import {entryOf, writtenNodes} from '../../../model/edit/spec.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {type RuleConflict, ruleConflicts} from '../../../model/workload/rule-conflicts.ts';
import type {RepairKind, DesignAsWritten, Repair} from '../_change.ts';
import type {ProblemToRepair} from '../_problems.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {hasHaGroups} from './_arrangement.ts';
import {memoryAfterFailures} from './_loads.ts';
import {withPartners} from './_replica-groups.ts';

/** Removes node rules that leave a guest no node to restart on or none with room, and resolves affinity rules that the HA manager refuses. */
export const haRules: RepairKind = (design, problem) =>
	problem.cause === 'ha-rules-valid'
		? (ruleConflicts(design.network) ?? [])
				.slice(0, 1)
				.flatMap(conflict => resolveConflict(design, conflict))
		: proposeAnyNode(design, problem);

const editEachGuest =
	(names: readonly string[], change: (guest: ServiceSpec, name: string) => void) =>
	(draft: DesignSpec) =>
		names.forEach(name => change(entryOf(draft.services, name), name));

const NO_NODE_RULE = {group: undefined, strict: undefined, failback: undefined};

/** Lists the guests that a node rule sends to an overfilled node. If most guests have such a rule, it is the owner's plan, and none is listed. */
function listOddlyRuled(
	{spec, network}: DesignAsWritten,
	{losses}: ProblemToRepair,
): readonly Guest[] {
	const guests = network.workload.services.filter(
		({highlyAvailable, storage}) => highlyAvailable && storage !== 'local',
	);
	const ruled = guests.filter(({name}) => spec.services?.[name]?.group !== undefined);
	return ruled.length === 0 || 2 * ruled.length >= guests.length
		? []
		: memoryAfterFailures(network, losses)
				.flatMap(loads => [...loads.values()])
				.flatMap(({freeBytes, arrived}) => (freeBytes < 0 ? arrived : []))
				.filter(guest => ruled.includes(guest));
}

function proposeAnyNode(design: DesignAsWritten, problem: ProblemToRepair): readonly Repair[] {
	const {spec, network} = design;
	const members = writtenNodes(spec);
	const isForMemory = problem.cause === 'memory';
	const affected = (
		isForMemory ? listOddlyRuled(design, problem) : problem.losses.flatMap(({guests}) => guests)
	).flatMap(guest => withPartners(network, guest));
	const names = uniq(affected)
		.filter(({storage, tiers}) => storage !== 'local' && (tiers[0]?.length ?? 0) < members.length)
		.map(({name}) => name)
		.filter(
			name =>
				spec.services?.[name]?.group !== undefined || spec.services?.[name]?.failback === true,
		);
	return names.length === 0
		? []
		: [
				{
					id: `ha-rules:any-node:${names[0] ?? ''}`,
					title: `Let ${formatNamesBriefly(names)} run on any node: remove the ${hasHaGroups(network) ? 'HA group' : 'node affinity rule'}.`,
					change: editEachGuest(names, guest => Object.assign(guest, NO_NODE_RULE)),
				},
			];
}

function resolveConflict(
	{spec, network}: DesignAsWritten,
	{kind, guests}: RuleConflict,
): readonly Repair[] {
	const id = `ha-rules:${kind}`;
	const names = formatNamesBriefly(guests);
	const groupOf = (name: string): string[] => [
		...(network.workload.services.find(guest => guest.name === name)?.group ?? []),
	];
	switch (kind) {
		case 'priorities': {
			const allowsAllNodes = (name: string): boolean =>
				groupOf(name).length === writtenNodes(spec).length;
			const change = editEachGuest(guests, (guest, name) =>
				Object.assign(guest, NO_NODE_RULE, allowsAllNodes(name) ? {} : {group: groupOf(name)}),
			);
			return [
				{
					id,
					title: `Remove the node priorities and the failback of ${names}.`,
					weakens: 'They stay where a failover has put them.',
					change,
				},
			];
		}
		case 'different-node-rules':
		case 'too-few-nodes': {
			const isReplicated = guests.some(name => spec.services?.[name]?.replication !== undefined);
			const group = uniq(guests.flatMap(groupOf));
			const change = editEachGuest(guests, guest => {
				Object.assign(guest, NO_NODE_RULE, isReplicated ? {group} : {});
				guest.replication &&= {
					...guest.replication,
					to: group.filter(node => node !== guest.server),
				};
			});
			const title = isReplicated
				? `Give ${names} the same nodes, ${formatNamesBriefly(group)}, with a replica on each.`
				: `Let ${names} run on any node: remove their node affinity rules.`;
			return guests.some(name => spec.services?.[name]?.group !== undefined)
				? [{id, title, change}]
				: [];
		}
		// These get no repair: none upgrades the platform, and only the author of two contradicting rules knows which one is meant.
		case 'unsupported':
		case 'together-and-apart':
		case 'misplaced':
			return [];
	}
}
