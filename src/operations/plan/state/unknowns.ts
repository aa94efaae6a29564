/** Adds to a plan what neither the design nor the reports can show, and what could make the answer "yes" wrong. */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import {joined, oneOrMany} from '../../../core/text.ts';
import {guestsText, formatNameList, nodesText} from '../../../engines/readings/words.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import type {Plan} from '../plan.types.ts';
import {withCondition} from './condition.ts';
import type {PlanStart} from './start.ts';
import type {Failure} from '../../../outcome/catalogue/failure.types.ts';
import {planSection, withSection} from '../draft.ts';
import {isLostWith} from '../parts.ts';
import {namesOf} from '../../procedures/servers.ts';

/**
 * `import` makes a server of its own of every address that storage.cfg or corosync.conf names, unless a guest's configuration has
 * it. Few do, so the server may still be a guest of a node that goes off.
 */
export function withPossibleGuestServers(
	plan: Plan,
	start: PlanStart,
	halted: readonly DeviceId[],
): Plan {
	const {network, live, off} = start;
	const {services} = network.workload;
	const stores = sharedStores(network);
	const running = services.filter(
		({name, server, machine}) => halted.includes(server) && machine === null && !off.has(name),
	);
	const outside = uniq(
		[...stores.flatMap(({dataHosts}) => dataHosts), network.cluster?.qdevice?.device ?? []].flat(),
	).filter(id => !memberIds(network).includes(id) && !services.some(({machine}) => machine === id));
	// No server keeps its own disks on the storage that it serves.
	const guestsFor = (server: DeviceId): readonly string[] => [
		...namesOf(
			running.filter(
				({storage}) =>
					!stores.some(store => store.name === storage && store.dataHosts.includes(server)),
			),
		),
		...halted.flatMap(node => live?.otherGuests.get(node) ?? []),
	];
	const servers = outside.filter(server => guestsFor(server).length > 0);
	const subject = `${oneOrMany(servers, 'the server', 'the servers')} ${formatNameList(servers)}`;
	const candidates = uniq(servers.flatMap(guestsFor));
	return servers.length === 0
		? plan
		: withCondition(plan, {
				onlyIf: `${subject} ${oneOrMany(servers, 'is not a guest', 'are not guests')} of ${nodesText(network, halted)}`,
				why:
					`The import assumed a machine of its own for ${formatNameList(servers)}, but the reports do not show the addresses of most guests. ` +
					`If it is ${oneOrMany(candidates, '', 'one of ')}${guestsText(network, candidates)}, its storage or its vote stops with that guest. ` +
					`Then write \`machine: ${servers.length === 1 ? servers.join() : 'NAME'}\` at the guest, and plan again.`,
			});
}

/** Ceph's monitors, managers and OSDs are modelled. Whatever else the cluster runs is named. */
export function withOtherCephParts(plan: Plan, {live}: PlanStart): Plan {
	const parts = live?.otherCephServices.map(({title}) => title) ?? [];
	return parts.length === 0
		? plan
		: withCondition(plan, {
				onlyIf: `${joined(parts)} ${oneOrMany(parts, 'stays', 'stay')} available`,
				why:
					`Ringproof does not model ${joined(parts)}. Look in \`ceph status\` for a standby or a second daemon on a node that stays on. ` +
					'Clients pause while it takes over, and hang without one.',
			});
}

/** A warning about a node does not count if that node is down, or is the one to stop. */
export function withWarnings(
	plan: Plan,
	{live, surviving}: PlanStart,
	stopped: readonly Failure[],
): Plan {
	const staysOn = (node: DeviceId): boolean =>
		surviving.powered.has(node) && !isLostWith(stopped, node);
	return (live?.warnings ?? [])
		.filter(({node}) => node === undefined || staysOn(node))
		.reduce((sofar, warning) => withCondition(sofar, warning), plan);
}

/** Lists what the import left out of the design, and the owner confirmed. That no longer prevents a "yes", but the answer does not cover it. */
export function withOmissions(plan: Plan, {design}: PlanStart): Plan {
	const lines = design.unconfirmed
		.filter(({kind, confirmed}) => kind === 'dropped' && confirmed)
		.map(({text}) => text);

	return lines.length === 0
		? plan
		: withSection(plan, planSection('left-out', 'Left out of the design, as you confirmed', lines));
}
