/** Puts the cause of a disruption into English. */
import {bug} from '../../core/errors.ts';
import {asName, joined, listed, oneOrMany} from '../../core/text.ts';
import {formatDurationMs} from '../../core/units.ts';
import {nodesText} from '../../engines/readings/words.ts';
import type {Network} from '../../model/network/network.types.ts';
import {guestNamed, haManagerOf} from '../../model/network/queries/moved-guests.ts';
import {describeUnreached} from '../../model/network/queries/unreached-text.ts';
import type {UnreachedReason} from '../../model/network/queries/users.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import type {PlacementRefusal} from '../../model/workload/placement.types.ts';
import {explainRefusal} from '../../model/workload/refusal-text.ts';
import {haGuestsPerNodeMax} from '../../model/workload/start-turns.ts';
import type {Shortage} from '../../model/workload/storage/kind.ts';
import {storeText} from '../../model/workload/store-text.ts';
import type {Cause, CutOffVoters} from '../cause.types.ts';
import {rootOf} from '../causes.ts';
import {durationMs, isLasting, NO_OUTCOME} from '../disruptions.ts';
import type {Disruption} from '../outcome.types.ts';
import {describeCause} from './shown-causes.ts';

type Scope = {readonly network: Network; readonly entry: Disruption; readonly isBrief: boolean};

type Wordings = {
	readonly [Kind in Cause['kind']]?:
		| string
		| ((cause: Cause & {readonly kind: Kind}, scope: Scope) => string);
};

function wordBy(wordings: Wordings, scope: Scope): string | undefined {
	const {cause} = scope.entry;
	const words = wordings[cause.kind] as string | ((cause: Cause, scope: Scope) => string);
	return typeof words === 'function' ? words(cause, scope) : words;
}

/** It is empty where the state says all. With `isBrief`, it is true of every guest with this kind of cause, wherever that runs. */
export function explainCause(network: Network, entry: Disruption, isBrief: boolean): string {
	const scope = {network, entry, isBrief};
	const {mtu} = entry.cause;
	if (mtu !== undefined) {
		return `the remaining path has an MTU of ${mtu.passesBytes} and not ${mtu.sentBytes}`;
	}
	if (entry.subject === 'cluster') {
		return explainQuorum(scope);
	}
	return entry.subject === 'guest' ? explainGuest(scope) : (wordBy(WHY_NO_SERVICE, scope) ?? '');
}

function explainGuest(scope: Scope): string {
	const {state, cause, restartsOn} = scope.entry;
	const disk = (): string => storeText(findGuest(scope).storage);
	if (state === 'read-only') {
		return `writes to ${disk()} fail`;
	}
	if (state === 'paused') {
		return cause.kind === 'node-frozen' ? '' : `waiting for ${disk()}`;
	}
	const restarts = restartsOn !== undefined || cause.kind === 'restarted';
	if (state === 'runs-twice' || (state === 'down' && restarts)) {
		return '';
	}
	// The facts of an identical part are about another node.
	const own = cause.seenWith === undefined ? explainOwnCause(scope) : undefined;
	const lacksQuorum = cause.kind in WHY_NO_QUORUM && rootOf(cause) !== 'split-brain';
	return own ?? (lacksQuorum ? 'no quorum' : describeCause(scope.entry, {outcome: NO_OUTCOME}));
}

function explainOwnCause(scope: Scope): string | undefined {
	const {state, cause} = scope.entry;
	const words = wordBy(WHY_LOST, scope);
	return words === undefined && state === 'unreachable'
		? describeUnreached(cause as UnreachedReason)[scope.isBrief ? 'brief' : 'text']
		: words;
}

const wordRefusal = (cause: PlacementRefusal & {readonly isManual?: true}, scope: Scope): string =>
	explainRefusal(scope.network, findGuest(scope), {
		refusal: cause,
		isManual: cause.isManual === true,
		isBrief: scope.isBrief,
	});

const KILLED_BY_SANLOCK = 'killed by sanlock when the lease expires';

const WHY_LOST: Wordings = {
	'local-disk': ({isReset, node}, {network}) =>
		isReset ? `${nameResetter(network)} resets ${node}, and the disk is local` : 'local disk',
	'reset-with-node': ({node}, {network, isBrief}) =>
		`${nameResetter(network)} resets ${isBrief ? 'the node' : node}`,
	'stopped-without-quorum': 'the node has no quorum',
	'sbd-resets-survivor': 'sbd resets the other node too',
	'no-worker': (_, {network}) =>
		`the HA manager gets to only ${haGuestsPerNodeMax(network)} guests of a node`,
	'lease-expires': KILLED_BY_SANLOCK,
	'lease-lost': KILLED_BY_SANLOCK,
	pinned: wordRefusal,
	'group-lost': wordRefusal,
	unfenced: wordRefusal,
	'kept-apart': wordRefusal,
	'no-disk': wordRefusal,
	outdated: wordRefusal,
	'too-wide': wordRefusal,
	'too-large': wordRefusal,
	'no-memory': wordRefusal,
	'address-moves': 'the address has to follow the restart',
	'address-stays': ({provider}) =>
		provider === undefined
			? 'users keep calling the old node, until somebody sends them to the new one'
			: `${provider} keeps routing the address to the old node, until somebody moves it`,
};

const describeVoters = ({cutOff}: {readonly cutOff?: CutOffVoters}): string =>
	cutOff === undefined
		? ''
		: `${cutOff.voters.length} of ${cutOff.total} ${cutOff.areMonitors ? 'monitors' : 'voters'} (${listed(cutOff.voters)}) are cut off`;

