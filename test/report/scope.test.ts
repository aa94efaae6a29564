/** An all-clear says what it covers, and a result says where it ends. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {advise, check, prove, report} from '../../src/app/index.ts';
import {listLargeOutages} from '../../src/report/summary/large-outages.ts';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import {answersOf} from '../../src/report/summary/answers.ts';
import {describeLimits} from '../../src/report/summary/limits.ts';
import {shownSteps} from '../../src/report/summary/steps.ts';
import {terminalSummary} from '../../src/report/terminal.ts';
import {findLine} from './_support/whole-table.ts';
import {UNTIL_REPAIR} from '../../src/outcome/disruptions.ts';
import {listFates} from '../../src/outcome/fates.ts';
import {briefCauseOf} from '../../src/outcome/root-causes.ts';

const NODE = {
	resources: {memory: '128GiB'},
	interfaces: {
		eth0: {},
		eth1: {},
		eth2: {address: '10.9.0.$n/24'},
		bond0: {kind: 'bond', ports: ['eth0', 'eth1'], mode: 'active-backup'},
		vmbr0: {kind: 'bridge', ports: ['bond0'], address: '10.0.0.1$n/24', gateway: '10.0.0.1'},
	},
};

const GUEST = {memory: '8GiB', network: 'vmbr0', highlyAvailable: true};

const BOOKS = {...GUEST, server: 'n1', replication: {to: ['n2'], every: '5min'}};

const PAIR = {
	schemaVersion: 2,
	name: 'pair',
	servers: {
		'n1..2': NODE,
		vote: {role: 'arbiter', interfaces: {eth0: {address: '10.0.0.30/24'}}},
	},
	switches: {left: {}, right: {}},
	cables: {
		trunk: {ends: ['left', 'right']},
		'a1..2': {ends: ['n$n.eth0', 'left']},
		'b1..2': {ends: ['n$n.eth1', 'right']},
		toVote: {ends: ['vote.eth0', 'right']},
		direct: {ends: ['n1.eth2', 'n2.eth2']},
	},
	stack: {
		preset: 'proxmox-ve-9',
		corosync: {links: [{over: 'vmbr0'}, {over: 'eth2'}], quorum: {device: {net: {host: 'vote'}}}},
	},
	services: {
		books: BOOKS,
		files: {...GUEST, server: 'n2', replication: {to: ['n1'], every: '15min'}},
	},
	traffic: {migration: {over: 'eth2'}},
	requirements: {purpose: 'company-ha'},
};

/** Each section replaces that of its name. */
const checkPair = (sections: object = {}): Result =>
	check(JSON.stringify({...PAIR, ...sections})).result;

const pair = checkPair();

const stopsOf = ({consequences}: Result, id: string) =>
	consequences.find(row => row.id === id)?.stops?.map(({what}) => what) ?? [];

const screenOf = (result: Result): string =>
	terminalSummary(result, {width: 80, colour: false, reportPath: null}).replaceAll(/\s+/g, ' ');

test('a row says what stops while the guests run on, and nothing of a lost spare path', t => {
	t.deepEqual(
		['cable:direct', 'server:vote', 'cable:toVote', 'cable:a1', 'server:n1'].map(id =>
			stopsOf(pair, id),
		),
		[['replication'], ['failover'], ['failover'], [], []],
	);
	t.regex(findLine(pair, 'cable:direct')?.cells.at(-1) ?? '', /keep running; replication stops/);
});

test('backups stop with their server, and are then no longer among what is not judged', t => {
	const result = checkPair({traffic: {...PAIR.traffic, backup: {to: 'vote', every: '1d'}}});
	t.deepEqual(stopsOf(result, 'server:vote'), ['backups', 'failover']);
	t.notRegex(describeLimits(result).join(), /backups/);
});

