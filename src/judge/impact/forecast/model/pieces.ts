/**
 * Cuts a model's failures into numbered pieces, by which path searches are cached. A piece is either what fails at one leaf, which is
 * a server that relays for no other, or an entire failure that may affect any server.
 */
import {sum} from '../../../../core/lists.ts';
import type {Removal} from '../../../../model/network/queries/removal.ts';
import {removalBy, type DamageParts} from '../damage.ts';
import {cutsToIsolateSwitch, damageByLeaf, isolatesSwitch, type LeafDamage} from './leaves.ts';
import type {StaticModel} from './model.ts';

export type Piece = {
	/** Equal damage at a leaf has one number, whichever element it is part of. */
	readonly number: number;
	readonly damage: DamageParts;
	readonly atLeaf: LeafDamage | null;
};

export type Pieces = {
	/** Returns the pieces of the failed elements. With `areIndependent`, a failure at one leaf does not affect the connections among others. */
	readonly of: (failed: readonly number[]) => {
		readonly pieces: readonly Piece[];
		readonly areIndependent: boolean;
	};
	readonly removalOf: (pieces: readonly Piece[]) => Removal;
};

export function piecesOf({network, damages}: StaticModel): Pieces {
	const known = new Map<string, Piece>();
	const pieceOf = (key: string, parts: Omit<Piece, 'number'>): Piece => {
		const piece = known.get(key) ?? {number: known.size, ...parts};
		known.set(key, piece);
		return piece;
	};
	const byElement = damages.map(
		(damage, element) =>
			damageByLeaf(network, damage)?.map(leafDamage =>
				pieceOf(JSON.stringify(leafDamage), {damage: leafDamage, atLeaf: leafDamage}),
			) ?? [pieceOf(String(element), {damage, atLeaf: null})],
	);
	const merged = (pieces: readonly Piece[]): Removal => removalBy(pieces.map(({damage}) => damage));
	const isolatingCuts = cutsToIsolateSwitch(network);
	const cutCounts = damages.map(
		({cables = [], oneWayCuts = []}) => [...cables, ...oneWayCuts].length,
	);
	return {
		of: memoizeLast(String, (failed: readonly number[]) => {
			const pieces = failed.flatMap(element => byElement[element] ?? []);
			const cuts = sum(failed.map(element => cutCounts[element] ?? 0));
			return {
				pieces,
				areIndependent: cuts < isolatingCuts || !isolatesSwitch(network, merged(pieces)),
			};
		}),
		// The network's queries remember their answers by the removal's identity.
		removalOf: memoizeLast(keyOf, merged),
	};
}

export function keyOf(pieces: readonly Piece[]): string {
	return pieces.map(({number}) => number).join();
}

function memoizeLast<Question, Value>(
	nameOf: (question: Question) => string,
	compute: (question: Question) => Value,
): (question: Question) => Value {
	let last: {readonly key: string; readonly answer: Value} | null = null;
	return question => {
		const key = nameOf(question);
		if (last?.key !== key) {
			last = {key, answer: compute(question)};
		}
		return last.answer;
	};
}
