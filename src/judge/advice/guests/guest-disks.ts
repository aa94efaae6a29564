import {intersection, uniq} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import {asName, oneOrMany} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {writtenStores} from '../../../model/design/storage.ts';
import {entryOf, writtenNodes} from '../../../model/edit/spec.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {type ServerMemory, serverMemory} from '../../../model/workload/capacity.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {findStore, sharedStores} from '../../../model/workload/storage/index.ts';
import {isProxmox} from '../../checks/_vendor-rules.ts';
import {siteOf} from '../cabling/_cabling.ts';
import {storeText} from '../../../model/workload/store-text.ts';
import type {RepairKind, DesignAsWritten, Repair} from '../_change.ts';
import {withInterfaces, rewriteStorageOvers} from '../_over.ts';
import type {ProblemToRepair} from '../_problems.ts';
import {eachOf, formatNamesBriefly} from '../_repair.ts';
import {proposeDrbdMirrors} from './_drbd-mirror.ts';
import {listAntiAffinityNodes, listNodesAfter, setGroup} from './_replica-groups.ts';
import {findInterface, setKeys} from '../_sections.ts';

/** Gives other nodes a guest's disk so that it can fail over: by access to its store, by shared storage or by a replica. */
export const guestDisks: RepairKind = (design, problem) => {
	const affected = problem.losses.flatMap(({guests}) => guests);
	const guests =
		affected.length > 0
			? uniq(affected)
			: design.network.workload.services.filter(({highlyAvailable}) => highlyAvailable);
	const local = guests.filter(({storage}) => storage === 'local');
	// Proxmox VE can replicate with ZFS, and so can an owner who already replicates all these guests. Others get DRBD.
	const canReplicate =
		isProxmox(design.network) || local.every(({replication}) => replication !== null);
	return [
		...proposeReplicaAsOfSiblings(design, local),
		...proposeAccess(design, guests),
		...proposeSharedStorage(design, local),
		...(canReplicate ? proposeReplicas(design, local, problem) : proposeDrbdMirrors(design, local)),
	];
};

/** A guest's replica and its node rule may name different nodes. The replica is the slip if another guest of its node has that rule, and replicas to match. */
function proposeReplicaAsOfSiblings(
	{network}: DesignAsWritten,
	guests: readonly Guest[],
): readonly Repair[] {
	const nodesOf = (server: string, nodes: readonly string[] = []): readonly string[] =>
		nodes.filter(node => node !== server).toSorted();
	const slips = guests.flatMap(guest => {
		const {server, group, replication} = guest;
		const [to, present] = [nodesOf(server, group), nodesOf(server, replication?.devices)];
		const isModel = (other: Guest): boolean =>
			other.server === server &&
			[other.group, other.replication?.devices].every(
				nodes => String(nodesOf(server, nodes)) === String(to),
			);
		const isAstray = to.length === present.length && String(to) !== String(present);
		const model = isAstray ? network.workload.services.find(isModel) : undefined;
		return model === undefined ? [] : {guest, to, present, model};
	});
	const sentences = [...groupBy(slips, ({to, present}) => String([to, present])).values()].map(
		same => {
			const [{to, present, model}] = same;
			const names = formatNamesBriefly(same.map(({guest}) => guest.name));
			return `Replicate ${names} to ${formatNamesBriefly(to)} instead of ${formatNamesBriefly(present)}, like ${asName(model.name)}.`;
		},
	);
	const change = (draft: DesignSpec): void =>
		slips.forEach(({guest, to}) =>
			setKeys(entryOf(draft.services, guest.name).replication, {to: [...to]}),
		);
	return slips.length === 0
		? []
		: [
				{
					id: 'guest-disks:like-siblings',
					title: sentences.join(' '),
					correctsMisconfiguration: true,
					change,
				},
			];
}

function proposeAccess(
	{spec, network}: DesignAsWritten,
	guests: readonly Guest[],
): readonly Repair[] {
	return uniq(guests.map(({storage}) => storage)).flatMap(store => {
		const {clients = null, networks = []} = findStore(network, store) ?? {};
		const bound = guests.filter(({storage}) => storage === store);
		const hosts = uniq(bound.flatMap(({group}) => group));
		const withoutAccess = hosts.filter(host => clients?.includes(host) === false);
		if (clients === null || withoutAccess.length === 0) {
			return [];
		}
		const storagePort = networks.flat().find(({device}) => hosts.includes(device))?.port;
		const connect: Repair = {
			id: `guest-disks:${store}`,
			title: `Give ${formatNamesBriefly(withoutAccess)} access to ${storeText(store)}.`,
			change(draft) {
				writtenStores(draft)
					.find(written => written.store === store)
					?.editClients()
					.push(...withoutAccess);
				rewriteStorageOvers(
					draft,
					(over, users) => withInterfaces(over, users, (_, port) => port ?? storagePort),
					store,
				);
			},
		};
		const restrict: Repair = {
			id: `guest-disks:${store}:group`,
			title: `Restrict ${formatNamesBriefly(bound.map(({name}) => name))} to the nodes that reach ${storeText(store)}, with a strict node rule.`,
			change: draft =>
				bound.forEach(guest => setGroup(draft, guest, intersection(guest.group, clients))),
		};
		return withoutAccess.every(host => findInterface(spec, host, storagePort ?? '') !== undefined)
			? [connect, restrict]
			: [restrict];
	});
}

