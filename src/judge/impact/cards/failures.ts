/** Says what it costs to lose each card that the names of the ports tell. That is a guess, so these rows stay outside the impact table. */
import {groupBy} from '../../../core/group-by.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {
	type Card,
	cablesAt,
	guessCards,
	hasUnknownCards,
} from '../../../model/network/queries/cards.ts';
import {deviceOf} from '../../../model/network/queries/lookup.ts';
import {plugsBeneath} from '../../../model/network/queries/ports-beneath.ts';
import type {CardFailure, Cards} from './cards.schema.ts';
import {cablesLostWithCard, forecastCardLoss} from './loss.ts';
import {pairAcrossCards} from './swaps.ts';

export function forecastCards(network: Network): Cards {
	const byServer = groupBy(guessCards(network), ({server}) => server);
	return {
		failures: [...byServer.values()].flatMap(cards => listFailures(network, cards)),
		...(hasUnknownCards(network) && {areUnknown: true}),
	};
}

function listFailures(network: Network, all: readonly Card[]): readonly CardFailure[] {
	const losses = all.flatMap(card => {
		const loss = cablesAt(card.ports).length > 1 ? forecastCardLoss(network, card) : null;
		return loss?.isCostly === true ? {card, row: loss.row} : [];
	});
	const {swaps, cured} = pairAcrossCards(network, {all, costly: losses.map(({card}) => card)});
	return losses.map(({card, row}) => ({
		node: card.server,
		card: card.name,
		ports: card.ports.flatMap(({name, cable}) => (cable === null ? [] : name)),
		cables: cablesLostWithCard(network, card),
		bonds: listBondsOn(network, card),
		row,
		...(cured.has(card.name) && {swaps: swaps.map(swap => swap.map(({name}) => name))}),
	}));
}

function listBondsOn(network: Network, {server, ports}: Card): readonly string[] {
	return deviceOf(network, server).ports.flatMap(({name, over}) => {
		const plugs = over?.kind === 'bond' ? plugsBeneath(network, {device: server, port: name}) : [];
		const isOnCard = plugs.every(({cable}) => ports.some(port => port.cable === cable.id));
		return plugs.length > 1 && isOnCard ? name : [];
	});
}
