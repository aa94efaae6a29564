/**
 * Finds the states that could not be read and that a stop depends on. A part matters if the cluster can run without it now, but not during the stop.
 * For example, a second corosync link may be dead without any effect until the switch of the first link is stopped.
 */
import type {Forecast} from '../../../outcome/forecast/forecast.ts';
import {uniq, compact} from 'es-toolkit/array';
import {formatCommand} from '../../../core/design-commands.ts';
import {groupsOf} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {intersects, unorderedPairs} from '../../../core/lists.ts';
import {nameInId} from '../../../model/network/failure-ids.ts';
import {reachesArbiter} from '../../../model/network/queries/arbiter.ts';
import {portKey, lookupOf} from '../../../model/network/queries/lookup.ts';
import {NOTHING_REMOVED} from '../../../model/network/queries/removal.ts';
import type {Cable, Network} from '../../../model/network/network.types.ts';
import {haManagerOf, guestNamed} from '../../../model/network/queries/moved-guests.ts';
import {formatNameList, nodesText} from '../../../engines/readings/words.ts';
import {findStore} from '../../../model/workload/storage/index.ts';
import {combineParts, otherFailures} from '../parts.ts';
import type {Live} from '../state/live.types.ts';
import {forecastAll, underHa} from '../state/start.ts';
import {osdHostsAmong} from '../../procedures/ceph.ts';
import {hostsLeavingCeph, type StopAssessment} from './assess.ts';
import {isBetween, keepsLink, brokenLinks} from './objections.ts';
import {doubtsAboutGuests} from './guest-doubts.ts';
import type {Failure} from '../../../outcome/catalogue/failure.types.ts';
import {removalOfDamage} from '../../../outcome/forecast/damage.ts';
import {rootOf} from '../../../outcome/causes.ts';
import type {Disruption} from '../../../outcome/outcome.types.ts';
import {listAdded} from '../../../outcome/root-causes.ts';
import {isHarm, isStorageLoss} from './losses.ts';
import {monitorHostsOf} from '../../procedures/servers.ts';
import {isPowered, isQuorate, quorateNodes} from '../surviving.ts';

/** Returns clauses that follow "Cannot tell: ". Each names an unread state, and says how to find it out. */
export function unreadThatMatters(assessment: StopAssessment): readonly string[] {
	const {live} = assessment.start;
	return live === null
		? []
		: uniq([
				...unreadStates(assessment, live),
				...lastCephDaemons(assessment, live),
				...doubtsAboutGuests(assessment, live),
				...unreadParts(assessment, live),
			]);
}

const VOTES = 'the votes were not read (`pvecm status` or `corosync-quorumtool -s`)';
const LINKS =
	'corosync’s links were not read (`corosync-cfgtool -n`, which `--ssh` runs and reports lack)';
const CEPH = 'Ceph’s health was not read (`ceph status` and `ceph osd tree`)';

function unreadStates(assessment: StopAssessment, live: Live): readonly string[] {
	const {start, halted, moves} = assessment;
	const {design, network} = start;
	const hosts = osdHostsAmong(network, hostsLeavingCeph(assessment));
	const movesHaGuests = [...moves.keys()].some(({highlyAvailable}) => highlyAvailable);
	const others = halted.flatMap(node => live.otherGuests.get(node) ?? []);
	return compact([
		live.strangers.length > 0 &&
			`the cluster has ${formatNameList(live.strangers)}, which the design lacks; \`${formatCommand('audit', design)}\` shows the differences`,
		design.cluster !== null && live.votes === null && VOTES,
		hosts.length > 0 &&
			(live.ceph === null || hosts.some(host => live.osds?.has(host) !== true)) &&
			CEPH,
		live.ceph?.hasError === true && 'Ceph is in `HEALTH_ERR`; `ceph health detail` says why',
		movesHaGuests && live.ha === null && unreadHa(design),
		others.length > 0 &&
			`${nodesText(design, halted)} also runs ${formatNameList(others)}, which the design lacks; import the cluster again`,
		doubtfulLink(assessment, live),
		...assessment.parts.map(part => live.down.find(lost => lost.part.id === part.id)?.sign),
	]);
}

