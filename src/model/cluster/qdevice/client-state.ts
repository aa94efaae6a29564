import {type QuorumRingId} from '../votequorum/votequorum.types.ts';
import {type QdeviceNetConfig} from './config.ts';
import {type QdeviceMessage, type QnetdMessage} from './qdevice.types.ts';

export type QdeviceTimer = 'connect' | 'reconnect' | 'heartbeat' | 'cast-vote';

/**
 * What a qdevice-net daemon asks of whoever runs it. A connection is asked for and dropped by the
 * daemon; that it stands, that it was refused or that it broke comes back as an input.
 */
export type QdeviceSink = {
	/** Open a connection to qnetd, giving up any earlier one. */
	readonly connect: () => void;
	/** Drop the connection, or the attempt at one. */
	readonly disconnect: () => void;
	readonly send: (message: QdeviceMessage) => void;
	/** Tell the node's votequorum whether it has the device's vote. */
	readonly poll: (ringId: QuorumRingId, castVote: boolean) => void;
	/** Start the timer, or start it again from zero. Timers run once. */
	readonly armTimer: (timer: QdeviceTimer, delayMs: number) => void;
	readonly cancelTimer: (timer: QdeviceTimer) => void;
	/** A number from 0 up to but without 1, for the pause before a new connection. */
	readonly random: () => number;
};

/** What happens to a qdevice-net daemon. */
export type QdeviceInput =
	| {
			readonly type: 'ring-formed';
			readonly ringId: QuorumRingId;
			readonly nodeids: readonly number[];
	  }
	| {readonly type: 'quorum-notified'; readonly quorate: boolean}
	| {readonly type: 'nodelist-reloaded'; readonly nodeids: readonly number[]}
	| {readonly type: 'connected'}
	| {readonly type: 'connection-lost'}
	| {readonly type: 'message'; readonly message: QnetdMessage}
	| {readonly type: 'timer'; readonly timer: QdeviceTimer};

/**
 * Where the daemon is on its way to qnetd:
 * starting ─► connecting ─► greeting ─► introducing ─► attached, and from any of the last three
 * back through asleep, the pause in which the daemon hears nothing at all.
 */
export type QdevicePhase =
	| 'starting'
	| 'connecting'
	| 'greeting'
	| 'introducing'
	| 'attached'
	| 'asleep';

export type QdeviceOptions = {
	readonly nodeid: number;
	readonly clusterName: string;
	/** The nodelist of corosync.conf. */
	configNodeids: readonly number[];
	readonly config: QdeviceNetConfig;
	readonly sink: QdeviceSink;
};

/** One node's qdevice-net daemon, to be passed to `handleQdevice`. */
export type QdeviceClient = QdeviceOptions & {
	phase: QdevicePhase;

	/** What the cast vote timer tells votequorum; undefined while it is stopped. */
	castVote: 'ack' | 'nack' | undefined;

	ringId: QuorumRingId;
	nodeids: readonly number[];
	quorate: boolean;

	/** Answers that name another ring than this are out of date. */
	lastSentRingId: QuorumRingId;
	echoSent: number;
	echoReceived: number;

	/** What came in while the daemon was asleep, in order. */
	readonly deferred: QdeviceInput[];
};
