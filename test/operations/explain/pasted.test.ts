/** A damaged or unknown line may cost the answer, but never gives another cause or an all-clear. */
import {readFileSync} from 'node:fs';
import {gunzipSync} from 'node:zlib';
import test from 'ava';
import {explain} from '../../../src/app/explain/explain.ts';
import {createPrng} from '../../../src/core/prng.ts';
import type {Explanation} from '../../../src/operations/explain/explanation.types.ts';
import {noLossText, unreadParts} from '../../../src/report/explanation/words.ts';
import {journalsOf} from '../../bench/logs/journals.ts';
import {gistOf, PASTES} from '../../bench/logs/pasted.ts';
import type {Recording} from '../../bench/logs/recording.types.ts';
import {cutOff, explainFiles, filesOf} from './_support/cluster-log.ts';

type Log = {readonly name: string; readonly text: readonly string[]};

const explained = async (logs: readonly Log[]): Promise<Explanation> =>
	(await explain(logs, {clock: () => Date.UTC(2026, 11, 30)})).explanation;

const ofLines = (...lines: string[]) => explained([{name: 'a.log', text: [lines.join('\n')]}]);

const recordings = ['3x2', 'qdevice'].flatMap(
	name =>
		JSON.parse(
			gunzipSync(readFileSync(`test/fixtures/logs/lab/${name}.json.gz`)).toString(),
		) as Recording[],
);

const ALL_RESET = ['pve1.log', 'pve2.log', 'pve3.log'].map(name => ({
	name,
	text: [readFileSync(`test/fixtures/logs/all-reset/${name}`, 'utf8')],
}));

for (const [title, paste] of Object.entries(PASTES)) {
	test(`logs that are ${title} give the same answer, or none`, async t => {
		const prng = createPrng(1);
		const all = recordings.map(recording => journalsOf(recording, 'excerpts of all nodes', prng));
		for (const logs of [ALL_RESET, ...all]) {
			const change = paste(prng);
			const pasted = logs.map(({name, text}) => ({
				name,
				text: [
					text
						.join('')
						.split('\n')
						.map(line => change(line))
						.join('\n'),
				],
			}));
			const [original, now] = [gistOf(await explained(logs)), gistOf(await explained(pasted))];
			t.true([original, 'cannot tell'].includes(now), `${original} became ${now}`);
		}
	});
}

const CALM = [
	'Jun 09 14:00:00 ash pmxcfs[8]: [dcdb] notice: data verification successful',
	'Jun 09 15:00:00 ash corosync[9]:   [KNET  ] pmtud: Global data MTU changed to: 1397',
];

test('a line of a cluster program is listed unless it is known to be harmless', async t => {
	t.regex(noLossText(await ofLines(...CALM)), /nothing went wrong/);
	for (const program of [
		'corosync',
		'pve-ha-crm',
		'watchdog-mux',
		'pacemaker-execd',
		'sbd',
		'ceph-osd',
	]) {
		const line = `Jun 09 15:30:00 ash ${program}[7]: notice: something new`;
		const answer = await ofLines(...CALM, line);
		t.regex(noLossText(answer), /^Cannot tell/);
		t.deepEqual(
			unreadParts(answer).map(({quote}) => quote?.text),
			[line],
		);
	}
});

test('a daemon’s own reason outranks its exit, and an exit alone is no cause', async t => {
	const exit =
		'Jun 09 14:00:01 ash systemd[1]: ceph-mon@ash.service: Main process exited, code=exited, status=1/FAILURE';
	const firstAfter = async (...errors: string[]) => {
		const errorLines = errors.map(
			error =>
				`Jun 09 14:00:01 ash ceph-mon[7]: 2026-06-09T14:00:01.100+0000 7f00aa1b2640 -1 ${error}`,
		);
		return (await ofLines(...errorLines, exit)).unrest?.first;
	};
	t.like(await firstAfter(), {cause: null, text: 'mon.ash on ash exited.'});
	t.regex(
		(await firstAfter('unable to bind monitor to 10.0.0.1'))?.text ?? '',
		/exited, after this error: unable to bind/,
	);
	t.like(
		await firstAfter(
			'error: monitor data filesystem reached concerning levels of available storage space',
		),
		{cause: 'disk-full'},
	);
});

test('a full OSD in a dump of recent events is not the root disk', async t => {
	const {outage} = await ofLines(
		'debug    -3> 2026-03-04T02:41:17.650+0000 7fe0c33fd640 -1 bluestore(/var/lib/ceph/osd/ceph-5) _txc_add_transaction error (28) No space left on device',
		'./src/os/bluestore/BlueStore.cc: 14871: ceph_abort_msg("unexpected error")',
	);
	t.like(outage?.first, {cause: 'osd-full', certainty: 'sure'});
});

test('that a node went down is never sure, because no line says so', async t => {
	const loss = recordings.find(({fault}) => fault === 'power-loss');
	const {outage} = await explained(
		loss === undefined ? [] : journalsOf(loss, 'all nodes', createPrng(1)),
	);
	t.like(outage?.first, {cause: 'machine-gone', certainty: 'likely'});
});

test('a frame and colours around pasted lines change nothing', async t => {
	const lines = filesOf(cutOff(0, 'beta'))['beta.log'] ?? [];
	const framed = lines.map((line, index) =>
		index === 1 ? `\u001B[32m│${line}   │\u001B[0m` : `│${line}   │`,
	);
	t.deepEqual(await explainFiles({'beta.log': framed}), await explainFiles({'beta.log': lines}));
});
