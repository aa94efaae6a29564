/** Finds objections to a stop in the states of a running cluster that the forecast does not model. */
import {intersection} from 'es-toolkit/array';
import {joined} from '../../../core/text.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {copyLayout, findCopyShortage} from '../../../model/network/queries/ceph-copies.ts';
import {ringPath} from '../../../model/network/queries/reach.ts';
import {formatNameList, nodesText} from '../../../engines/readings/words.ts';
import type {LiveLink, Live} from '../state/live.types.ts';
import {allVotes} from '../../../model/network/queries/votes.ts';
import {osdHostsAmong} from '../../procedures/ceph.ts';
import {refusalAt} from '../migrations.ts';
import {type StopAssessment, hostsLeavingCeph} from './assess.ts';
import type {Objection} from './judge.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {isOrAre} from '../../procedures/blocks.ts';
import {homesOf} from '../../procedures/servers.ts';
import {isPowered, isQuorate} from '../surviving.ts';

const objection = (reason: string, first: string, ...advice: readonly string[]): Objection => ({
	reason,
	first,
	advice,
});

export function liveObjection(assessment: StopAssessment): Objection | null {
	const {live} = assessment.start;
	const rules = [
		noQuorum,
		lastLink,
		cephBlocked,
		cephCopies,
		haNotReady,
		managerSilent,
		lockedGuest,
		unfitTarget,
	];
	return live === null ? null : (rules.map(rule => rule(assessment, live)).find(Boolean) ?? null);
}

/** Explains a lack of votes by a removed node that corosync still expects. The forecast alone would blame the design. */
export function staleVotes({start, surviving}: StopAssessment, found: Objection): Objection {
	const {live, network} = start;
	const {expected = 0, total = 0} = live?.votes ?? {};
	const known = network.cluster === null ? expected : allVotes(network.cluster);
	return expected > Math.max(known, total) && surviving.quorate?.size === 0
		? objection(
				`corosync expects ${expected} votes, and the design has ${known}; ${found.reason}`,
				'first remove the node that is gone from corosync’s node list',
				'`/etc/corosync/corosync.conf` lists it, and `pvecm delnode NAME` removes it.',
			)
		: found;
}

/** Objects if the cluster has no quorum now. That can happen with enough votes, while corosync waits for all nodes. */
const noQuorum = (_: StopAssessment, {votes}: Live): Objection | null =>
	votes === null || votes.isQuorate
		? null
		: objection(
				`the cluster has no quorum now, with ${votes.total} of ${votes.expected} votes`,
				'bring the missing votes back first',
			);

/** Whether a pair would still have a path on some link that `mayWork`. */
export function keepsLink(
	{start, removal}: StopAssessment,
	ends: LiveLink['ends'],
	mayWork: (linkNumber: number) => boolean,
): boolean {
	return (start.design.cluster?.rings ?? []).some(({linkNumber, addresses}) => {
		const [from, to] = ends.map(end => addresses.find(({device}) => device === end));
		return (
			mayWork(linkNumber) &&
			from !== undefined &&
			to !== undefined &&
			ringPath(start.design, {from, to}, removal) !== null
		);
	});
}

export const isBetween = ({ends}: LiveLink, [first, second]: LiveLink['ends']): boolean =>
	ends.includes(first) && ends.includes(second);

function lastLink(assessment: StopAssessment, live: Live): Objection | null {
	const broken = brokenLinks(live);
	const fatal = broken.find(
		({ends}) =>
			ends.every(end => isQuorate(assessment, end)) &&
			!keepsLink(
				assessment,
				ends,
				number => !broken.some(link => link.linkNumber === number && isBetween(link, ends)),
			),
	);
	return fatal === undefined
		? null
		: objection(
				`corosync’s link ${fatal.linkNumber} between ${joined(fatal.ends)} is down, and this stop takes their last one`,
				`repair link ${fatal.linkNumber} first`,
			);
}