/** Reports Ceph services that are not modelled and would lose their last daemon. Their users are unknown, so that is a doubt and not a "no". */
function lastCephDaemons(assessment: StopAssessment, live: Live): readonly string[] {
	const leaving = hostsLeavingCeph(assessment);
	const isGone = (host: DeviceId): boolean =>
		leaving.includes(host) || !isPowered(assessment, host);
	return live.otherCephServices
		.filter(({hosts, hasSpare}) =>
			// Of several daemons without a spare, each is either needed or out of order.
			hasSpare === false
				? leaving.some(host => hosts.length === 0 || hosts.includes(host))
				: leaving.length > 0 && hosts.length > 0 && hosts.every(isGone),
		)
		.map(
			({title}) =>
				`${title} has no standby for this stop, and Ringproof does not model who uses it; add a daemon on another node, or stop its clients first`,
		);
}

const unreadHa = (design: Network): string =>
	haManagerOf(design) === 'pve-ha-manager'
		? 'it was not read whether HA is armed (`ha-manager status`), and a disarmed manager moves no guest'
		: 'it was not read which nodes are in standby; add the output of `cibadmin -Q` with `--report`';

/** Reports two nodes whose links were not read. A link that is down between pve1 and pve2 may also be down between pve1 and pve3. */
function doubtfulLink(assessment: StopAssessment, live: Live): string | null {
	const broken = brokenLinks(live);
	const pairs = unorderedPairs(quorateNodes(assessment));
	const isLikelyUp = (ends: readonly [DeviceId, DeviceId]) => (number: number) =>
		live.links.some(
			link => link.linkNumber === number && link.isConnected && isBetween(link, ends),
		) || !broken.some(link => link.linkNumber === number && intersects(link.ends, ends));
	const pair =
		broken.length === 0
			? undefined
			: pairs.find(ends => !keepsLink(assessment, ends, isLikelyUp(ends)));
	return pair === undefined
		? null
		: `a corosync link is down elsewhere, and those between ${formatNameList(pair)} were not read; add \`--ssh\` for one of them`;
}

/** Sites and shared risks consist of parts that are looked at one by one. */
const COMPOSITE: readonly Failure['kind'][] = ['site', 'shared-risk'];

function unreadParts(assessment: StopAssessment, live: Live): readonly string[] {
	const {start, parts, network, allLosses} = assessment;
	const {design, down} = start;
	const candidates = otherFailures(design, [...down, ...parts]).filter(
		({kind}) => !COMPOSITE.includes(kind),
	);
	const forecasts = forecastAll(
		underHa(network, start.isHaDisarmed),
		candidates.flatMap(candidate => [
			combineParts(design, [...down, candidate]),
			combineParts(design, [...down, candidate, ...parts]),
		]),
	);
	const gaps = candidates.flatMap((failure, index) => {
		const [alone, both] = forecasts.slice(2 * index, 2 * index + 2) as [Forecast, Forecast];
		const hidden = listAdded(both.outcome.disruptions, [
			...alone.outcome.disruptions,
			...allLosses,
		]).filter(isHarm);
		const losesVoter = quorateNodes(alone).some(
			node => isQuorate(assessment, node) && !isQuorate(both, node),
		);
		const isNeededNow = quorateNodes(start).some(
			node => live.votes?.members.has(node) === true && !isQuorate(alone, node),
		);
		return hidden.length === 0 && !losesVoter
			? []
			: gapsOf({design, live, failure, hidden, losesVoter, isNeededNow});
	});
	const states = gaps.filter(gap => typeof gap === 'string');
	const unseen = groupsOf(
		gaps.filter(gap => typeof gap !== 'string'),
		({kind}) => kind,
	);
	return [
		...states,
		...unseen.map(
			some => `this stop relies on ${formatNameList(some.map(nameInId))}, whose state was not read`,
		),
	];
}

