import {difference, maxBy, uniq} from 'es-toolkit/array';
import {oneOrMany} from '../../../core/text.ts';
import {intersects} from '../../../core/lists.ts';
import type {DesignSpec, ServiceSpec} from '../../../model/design/design.types.ts';
import {deviceReferences, dropReferences} from '../../../model/edit/references.ts';
import {useQdevice} from '../../../model/edit/servers.ts';
import {drop, entryOf} from '../../../model/edit/spec.ts';
import {idleLimitsOf} from '../../../model/network/default-limit.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {deviceOf, memberIds} from '../../../model/network/queries/lookup.ts';
import {isRented} from '../../../model/network/queries/rented.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {isMet} from '../../checks/_requirements.ts';
import {cableAdvice, copyingAdvice, slowMediumOf} from '../../checks/latency/_distance-advice.ts';
import {asksToSurviveSite} from '../../checks/latency/_rented-apart.ts';
import type {RepairKind} from '../_change.ts';
import {cablesOn, RTT_MS_MAX} from '../cabling/_lines.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {findNodesToRentNearby} from './_rental-move.ts';
import {COST_TIERS} from '../_purchase.ts';
import {linkBudgets, ringBudgets} from '../../checks/latency/_round-trips.ts';
import {corosyncLinks} from '../../checks/_network.ts';

/**
 * Takes a distant minority of nodes out of the cluster, because no line can shorten the distance. One of them can become the
 * QDevice, which tolerates delay. Behind a radio or a power line, this is the choice for those who cannot lay a cable.
 */
export const farNodes: RepairKind = ({spec, network}, {cause}) => {
	const needsCable = cableAdvice(network) !== null;
	if (!needsCable && (cause === 'ring-under-load' || mayMeetLimits(network))) {
		return [];
	}
	const near = largestNearGroup(network, needsCable);
	const far: readonly string[] = difference(memberIds(network), near);
	const [first] = far;
	if (first === undefined || !canLeave(network, {far, near}, needsCable)) {
		return [];
	}
	// Renting a node somewhere else keeps it in the cluster, so that is tried first.
	const canBeRented = findNodesToRentNearby(network) !== null;
	const hasQdevice = spec.stack.corosync?.quorum?.device !== undefined;
	const becomesQdevice = near.length % 2 === 0 && !hasQdevice;
	const sentences = [
		removalText(far, needsCable),
		`Run ${oneOrMany(far, 'it as a single node', 'them as single nodes or a separate cluster')}, and ${copyingAdvice(network)}.`,
		...(becomesQdevice ? [`Let ${first} be the QDevice of the others.`] : []),
		...guestSentences(network, {far, near}),
	];
	return [
		{
			id: 'far-nodes',
			title: sentences.join(' '),
			...(canBeRented && {costTierMin: COST_TIERS.smallParts}),
			...(needsCable && {costTierMin: COST_TIERS.lastResort}),
			weakens: `No guest can fail over to ${formatNamesBriefly(far)} any more.`,
			change(draft) {
				far.forEach(node => takeOut(draft, node, near));
				for (const {name, server} of guestsAt(network, far).filter(
					farGuest => !needsCluster(farGuest),
				)) {
					const guest = entryOf(draft.services, name);
					guest.server = server;
					drop(guest, 'group');
				}
				if (becomesQdevice) {
					entryOf(draft.servers, first).role = 'arbiter';
					useQdevice(draft, first);
				}
			},
		},
	];
};

/** Whether the round trips meet the limits at the low end of their ranges. No node then has to leave, even if the cluster misses 2 ms. */
const mayMeetLimits = (network: Network): boolean =>
	idleLimitsOf(network.requirements).every(limit =>
		ringBudgets(network).every(({lowMs}) => isMet(limit, lowMs)),
	);

type Groups = Readonly<Record<'far' | 'near', readonly string[]>>;

const guestsAt = ({workload}: Network, nodes: readonly string[]): readonly Guest[] =>
	workload.services.filter(({server}) => nodes.includes(server));

/** Whether a guest has to stay in the cluster. Any other guest remains on its node when that leaves. */
const needsCluster = ({highlyAvailable, storage, replication}: Guest): boolean =>
	highlyAvailable || storage !== 'local' || replication !== null;

/**
 * Whether the near nodes alone are still the cluster that the design is for. They are not if it needs the far site,
 * or if most guests, or any that have users at the far site, would have to move. The answer is then two clusters.
 */
