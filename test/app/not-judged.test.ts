/** An edit is judged, weakens a protection, or is listed as not judged. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {describeNotJudged} from '../../src/app/compare/not-judged.ts';
import {describeChange} from '../../src/report/comparison/change-text.ts';
import {type Changes, compiled, withKeys} from '../_support/key-edits.ts';
import {withoutAdvice} from '../_support/without-advice.ts';
import {listChanges} from '../../src/judge/compare/changes.ts';

const [SAN, PAIR, EVEN] = [
	'test/fixtures/keys/storage.yaml',
	'test/fixtures/keys/pacemaker.yaml',
	'topology/gallery/two-nodes-and-a-pi.yaml',
].map(file => readFileSync(file, 'utf8')) as [string, string, string];

function sideOf(design: string, changes: Changes) {
	const designText = withKeys(design, changes);
	return {designText, network: compiled(designText), result: withoutAdvice(designText)};
}

const iscsi = (multipath: object, protection = 'cluster-lvm'): Changes => ({
	'stack/nvme': null,
	'stack/iscsi': {
		fast: {
			target: 'box',
			initiators: ['n1', 'n2', 'n3'],
			over: ['sa', 'sb'],
			protection,
			multipath,
		},
	},
	'services/db/storage': 'iscsi:fast',
});
const retry = (value: unknown): Changes => iscsi({no_path_retry: value});
/** This guest has its disk on the backup server, so it would gain from backups elsewhere. */
const OFF_NAS = {'services/web': null};
const KEEPALIVE = {'switches/sw1/keepalive': true, 'switches/sw2/keepalive': true};
const NO_DEVICE = {'stack/corosync/quorum/device': null, 'servers/pi/role': 'bystander'};
const BY_NODE = {...NO_DEVICE, 'stack/corosync/quorum/auto_tie_breaker': true};

test('a protection against a second failure is lost in one direction only (long)', t => {
	for (const [protection, design, strong, weak] of [
		['path-wait', SAN, retry('queue'), iscsi({})],
		['path-wait', SAN, retry(60), retry(2)],
		['path-wait', SAN, {'stack/nvme/fast/ctrl_loss_tmo': -1}, {}],
		['path-wait', PAIR, {}, {'stack/iscsi/vms/replacement_timeout': 15}],
		['copies', SAN, OFF_NAS, {...OFF_NAS, 'traffic/backup/to': 'n1'}],
		['peer-keepalive', PAIR, KEEPALIVE, {}],
		['storm-control', PAIR, {'switches/sw1/stormControl/broadcast': 500}, {}],
		['tie-breaker', EVEN, {}, NO_DEVICE],
		['tie-breaker', EVEN, BY_NODE, NO_DEVICE],
	] as const) {
		const sides = [sideOf(design, strong), sideOf(design, weak)] as const;
		const changes = listChanges(...sides, {kinds: ['protection']});
		t.like(changes, [{protection, direction: 'worse', status: 'fail'}]);
		t.is(changes.length, 1);
		t.notRegex(changes.map(describeChange).join(), /undefined|Infinity|NaN/);
	}
});

test('a faster change of path, and another way to break a tie, lose no protection', t => {
	const faster = iscsi({no_path_retry: 'queue', fast_io_fail_tmo: 1});
	const lost = (design: string, before: Changes, after: Changes) =>
		listChanges(sideOf(design, before), sideOf(design, after), {kinds: ['protection']});
	t.deepEqual(lost(SAN, retry('queue'), faster), []);
	t.deepEqual(lost(EVEN, {}, BY_NODE), []);
});

test('an edit of a key that no forecast reads is listed, and no other', t => {
	const before = sideOf(PAIR, {});
	const listed = (changes: Changes) => describeNotJudged(before, sideOf(PAIR, changes));
	const memory = {'services/vm1/memory': '15GiB'};
	t.deepEqual(listed({...memory, 'stack/clusterName': 'other'}), [
		'Changed, and not judged: stack.clusterName.',
	]);
	t.deepEqual(listed(memory), []);
	t.deepEqual(listed({title: 'Renamed', 'switches/sw1/price': '900 EUR'}), []);
	t.deepEqual(listed(KEEPALIVE), []);
	// The models read these keys, and find nothing worse.
	t.deepEqual(listed({'services/vm1/maxRestart': 5, 'times/edgePort': '30s'}), []);
	t.deepEqual(listed({'stack/corosync/links/0/mcastport': 5405}), []);
	t.deepEqual(describeNotJudged(undefined, before), []);
});
