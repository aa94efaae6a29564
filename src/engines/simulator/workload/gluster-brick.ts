/** A brick with its glusterd. It takes writes, and "blames" the other bricks that missed one. Its blames are on its disk, and outlive a restart. */
import type {GlusterVolume} from '../../../model/network/workload.types.ts';
import type {Host} from '../hosts/host.ts';
import type {World} from '../world.ts';
import {memoize} from '../../../core/memoize.ts';
import {mayBeWrittenApart} from '../../../model/workload/storage/gluster.ts';
import {addProcess, type DaemonLogic, type Process} from './process.ts';

/** What clients ask of bricks; each question is answered with the brick's blames. */
export type BrickRequest = {
	readonly volume: string;
	/** The brick that is meant, by its place in the volume. */
	readonly brick: number;
	readonly address: string;
	/** Counts the client's requests to all bricks. */
	readonly number: number;
	/** `hello` only asks for an answer. `renew` clears the blames, because the writer goes on with a new file after a split brain. */
	readonly kind: 'write' | 'hello' | 'renew';
	/** For a `write`, the bricks that it misses and that are to be blamed, and those that have been healed and are no longer. */
	readonly missed: readonly number[];
	readonly mended: readonly number[];
};

export type BrickAnswer = {
	readonly brick: number;
	readonly number: number;
	readonly blamed: readonly number[];
};

/** From starting glusterd to a brick that takes connections. */
const START_MS = 2000;

export const MESSAGE_BYTES = 500;

/** One daemon for all bricks of the host, as glusterd starts them all. */
export function addBricks(world: World, host: Host, volumes: readonly GlusterVolume[]): void {
	addProcess(world, host, {
		name: 'glusterd',
		startMs: START_MS,
		begin: process => serve(process, volumes),
	});
}

/** By volume and brick: whom it blames. */
const blamesIn = memoize(
	({network}: World) =>
		new Map(
			network.workload.gluster.map(({name, bricks}) => [name, bricks.map(() => new Set<number>())]),
		),
);

/**
 * afr-transaction.c: a write locks its bricks, reads their blames, and fails if none of them has good data. With quorum any two
 * writes share a brick, so the locks order them and each knows of all before it.
 */
function isRefused(
	volume: GlusterVolume,
	blames: readonly Set<number>[],
	missed: readonly number[],
): boolean {
	const withData = volume.arbiter ? blames.slice(0, -1) : blames;
	return (
		!mayBeWrittenApart(volume) &&
		withData.every((_, brick) => missed.includes(brick) || blames.some(blamed => blamed.has(brick)))
	);
}

function serve(process: Process, volumes: readonly GlusterVolume[]): DaemonLogic {
	return {
		receive: body => {
			const request = body as BrickRequest;
			const served = volumes.find(({name}) => name === request.volume);
			const blames = blamesIn(process.world).get(request.volume) ?? [];
			const blamed = blames[request.brick];
			if (served === undefined || blamed === undefined) {
				return;
			}
			if (request.kind === 'renew') {
				blamed.clear();
			}
			if (request.missed.length > 0 && !isRefused(served, blames, request.missed)) {
				request.missed.forEach(brick => blamed.add(brick));
			}
			request.mended.forEach(brick => blamed.delete(brick));
			const {brick, number, address, volume} = request;
			const answer: BrickAnswer = {brick, number, blamed: [...blamed]};
			process.unicast({address, daemon: `gluster:${volume}`}, answer, MESSAGE_BYTES);
		},
	};
}
