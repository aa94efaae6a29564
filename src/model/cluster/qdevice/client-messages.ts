import {type QdeviceClient} from './client-state.ts';
import {takeVote} from './client-votes.ts';
import {type QdeviceVote, type QnetdMessage, isSameQuorumRing} from './qdevice.types.ts';
import {type QuorumRingId} from '../votequorum/votequorum.types.ts';

/** Takes a message of qnetd; `disconnect` where the connection must not go on. */
export const takeMessage = (
	client: QdeviceClient,
	message: QnetdMessage,
): 'continue' | 'disconnect' => {
	switch (message.type) {
		case 'preinit-reply':
			introduceSelf(client);
			return 'continue';
		case 'init-reply':
			if (message.refusal !== undefined) return 'disconnect';
			beginSession(client);
			return 'continue';
		case 'set-option-reply':
			return 'continue';
		case 'config-reply':
		case 'membership-reply':
		case 'quorum-reply':
			takeVoteForRing(client, message.ringId, message.vote);
			return 'continue';
		case 'vote-info':
			takeVoteForRing(client, message.ringId, message.vote);
			client.sink.send({type: 'vote-info-reply', sequence: message.sequence});
			return 'continue';
		case 'echo-reply':
			if (message.sequence !== client.echoSent) return 'disconnect';
			client.echoReceived = message.sequence;
			return 'continue';
	}
};

const introduceSelf = (client: QdeviceClient): void => {
	const {nodeid, config, ringId} = client;
	const {algorithm, tieBreaker, heartbeatMs} = config;
	client.phase = 'introducing';
	client.lastSentRingId = ringId;
	client.sink.send({type: 'init', nodeid, algorithm, tieBreaker, heartbeatMs, ringId});
};

const beginSession = (client: QdeviceClient): void => {
	client.sink.cancelTimer('connect');
	client.echoSent = 0;
	client.echoReceived = 0;
	client.sink.armTimer('heartbeat', client.config.heartbeatMs);
	reportEverything(client);
};

/** qnetd knows who this is; now it gets everything that a decision needs. */
const reportEverything = (client: QdeviceClient): void => {
	if (client.phase !== 'introducing') return;
	const {sink, config} = client;
	sink.send({type: 'set-option', keepActivePartition: config.keepActivePartition});
	sink.send({type: 'config', initial: true, nodeids: client.configNodeids});
	sendMembership(client);
	sink.send({type: 'quorum', quorate: client.quorate});
	takeVote(client, 'wait-for-reply');
	client.phase = 'attached';
};

export const sendMembership = (client: QdeviceClient): void => {
	client.lastSentRingId = client.ringId;
	client.sink.send({type: 'membership', ringId: client.ringId, nodeids: client.nodeids});
};

/** A vote for a ring that is no longer reported to qnetd changes nothing. */
const takeVoteForRing = (client: QdeviceClient, ringId: QuorumRingId, vote: QdeviceVote): void => {
	takeVote(client, isSameQuorumRing(ringId, client.lastSentRingId) ? vote : 'no-change');
};