test('backups on a server that has the guests’ disks are named among what is not judged', t => {
	const limitsWith = (to: string, sections: object = {}): string =>
		describeLimits(checkPair({...sections, traffic: {...PAIR.traffic, backup: {to}}})).join();
	const onShare = {
		stack: {...PAIR.stack, nfs: {vms: {server: 'vote', clients: ['n1', 'n2'], over: 'vmbr0'}}},
		services: {books: {...GUEST, server: 'n1', storage: 'nfs:vms'}},
	};
	t.regex(
		limitsWith('vote', onShare),
		/the disks of vote, which hold both guests and their backups/,
	);
	t.regex(limitsWith('n2'), /the disks of n2, which hold both/);
	t.notRegex(limitsWith('vote'), /backups/);
});

const effectOf = (result: Result, id: string): string => findLine(result, id)?.cells.at(-1) ?? '';

const BACKED_UP = {traffic: {...PAIR.traffic, backup: {to: 'vote', every: '1d'}}};

test('backups stop on the node that is left, if a failure takes the other with their server', t => {
	const sharedRisks = {rack: {devices: ['n1', 'vote']}};
	const stack = {
		...PAIR.stack,
		corosync: {links: PAIR.stack.corosync.links, quorum: {two_node: true}},
	};
	for (const services of [PAIR.services, {books: BOOKS}]) {
		const result = checkPair({...BACKED_UP, sharedRisks, stack, services});
		t.deepEqual(stopsOf(result, 'shared-risk:rack'), ['backups']);
		t.deepEqual(stopsOf(result, 'server:n1'), []);
	}
});

test('beside lost guests, the whole table says what stops', async t => {
	const sharedRisks = {duct: {cables: ['a1', 'b1']}};
	const proof = check(JSON.stringify({...PAIR, ...BACKED_UP, sharedRisks}));
	t.regex(await report(proof, 'markdown'), /books is unreachable; .*some backups stop/);
	t.notRegex(screenOf(proof.result), /some backups stop/);
});

test('failover that stops for the guests of one node is said', t => {
	t.is(effectOf(pair, 'daemon:n1/corosync-qdevice'), 'keep running; no failover for some guests');
});

const checkMirror = (fencing: string): Result =>
	checkPair({
		power: {feed1: {}, feed2: {}},
		servers: {'n1..2': {...NODE, power: 'feed$n'}},
		switches: {left: {power: 'feed1'}, right: {power: 'feed2'}},
		cables: {...PAIR.cables, toVote: undefined},
		stack: {
			preset: 'rhel-ha',
			corosync: {links: PAIR.stack.corosync.links, quorum: {two_node: true}},
			fencing: {agent: 'fence_ipmilan', at: 'left'},
			drbd: {r0: {nodes: ['n1', 'n2'], over: 'eth2', fencing}},
		},
		services: {'vm1..2': {...GUEST, server: 'n$n', storage: 'drbd:r0'}},
	});

test('DRBD stops replicating without its link, and failover stops if the peer is then barred', t => {
	t.deepEqual(stopsOf(checkMirror('resource-and-stonith'), 'cable:direct'), [
		'replication',
		'failover',
	]);
	t.deepEqual(stopsOf(checkMirror('dont-care'), 'cable:direct'), ['replication']);
});

test('only the switch of the fence devices stops failover, whichever feed a switch is on', t => {
	const result = checkMirror('resource-and-stonith');
	t.regex(effectOf(result, 'switch:left'), /no failover until the repair$/);
	t.deepEqual(stopsOf(result, 'switch:right'), []);
});

test('Gluster stops replicating to a brick that is cut off, unless that is an arbiter', t => {
	const checkVolume = (arbiter: boolean): Result =>
		checkPair({
			servers: {'n1..3': NODE},
			switches: {left: {}, storage: {}},
			cables: {'a1..3': {ends: ['n$n.eth0', 'left']}, 's1..3': {ends: ['n$n.eth2', 'storage']}},
			stack: {
				preset: 'none',
				gluster: {over: 'eth2', volumes: {images: {bricks: ['n1', 'n2', 'n3'], arbiter}}},
			},
			services: {books: {server: 'n1', network: 'vmbr0', storage: 'gluster:images'}},
		});
	t.deepEqual(stopsOf(checkVolume(false), 'cable:s3'), ['replication']);
	t.deepEqual(stopsOf(checkVolume(true), 'cable:s3'), []);
	t.regex(effectOf(checkVolume(true), 'daemon:n1/glusterd'), /; replication stops$/);
});

