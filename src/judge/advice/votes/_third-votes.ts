/** The third votes that a design has or lacks: corosync's QDevice, and the tie-breaker of each store that has two copies. */
import {uniq} from 'es-toolkit/array';
import {asName, joined} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import type {WrittenEnd} from '../../../model/edit/plugs.ts';
import {useQdevice} from '../../../model/edit/servers.ts';
import {drop, entryOf, writtenNodes, applySetting} from '../../../model/edit/spec.ts';
import type {PortRef} from '../../../model/network/network.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {leadsBeneath, siteOf} from '../cabling/_cabling.ts';
import {type CausedLoss, isCut, isDeviceLost} from '../_caused-losses.ts';
import type {DesignAsWritten} from '../_change.ts';
import {pickIndependentServers, removalText, chooseStretchMonitors} from './_monitors.ts';
import {withInterfaces, rewriteStorageOvers} from '../_over.ts';
import type {ProblemToRepair} from '../_problems.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {addressedPorts} from '../_ports.ts';
import {findInterface, hasKey} from '../_sections.ts';
import {listWeightedNodes} from '../../checks/_network.ts';
import {adviseOneVote} from '../../checks/_words.ts';

export type ThirdVote = {
	/** What runs on the witness, without an article. */
	readonly name: string;
	/** The server that holds it today, or that is meant for it. */
	readonly holder: string | undefined;
	readonly isMissing: boolean;
	/** The networks over which the other voters may reach it, the best first. */
	readonly networks: readonly (readonly PortRef[])[];
	/** Whether the witness needs an address on one of these networks. Otherwise any route to it will do. */
	readonly isBound: boolean;
	/** Whether every write waits for the witness, which then needs a fast line. */
	readonly isInWritePath?: boolean;
	/** What may hold it besides a spare server. */
	readonly mayBeOn?: 'node' | 'file-server';
	/** Returns the sentences on what else has to be done when a missing vote goes to `host`. The next three fields are those of `Repair`. */
	readonly further?: (host: string) => string;
	readonly weakens?: string;
	readonly namedOptions?: readonly string[];
	readonly addsCopies?: true;
	readonly assign: (draft: DesignSpec, host: string, access: WitnessAccess) => void;
};

/** How the other voters, whose interfaces are `ends`, reach the witness. `port` and `address` are the witness's. */
export type WitnessAccess = {
	readonly ends: readonly WrittenEnd[];
	readonly port: string;
	readonly address?: string | undefined;
	/** The sentence and the edit by which a server first joins that network. */
	readonly how?: string;
	readonly join?: (draft: DesignSpec) => void;
};

export const QDEVICE_VOTE_NAME = 'QDevice (corosync-qnetd)';

export const listThirdVotes = (
	design: DesignAsWritten,
	problem: ProblemToRepair,
): readonly ThirdVote[] =>
	[qdeviceVote, cephMonitorVote, drbdTieBreaker, glusterArbiter, mirrorWitnesses].flatMap(votesOf =>
		votesOf(design, problem),
	);

/** For these storage problems, a missing QDevice is only added if the cluster needs one anyway. */
const STORAGE_CAUSES: ReadonlySet<ProblemToRepair['cause']> = new Set([
	'monitors',
	'copies',
	'diverged',
	'storage-host',
	'storage-path',
	'storage-split-brain-never',
	'storage-voters-apart',
	'monitors-odd',
]);

function qdeviceVote(design: DesignAsWritten, problem: ProblemToRepair): readonly ThirdVote[] {
	const {cluster} = design.network;
	const holder = cluster?.qdevice?.device;
	if (cluster === null || (holder === undefined && !lacksQdevice(design, problem))) {
		return [];
	}
	// A QDevice does not start unless every node has one vote.
	const weighted = listWeightedNodes(cluster);
	const rings = cluster.rings.map(({addresses}) => addresses);
	return [
		{
			name: QDEVICE_VOTE_NAME,
			holder,
			isMissing: holder === undefined,
			networks: rankNetworks(design, memberIds({cluster}), {first: rings, losses: problem.losses}),
			isBound: false,
			mayBeOn: 'file-server',
			further: () =>
				[
					weighted.length > 0 && adviseOneVote(formatNamesBriefly(weighted)),
					// A preset may set it although the design does not.
					cluster.quorum.twoNode && 'Remove `two_node`.',
				]
					.filter(Boolean)
					.join(' '),
			namedOptions: cluster.quorum.twoNode ? ['two_node'] : [],
			assign(draft, host, {address}) {
				weighted.forEach(name => drop(draft.servers[name], 'votes'));
				useQdevice(draft, host, address);
			},
		},
	];
}

