/** The target of 2 ms, which applies beside any limit. A miss is a risk, and a range on both sides of 2 ms is an open question. */
import {type Flaw, flaw, question} from '../findings/flaw.ts';
import type {Latency} from '../latency.schema.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Rule} from './rule.types.ts';
import {STATE_THE_PATH} from '../../../model/network/delays/budget.ts';
import {
	TARGET_RTT_MS,
	isBelowTarget,
	missesTarget,
	spansTarget,
} from '../../../model/network/two-ms.ts';
import {adviceForTwoMs, ifNotBelowTwoMs} from '../../checks/latency/_speed-advice.ts';
import {aimsAtTwoMs, entriesForRoundTrip} from '../../checks/latency/_offered-limit.ts';
import {askWithWayOut} from '../../checks/_request.ts';
import {designedRttMsMax, ringBudgets} from '../../checks/latency/_round-trips.ts';
import {findUsualReply, highEndMs} from '../../checks/latency/_ranges.ts';
import {formatRoundTrips} from '../../../core/quantity-text.ts';
import {isAllowedByOwner} from '../../../model/network/rtt-gate.ts';
import {otherPairsClause, pairRange} from '../slowest-pair.ts';

const TARGET = `${TARGET_RTT_MS} ms`;

export const belowTwoMs: Rule = {
	id: 'misses-2ms',
	titles: {pass: 'Idle round trips are below 2 ms, unless the owner has set a limit'},
	category: 'latency',
	source: 'The limit that Proxmox VE required until 2022.',
	gate: false,
	find({network, latency}) {
		if (latency === undefined) {
			return [];
		}
		if (spansTarget(latency)) {
			return isAllowedByOwner(latency, network) ? [] : [askForPing(network, latency)];
		}
		return missesTarget(latency) && aimsAtTwoMs(network) ? [describeMiss(network, latency)] : [];
	},
};

function describeMiss(network: Network, latency: Latency): Flaw {
	const {from, to, typicalMs, highMs} = latency;
	const pair = pairRange(latency);
	const {usualMs = Infinity} = findUsualReply(ringBudgets(network));
	const statistic = usualMs < pair.lowMs ? ' (p99)' : '';
	return flaw({
		id: 'misses-2ms',
		cause: 'misses-2ms',
		state: 'to-decide',
		title: `Round trips are not below ${TARGET}`,
		reason:
			`Idle round trips between ${from} and ${to} take ${formatRoundTrips(pair.lowMs, pair.highMs)}${statistic}, ` +
			`which is not below ${TARGET}${otherPairsClause(latency)}.`,
		remedy: adviceForTwoMs(network),
		toAccept: entriesForRoundTrip(network, highMs ?? typicalMs),
	});
}

/** If the typical delays miss 2 ms, the request also says what to do then. */
function askForPing(network: Network, latency: Latency): Flaw {
	const {deciding, settling} = latency;
	const isLikelyMissed = !isBelowTarget(designedRttMsMax(network) ?? 0) && aimsAtTwoMs(network);
	return question({
		id: 'gap:latency',
		cause: 'may-miss-2ms',
		state: 'to-decide',
		title: `whether round trips stay below ${TARGET}`,
		reason: `Round trips may exceed ${TARGET}. ${deciding}`,
		...(isLikelyMissed ? askWithWayOut(settling, ifNotBelowTwoMs(network)) : {remedy: settling}),
		toAccept: entriesForRoundTrip(network, highEndMs(latency)),
	});
}

/** One data centre and a tunnel without a relay are the best cases. Figures that assume them cannot show that a limit is met. */
export const assumesNoBestCase: Rule = {
	id: 'gap:site',
	titles: {pass: 'The round trips do not rest on the best case'},
	category: 'latency',
	source: 'The design’s `site` of each rented server, and the path of each tunnel.',
	gate: false,
	find: ({latency}) => [
		...(latency?.assumesOneSite === true ? [SITE_GAP] : []),
		...(latency?.assumesDirectPath === true ? [RELAY_GAP] : []),
	],
};

const SITE_GAP = question({
	id: 'gap:site',
	cause: 'best-case-delay',
	state: 'to-decide',
	title: 'whether the rented servers share a data centre',
	reason:
		'The design does not say where its rented servers are. Round trips are longer if they do not share a data centre.',
	remedy: 'Give each rented server a `site`: the same one if they share a data centre.',
});

const RELAY_GAP = question({
	...SITE_GAP,
	id: 'gap:relay',
	title: 'whether the tunnel needs a relay',
	reason:
		'Both ends of a tunnel are behind NAT. Round trips are longer if they find no direct path.',
	remedy: `Look at the tunnel’s status, and ${STATE_THE_PATH}.`,
});