function describeShortage({shortage}: {readonly shortage: Shortage}): string {
	switch (shortage.missing) {
		case 'copies': {
			const {site, left, needed} = shortage;
			return site === null
				? `${left} of the ${needed} copies required by min_size ${oneOrMany(left, 'remains', 'remain')}`
				: `some objects have no usable copy left at ${site}`;
		}
		case 'reporters':
			return 'too few nodes are left to report the lost OSDs down (`mon_osd_min_down_reporters`)';
		case 'monitors':
			return `${shortage.left} of ${shortage.total} monitors ${oneOrMany(shortage.left, 'remains', 'remain')}`;
		case 'witness': {
			const {array, witness} = shortage;
			const why =
				witness === null
					? 'the mirror has no witness'
					: `its witness ${asName(witness)} is lost too`;
			return `the array ${array} does not serve it alone, as ${why}`;
		}
	}
}

const WHY_UNHEARD: Partial<Record<Cause['kind'], string>> = {
	'holder-cut-off': ', and one is cut off',
	'gateway-per-side': ', each on its own side of the split',
};

function describeHolders({holders}: {readonly holders: readonly string[]}, scope: Scope): string {
	const {network, entry} = scope;
	const own = network.workload.addresses.find(({name}) => name === entry.ids[0]);
	return `${joined(holders)} both answer for ${own?.address ?? 'it'}${WHY_UNHEARD[entry.cause.kind] ?? ''}`;
}

const WHY_NO_SERVICE: Wordings = {
	'store-unreachable': describeVoters,
	'store-hosts-lost': describeVoters,
	'too-few-copies': describeShortage,
	'too-few-reporters': describeShortage,
	'too-few-monitors': describeShortage,
	'no-witness': describeShortage,
	'copies-diverge': 'nothing tells which is correct',
	'sites-disagree': 'Ceph and the QDevice may choose different sites',
	'two-holders': describeHolders,
	'two-gateways': describeHolders,
	'gateway-per-side': describeHolders,
	'holder-cut-off': describeHolders,
};

function explainQuorum(scope: Scope): string {
	const {network, entry} = scope;
	const {kind, resetNodes} = entry.cause;
	const why = wordBy(WHY_NO_QUORUM, scope) ?? `the cluster takes no changes${forTime(entry)}`;
	return resetNodes === undefined || kind === 'fenced-together'
		? why
		: `${why}, and ${nameResetter(network)} resets ${nodesText(network, resetNodes)}`;
}

const NO_QUORUM = 'no partition has quorum';

const tooFewVotes = ({left, needed}: {readonly left: number; readonly needed: number}): string =>
	left === 0
		? `no vote is left, and quorum needs ${needed}`
		: `only ${left} of the ${needed} votes needed for quorum ${oneOrMany(left, 'remains', 'remain')}`;

const twoQuorums =
	(forecast: string) =>
	(_: Cause, {entry}: Scope): string =>
		`two partitions have quorum at once${entry.evidence === 'static' ? forecast : forTime(entry)}`;

const WHY_NO_QUORUM: Wordings = {
	'too-few-votes': tooFewVotes,
	'site-votes': tooFewVotes,
	'qdevice-unreachable': ({qdevice}) => `${NO_QUORUM} without the QDevice ${qdevice}`,
	'nodes-cut-off': ({nodes}) => `${listed(nodes)} are cut off, so ${NO_QUORUM}`,
	partitioned({sides: [largest = [], ...others]}) {
		if (others.length === 0) {
			return NO_QUORUM;
		}
		return largest.length === 1
			? `${NO_QUORUM} (corosync connects no two nodes)`
			: `${listed(largest)} are cut off from ${listed(others.flat())}, so ${NO_QUORUM}`;
	},
	'fenced-together': ({nodes}, {network}) =>
		`${joined(nodes)} ${network.cluster?.fencing?.agent === 'fence_ipmilan' ? 'fence each other' : 'are both reset by sbd'}`,
	'two-quorums': twoQuorums(', and each starts the other’s guests'),
	'two-quorums-apart': twoQuorums(': what is changed on one of them is lost later'),
	overlap: twoQuorums(''),
	'sbd-disk-lost': 'sbd’s disk is lost too, so sbd resets the other node',
	'awaits-fence': 'both sides keep quorum, but neither can fence the other',
	'partly-connected': 'nodes that cannot all reach each other keep re-forming',
	'membership-flaps': 'nodes form a new membership again and again',
	'until-repair': (_, {entry}) =>
		`${entry.state === 'stalled' ? 'corosync does not re-form' : NO_QUORUM}${forTime(entry, ',')} until the repair`,
	'waits-for-all': 'wait_for_all denies the other nodes quorum until the missing one is back',
	'does-not-form': 'the other nodes do not get quorum',
	'boots-with-too-few-votes': ({votes, needed}) =>
		`the other nodes have ${votes} of the ${needed} votes needed for quorum`,
	'guest-needs-quorum': ({server, guest, machines}) =>
		`${server} needs quorum to start its guest ${guest}, and has no quorum without ${joined(machines)}`,
	'voter-lost-with-host': ({machines}) =>
		`no node has quorum without ${joined(machines)}, whose host is down`,
	'guest-needs-store': ({guest, store, machines}) =>
		`the guest ${guest} has its disk on ${store}, which is unavailable without ${joined(machines)}`,
};

const findGuest = ({network, entry: {ids}}: Scope): Guest =>
	guestNamed(network, ids[0] ?? '') ?? bug(`${ids.join()} is no guest.`);

const nameResetter = (network: Network): string =>
	haManagerOf(network) === 'pacemaker' ? 'fencing' : 'the watchdog';

const forTime = (entry: Disruption, end = ''): string =>
	isLasting(entry) ? '' : ` for ${formatDurationMs(durationMs(entry))}${end}`;
