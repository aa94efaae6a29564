/** A check of the whole cluster that fails already does not hide that it gets worse. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {describeNotJudged} from '../../src/app/compare/not-judged.ts';
import {type Changes, withKeys} from '../_support/key-edits.ts';
import {forecast, gate} from '../_support/pull-requests.ts';
import {listChanges} from '../../src/judge/compare/changes.ts';
import type {CheckId} from '../../src/model/network/check-id.types.ts';

const [MESH, STRETCHED, PACEMAKER] = [
	'topology/gallery/full-mesh-ceph.yaml',
	'topology/gallery/stretched-ceph.yaml',
	'test/fixtures/keys/pacemaker.yaml',
].map(file => readFileSync(file, 'utf8')) as [string, string, string];

const token = (ms: number): Changes => ({
	'stack/corosync/totem': {token: ms, token_coefficient: 0},
});
const pool = (size: number): Changes => ({'stack/ceph/size': size, 'stack/ceph/min_size': 1});
const osds = (pve2: number, pve3: number): Changes => ({'stack/ceph/osds': {pve1: 8, pve2, pve3}});
const monitors = (...nodes: readonly string[]): Changes => ({'stack/ceph/monitors': nodes});
const disk = (size: string): Changes => ({'servers/node1/resources/disk': size});
const quorum = (options: object): Changes => ({'stack/corosync/quorum': options});
const nodeids = (...nodes: readonly number[]): Changes =>
	Object.fromEntries(nodes.map((n, at) => [`servers/node${n}/nodeid`, at + 1]));

const AT_WORK = {'requirements/purpose': 'company-ha'};

/** Each check with a design, the keys with which it fails, and those with which it fails worse. */
const CASES: readonly (readonly [CheckId, string, Changes, Changes])[] = [
	['token-vs-stalls', MESH, token(900), token(400)],
	['ceph-keeps-two-copies', MESH, pool(3), pool(2)],
	['ceph-osds-even', withKeys(MESH, AT_WORK), osds(8, 4), osds(4, 4)],
	['ceph-osds-even', withKeys(MESH, AT_WORK), osds(8, 4), osds(8, 1)],
	['monitors-odd', MESH, monitors('pve1'), monitors('pve1', 'pve2')],
	['stretch-sites-equal', STRETCHED, disk('12TB'), disk('20TB')],
	['nodeid-order', STRETCHED, nodeids(1, 3, 4, 2, 5), nodeids(1, 3, 2, 4, 5)],
	[
		'quorum-configuration',
		MESH,
		quorum({allow_downscale: true}),
		quorum({allow_downscale: true, last_man_standing: true}),
	],
];

const withEntries = (design: string, keys: readonly string[]): string =>
	withKeys(design, {
		acceptRegressions: Object.fromEntries(keys.map(key => [key, 'We agreed.'])),
	});

for (const [index, [id, design, ...changes]] of CASES.entries()) {
	const [bad, worse] = changes.map(keys => withKeys(design, keys)) as [string, string];
	const blocks = (before: string, after: string): boolean =>
		gate(before, after).blockers.some(blocker => blocker.id === id);

	test(`${id} (${index}): failing worse is red, and failing less is not`, t => {
		t.is(forecast(bad).result.checks.find(check => check.id === id)?.status, 'fail');
		t.true(blocks(bad, worse));
		t.false(blocks(worse, bad));
		t.deepEqual(listChanges(forecast(bad), forecast(bad)), []);
	});

	test(`${id} (${index}): an acceptance covers no more, and one without an amount does not either`, t => {
		const {acceptable = []} = gate(design, bad);
		t.false(blocks(design, withEntries(bad, acceptable)));
		t.true(blocks(design, withEntries(worse, acceptable)));
		t.true(blocks(design, withEntries(worse, [`${id} => fails`])));
	});
}

test('a check without costs that fails in another way is listed as not judged', t => {
	const sideOf = (changes: Changes) => forecast(withKeys(PACEMAKER, changes));
	const sbd = (timeout: string): Changes => ({
		'stack/fencing': {agent: 'fence_watchdog', 'stonith-watchdog-timeout': timeout},
	});
	const questions = (...texts: readonly string[]): Changes => ({
		unconfirmed: texts.map(text => ({kind: 'guessed', text})),
	});
	const listed = (before: Changes, after: Changes) =>
		describeNotJudged(sideOf(before), sideOf(after)).join();
	t.regex(listed(sbd('9s'), sbd('6s')), /not judged: sbd-settings .* after 6 s/);
	t.regex(listed(questions('A?'), questions('A?', 'B?')), /not judged: import-confirmed /);
	t.is(listed(sbd('9s'), {...sbd('9s'), 'services/vm1/memory': '15GiB'}), '');
	// It passed before, or it blocks now, so it is a regression.
	t.is(listed(sbd('10s'), sbd('6s')), '');
	t.is(listed(sbd('9s'), sbd('4s')), '');
});
