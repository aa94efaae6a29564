/**
 * Finds which servers are connected after a set of failures, with as few path searches as possible. A leaf is a server that relays for
 * no other, so its failures change only its own connections. If cables of pve1 and of pve2 fail, the row of each comes from the
 * cached case with its own cable alone, and only the pair pve1–pve2 is searched again.
 */
import {sum} from 'es-toolkit/math';
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Removal} from '../../../model/network/queries/removal.ts';
import {type Bits, clearBit, hasBit, setBit} from '../bits.ts';
import {type DamageParts, removalOfDamage} from '../damage.ts';
import {cutsToIsolateSwitch, damageByLeaf, isolatesSwitch, type LeafDamage} from './leaves.ts';
import type {StaticModel} from './model.ts';
import {arbiterTraffic, corosyncTraffic, type PairTraffic, trafficAmong} from './packets.ts';
import {getOrCreate} from '../../../core/get-or-create.ts';

/** Takes the failed elements, and returns the servers that each server is connected to. The rows are valid until the next call. */
type Connections = (failed: readonly number[]) => readonly Bits[];

/** Bounds the memory of a search through triples. */
const CACHE_ENTRIES_MAX = 200_000;

/** With failures at more leaves, as in a whole rack, searching all pairs at once is quicker. */
const LEAVES_MAX = 3;

/** Returns the connections for each kind of traffic. All walkers of a model share them, and so their caches. */
export const connectionsOf = memoize((model: StaticModel) => {
	const {network, workload} = model;
	const pieces = cutIntoPieces(model);
	const arbiter = network.cluster?.qdevice?.device;
	const cached = (traffic: PairTraffic): Connections => createConnections(model, pieces, traffic);
	return {
		corosync: cached(corosyncTraffic(network)),
		arbiter: arbiter === undefined ? null : cached(arbiterTraffic(network, arbiter)),
		nets: workload.nets.map(ends => cached(trafficAmong(network, ends))),
	};
});

function createConnections(
	model: StaticModel,
	{of, removalOf}: Pieces,
	traffic: PairTraffic,
): Connections {
	const {servers} = model;
	const {empty, rowsOf, copyRow, put} = createTableHelpers(model);
	const tables = boundedCache<Bits>();
	const pairs = boundedCache<boolean>();
	const searched = (pieces: readonly Piece[]): Bits =>
		tables(pieces, () => {
			const table = empty();
			traffic.connected(removalOf(pieces)).forEach(pair => put(table, pair, true));
			return table;
		});
	const withLeaf = (shared: readonly Piece[], leaf: DeviceId, leafPieces: readonly Piece[]): Bits =>
		tables([...shared, ...leafPieces], () => {
			const table = searched(shared).slice();
			const connects = traffic.connects(removalOf([...shared, ...leafPieces]));
			for (const other of servers.keys()) {
				put(table, [leaf, other], other !== leaf && connects([leaf, other]));
			}
			return table;
		});
	const matters = memoize((piece: Piece) => mayAffect(traffic, piece));
	const answer = empty();
	const rows = rowsOf(answer);
	return failed => {
		const {pieces, areIndependent} = of(failed);
		const byLeaf = groupBy(pieces.filter(matters), ({atLeaf}) => atLeaf?.leaf);
		const shared = byLeaf.get(undefined) ?? [];
		const leaves = [...byLeaf].flatMap(([leaf, leafPieces]) =>
			leaf === undefined ? [] : {leaf, leafPieces},
		);
		if (!areIndependent || leaves.length > LEAVES_MAX) {
			answer.set(searched(pieces));
			return rows;
		}
		answer.set(searched(shared));
		leaves.forEach(({leaf, leafPieces}, index) => {
			copyRow(answer, withLeaf(shared, leaf, leafPieces), leaf);
			for (const earlier of leaves.slice(0, index)) {
				const both = [...shared, ...earlier.leafPieces, ...leafPieces];
				const pair = [earlier.leaf, leaf] as const;
				const isConnected = pairs(both, () => traffic.connects(removalOf(both))(pair));
				put(answer, pair, isConnected);
			}
		});
		return rows;
	};
}

function mayAffect({mayUse}: PairTraffic, {atLeaf}: Piece): boolean {
	return (
		atLeaf === null ||
		atLeaf.devices.length + atLeaf.multicastBlockedAt.length > 0 ||
		atLeaf.cables.some(mayUse) ||
		atLeaf.oneWayCuts.some(([cable]) => mayUse(cable))
	);
}

/** A table is a symmetric matrix of bits in one array, with one row for each server. */
function createTableHelpers({servers, words}: StaticModel) {
	type Pair = readonly [DeviceId, DeviceId];
	const rowBits = words * 32;
	const place = (server: DeviceId, other: DeviceId): number =>
		(servers.get(server) ?? 0) * rowBits + (servers.get(other) ?? 0);
	return {
		empty: (): Bits => new Uint32Array(servers.size * words),
		rowsOf: (table: Bits): readonly Bits[] =>
			[...servers.values()].map(row => table.subarray(row * words, (row + 1) * words)),
		/** Copies a server's row, and its column too. */
		copyRow: (table: Bits, from: Bits, server: DeviceId): void => {
			const row = servers.get(server) ?? 0;
			for (let other = 0; other < servers.size; other += 1) {
				const write = hasBit(from, row * rowBits + other) ? setBit : clearBit;
				write(table, row * rowBits + other);
				write(table, other * rowBits + row);
			}
		},
		put: (table: Bits, [server, other]: Pair, isConnected: boolean): void => {
			const write = isConnected ? setBit : clearBit;
			write(table, place(server, other));
			write(table, place(other, server));
		},
	};
}

function boundedCache<Value>(): (pieces: readonly Piece[], compute: () => Value) => Value {
	const known = new Map<string, Value>();
	return (pieces, compute) => {
		const key = keyOfPieces(pieces);
		const answer = known.get(key) ?? compute();
		if (known.size >= CACHE_ENTRIES_MAX) {
			known.clear();
		}
		known.set(key, answer);
		return answer;
	};
}

/** Path searches are cached by pieces. A piece is either what fails at one leaf, or an entire failure that may affect any server. */
type Piece = {
	/** Equal damage at a leaf has one number, whichever element it is part of. */
	readonly number: number;
	readonly damage: DamageParts;
	readonly atLeaf: LeafDamage | null;
};

type Pieces = {
	/** Returns the pieces of the failed elements. With `areIndependent`, a failure at one leaf does not affect the connections among others. */
	readonly of: (failed: readonly number[]) => {
		readonly pieces: readonly Piece[];
		readonly areIndependent: boolean;
	};
	readonly removalOf: (pieces: readonly Piece[]) => Removal;
};

function cutIntoPieces({network, damages}: StaticModel): Pieces {
	const known = new Map<string, Piece>();
	const pieceOf = (key: string, parts: Omit<Piece, 'number'>): Piece =>
		getOrCreate(known, key, () => ({number: known.size, ...parts}));
	const byElement = damages.map(
		(damage, element) =>
			damageByLeaf(network, damage)?.map(leafDamage =>
				pieceOf(JSON.stringify(leafDamage), {damage: leafDamage, atLeaf: leafDamage}),
			) ?? [pieceOf(String(element), {damage, atLeaf: null})],
	);
	const merged = (pieces: readonly Piece[]): Removal =>
		removalOfDamage(pieces.map(({damage}) => damage));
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
		removalOf: memoizeLast(keyOfPieces, merged),
	};
}

function keyOfPieces(pieces: readonly Piece[]): string {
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