/** Whether the part works because a node gets the QDevice's vote, and has no other way to it. */
function isShownByDeviceVote(design: Network, {votes}: Live, failure: Failure): boolean {
	if (votes === null || (design.cluster?.qdevice ?? null) === null) {
		return false;
	}
	const removal = removalOfDamage([failure.damage]);
	return [...votes.members.keys()].some(
		node =>
			!votes.withoutDeviceVote.includes(node) &&
			reachesArbiter(design, node, NOTHING_REMOVED) &&
			!reachesArbiter(design, node, removal),
	);
}

type Doubt = {
	readonly design: Network;
	readonly live: Live;
	readonly failure: Failure;
	/** The harm that comes only if the part is down during the stop, and that neither causes alone. */
	readonly hidden: readonly Disruption[];
	/** Whether a node loses quorum only if both come together. */
	readonly losesVoter: boolean;
	/** Whether a node that has quorum now would have none without the part, which shows that it works. */
	readonly isNeededNow: boolean;
};

/** Returns a clause for each state that was not read, and the part itself if nothing shows that it works. */
function gapsOf(doubt: Doubt): readonly (string | Failure)[] {
	const {design, live, failure, hidden, losesVoter} = doubt;
	const stores = uniq(
		hidden
			.filter(loss => rootOf(loss.cause) === 'storage-path' || isStorageLoss(loss))
			.flatMap(loss =>
				isStorageLoss(loss)
					? loss.ids
					: loss.ids.flatMap(name => guestNamed(design, name)?.storage ?? []),
			),
	);
	const isMachine = ['server', 'arbiter', 'daemon'].includes(failure.kind);
	const isOnlyCorosync =
		stores.length === 0 && !hidden.some(({cause}) => rootOf(cause) === 'users');
	const needsLinks = losesVoter && !isMachine && hasSeveralLinks(design);
	const others = stores.filter(store => store !== 'ceph' && hasHiddenState(design, store));
	return [
		...(needsLinks && live.links.length === 0 ? [LINKS] : []),
		...(stores.includes('ceph') && live.ceph === null ? [CEPH] : []),
		...others.map(
			store =>
				`Ringproof does not read whether all copies or paths of ${store} are in order; the first step checks that`,
		),
		...(isKnownToWork(doubt) || (needsLinks && isOnlyCorosync && !isBonded(design, failure))
			? []
			: [failure]),
	];
}

const isKnownToWork = ({design, live, failure, isNeededNow}: Doubt): boolean =>
	isNeededNow || isSeen(design, live, failure) || isShownByDeviceVote(design, live, failure);

const hasSeveralLinks = ({cluster}: Network): boolean => (cluster?.rings.length ?? 0) > 1;

const hasHiddenState = (design: Network, store: string): boolean =>
	findStore(design, store)?.isReplicated === true ||
	design.workload.sharedDisks.some(disk => disk.store === store && disk.multipath !== null);

const cablesOf = ({cables}: Network, {damage, dead}: Failure): readonly Cable[] => {
	const damagedCables = new Set(damage.cables);
	return cables.filter(
		({id, a, b}) => damagedCables.has(id) || dead.has(a.device) || dead.has(b.device),
	);
};

/** Whether the part's cables belong to a bond. A corosync link stays connected over one member, so it shows nothing about the other. */
function isBonded(design: Network, failure: Failure): boolean {
	return cablesOf(design, failure).some(({a, b}) =>
		[a, b].some(end => lookupOf(design).masters.get(portKey(end))?.over?.kind === 'bond'),
	);
}

function isSeen(design: Network, live: Live, failure: Failure): boolean {
	const isUp = (server: DeviceId): boolean =>
		live.reported.has(server) ||
		live.osds?.has(server) === true ||
		(live.ceph !== null && monitorHostsOf(design).includes(server)) ||
		(live.votes !== null &&
			(live.votes.members.has(server) || server === design.cluster?.qdevice?.device));
	if (failure.kind === 'server' || failure.kind === 'arbiter') {
		return [...failure.dead].every(isUp);
	}
	if (failure.kind === 'daemon') {
		// The votes and Ceph's status cover the daemons of both. Gluster's have a sentence of their own.
		return failure.damage.tunnels === undefined;
	}
	return cablesOf(design, failure).some(({a, b}) =>
		[a, b].some(end => live.nics.get(portKey(end)) === true),
	);
}
