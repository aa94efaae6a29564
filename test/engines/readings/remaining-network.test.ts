/** Which cables are left for users, by the faults and by the ports that a run has recorded as idle. */
import test from 'ava';
import {bug} from '../../../src/core/errors.ts';
import {cableId, deviceId} from '../../../src/core/ids.ts';
import type {Effect} from '../../../src/engines/interface/effect.types.ts';
import {
	addressMoveMs,
	assumedWords,
	someUsers,
	whoseUsers,
} from '../../../src/engines/readings/reach.ts';
import {remainingNetwork, showsFailovers} from '../../../src/engines/readings/remaining-network.ts';
import {type RunSituation, situationAfter} from '../../../src/engines/readings/situation.ts';
import type {Network} from '../../../src/model/network/network.types.ts';
import {cableOf, portKey} from '../../../src/model/network/queries/lookup.ts';
import {ACTIVE_BACKUP, bondedOffice, FAST_LACP} from '../../_support/bonded-office.ts';
import {networkOf} from '../../_support/networks.ts';
import {smallCluster} from '../../_support/small-clusters.ts';
import {whyLostNow} from '../../../src/outcome/history/paths.ts';

const cut = (cable: string, mode: 'silent' | 'no-carrier' = 'silent'): Effect => ({
	kind: 'cut',
	cable: cableId(cable),
	mode,
	direction: 'aToB',
});

/** `idle` names cables, whose first end does not forward. Without it, the run has recorded no ports. */
function situationOf(
	network: Network,
	effects: readonly Effect[],
	idle?: readonly string[],
): RunSituation {
	const start = situationAfter(network, []);
	const ports = (idle ?? []).map(cable => portKey(cableOf(network, cableId(cable)).a));
	return {
		...start,
		broken: {...start.broken, effects},
		ports: {...start.ports, isComplete: idle !== undefined, idle: ports},
	};
}

function lost(bond: string, effects: readonly Effect[], idle?: readonly string[]) {
	const network = networkOf(bondedOffice(bond));
	const {cables, blockedPorts = []} = remainingNetwork(
		network,
		situationOf(network, effects, idle),
	);
	return [...cables, ...blockedPorts].sort().join(' ');
}

test('a cable that is cut in one direction is lost, and so is one whose port is idle, unless it is a peer link', t => {
	t.is(lost(FAST_LACP, []), '');
	t.is(lost(FAST_LACP, [cut('n1-a')]), 'n1-a');
	t.is(lost(ACTIVE_BACKUP, [], ['n1-b', 'n2-b']), 'n1-b n2-b');
	t.is(lost(FAST_LACP, [], ['peer']), '');
});

test('a bond is unusable while it sends into a dead cable or has no active one', t => {
	const whole = 'n1-a n1-b n1.bond0';
	t.is(lost(FAST_LACP, [cut('n1-a')], []), whole);
	t.is(lost(FAST_LACP, [cut('n1-a')], ['n1-a']), 'n1-a');
	t.is(lost(FAST_LACP, [], ['n1-a', 'n1-b']), whole);
});

test('failovers are known if the run recorded its ports, or if nothing can fail over', t => {
	const shows = (design: string, idle?: readonly string[]) => {
		const network = networkOf(design);
		return showsFailovers(network, situationOf(network, [], idle));
	};
	const plain = smallCluster({nodes: 3});
	t.deepEqual(
		[
			shows(plain),
			shows(plain.replace('{lan: {}}', '{lan: {spanningTree: rstp}}')),
			shows(bondedOffice(FAST_LACP)),
			shows(bondedOffice(FAST_LACP), []),
		],
		[true, false, false, true],
	);
});

test('users are cut off by the paths, unless packets say otherwise', t => {
	const network = networkOf(bondedOffice(FAST_LACP));
	const running = {
		guest: network.workload.services[0] ?? bug('There are guests'),
		server: deviceId('n1'),
	};
	const why = (effects: readonly Effect[], gotThrough?: boolean) => {
		const situation = situationOf(network, effects);
		const reached = new Map(
			gotThrough === undefined ? [] : [['vm1', new Map([[running.server, gotThrough]])]],
		);
		const now = {...situation, workload: {...situation.workload, reached}};
		return whyLostNow(network, running, now)?.cause.kind;
	};
	const silent = [cut('n1-a'), cut('n1-b', 'no-carrier')];
	t.is(why([]), undefined);
	t.is(why([], false), 'no-answer');
	t.is(why(silent, true), undefined);
	t.is(why(silent), 'no-path');
	t.is(addressMoveMs(network, running), 0);
	t.is(someUsers(network, 'vm1', {kind: 'no-path'}), null);
});

test('some users are named only if they are the same for every guest, and an assumed place is said', t => {
	t.deepEqual([[], ['a'], ['a', 'a'], ['a', 'b'], ['a', null]].map(whoseUsers), [
		null,
		'a',
		'a',
		'some users',
		null,
	]);
	const design = bondedOffice(FAST_LACP);
	t.is(assumedWords(networkOf(design), ['vm1']), '');
	const assumed = networkOf(design.replace('users: office, ', ''));
	t.regex(assumedWords(assumed, ['vm1']), /their place is assumed/);
	t.is(assumedWords(assumed, []), '');
});
