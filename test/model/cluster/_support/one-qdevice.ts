/** A qdevice-net daemon by itself: what happens to it, and in order all that it asks of its host. */
import {resolveQdeviceNet, type QdeviceNetSpec} from './qdevice-section.ts';
import {createQdevice, handleQdevice} from '../../../../src/model/cluster/qdevice/client.ts';
import type {
	QdeviceClient,
	QdeviceInput,
	QdeviceTimer,
} from '../../../../src/model/cluster/qdevice/client-state.ts';
import type {
	QdeviceMessage,
	QnetdMessage,
} from '../../../../src/model/cluster/qdevice/qdevice.types.ts';

export const RING = {nodeid: 1, seq: 4};
export const NEXT_RING = {nodeid: 1, seq: 8};
export const RANDOM = 0.5;

export type OneQdevice = {
	readonly client: QdeviceClient;
	/** What it did since this was last asked, each as its name and what it is about. */
	readonly take: () => readonly (readonly unknown[])[];
	readonly handle: (...inputs: readonly QdeviceInput[]) => void;
	readonly hear: (message: QnetdMessage) => void;
	readonly expire: (timer: QdeviceTimer) => void;
};

export function oneQdevice(spec: QdeviceNetSpec = {votes: 1}, waitForAll = false): OneQdevice {
	const resolved = resolveQdeviceNet(spec, [{nodeid: 1}, {nodeid: 2}], waitForAll);
	if (!resolved.ok) {
		throw new Error(resolved.error.message);
	}
	const words: (readonly unknown[])[] = [];
	const client = createQdevice({
		nodeid: 1,
		clusterName: 'lab',
		configNodeids: [1, 2],
		config: resolved.config,
		sink: {
			connect: () => words.push(['connect']),
			disconnect: () => words.push(['disconnect']),
			send: (message: QdeviceMessage) => words.push(['send', message]),
			poll: (ringId, castVote) => {
				words.push(['poll', ringId.seq, castVote]);
			},
			armTimer: (timer, delayMs) => words.push(['arm', timer, delayMs]),
			cancelTimer: timer => words.push(['cancel', timer]),
			random: () => RANDOM,
		},
	});
	const handle = (...inputs: readonly QdeviceInput[]): void => {
		for (const input of inputs) {
			handleQdevice(client, input);
		}
	};
	return {
		client,
		take: () => words.splice(0),
		handle,
		hear: message => {
			handle({type: 'message', message});
		},
		expire: timer => {
			handle({type: 'timer', timer});
		},
	};
}

export const ringFormed = (ringId = RING): QdeviceInput => ({
	type: 'ring-formed',
	ringId,
	nodeids: [1, 2],
});

/** A daemon that qnetd knows and has answered with a vote. */
export function attached(qdevice: OneQdevice, vote: 'ack' | 'nack' = 'ack'): OneQdevice {
	qdevice.handle(ringFormed(), {type: 'quorum-notified', quorate: true});
	qdevice.handle({type: 'connected'});
	qdevice.hear({type: 'preinit-reply'});
	qdevice.hear({type: 'init-reply', refusal: undefined});
	qdevice.hear({type: 'vote-info', sequence: 1, ringId: RING, vote});
	qdevice.take();
	return qdevice;
}
