/** Imports a guest's HA settings: whether it is managed, where it may run, and which guests it must avoid. */
import {uniq} from 'es-toolkit/array';
import {listed} from '../../../core/text.ts';
import {memoize} from '../../../core/memoize.ts';
import {intersects} from '../../../core/lists.ts';
import type {ServiceSpec} from '../../../model/design/design.types.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import type {ImportedCluster} from '../cluster/cluster.ts';
import type {MachineFacts, HaRule, Sourced} from '../facts.types.ts';
import {noteMinor, noteSerious, type Notes} from '../../../model/draft/import-notes.ts';
import {hasNamed} from '../named.ts';
import {ask} from '../notes.ts';
import {recordOf, stated} from '../stated.ts';

export type Managed = (
	id: string,
	server: string,
) => Partial<
	Pick<
		ServiceSpec,
		'highlyAvailable' | 'failback' | 'group' | 'strict' | 'server' | 'maxRestart' | 'maxRelocate'
	>
>;

/** Returns the ids of the HA-managed guests, from resources.cfg or else from `ha-manager status`. */
export function managedIds({haResources, haServices}: MachineFacts): ReadonlySet<string> {
	const states = new Map([
		...haServices.map(
			({id, state}) =>
				[id, !/^(ignored|disabled|stopped|stopping|request_stop|deleting)/.test(state)] as const,
		),
		...haResources.map(({id, isManaged}) => [id, isManaged] as const),
	]);
	return new Set([...states].filter(([, isManaged]) => isManaged).map(([id]) => id));
}

export function managedBy(cluster: ImportedCluster, notes: Notes): Managed {
	const {facts, members: nodes} = cluster;
	const managed = managedIds(facts);
	const groups = uniq(
		facts.haResources.flatMap(({id, group}) =>
			group !== null && managed.has(id) && nodeRuleOf(id, cluster) === undefined ? [group] : [],
		),
	);
	if (groups.length > 0 || (managed.size > 0 && !facts.formats.includes('HA configuration'))) {
		ask(
			notes,
			'Do HA groups or rules limit where guests run? ' +
				`None are assumed${groups.length > 0 ? `, though resources.cfg names ${listed(groups)}` : ', as `pvereport` does not show them'}. ` +
				`Add the output of \`tail -vn+1 /etc/pve/ha/*.cfg\`.`,
			{weight: 76, path: ['services']},
		);
	}
	if (managed.size > 0) {
		noteOldScheduler(facts, notes);
	}
	for (const {name, from} of overlappingRules(facts)) {
		const text = `Proxmox VE ignores the rule ${name}, because another node affinity rule names one of its guests. The design leaves it out too.`;
		noteSerious(notes, text, from);
	}
	return (id, server) => {
		if (!managed.has(id)) return {};
		const rule = nodeRuleOf(id, cluster);
		const resource = facts.haResources.find(resource => resource.id === id);
		const failback = resource?.failback !== false && rule?.failback !== false;
		return stated({
			highlyAvailable: true,
			...(rule && placeOf({id, server, rule, nodes, failback}, notes)),
			failback: failback ? null : false,
			maxRestart: resource?.maxRestart,
			maxRelocate: resource?.maxRelocate,
		});
	};
}

/** Warns of an HA manager before 5.1.2, which unlike the model does not count unmanaged guests as load (debian/changelog). */
function noteOldScheduler({versions}: MachineFacts, notes: Notes): void {
	const old = versions.find(
		entry => entry.name === 'pve-ha-manager' && /^5\.(0\.|1\.[01]\b)/.test(entry.version),
	);
	if (old !== undefined) {
		const text =
			`pve-ha-manager ${old.version} counts only HA guests when it picks a recovery node. ` +
			'The design counts all guests, as 5.1.2 and later do, so it may name another node.';
		noteMinor(notes, text, old.from);
	}
}

/**
 * Returns the node rules that share a guest. The HA manager drops them all (Rules/NodeAffinity.pm,
 * check_single_resource_reference).
 */