test('a line names few guests, each with the data that it loses', t => {
	t.regex(
		findLine(pair, 'server:n1')?.cells.at(-1) ?? '',
		/^books or files restarts .*; books loses up to 6 min of data, files 16 min$/,
	);
});

test('what is not judged has only what applies', t => {
	t.deepEqual(pair.notJudged, [
		{what: 'disks'},
		{what: 'backups'},
		{what: 'power'},
		{what: 'site'},
		{what: 'router', names: ['10.0.0.1']},
		{what: 'users-switch'},
	]);
	const servers = {...PAIR.servers, 'n1..2': {...NODE, power: ['feedA', 'feedB']}};
	const {notJudged} = checkPair({servers, power: {feedA: {}, feedB: {}}});
	t.deepEqual(
		notJudged.filter(({what}) => what.includes('power')),
		[{what: 'power-of', names: ['vote', 'left', 'right']}],
	);
});

test('what is never judged stands once in the report, and not on the screen', async t => {
	const proof = check(JSON.stringify(PAIR));
	const general = /disks, the whole site, the router 10\.0\.0\.1 or the users’ own switch/g;
	t.is((await report(proof, 'markdown')).match(general)?.length, 1);
	t.notRegex(screenOf(proof.result), /disks|site|router|own switch/);
});

test('users of a public subnet in a private network depend on a route that is not judged', t => {
	const design = readFileSync('test/fixtures/reality/owners/r01-hetzner-auction-ceph.yaml', 'utf8');
	t.regex(screenOf(check(design).result), /the route from the internet into vswitch-public\./);
});

test('guests in a split network are lost from the other side, and those behind a hung switch from any', t => {
	const hung = check(readFileSync('topology/gallery/san-two-controllers.yaml', 'utf8')).result;
	t.regex(screenOf(hung), /switch lan1 hangs holds both are unreachable ~/);
	const sites = check(readFileSync('topology/gallery/two-sites-10ms.yaml', 'utf8')).result;
	t.is(effectOf(sites, 'cable:line'), 'both are unreachable (from the other side of the split)');
});

test('a saved run of an earlier release does not say what was not judged', t => {
	const older = {...pair, notJudged: [], cards: undefined};
	t.regex(screenOf(pair), /Not judged: backups and power \(none is described\)/);
	t.notRegex(screenOf(older), /Not judged/);
});

test('an unsupported release is on the first screen', t => {
	const result = checkPair({stack: {...PAIR.stack, preset: 'proxmox-ve-7'}});
	t.regex(screenOf(result), /Proxmox VE 7 gets no more security updates/);
});

test('the users’ own switch is in the answer and in the table, outside the verdict', t => {
	const result = checkPair({services: {books: {...BOOKS, users: ['left']}}});
	t.like(findLine(result, 'switch:left'), {tone: 'rare'});
	t.false(result.findings.some(({state, failures}) => state !== 'note' && failures.length > 0));
	t.regex(
		answersOf(result).find(({id}) => id === 'users')?.text ?? '',
		/If switch “left” fails, books is unreachable/,
	);
});

const {quorum: _, ...WITHOUT_QDEVICE} = PAIR.stack.corosync;

const withoutQdevice = (guest: object): Result =>
	checkPair({
		stack: {...PAIR.stack, corosync: WITHOUT_QDEVICE},
		services: {books: {server: 'n1', network: 'vmbr0', ...guest}},
		requirements: {purpose: 'home'},
	});

