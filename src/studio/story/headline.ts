/** The whole situation in one or two sentences, for somebody who has never heard of quorum. */
import {capital, oneOrMany} from '../../core/text.ts';
import type {Network} from '../../model/network/network.types.ts';
import {accessOf, statesUsers} from '../../model/network/queries/users.ts';
import type {SceneGuest} from '../play/scene.ts';
import {type NodeCard, deviceCard, type Now, type CardTone} from './card.ts';
import {unreachedText} from './users.ts';
import {namedOrCounted, spanText} from './words.ts';

export type SceneHeadline = {readonly tone: CardTone; readonly text: string};

export function describeScene(network: Network, now: Now): SceneHeadline {
	const {moment, guests} = now.scene;
	const cards = (network.cluster?.members ?? []).flatMap(({device: id}) => {
		const device = network.devices.find(candidate => candidate.id === id);
		return device === undefined ? [] : [{id, card: deviceCard(network, device, now)}];
	});
	const good = cards.filter(({card}) => card.tone === 'good').map(({id}) => id);
	const away = guests.filter(({on}) => on === null);
	const unreached = unreachedText(guests);
	const lacking = [...powerlessText(network, now), ...outOfReachText(now), ...stalledText(now)];
	if (
		good.length === cards.length &&
		away.length === 0 &&
		lacking.length === 0 &&
		unreached === null
	) {
		return {tone: 'good', text: calmText(network, moment.faults.length)};
	}
	const sentences = [
		...(unreached === null ? [] : [unreached]),
		...(cards.length === 0
			? []
			: good.length > 0
				? [`${namedOrCounted(good)} ${oneOrMany(good, 'keeps', 'keep')} running.`]
				: ['No node has quorum, so the cluster is frozen.']),
		...aloneText(cards),
		...countdownText(cards),
		...lacking,
		...awayText(now, away),
	];
	return {tone: stillServes(now, cards) ? 'wait' : 'bad', text: sentences.join(' ')};
}

function stillServes({scene}: Now, cards: readonly {readonly card: NodeCard}[]): boolean {
	const {guests, outOfReach} = scene;
	if (
		guests.length > 0 &&
		guests.every(({unreached, stalledBy}) => unreached !== undefined || stalledBy !== undefined)
	) {
		return false;
	}
	return cards.length > 0
		? cards.some(({card}) => card.tone === 'good')
		: guests.every(({on}) => on !== null) &&
				outOfReach.stores.length + outOfReach.addresses.length === 0;
}

/** The headline while everything runs. It speaks of users only if the design shows their path. */
function calmText(network: Network, faults: number): string {
	const {services} = network.workload;
	const nodes = network.cluster?.members.length ?? 0;
	const quorate =
		nodes === 1 ? 'the node has' : `${nodes === 2 ? 'both' : `all ${nodes}`} nodes have`;
	const who = nodes === 0 ? 'all nodes are up' : `${quorate} quorum`;
	const works = `${who}${services.length === 0 ? '' : ', and every guest runs'}.`;
	if (faults === 0) {
		return `Nothing is broken right now: ${works}`;
	}
	if (services.length === 0) {
		return capital(works);
	}
	return services.some(guest => accessOf(network, guest, guest.server).basis === 'unknown')
		? `${capital(works)} Whether users reach them is unknown: the design has no guest network.`
		: `${services.every(statesUsers) ? 'Users reach their guests' : 'Users reach their guests on the assumed network'}: ${works}`;
}

/** Names the nodes that lack quorum while others have it, unless a watchdog is counting down for them. */
function aloneText(cards: readonly MemberCard[]): readonly string[] {
	const alone = cards.filter(({card}) => card.tone === 'bad' && card.resetInMs === null);
	const who = namedOrCounted(alone.map(({id}) => id));
	return alone.length === 0 || !cards.some(({card}) => card.tone === 'good')
		? []
		: [`${who} ${oneOrMany(alone, 'has', 'have')} no quorum.`];
}

/** The countdown of the node that is reset first. */
function countdownText(cards: readonly MemberCard[]): readonly string[] {
	const [next] = cards
		.flatMap(({id, card: {resetInMs}}) => (resetInMs === null ? [] : [{id, resetInMs}]))
		.sort((a, b) => a.resetInMs - b.resetInMs);
	return next === undefined
		? []
		: [`${next.id} has lost quorum: in ${spanText(next.resetInMs)} its watchdog resets it.`];
}

/** Names the servers outside the cluster that have no power. Nodes are described by their membership instead. */
function powerlessText({devices, cluster}: Network, {scene}: Now): readonly string[] {
	const names = devices
		.filter(({kind}, index) => kind === 'server' && scene.moment.devices[index] === 'down')
		.map(({id}) => id)
		.filter(id => !(cluster?.members.some(({device}) => device === id) ?? false));
	return names.length === 0
		? []
		: [`${namedOrCounted(names)} ${oneOrMany(names, 'has', 'have')} no power.`];
}

function outOfReachText({scene: {outOfReach}}: Now): readonly string[] {
	const {stores, addresses} = outOfReach;
	return [
		...(stores.length === 0
			? []
			: [
					`Nothing can be written to ${namedOrCounted(stores, 'stores')}: guests wait for their disks.`,
				]),
		...(addresses.length === 0
			? []
			: [`Nobody answers at the address ${namedOrCounted(addresses, 'addresses')}.`]),
	];
}

/** Names the stalled guests, unless their storage is lost to every node, which has its own sentence. */
function stalledText({scene: {guests, outOfReach}}: Now): readonly string[] {
	const reasons = {node: 'on a frozen node', storage: 'on a node that cannot use the storage'};
	return Object.entries(reasons).flatMap(([by, where]) => {
		const names = guests.filter(({stalledBy}) => stalledBy === by).map(({name}) => name);
		return names.length === 0 || (by === 'storage' && outOfReach.stores.length > 0)
			? []
			: `${namedOrCounted(names, 'guests')} ${oneOrMany(names, 'is', 'are')} stalled ${where}.`;
	});
}

function awayText({nowMs}: Now, away: readonly SceneGuest[]): readonly string[] {
	if (away.length === 0) {
		return [];
	}
	const who = namedOrCounted(
		away.map(({name}) => name),
		'guests',
	);
	const firstMs = Math.min(...away.map(({awaySinceMs}) => awaySinceMs ?? nowMs));
	return [`${who} ${oneOrMany(away, 'is', 'are')} down, for ${spanText(nowMs - firstMs)} now.`];
}

type MemberCard = {readonly id: string; readonly card: NodeCard};
