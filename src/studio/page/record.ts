/** What the page knows of the run that it shows: the latest readings of its history, which a worker keeps. */
import {signal} from '@preact/signals';
import type {Countdowns, ReaderReply, ReaderRequest, WorkerReply} from '../play/messages.types.ts';
import type {MomentView} from '../play/view.ts';
import type {Evidence} from '../../engines/interface/engine.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {complain} from './notes.ts';
import {startWorker} from './start-worker.ts';

export const present = signal<(ReaderReply & {readonly kind: 'present'}) | null>(null);
export const past = signal<MomentView | null>(null);
export const countdowns = signal<readonly Countdowns[]>([]);

let [epoch, length] = [0, 0];
let shown: Network | undefined;
let reader: Worker | undefined;

const send = (request: ReaderRequest): void => reader?.postMessage(request);

/** The picture of the same cluster stays until the first reading. */
export function begin(network: Network, evidence: Evidence): void {
	const kept = network === shown ? (past.value ?? present.value?.view) : undefined;
	[shown, epoch, length] = [network, epoch + 1, 0];
	present.value = kept ? {kind: 'present', epoch, view: kept, clicks: Infinity} : null;
	[past.value, countdowns.value] = [null, []];
	reader ??= startWorker<ReaderReply>('reader', reply => {
		if (reply.kind === 'failed') {
			complain(reply.message);
		} else if (reply.epoch === epoch && reply.kind === 'present') {
			present.value = reply;
		} else if (reply.epoch === epoch) {
			past.value = reply.view;
		}
	});
	send({kind: 'begin', epoch, network, evidence});
}

/** Returns the length of the history. */
export function add(
	{events, nowMs, ...news}: WorkerReply & {readonly kind: 'passed'},
	clicks: number,
): number {
	send({kind: 'add', events, nowMs, clicks});
	if (news.countdowns.length > 0) {
		countdowns.value = [...countdowns.value, ...news.countdowns];
	}
	return (length += events.length);
}

export const lookBack = (atMs: number): void => send({kind: 'look-back', atMs});
