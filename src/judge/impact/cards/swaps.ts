/**
 * Pairs a server's ports across like cards. Two ports that trade their cables and their settings only trade their names, so the network stays
 * as it is. The forecast of the new design is therefore that of the same network, with each of the two ports counted to the other's card.
 */
import type {Network, Port} from '../../../model/network/network.types.ts';
import {type Card, cablesAt} from '../../../model/network/queries/cards.ts';
import {cableOf} from '../../../model/network/queries/lookup.ts';
import {costsMore, forecastCardLoss} from './loss.ts';

type Swap = readonly [Port, Port];

/** `cured` has the names of the cards that cost no more than a cable once all `swaps` are made. */
type Pairing = {readonly swaps: readonly Swap[]; readonly cured: ReadonlySet<string>};

/** Takes all guessed cards of one server, and those of them that cost more than a cable. No port is swapped twice. */
export function pairAcrossCards(
	network: Network,
	{all, costly}: Readonly<Record<'all' | 'costly', readonly Card[]>>,
): Pairing {
	let swaps: readonly Swap[] = [];
	const cured = new Set<string>();
	for (const card of costly) {
		const used = swaps.flat();
		if (cured.has(card.name)) {
			continue;
		}
		const found = all
			.filter(other => other !== card && areAlike(network, card, withSwaps(other, swaps)))
			.flatMap(other => listSwaps(card, other).map(more => ({other, more})))
			.filter(({more}) => more.flat().every(port => !used.includes(port)))
			.find(({other, more}) =>
				[card, other].every(one => isSoundAfter(network, one, [...swaps, ...more])),
			);
		if (found !== undefined) {
			swaps = [...swaps, ...found.more];
			cured.add(card.name).add(found.other.name);
		}
	}
	return {swaps, cured};
}

/**
 * Whether a card then costs no more than one of its cables. That is no gain if the card has been given a cable without a spare, so it must also
 * cost no more than before, and less if it was costly.
 */
function isSoundAfter(network: Network, card: Card, swaps: readonly Swap[]): boolean {
	const [before, after] = [card, withSwaps(card, swaps)].map(one => forecastCardLoss(network, one));
	if (!before || !after || after.isCostly || costsMore(after.row, before.row)) {
		return false;
	}
	return !before.isCostly || costsMore(before.row, after.row);
}

/** Whether the cabled ports of both cards have one speed. A card without cables has no known speed, and is alike if its ports are named alike. */
function areAlike(network: Network, card: Card, other: Card): boolean {
	const rates = cablesAt([...card.ports, ...other.ports]).map(
		id => cableOf(network, id).impairment.aToB.rateBps,
	);
	const endings = ({name, ports}: Card): string =>
		ports.map(port => port.name.slice(name.length)).join();
	const isKnown = cablesAt(other.ports).length > 0 || endings(card) === endings(other);
	return isKnown && new Set(rates).size === 1;
}

/** Lists the ways to trade half of a card's cabled ports for as many of the other card's. */
function listSwaps(card: Card, other: Card): readonly (readonly Swap[])[] {
	const cabled = card.ports.filter(({cable}) => cable !== null);
	return listHalves(cabled)
		.filter(half => !half.some(port => port === cabled[0]))
		.flatMap(leaving =>
			listHalves(other.ports).map(coming =>
				leaving.flatMap((port, index): readonly Swap[] => {
					const partner = coming[index];
					return partner === undefined ? [] : [[port, partner]];
				}),
			),
		)
		.filter(swaps => swaps.length > 0);
}

/** A bond has neighbouring ports of a card, or every second one. With two ports, that is the same. */
function listHalves(ports: readonly Port[]): readonly (readonly Port[])[] {
	const alternate = [0, 1].map(rest => ports.filter((_, index) => index % 2 === rest));
	const middle = Math.ceil(ports.length / 2);
	return ports.length > 2 ? [...alternate, ports.slice(0, middle), ports.slice(middle)] : alternate;
}

const withSwaps = (card: Card, swaps: readonly Swap[]): Card => ({
	...card,
	ports: card.ports.map(
		port => swaps.find(swap => swap.includes(port))?.find(other => other !== port) ?? port,
	),
});