function proposeSharedStorage(
	{network}: DesignAsWritten,
	guests: readonly Guest[],
): readonly Repair[] {
	const plain = guests.filter(({replication}) => replication === null);
	const store = sharedStores(network).find(
		({name, clients}) =>
			name !== network.cluster?.fencing?.disk &&
			plain.every(({server}) => clients?.includes(server) ?? true),
	);
	return store === undefined || plain.length === 0
		? []
		: [
				{
					id: 'guest-disks:shared',
					title: `Move the disks of ${formatNamesBriefly(plain.map(({name}) => name))} from local storage to ${storeText(store.name)}.`,
					change: draft =>
						plain.forEach(({name}) => setKeys(draft.services?.[name], {storage: store.name})),
				},
			];
}

/** Replicates each guest to a node that survives the failures which hit it, and restricts HA to the nodes that have its disk. */
function proposeReplicas(
	{spec, network}: DesignAsWritten,
	guests: readonly Guest[],
	{losses}: ProblemToRepair,
): readonly Repair[] {
	const members = writtenNodes(spec);
	const choosePartner = makePartnerChooser(network);
	const plans = guests.flatMap(guest => {
		const others = listNodesAfter(members, guest.server);
		const survivalTests = losses
			.filter(loss => loss.guests.includes(guest))
			.map(
				({after}) =>
					(host: string) =>
						[...(after?.surviving.quorate ?? after?.surviving.powered ?? [])].some(
							left => left === host,
						),
			);
		const present: readonly string[] =
			guest.replication?.devices.filter(host => host !== guest.server) ?? [];
		const barred = listAntiAffinityNodes(network, guest);
		const isSafe = (host: string): boolean =>
			!barred.includes(host) && survivalTests.every(survives => survives(host));
		const isElsewhere = (host: string): boolean =>
			siteOf(spec, host) !== siteOf(spec, guest.server);
		const safe = others.filter(isSafe);
		const best = safe.some(isElsewhere) ? safe.filter(isElsewhere) : safe;
		const added = present.some(isSafe) ? [] : choosePartner(guest, best);
		const to = [...present, ...added];
		const isAlreadySo =
			added.length === 0 &&
			guest.group.length === to.length + 1 &&
			to.every(host => guest.group.some(member => member === host));
		return to.length === 0 || isAlreadySo ? [] : [{guest, to, isNew: added.length > 0}];
	});
	const names = formatNamesBriefly(plans.map(({guest}) => guest.name));
	const copied = plans.filter(plan => plan.isNew).map(({guest}) => guest.name);
	const isNew = copied.length > 0;
	const restricted =
		copied.length === plans.length ? oneOrMany(plans, 'it', 'each') : `each of ${names}`;
	return plans.length === 0
		? []
		: [
				{
					id: 'guest-disks:replicas',
					title: isNew
						? `Replicate the disks of ${formatNamesBriefly(copied)} to another node with ZFS, and restrict ${restricted} to the nodes that have its disk.`
						: `Restrict ${eachOf(plans.map(({guest}) => guest.name))} to the nodes that have a replica of its disk, with a strict node rule.`,
					...(isNew && {
						weakens:
							'A failover loses what was written since the last replication. Data that is not on ZFS has to move there.',
					}),
					change(draft) {
						for (const {guest, to} of plans) {
							const entry = draft.services?.[guest.name];
							setKeys(entry, {replication: {...entry?.replication, to}});
							setGroup(draft, guest, [guest.server, ...to]);
						}
					},
				},
			];
}

/** Returns a function that picks the first host with memory for a guest and for those of its node that went there before, or else the first host. */
function makePartnerChooser(network: Network) {
	const memory: ReadonlyMap<string, ServerMemory> = serverMemory(network);
	const sent = new Map<string, number>();
	return ({server, memoryBytes}: Guest, hosts: readonly string[]): readonly string[] => {
		const bytesWith = (host: string): number => (sent.get(`${server} ${host}`) ?? 0) + memoryBytes;
		const hasRoom = (host: string): boolean => {
			const {totalBytes = Infinity, reservedBytes = 0, guestBytes = 0} = memory.get(host) ?? {};
			return reservedBytes + guestBytes + bytesWith(host) <= totalBytes;
		};
		const chosen = [...hosts.filter(hasRoom), ...hosts].slice(0, 1);
		chosen.forEach(host => sent.set(`${server} ${host}`, bytesWith(host)));
		return chosen;
	};
}