function canLeave(network: Network, {far, near}: Groups, needsCable: boolean): boolean {
	const holdsData = sharedStores(network).some(({dataHosts}) => intersects(dataHosts, far));
	if (far.length >= near.length || holdsData) {
		return false;
	}
	const moved = guestsAt(network, far).filter(needsCluster);
	return (
		needsCable ||
		(!needsFarSite(network, near) &&
			2 * moved.length <= network.workload.services.length &&
			!moved.some(guest => hasUsersNearby(network, guest)))
	);
}

/** Whether the owner asks to survive the loss of a site, and all near nodes are at one. */
function needsFarSite(network: Network, near: readonly string[]): boolean {
	const sites = network.devices.filter(({id}) => near.includes(id)).map(({site}) => site);
	return asksToSurviveSite(network) && new Set(sites).size === 1;
}

/** Whether a guest has users at its own site. Those that the design does not place are taken to be there, unless the site is a hoster's. */
function hasUsersNearby(network: Network, {server, users}: Guest): boolean {
	const places = (users?.at ?? []).map(id => deviceOf(network, id));
	const {site} = deviceOf(network, server);
	return places.length === 0
		? !isRented(network)
		: places.some(
				place => place.site === site && (place.kind === 'server' || place.scope === 'private'),
			);
}

const removalText = (far: readonly string[], needsCable: boolean): string =>
	needsCable
		? `If you cannot lay a cable, take ${formatNamesBriefly(far)} out of the cluster.`
		: `Take ${formatNamesBriefly(far)} out of the cluster, because ${oneOrMany(far, 'it is', 'they are')} too far away for corosync.`;

/** With `needsCable`, a radio or a power line makes a node far even if its typical delay is within the limit. */
function largestNearGroup(network: Network, needsCable: boolean): readonly string[] {
	const nodes = memberIds(network);
	const limitMs = Math.min(
		RTT_MS_MAX,
		...idleLimitsOf(network.requirements).map(({value}) => value),
	);
	const isNear = (node: string, other: string): boolean => {
		const pairs = corosyncLinks(network)
			.flatMap(ring => linkBudgets(network)(ring))
			.filter(({from, to}) => [from, to].every(({device}) => device === node || device === other));
		const paths = pairs.map(({path}) => path);
		return (
			pairs.every(({rttMs}) => rttMs < limitMs) &&
			!(needsCable && cablesOn(network, paths).some(cable => slowMediumOf(network, cable)))
		);
	};
	const groups = nodes.map(node => nodes.filter(other => isNear(node, other)));
	return maxBy(groups, ({length}) => length) ?? [];
}

function takeOut(draft: DesignSpec, node: string, near: readonly string[]): void {
	const server = entryOf(draft.servers, node);
	server.role = 'bystander';
	['votes', 'nodeid'].forEach(key => drop(server, key));
	drop(draft.stack.corosync?.quorum, 'expected_votes');
	Object.values(draft.services ?? {}).forEach((guest, index) => {
		const offset = index % near.length;
		replaceNode(guest, node, [...near.slice(offset), ...near.slice(0, offset)]);
	});
	dropReferences(
		deviceReferences(draft, node).filter(({path}) =>
			/^stack\.corosync\.links\.|^services\.[^.]+\.(group|replication)/.test(path),
		),
	);
}

/** Replaces a node that runs the guest or holds its replica with the first candidate that has no copy yet. */
function replaceNode(guest: ServiceSpec, node: string, candidates: readonly string[]): void {
	const holders = uniq([guest.server, ...(guest.replication?.to ?? [])]);
	if (!holders.includes(node)) {
		return;
	}
	const added = difference(candidates, holders).slice(0, 1);
	const [server = guest.server, ...to] = holders.flatMap(holder =>
		holder === node ? added : holder,
	);
	guest.server = server;
	guest.replication &&= {...guest.replication, to};
	guest.group &&= guest.replication === undefined ? [...candidates] : [server, ...to];
}

function guestSentences(network: Network, {far, near}: Groups): readonly string[] {
	const moved = guestsAt(network, far)
		.filter(needsCluster)
		.map(({name}) => name);
	const hasReplicas = network.workload.services.some(({replication}) =>
		intersects(replication?.devices ?? [], far),
	);
	return [
		...(moved.length > 0 ? [`Move ${formatNamesBriefly(moved)} to the other nodes.`] : []),
		...(hasReplicas ? [`Keep the replicas on ${formatNamesBriefly(near)}.`] : []),
	];
}
