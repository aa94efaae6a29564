/** The whole situation in one or two sentences, for somebody who has never heard of quorum. */
import {difference} from 'es-toolkit/array';
import {capital, listed, oneOrMany} from '../../core/text.ts';
import type {Network} from '../../model/network/network.types.ts';
import {accessOf, statesUsers} from '../../model/network/queries/users.ts';
import {type NodeCard, deviceCard, type Now, type CardTone} from './card.ts';
import {NO_QUORUM, spanText} from './words.ts';
import {deviceOf, memberIds} from '../../model/network/queries/lookup.ts';
import {hasState, idsOf} from '../../outcome/disruptions.ts';
import type {Disruption} from '../../outcome/outcome.types.ts';
import {damagesData} from '../../outcome/severity.ts';
import type {Scene} from '../play/scene.ts';

export type SceneHeadline = {readonly tone: CardTone; readonly text: string};

export function describeScene(network: Network, now: Now): SceneHeadline {
	const {moment, disruptions} = now.scene;
	const members = memberIds(network);
	const cards = members.map(id => ({id, card: deviceCard(network, deviceOf(network, id), now)}));
	const clusterIs = (state: Disruption['state']): boolean =>
		hasState(disruptions, 'cluster', state);
	const good = cards
		.filter(({id, card}) => card.tone === 'good' || hasState(disruptions, id, 'overfilled'))
		.map(({id}) => id);
	const alone = idsOf(
		disruptions.filter(entry => entry.subject === 'node' && entry.state === 'without-quorum'),
	);
	const harms = now.scene.harms.map(({entry, text}) =>
		entry.state === 'down' && text.endsWith(' down')
			? `${text}, for ${spanText(now.nowMs - entry.fromMs)} now.`
			: `${text}.`,
	);
	const counting: readonly string[] = cards
		.filter(({card}) => card.resetInMs !== null)
		.map(({id}) => id);
	const powerless = network.devices.flatMap(({id, kind}, index) =>
		kind === 'server' && moment.devices[index] === 'down' && !members.includes(id) ? id : [],
	);
	// While its guests are down, their sentence says enough.
	const off = disruptions.some(({state}) => state === 'down')
		? []
		: members.filter(id => hasState(disruptions, id, 'off'));
	const troubles = [
		...(clusterIs('stalled') ? ['The cluster takes no changes.'] : []),
		...(clusterIs('without-quorum')
			? [NO_QUORUM]
			: say(difference(alone, counting), 'has no quorum', 'have no quorum')),
		...countdownText(cards, alone),
		...say(off, 'is off', 'are off'),
		...say(powerless, 'has no power', 'have no power'),
		...harms,
	];
	if (troubles.length === 0 && good.length === cards.length) {
		return {tone: 'good', text: calmText(network, moment.faults.length)};
	}
	const text = [...say(good, 'keeps running', 'keep running'), ...troubles].join(' ');
	return {
		tone: isGrave(network, now.scene) ? 'bad' : 'wait',
		text: text || 'The nodes count their votes.',
	};
}

const isGrave = ({cluster}: Network, {disruptions, guests, harms}: Scene): boolean =>
	disruptions.some(
		entry => damagesData(entry) || (entry.subject === 'cluster' && entry.state !== 'stalled'),
	) ||
	(guests.length > 0 && guests.every(({state}) => state !== undefined)) ||
	(cluster === null && harms.length > 0);

const say = (names: readonly string[], one: string, many: string): readonly string[] =>
	names.length === 0 ? [] : [`${listed(names)} ${oneOrMany(names, one, many)}.`];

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

/** The countdown of the node that is reset first. */
function countdownText(cards: readonly MemberCard[], alone: readonly string[]): readonly string[] {
	const [next] = cards
		.flatMap(({id, card: {resetInMs}}) => (resetInMs === null ? [] : [{id, resetInMs}]))
		.sort((a, b) => a.resetInMs - b.resetInMs);
	return next === undefined
		? []
		: [
				`${next.id} ${alone.includes(next.id) ? 'has lost quorum' : 'no longer renews its HA lock'}: in ${spanText(next.resetInMs)} its watchdog resets it.`,
			];
}

type MemberCard = {readonly id: string; readonly card: NodeCard};
