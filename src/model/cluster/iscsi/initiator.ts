/**
 * An iSCSI initiator as far as it decides when a request to a disk comes back, and how. NVMe/TCP, HBAs, NFS and SMB differ from it in
 * their times only (timing.ts).
 *
 *   logged in ──no answer to its NOP-Out──▶ recovering ──a login is answered──▶ logged in, all that is open is sent again
 *                                               │
 *                                               └──replacement timeout──▶ failed: what is open, and what comes, is an error
 *
 * While it recovers, requests stand still: nobody above learns anything. That is why the replacement timeout decides
 * whether a program with a request under way can be ended (open-iscsi’s README, 8.1.3).
 */
import {backedOffMs, RETRANSMIT_MS} from '../tcp.ts';
import type {
	Completion,
	InitiatorConfig,
	InitiatorInput,
	InitiatorSink,
	InitiatorTimer,
	SessionAnswer,
} from './initiator.types.ts';
import {SESSION_TIMING} from './timing.ts';

type OpenRequest = {readonly body: unknown; readonly done: Completion};

export type Initiator = {
	readonly config: InitiatorConfig;
	readonly sink: InitiatorSink;
	phase: 'stopped' | 'logged-in' | 'recovering' | 'failed';
	/** Requests that have not come back, by their number. */
	readonly open: Map<number, OpenRequest>;
	number: number;
	/** NOP-Outs without an answer. */
	unanswered: number;
	retransmitMs: number;
	loginTries: number;
};

const timingOf = ({config}: Initiator) => SESSION_TIMING[config.kind];

export function createInitiator(config: InitiatorConfig, sink: InitiatorSink): Initiator {
	return {
		config,
		sink,
		phase: 'stopped',
		open: new Map(),
		number: 0,
		unanswered: 0,
		retransmitMs: RETRANSMIT_MS,
		loginTries: 0,
	};
}

export function handleInitiator(initiator: Initiator, input: InitiatorInput): void {
	switch (input.type) {
		case 'start':
			// No replacement timeout runs, since there is no disk yet.
			initiator.phase = 'recovering';
			limitTrying(initiator, 'first');
			login(initiator);
			break;
		case 'submit':
			submit(initiator, input);
			break;
		case 'answer':
			hear(initiator, input.answer);
			break;
		case 'refused':
			if (initiator.phase === 'logged-in') {
				loseSession(initiator, timingOf(initiator).reopenMs);
			}
			break;
		case 'timer':
			expire(initiator, input.timer);
			break;
		case 'stop':
			initiator.phase = 'stopped';
			failAll(initiator);
			break;
	}
}

function submit(initiator: Initiator, {body, done}: OpenRequest): void {
	const {phase, open, sink} = initiator;
	if (phase === 'failed' || phase === 'stopped') {
		done({ok: false});
		return;
	}
	initiator.number += 1;
	open.set(initiator.number, {body, done});
	if (phase === 'logged-in') {
		sink.send({kind: 'request', number: initiator.number, body});
		if (open.size === 1) {
			sink.setTimer('retransmit', initiator.retransmitMs);
		}
	}
}

function hear(initiator: Initiator, answer: SessionAnswer): void {
	const {phase, open, sink} = initiator;
	if (answer.kind === 'login') {
		if (phase === 'recovering' || phase === 'failed') {
			completeLogin(initiator);
		}
		return;
	}
	if (phase !== 'logged-in') {
		return;
	}
	initiator.unanswered = 0;
	initiator.retransmitMs = RETRANSMIT_MS;
	if (initiator.config.kind !== 'libiscsi') {
		// The kernel asks only when it has heard nothing for a while.
		sink.setTimer('nop', timingOf(initiator).silenceMs);
	}
	if (answer.kind === 'request') {
		const request = open.get(answer.number);
		open.delete(answer.number);
		request?.done({ok: true, body: answer.body});
	}
	if (open.size === 0) {
		sink.cancelTimer('retransmit');
	}
}

function completeLogin(initiator: Initiator): void {
	const {sink} = initiator;
	initiator.phase = 'logged-in';
	initiator.unanswered = 0;
	initiator.loginTries = 0;
	initiator.retransmitMs = RETRANSMIT_MS;
	sink.cancelTimer('login');
	sink.cancelTimer('replacement');
	if (initiator.config.tryingMs !== undefined) {
		sink.cancelTimer('give-up');
	}
	sink.setTimer('nop', timingOf(initiator).silenceMs);
	sendAll(initiator);
}

function expire(initiator: Initiator, timer: InitiatorTimer): void {
	switch (timer) {
		case 'nop':
			sendKeepalive(initiator);
			break;
		case 'retransmit':
			initiator.retransmitMs = backedOffMs(initiator.retransmitMs);
			sendAll(initiator);
			break;
		case 'login':
			login(initiator);
			break;
		case 'replacement':
			initiator.phase = 'failed';
			failAll(initiator);
			break;
		case 'give-up':
			initiator.sink.cancelTimer('login');
			break;
	}
}

function sendKeepalive(initiator: Initiator): void {
	const {sink, unanswered} = initiator;
	const {keepalivesOpenMax, answerMs, closingMs = 0, reopenMs} = timingOf(initiator);
	if (unanswered >= keepalivesOpenMax) {
		loseSession(initiator, closingMs === 0 ? 0 : reopenMs, closingMs);
		return;
	}
	initiator.unanswered += 1;
	sink.send({kind: 'nop'});
	sink.setTimer('nop', answerMs - closingMs);
}

/** The session is lost. Once it has closed, the first new login follows after `loginInMs`. */
function loseSession(initiator: Initiator, loginInMs: number, closingMs = 0): void {
	const {sink, config} = initiator;
	initiator.phase = 'recovering';
	initiator.loginTries = 0;
	sink.cancelTimer('nop');
	sink.cancelTimer('retransmit');
	sink.setTimer('login', closingMs + loginInMs);
	limitTrying(initiator, 'again', closingMs);
	if (config.replacementTimeoutMs !== null) {
		sink.setTimer('replacement', closingMs + config.replacementTimeoutMs);
	}
}

function limitTrying({config, sink}: Initiator, attempt: 'first' | 'again', afterMs = 0): void {
	const limitMs = config.tryingMs?.[attempt] ?? null;
	if (limitMs !== null) {
		sink.setTimer('give-up', afterMs + limitMs);
	}
}

function login(initiator: Initiator): void {
	const {loginWaitsMs, reopenMs} = timingOf(initiator);
	const waitMs = loginWaitsMs[initiator.loginTries % loginWaitsMs.length] ?? reopenMs;
	initiator.loginTries += 1;
	initiator.sink.send({kind: 'login'});
	initiator.sink.setTimer('login', waitMs);
}

/** TCP brings everything in order, so what is lost is sent again with all that follows it. */
function sendAll({open, sink, retransmitMs}: Initiator): void {
	for (const [number, {body}] of open) {
		sink.send({kind: 'request', number, body});
	}
	if (open.size > 0) {
		sink.setTimer('retransmit', retransmitMs);
	}
}

function failAll({open}: Initiator): void {
	const requests = [...open.values()];
	open.clear();
	for (const {done} of requests) {
		done({ok: false});
	}
}
