import {uniq} from 'es-toolkit/array';
import {oneOrMany} from '../../../core/text.ts';
import type {DesignSpec, ServiceSpec} from '../../../model/design/design.types.ts';
import {addServer} from '../../../model/edit/servers.ts';
import {writtenDevices, entryOf, nextName, writtenNodes} from '../../../model/edit/spec.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {isOfKind} from '../../../model/network/failure-ids.ts';
import {type CausedLoss, isDeviceLost} from '../_caused-losses.ts';
import type {RepairKind} from '../_change.ts';
import {findNodeToCopy} from '../votes/_new-node.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {ruleFor, withPartners} from './_replica-groups.ts';

/** Adds a spare node, wired and sized like the one whose guests cannot restart. Each site that must take over for another gets one. */
export const anotherNode: RepairKind = ({spec, network}, {losses}) => {
	const templates = templatesFor(spec, losses);
	if (templates.length === 0) {
		return [];
	}
	const names: string[] = [];
	for (const template of templates) {
		// A spare is named after its site's last node, so that two problems ask for the same spare whatever the nodes are called.
		const last = writtenNodes(spec).findLast(
			node => spec.servers[node]?.site === spec.servers[template]?.site,
		);
		names.push(nextName(last ?? template, [...writtenDevices(spec), ...names]));
	}
	const replicated = replicatedGuests(network, losses);
	const sentences = [
		...templates.map(
			(template, index) =>
				`Add a spare node, ${names[index] ?? ''}, wired and sized like ${template}.`,
		),
		...(replicated.length > 0
			? [`Replicate ${formatNamesBriefly(replicated)} to ${oneOrMany(names, 'it', 'them')} too.`]
			: []),
	];
	return [
		{
			id: `another-node:${names.join('+')}`,
			title: sentences.join(' '),
			change(draft) {
				templates.forEach((template, index) => addServer(draft, template, names[index]));
				replicated.forEach(guest => addReplicas(entryOf(draft.services, guest), names));
			},
		},
	];
};

/** Returns the nodes to copy: a survivor for each lost site, or else one node, if possible one whose guests are lost. */
function templatesFor(spec: DesignSpec, losses: readonly CausedLoss[]): readonly string[] {
	const nodes = writtenNodes(spec);
	const lostSites = losses.filter(({id}) => isOfKind(id, 'site'));
	if (lostSites.length > 0) {
		const survivors = lostSites.map(loss => nodes.filter(node => !isDeviceLost(loss, node)));
		const templates = survivors.map(some => findNodeToCopy(spec, some));
		return nodes.filter(node => templates.includes(node));
	}
	const homes = losses
		.flatMap(({guests}) => guests.map(({server}) => server))
		.filter(home => nodes.includes(home));
	const template = findNodeToCopy(spec, homes) ?? findNodeToCopy(spec);
	return template === undefined ? [] : [template];
}

/** The guests that can use a new node only with a replica there, and those that have to run beside them. */
const replicatedGuests = (network: Network, losses: readonly CausedLoss[]): readonly string[] =>
	uniq(
		losses
			.flatMap(({guests}) => guests)
			.flatMap(guest => withPartners(network, guest))
			.filter(({replication}) => replication !== null)
			.map(({name}) => name),
	);

/** Replicates a guest to the new nodes and adds them to its HA group, with the lowest priority if the group has priorities. */
function addReplicas(guest: ServiceSpec, nodes: readonly string[]): void {
	const {replication, group} = guest;
	guest.replication = {...replication, to: [...(replication?.to ?? []), ...nodes]};
	guest.group &&= ruleFor(
		[...(Array.isArray(group) ? group : Object.keys(group ?? {})), ...nodes],
		group,
	);
}