/** Objects if the stop would leave Ceph too few copies. Only complete copies count, as for `ceph osd ok-to-stop`. */
function cephCopies(assessment: StopAssessment, {ceph, osds}: Live): Objection | null {
	const {start} = assessment;
	const leaving = osdHostsAmong(start.network, hostsLeavingCeph(assessment));
	const layout = copyLayout(start.network);
	if (leaving.length === 0 || layout === null) {
		return null;
	}
	const isClean = ceph?.unclean.length === 0;
	const downOsdsOn = (host: DeviceId): readonly string[] =>
		(osds?.get(host) ?? []).filter(({isUp, isIn}) => !isUp && (isIn || !isClean)).map(({id}) => id);
	const isThere = (host: DeviceId): boolean =>
		isPowered(assessment, host) && !leaving.includes(host);
	const shortage = findCopyShortage(
		layout,
		isThere,
		host => isThere(host) && downOsdsOn(host).length === 0,
	);
	const hosts = [...(osds?.keys() ?? [])];
	const others = hosts.filter(isThere).flatMap(downOsdsOn);
	if (shortage !== null && others.length > 0) {
		return objection(
			`${isOrAre(formatNameList(others), others)} down, ` +
				`so some of Ceph’s data would have ${shortage.left} of the ${shortage.needed} copies that a write needs`,
			'bring those OSDs back first, or wait until Ceph has rebuilt their copies',
		);
	}
	const unclean = ceph?.unclean ?? [];
	const mayNeed = `and may need the copies on ${nodesText(start.design, leaving)}`;
	const damaged = unclean.filter(state => /inconsistent|unfound/.test(state));
	if (damaged.length > 0) {
		return objection(
			`Ceph has damaged placement groups (${damaged.slice(0, 2).join(', ')}), ${mayNeed}`,
			'repair them first, since waiting does not help',
			'`ceph health detail` names them. Check the disks behind them, and then run `ceph pg repair ID` for each inconsistent one.',
		);
	}
	return isRecovering(unclean, hosts.flatMap(downOsdsOn))
		? objection(
				`Ceph is still recovering (${unclean.slice(0, 2).join(', ')}), ${mayNeed}`,
				'wait until all placement groups are `active+clean`',
			)
		: null;
}

/** Whether Ceph is still recovering. With OSDs down, placement groups that are only undersized are attributed to those OSDs. */
const isRecovering = (unclean: readonly string[], downOsds: readonly string[]): boolean =>
	unclean.some(state => downOsds.length === 0 || !/ active\+undersized(\+degraded)?$/.test(state));

function haNotReady({start, moves, halted}: StopAssessment, {ha}: Live): Objection | null {
	if (ha === null) {
		return null;
	}
	if (ha.state === 'disarming' || ha.busy.length > 0) {
		return objection(
			ha.busy.length > 0
				? `the HA manager is still at work on ${formatNameList(ha.busy)}`
				: 'HA is still disarming, and some watchdogs may be armed',
			'wait until `ha-manager status` shows that it has finished',
		);
	}
	const homes = homesOf([...moves.keys()].filter(guest => guest.highlyAvailable));
	const withHaGuests = intersection(halted, homes);
	if (withHaGuests.length > 0 && ha.state === 'disarmed') {
		return objection(
			`HA is disarmed, so it would not move the guests of ${nodesText(start.design, withHaGuests)}`,
			'run `ha-manager crm-command arm-ha` first',
		);
	}
	const waiting = halted.filter(
		node =>
			(ha.maintenance.has(node) && ha.occupied.has(node)) ||
			(ha.silent.has(node) && withHaGuests.includes(node)),
	);
	return waiting.length === 0
		? null
		: objection(
				`HA guests are still on ${nodesText(start.design, waiting)}, and the HA manager is not moving them`,
				'find out why in `journalctl -u pve-ha-lrm`, and move them first',
			);
}

function cephBlocked(_: StopAssessment, {ceph}: Live): Objection | null {
	return ceph === null || ceph.blocks.length === 0
		? null
		: objection(
				`Ceph takes no writes, or would not survive the stop: it reports ${joined(ceph.blocks)}`,
				'clear that first, with the help of `ceph health detail`',
			);
}

function managerSilent({start, moves}: StopAssessment, {ha}: Live): Objection | null {
	const targets = [...moves].flatMap(([guest, node]) => (guest.highlyAvailable ? node : []));
	const silent = targets.find(node => ha?.silent.has(node) === true);
	if (targets.length > 0 && ha?.isMasterSilent === true) {
		return objection(
			'the HA master has stopped reporting, so nothing would move the guests',
			'find out why in `journalctl -u pve-ha-crm` first',
		);
	}
	return silent === undefined
		? null
		: objection(
				`HA guests would go to ${nodesText(start.design, [silent])}, whose local manager has stopped reporting`,
				'find out why in its `journalctl -u pve-ha-lrm` first',
			);
}

const lockedGuest = ({moves, pinned}: StopAssessment, live: Live): Objection | null =>
	lockAmong([...moves.keys(), ...pinned], live);

/** Objects if a guest is locked, because it can then neither migrate nor shut down. */
export function lockAmong(guests: readonly Guest[], {locks}: Live): Objection | null {
	const guest = guests.find(({name}) => locks.has(name));
	return guest === undefined
		? null
		: objection(
				`${guest.name} is locked (${locks.get(guest.name) ?? ''}), so it can neither migrate nor shut down`,
				'wait until that task has ended',
			);
}

function unfitTarget({moves}: StopAssessment, live: Live): Objection | null {
	for (const [{name}, target] of moves) {
		const why =
			live.obstacles.get(name)?.find(({node, isCertain}) => node === target && isCertain)?.why ??
			refusalAt(live, name, target);
		if (why !== null) {
			return objection(
				`${name} would go to ${target}, but ${why}`,
				`fix that first, shut ${name} down, or migrate it to a node that suits it and that its HA rules allow`,
			);
		}
	}
	return null;
}

export const brokenLinks = ({links}: Live): readonly LiveLink[] =>
	links.filter(({isConnected}) => !isConnected);