const overlappingRules = memoize(({haRules}: MachineFacts): ReadonlySet<Sourced<HaRule>> => {
	const rules = haRules.filter(isNodeRule);
	return new Set(
		rules.filter(({name, resources}) =>
			rules.some(other => other.name !== name && intersects(other.resources, resources)),
		),
	);
});

const isNodeRule = ({kind, isDisabled}: HaRule): boolean => kind === 'nodes' && !isDisabled;

/** Returns the rule or group in force for a guest. One that names nodes to avoid is given as a rule for all the others. */
export function nodeRuleOf(
	id: string,
	{facts, members}: ImportedCluster,
): Sourced<HaRule> | undefined {
	const group = facts.haResources.find(resource => resource.id === id)?.group;
	const rule = facts.haRules.find(
		candidate =>
			isNodeRule(candidate) &&
			!overlappingRules(facts).has(candidate) &&
			(candidate.name === group || candidate.resources.includes(id)),
	);
	if (rule?.avoidsNodes !== true) {
		return rule;
	}
	const nodes = members
		.filter(({name}) => rule.nodes.every(({node}) => node !== name))
		.map(({name}) => ({node: name, priority: 0}));
	return {...rule, nodes, avoidsNodes: false};
}

type RuledGuest = {
	readonly id: string;
	readonly server: string;
	readonly rule: Sourced<HaRule>;
	readonly nodes: readonly ImportedNode[];
	readonly failback: boolean;
};

function placeOf(ruled: RuledGuest, notes: Notes): ReturnType<Managed> {
	const {id, server, rule, nodes} = ruled;
	const {isStrict, name} = rule;
	const known = rule.nodes.filter(({node}) => hasNamed(nodes, node));
	const group = known.map(({node}) => node);
	if (isStrict && !group.includes(server)) {
		const allowed = group.length === 0 ? 'no node of the cluster' : `only ${listed(group)}`;
		noteSerious(
			notes,
			`${id} runs on ${server}, but the rule ${name} allows ${allowed}.`,
			rule.from,
		);
		return {group: [server, ...group]};
	}
	if (group.length === 0) {
		return {};
	}
	const isOpen = !isStrict && nodes.some(node => !group.includes(node.name));
	const isRanked = known.some(({priority}) => priority !== known[0]?.priority);
	// Nodes outside a rule that is not strict rank lower, so the guest returns from them too. A design says that with
	// priorities.
	return {
		...(isOpen && {strict: false}),
		...(isRanked || (isOpen && ruled.failback) ? preferenceOf(ruled, known, notes) : {group}),
	};
}

/** Imports a guest's node priorities. With failback, its home is a node of the highest priority, wherever it runs now. */
function preferenceOf(
	{id, server, rule, failback}: RuledGuest,
	known: HaRule['nodes'],
	notes: Notes,
): ReturnType<Managed> {
	const group = recordOf(known, ({node, priority}) => [node, priority]);
	if (!failback) {
		return {group};
	}
	const best = Math.max(...known.map(({priority}) => priority));
	const homes = known.filter(({priority}) => priority === best).map(({node}) => node);
	const [home = server] = homes.includes(server) ? [server] : homes;
	if (home !== server) {
		const where = `${id} runs on ${server}, but the rule ${rule.name} prefers ${home}.`;
		noteMinor(notes, where, rule.from);
	}
	return {group, server: home};
}

/**
 * Applies the resource affinity rules. `names` maps guests' ids to their names in the design. A relation that one
 * guest states holds for both.
 */
export function keepApartOrTogether(
	services: Map<string, ServiceSpec>,
	{haRules}: MachineFacts,
	names: ReadonlyMap<string, string>,
): void {
	for (const {kind, resources} of haRules.filter(
		rule => !rule.isDisabled && rule.kind !== 'nodes',
	)) {
		const ruled = resources
			.flatMap(id => names.get(id) ?? [])
			.filter(name => services.get(name)?.highlyAvailable === true);
		const key = kind === 'apart' ? 'apartFrom' : 'togetherWith';
		for (const [index, name] of ruled.entries()) {
			const service = services.get(name);
			if (service !== undefined && index > 0)
				service[key] = uniq([...(service[key] ?? []), ...ruled.slice(0, index)]);
		}
	}
}