test('guests are marked as blocking only for a loss that the purpose forbids', t => {
	const marksOf = ({answers}: Result) => [answers.quorum?.mark, answers.guests?.mark];
	t.deepEqual(marksOf(withoutQdevice({})), ['fail', 'accepted']);
	// Its replica could be started by hand, but not without quorum.
	t.deepEqual(marksOf(withoutQdevice({replication: {to: ['n2']}})), ['fail', 'fail']);
});

test('after the needed steps, the screen names the failures that still take most guests', t => {
	const result = withoutQdevice({});
	t.true(
		result.afterNeededSteps?.outagesLeft?.some(({failures}) => failures.includes('server:n1')),
	);
	t.regex(shownSteps(result).outcome.join(' '), /Most guests can still go offline if node n1/);
});

test('advice says where its all-clear ends (long)', async t => {
	const {advice} = await advise(
		JSON.stringify({...PAIR, stack: {...PAIR.stack, corosync: WITHOUT_QDEVICE}}),
	);
	t.true(advice.turning.length > 0);
	t.regex(advice.limits.at(-1) ?? '', /^Not judged: backups and power/);
});

test('when no node is left, neither quorum nor a disk is the cause', t => {
	const result = checkPair({sharedRisks: {rack: {devices: ['n1', 'n2']}}});
	const row = result.consequences.find(({id}) => id === 'shared-risk:rack');
	t.deepEqual(row && [...new Set(listFates(row).map(entry => briefCauseOf(entry, row)))], [
		'no-node',
	]);
	t.regex(row?.reason ?? '', /; books and files stay down: no node is left$/);
});

test('a risk that only a step tells of has its mark there', t => {
	const {nextSteps, findings} = pair;
	const risk = {
		id: 'risk:fans',
		state: 'to-decide',
		title: 'Fans',
		text: 'Fans hum.',
		remedy: null,
		checks: [],
		failures: [],
		questions: [],
		evidence: 'static',
	} as const;
	const step = {
		need: 'recommended',
		text: 'Oil them.',
		why: risk.text,
		toBuy: [],
		isFree: true,
		drawback: null,
		findings: [risk.id],
		reasonOf: risk.id,
		kind: 'repair',
	} as const;
	const result = {...pair, findings: [...findings, risk], nextSteps: [...nextSteps, step]};
	t.regex(screenOf(result), /Key: .*! to decide.*Oil them\. Free\. ! Fans hum\./);
});

const answerOf = (result: Result, question: string): string =>
	answersOf(result).find(({id}) => id === question)?.text ?? '';

test('the answer on guests says when a failure that it does not name takes more of them', t => {
	const result = checkPair({
		services: {
			books: {...GUEST, server: 'n1'},
			'test1..3': {server: 'n2', memory: '1GiB', network: 'vmbr0'},
		},
	});
	t.regex(answerOf(result, 'users'), /^.*books.*If node n2 fails, test1 to test3 stay down/);
});

test('an outage that is left says when it is only that of the users’ own switch', t => {
	const result = checkPair({services: {books: {...BOOKS, users: ['left']}}});
	t.is(
		listLargeOutages(result).find(({failures}) => failures.includes('switch:left'))?.text,
		'switch “left” fails (their users are on it)',
	);
});

test('no split brain is only said of outright failures, if a silent one damages data (long)', async t => {
	const {result} = await prove(JSON.stringify(PAIR));
	const diverged = {
		subject: 'store',
		ids: ['drbd:r0'],
		state: 'diverged',
		...UNTIL_REPAIR,
		cause: {kind: 'copies-diverge'},
	} as const;
	const silentFailures = result.silentFailures.map(row => ({
		...row,
		outcome: {...row.outcome, disruptions: [...row.outcome.disruptions, diverged]},
	}));
	t.notRegex(answerOf(result, 'split-brain'), /links down/);
	t.regex(answerOf({...result, silentFailures}, 'split-brain'), /links down/);
});
