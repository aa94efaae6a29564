/** The steps that no forecast has tried, each in one short line for the buyer. */
import {uniq} from 'es-toolkit/array';
import {capital, joined} from '../../../core/text.ts';
import type {Proposal} from '../../../judge/advice/_change.ts';
import type {Finding} from '../../../judge/scoring/findings/read.ts';
import {hasCheck} from '../../../model/network/check-ids.ts';
import type {RootCause} from '../../../outcome/causes.ts';

export const UNTRIED_SUMMARIES = {
	split: 'A separate cluster at each site',
	takeover: 'A rehearsed takeover by hand',
	latency: 'Shorter delays between the nodes',
	ping: 'A measurement of the delay between the nodes',
	question: 'An answer to an open question about the design',
	other: 'A correction of the design, which the engineer’s pages describe',
} as const;

const ANOTHER_NODE = 'Another node on which the guests can restart';
const STORAGE = 'Storage that survives this failure';
const ONE_SIDE = 'A rule that lets only one side go on';
const USERS = 'Another way for the users to reach the guests';

export const BY_CAUSE: Readonly<Record<RootCause, string>> = {
	votes: 'A majority of the cluster’s votes that survives this failure',
	'wait-for-all': 'A cluster that can start while one node is missing',
	'split-brain': ONE_SIDE,
	diverged: ONE_SIDE,
	'runs-twice': ONE_SIDE,
	partition: 'A spare connection between the nodes',
	'qdevice-path': 'Another line to the tie-breaker',
	'storage-side': 'Another line between the sites, on its own route',
	monitors: STORAGE,
	copies: STORAGE,
	'storage-host': STORAGE,
	'storage-path': 'A second path to the storage',
	mtu: 'A packet size that fits the network',
	unstable: 'A stable network between the nodes',
	unfenced: 'A reliable way to switch a failed node off',
	pinned: ANOTHER_NODE,
	'group-lost': ANOTHER_NODE,
	'disk-access': ANOTHER_NODE,
	affinity: ANOTHER_NODE,
	'not-restarted': 'Guests that restart by themselves, or have a standby',
	memory: 'More memory, or one more node',
	workers: 'More guests that restart at the same time',
	subnet: 'Addresses that follow the guests to another node',
	users: USERS,
	address: USERS,
	circular: 'Separate hardware for what the cluster depends on',
	slow: 'A faster failover',
};

export function summariseAdvice({cause, questions, missesTwoMs}: Finding): string {
	if (cause !== undefined) {
		return BY_CAUSE[cause];
	}
	return UNTRIED_SUMMARIES[
		missesTwoMs === true || questions.includes('latency') ? 'latency' : 'other'
	];
}

export const summariseQuestion = ({id}: Pick<Finding, 'id'>): string =>
	UNTRIED_SUMMARIES[hasCheck([id], 'ring-latency') || id === 'gap:latency' ? 'ping' : 'question'];

/** Such as `More memory and a second switch`. */
export const summariseChanges = (changes: readonly Proposal[]): string =>
	capital(
		joined(uniq(changes.map(({summary}) => summary.replace(/^./, first => first.toLowerCase())))),
	);