/** Whether a QDevice should be added. It decides between equal halves, so it does not help where a failure takes more than half of the nodes. */
function lacksQdevice({spec, network}: DesignAsWritten, {cause, losses}: ProblemToRepair): boolean {
	const nodes = memberIds(network);
	const takesMost = ({after}: CausedLoss): boolean =>
		2 * nodes.filter(node => after?.dead.has(node) === true).length > nodes.length;
	const isFencedPair = network.cluster?.quorum.twoNode === true && network.cluster.fencing !== null;
	const splitsInHalves =
		nodes.length === 2 ? !isFencedPair : uniq(nodes.map(node => siteOf(spec, node))).length === 2;
	const isWanted = !STORAGE_CAUSES.has(cause) || splitsInHalves;
	return nodes.length > 0 && nodes.length % 2 === 0 && isWanted && !losses.some(takesMost);
}

/** Lists the networks of these machines, the best first: `first`, the one with their gateways, and the others. Those that the failures break come last. */
function rankNetworks(
	design: DesignAsWritten,
	machines: readonly PortRef['device'][],
	{first, losses}: {readonly first: ThirdVote['networks']; readonly losses: readonly CausedLoss[]},
): ThirdVote['networks'] {
	const {spec, network} = design;
	const ports = machines.flatMap(device => addressedPorts(network, device));
	const routed = machines.flatMap(
		machine =>
			ports.find(
				({device, port}) =>
					device === machine && findInterface(spec, device, port)?.gateway !== undefined,
			) ?? [],
	);
	const byPortName = uniq(ports.map(({port}) => port)).map(name =>
		ports.filter(({port}) => port === name),
	);
	const isCutOff = (end: PortRef, loss: CausedLoss): boolean =>
		!isDeviceLost(loss, end.device) &&
		leadsBeneath(design, end).every(({far, name}) => isDeviceLost(loss, far) || isCut(loss, name));
	const isBroken = (ends: readonly PortRef[]): number =>
		Number(losses.some(loss => ends.some(end => isCutOff(end, loss))));
	return [
		...first,
		...[routed, ...byPortName].filter(({length}) => length === machines.length),
	].sort((a, b) => isBroken(a) - isBroken(b));
}

/** Names the witness's interface in a store's `over`. The store has to list the witness. */
const connect = (draft: DesignSpec, store: string, {host, port}: Record<'host' | 'port', string>) =>
	rewriteStorageOvers(
		draft,
		(over, users) =>
			withInterfaces(over, users, (server, presentPort) => (server === host ? port : presentPort)),
		store,
	);

