/** Resolves an edit of corosync.conf for a network. Selectors become nodes, and interfaces become addresses. */
import {uniq} from 'es-toolkit/array';
import {invalid} from '../../../core/errors.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Cluster, Qdevice, Ring} from '../../../model/network/cluster.types.ts';
import type {Device, Network} from '../../../model/network/network.types.ts';
import {deviceOf, memberIds} from '../../../model/network/queries/lookup.ts';
import type {ConfigEdit, LinkEdit} from './config-file.ts';
import type {WrittenEdit} from './edit.schema.ts';
import {unknownNameError} from '../../faults/_unknown-name.ts';
import {deviceAddressesOf} from '../../interface/effective.ts';

export type EditAim = {
	readonly network: Network;
	readonly cluster: Cluster;
	readonly membersOf: (selectors: readonly string[]) => readonly DeviceId[];
};

type WrittenLink = Exclude<NonNullable<WrittenEdit['links']>[string], 'none'>;

/** @throws RingproofError (65) for a name that the network does not have */
export function planEdit(written: WrittenEdit, aim: EditAim): ConfigEdit {
	const {addNodes, removeNodes, links = {}, totem = {}, quorum = {}, qdevice} = written;
	return {
		addNodes: addNodes === undefined ? [] : aim.membersOf(addNodes),
		removeNodes: removeNodes === undefined ? [] : aim.membersOf(removeNodes),
		links: Object.entries(links).map(([number, link]) => [
			Number(number),
			link === 'none' ? null : linkEdit(link, aim),
		]),
		totem: given({
			tokenMs: totem.token,
			tokenCoefficientMs: totem.token_coefficient,
			consensusMs: totem.consensus,
			joinMs: totem.join,
			mergeMs: totem.merge,
			sendJoinMs: totem.send_join,
			tokenRetransmitsBeforeLossConst: totem.token_retransmits_before_loss_const,
		}),
		quorum: given({twoNode: quorum.two_node, expectedVotes: quorum.expected_votes}),
		...given({knetMtuBytes: totem.knet_mtu}),
		...(qdevice !== undefined && {qdevice: qdevice === 'none' ? null : qdeviceOf(qdevice, aim)}),
	};
}

/** Names a part that one of the edits removes, although neither the design nor any edit provides it. */
export function findAbsentPart(
	{rings, qdevice}: Cluster,
	before: ConfigEdit,
	edits: readonly ConfigEdit[],
): string | undefined {
	const added = [before, ...edits].flatMap(({links}) => links).filter(([, link]) => link !== null);
	const known = new Set([
		...rings.map(({linkNumber}) => linkNumber),
		...added.map(([number]) => number),
	]);
	const [absent] = edits.flatMap(({links}) => links).find(([number]) => !known.has(number)) ?? [];
	if (absent !== undefined) {
		return `link ${absent}`;
	}
	return qdevice === null && edits.some(edit => edit.qdevice === null) ? 'a QDevice' : undefined;
}

type Given<Values> = {
	[Key in keyof Values]?: 'default' extends Values[Key]
		? Exclude<Values[Key], undefined | 'default'> | null
		: Exclude<Values[Key], undefined>;
};

/** Removes undefined keys, and turns `default` into `null`. */
function given<Values extends object>(values: Values): Given<Values> {
	const entries = Object.entries(values).filter(([, value]) => value !== undefined);
	return Object.fromEntries(
		entries.map(([key, value]) => [key, value === 'default' ? null : value]),
	) as Given<Values>;
}

function linkEdit(link: WrittenLink, aim: EditAim): LinkEdit {
	const {over, knet_link_priority: priority} = link;
	return {
		...(over !== undefined && {addresses: addressesOver(over, aim)}),
		// corosync takes a priority of 0 as unset, and then uses 1.
		...(priority !== undefined && {knetLinkPriority: Math.max(1, priority)}),
		heartbeat: given({
			intervalMs: link.knet_ping_interval,
			timeoutMs: link.knet_ping_timeout,
			pongCount: link.knet_pong_count,
			precision: link.knet_ping_precision,
		}),
	};
}

/** Returns each node's address on an interface. A node without it is left out, so the edit fails only while that node is listed. */
function addressesOver(
	over: NonNullable<WrittenLink['over']>,
	{network, cluster}: EditAim,
): Ring['addresses'] {
	const members = memberIds({cluster});
	const candidatesOn = (device: DeviceId) =>
		deviceOf(network, device).ports.flatMap(({name, overlay, addresses}) =>
			addresses.map(({address}) => ({
				names: [name, overlay, address],
				end: {device, port: name, address},
			})),
		);
	const find = (devices: readonly DeviceId[], name: string): Ring['addresses'] => {
		const found = devices.flatMap(
			device => candidatesOn(device).find(({names}) => names.includes(name))?.end ?? [],
		);
		if (found.length === 0) {
			const who = devices.length === 1 ? `${devices.join('')} has no` : 'No node has an';
			const known = uniq(devices.flatMap(candidatesOn).map(({end}) => end.port));
			throw unknownNameError(`${who} address on "${name}".`, name, known);
		}
		return found;
	};
	if (typeof over === 'string') {
		return find(members, over);
	}
	return Object.entries(over).flatMap(([node, name]) => {
		const device = members.find(member => member === node);
		if (device === undefined) {
			throw unknownNameError(`"${node}" is not a node of the cluster.`, node, members);
		}
		return find([device], name);
	});
}

function qdeviceOf(
	written: Exclude<NonNullable<WrittenEdit['qdevice']>, 'none'>,
	{network, cluster: {qdevice}}: EditAim,
): Qdevice {
	if (qdevice === null) {
		const remedy = 'Give it one, and begin the scenario without: `configBefore: {qdevice: none}`.';
		throw invalid('unknown-name', 'The design has no QDevice.', remedy);
	}
	const {host = qdevice.device, algorithm = qdevice.algorithm, votes = qdevice.votes} = written;
	const arbiter = arbiterNamed(network, host);
	const arbiterAddresses = deviceAddressesOf(network, arbiter.id);
	const isDesigned = arbiter.id === qdevice.device;
	const address = written.address ?? (isDesigned ? qdevice.address : (arbiterAddresses[0] ?? ''));
	if (!arbiterAddresses.includes(address)) {
		throw unknownNameError(
			`${host} does not have the address "${address}".`,
			address,
			arbiterAddresses,
		);
	}
	return {
		device: arbiter.id,
		address,
		algorithm,
		votes,
		tieBreaker: written.tie_breaker ?? qdevice.tieBreaker,
		keepActivePartitionTieBreaker:
			written.keep_active_partition_tie_breaker ?? qdevice.keepActivePartitionTieBreaker,
		// A lab has certificates for the design's arbiter only.
		tls: qdevice.tls && isDesigned,
	};
}

function arbiterNamed(network: Network, host: string): Device {
	const arbiters = network.devices.filter(
		device => device.kind === 'server' && device.role === 'arbiter',
	);
	const arbiter = arbiters.find(({id}) => id === host);
	if (arbiter === undefined) {
		throw unknownNameError(
			`"${host}" does not have \`role: arbiter\`.`,
			host,
			arbiters.map(({id}) => id),
		);
	}
	return arbiter;
}
