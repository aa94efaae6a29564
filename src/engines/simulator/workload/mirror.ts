/**
 * Two arrays that mirror each other. Each pings the other over the sync links. One that hears no answer asks the witness, which
 * lets the first that asks continue until both are in sync again. The preferred array asks at once, and the other one only after
 * the takeover time. A resync takes no time here, so the history notes when each would have begun.
 */
import type {Mirror, StackEnd, StorageArray} from '../../../model/network/workload.types.ts';
import type {World} from '../world.ts';
import {addProcess, type DaemonLogic, type Process} from './process.ts';

const START_MS = 100;
const PING_INTERVAL_MS = 500;

/** Three pings without an answer. */
const SILENCE_MS = 3 * PING_INTERVAL_MS;

const MESSAGE_BYTES = 64;

export type MirrorSide = {
	readonly array: StorageArray;
	readonly mirror: Mirror;
	/** When the partner last answered. */
	syncedMs: number;
	/** Whether it may continue without the partner. */
	hasWon: boolean;
	/** Whether it has writes that the partner lacks. */
	isAhead: boolean;
};

type Message = {
	readonly kind: 'ping' | 'pong' | 'claim' | 'granted' | 'release';
	readonly array: string;
	readonly from: StackEnd;
	readonly to: StackEnd;
};

/** The silence after which an array may serve alone. It has a minimum, so that the preferred array reaches the witness first. */
const decisionMs = ({takeoverMs}: Mirror): number => Math.max(takeoverMs, 2 * SILENCE_MS);

export function mirrorMode(
	{mirror, syncedMs, hasWon}: MirrorSide,
	nowMs: number,
): 'serving' | 'paused' | 'offline' {
	const aloneMs = nowMs - syncedMs;
	if (aloneMs <= SILENCE_MS || (hasWon && aloneMs >= decisionMs(mirror))) {
		return 'serving';
	}
	return aloneMs < decisionMs(mirror) + SILENCE_MS ? 'paused' : 'offline';
}

export function addMirrorSides(
	world: World,
	arrays: readonly StorageArray[],
): ReadonlyMap<StorageArray, MirrorSide> {
	const sides = new Map<StorageArray, MirrorSide>();
	for (const array of arrays) {
		const {mirror, name, controllers} = array;
		if (mirror === null) {
			continue;
		}
		const hasWon = mirror.isPreferred && mirror.witness === null;
		const side: MirrorSide = {array, mirror, syncedMs: -2 * SILENCE_MS, hasWon, isAhead: false};
		sides.set(array, side);
		const daemon = `mirror:${mirror.isPreferred ? name : mirror.partner}` as const;
		for (const host of controllers.flatMap(id => world.hosts.get(id) ?? [])) {
			const begin = (process: Process): DaemonLogic => runController(process, side);
			addProcess(world, host, {name: daemon, startMs: START_MS, begin});
		}
		const witness = mirror.witness === null ? undefined : world.hosts.get(mirror.witness);
		if (witness !== undefined && mirror.isPreferred) {
			addProcess(world, witness, {name: daemon, startMs: START_MS, begin: createWitness()});
		}
	}
	return sides;
}

function send({unicast}: Process, message: Message): void {
	unicast({address: message.to.address, from: message.from}, message, MESSAGE_BYTES);
}

function answer(process: Process, {array, from, to}: Message, kind: Message['kind']): void {
	send(process, {kind, array, from: to, to: from});
}

function runController(process: Process, side: MirrorSide): DaemonLogic {
	const {world, timers, host} = process;
	const {array, mirror} = side;
	const isOwn = ({device}: StackEnd): boolean => device === host.server.id;
	const sendToPeers = (
		kind: Message['kind'],
		ends: readonly StackEnd[],
		peers: typeof ends,
	): void => {
		const from = ends.find(isOwn);
		if (from !== undefined) {
			peers.forEach(to => send(process, {kind, array: array.name, from, to}));
		}
	};
	const beat = (): void => {
		timers.arm('beat', PING_INTERVAL_MS, beat);
		for (const ends of mirror.syncNetworks) {
			const partners = ends.filter(({device}) => !array.controllers.includes(device));
			sendToPeers('ping', ends, partners);
		}
		const aloneMs = world.nowMs - side.syncedMs;
		noteCopies(world, side, aloneMs > SILENCE_MS);
		const witness = mirror.witnessNetwork.slice(0, 1);
		if (aloneMs <= SILENCE_MS) {
			sendToPeers('release', mirror.witnessNetwork, witness);
		} else if (!side.hasWon && (mirror.isPreferred || aloneMs >= decisionMs(mirror))) {
			sendToPeers('claim', mirror.witnessNetwork, witness);
		}
	};
	beat();
	return {
		receive: body => {
			const message = body as Message;
			if (message.kind === 'ping') {
				answer(process, message, 'pong');
			} else if (message.kind === 'pong') {
				side.syncedMs = world.nowMs;
				side.hasWon &&= mirror.witness === null;
			} else if (message.kind === 'granted') {
				side.hasWon = true;
			}
		},
	};
}

function noteCopies({journal, nowMs}: World, side: MirrorSide, isAlone: boolean): void {
	if (isAlone !== side.isAhead && mirrorMode(side, nowMs) === 'serving') {
		side.isAhead = isAlone;
		const [{name: array}, {partner}] = [side.array, side.mirror];
		const text = `${array} ${isAlone ? 'writes without' : 'mirrors again to'} ${partner}.`;
		const values = {array, ...(!isAlone && {partner})};
		journal.record({kind: 'note', topic: 'mirror', text, values});
	}
}

/** Returns the witness's `begin`. It grants the first `claim` until a `release` comes. The winner is on its disk, and outlives a restart. */
function createWitness(): (process: Process) => DaemonLogic {
	let winner: string | null = null;
	return process => ({
		receive: body => {
			const message = body as Message;
			winner = message.kind === 'claim' ? (winner ?? message.array) : null;
			if (winner === message.array) {
				answer(process, message, 'granted');
			}
		},
	});
}