function stretchModeText({spec}: DesignAsWritten): string {
	const replaced = SET_BY_STRETCH_MODE.filter(key => hasKey(spec.stack.ceph, key));
	const instead =
		replaced.length === 0 ? '' : ` in place of your ${joined(replaced.map(key => `\`${key}\``))}`;
	return `Run Ceph in stretch mode${instead}, with two copies and two monitors at each site. Stretch mode needs SSDs.`;
}

/** Returns Ceph's third vote: the tie-breaker of stretch mode, or the third monitor if only two of the present servers fail independently. */
function cephMonitorVote(design: DesignAsWritten, problem: ProblemToRepair): readonly ThirdVote[] {
	const {ceph} = design.network.workload;
	if (ceph === null) {
		return [];
	}
	const monitors: readonly string[] = ceph.monitors.map(({device}) => device);
	const hosts = uniq([...writtenNodes(design.spec), ...ceph.osdHosts.map(({device}) => device)]);
	const holder = ceph.tiebreaker ?? monitors.find(monitor => !hosts.includes(monitor));
	const others = monitors.filter(monitor => monitor !== holder);
	// `further` has the extra instructions for a vote that is missing, and is empty for one that exists.
	const monitorVote = (kept: readonly string[], isStretched: boolean, further = ''): ThirdVote => ({
		name: isStretched ? 'tie-breaker monitor for Ceph' : 'third Ceph monitor',
		holder,
		isMissing: further !== '',
		networks: [ceph.publicNetwork.filter(({device}) => kept.includes(device))],
		isBound: true,
		...(isStretched && {mayBeOn: 'node', addsCopies: true}),
		further: host => further + removalText(design, [...kept, host]),
		...(isStretched &&
			ceph.size < 4 && {weakens: 'Four copies take four times the space of the data.'}),
		assign(draft, host, {port}) {
			const written = draft.stack.ceph ?? {};
			Object.assign(written, {monitors: [...kept, host]}, isStretched && {tiebreaker_mon: host});
			(isStretched && ceph.tiebreaker === null ? SET_BY_STRETCH_MODE : []).forEach(key =>
				drop(written, key),
			);
			connect(draft, 'ceph', {host, port});
		},
	});
	if (ceph.tiebreaker !== null) {
		return [monitorVote(others, true)];
	}
	const stretched = chooseStretchMonitors(design, problem);
	if (stretched !== null) {
		return [monitorVote(stretched, true, stretchModeText(design))];
	}
	if (holder !== undefined && others.length > 0 && others.length % 2 === 0) {
		return [monitorVote(others, false)];
	}
	const kept = pickIndependentServers(design, uniq([...others, ...hosts]));
	return kept.length === 2
		? [monitorVote(kept, false, `Run the other monitors on ${formatNamesBriefly(kept)}.`)]
		: [];
}

const SET_BY_STRETCH_MODE = ['size', 'min_size', 'failure_domain', 'election_strategy'];

/**
 * Returns DRBD's tie-breakers. Under Pacemaker with fencing, two copies need none. A diskless node of the cluster uses the resource, so it is
 * not moved.
 */
function drbdTieBreaker(
	design: DesignAsWritten,
	{cause, losses}: ProblemToRepair,
): readonly ThirdVote[] {
	const {spec, network} = design;
	return network.workload.drbd.flatMap(({name, store, nodes, copies, hasStonith, fencing}) => {
		const [holder, ...more] = nodes.slice(copies).map(({device}) => device);
		const isFenced =
			hasStonith && (fencing === 'resource-and-stonith' || !STORAGE_CAUSES.has(cause));
		const isSettled = holder === undefined ? isFenced : writtenNodes(spec).includes(holder);
		if (copies % 2 === 1 || more.length > 0 || isSettled) {
			return [];
		}
		const ends = nodes.slice(0, copies);
		const hasMajority = spec.stack.drbd?.[name]?.quorum === 'majority';
		const machines = ends.map(({device}) => device);
		return {
			name: 'diskless DRBD tie-breaker',
			holder,
			isMissing: holder === undefined,
			networks: rankNetworks(design, machines, {first: [ends], losses}),
			isBound: false,
			mayBeOn: 'node',
			further: () => (hasMajority ? '' : 'Turn DRBD’s quorum on (`quorum majority`).'),
			assign(draft, host, {port}) {
				Object.assign(entryOf(draft.stack.drbd, name), {quorum: 'majority', diskless: [host]});
				connect(draft, store, {host, port});
			},
		} satisfies ThirdVote;
	});
}

/** Returns Gluster's arbiters. Two copies that were each written alone cannot tell which is right, but a third brick that holds only metadata can. */
function glusterArbiter({network}: DesignAsWritten): readonly ThirdVote[] {
	return network.workload.gluster
		.filter(({bricks, arbiter}) => bricks.length === 2 || arbiter)
		.map(({name, bricks}) => ({
			name: 'Gluster arbiter brick',
			holder: bricks[2]?.device,
			isMissing: bricks.length === 2,
			networks: [bricks.slice(0, 2)],
			isBound: true,
			isInWritePath: true,
			mayBeOn: 'node',
			weakens: 'A server that reaches neither of the other bricks can no longer write.',
			assign(draft, host, {port}) {
				const volume = entryOf(draft.stack.gluster?.volumes, name);
				Object.assign(volume, {bricks: [...volume.bricks.slice(0, 2), host], arbiter: true});
				// With three bricks Gluster asks for two of them by itself.
				drop(volume.options, 'cluster.quorum-type');
				drop(volume.options, 'cluster.quorum-count');
				connect(draft, 'gluster', {host, port});
			},
		}));
}

/** Returns the witness of each pair of mirrored arrays. Without one, only the preferred array ever continues alone. */
function mirrorWitnesses(design: DesignAsWritten, {losses}: ProblemToRepair): readonly ThirdVote[] {
	const {spec, network} = design;
	return network.workload.arrays.flatMap(({name, mirror}) => {
		if (mirror?.isPreferred !== true) {
			return [];
		}
		const controllers = [name, mirror.partner].flatMap(
			array => Object.keys(entryOf(spec.arrays, array).controllers) as PortRef['device'][],
		);
		const present = mirror.witnessNetwork.slice(1);
		return {
			name: `witness for the mirror of ${asName(name)}`,
			holder: mirror.witness ?? undefined,
			isMissing: mirror.witness === null,
			networks:
				present.length > 0 ? [present] : rankNetworks(design, controllers, {first: [], losses}),
			isBound: true,
			assign(draft, host, {port, ends}) {
				const over = [{device: host, port}, ...ends].map(end => [end.device, end.port] as const);
				const path = ['arrays', name, 'mirror'];
				applySetting(draft, {path: [...path, 'witness'], value: host});
				applySetting(draft, {path: [...path, 'witnessOver'], value: Object.fromEntries(over)});
			},
		} satisfies ThirdVote;
	});
}
