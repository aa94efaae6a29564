/** What real OSDs and monitors logged during faults in the live lab. test/bench/record-ceph-logs.ts records them. */
import {readFileSync} from 'node:fs';
import {gunzipSync} from 'node:zlib';
import test from 'ava';
import type {Recording} from '../../bench/logs/recording.types.ts';
import {explainFiles} from './_support/cluster-log.ts';

/** The first finding for each fault; VICTIM is the host that it struck. */
const FIRST: Readonly<Record<string, string | null>> = {
	none: null,
	'osd-stop': null,
	'back-cut': 'on VICTIM stopped answering .* cluster \\(back\\) network only',
	'front-cut': 'on VICTIM stopped answering .* public \\(front\\) network only',
	'power-loss': 'on VICTIM stopped answering Ceph’s heartbeats\\.',
	'osd-stall': 'on VICTIM stopped answering Ceph’s heartbeats\\.',
	'osd-crash': 'on VICTIM refused connections',
	'monitor-crash': 'mon\\.VICTIM dropped out',
	'two-monitors-crash': 'mon\\.VICTIM found no quorum',
};

/** The lab runs no manager, and gives CRUSH buckets a prefix. */
const journalOf = ({lines}: Recording, host: string): readonly string[] =>
	lines
		.filter(({node, message}) => node === host && !message.includes('MGR_DOWN'))
		.map(
			({atMs, program, message}) =>
				`${new Date(atMs).toISOString()} ${host} ${program}[100]: ${message.replace('host=host.', 'host=')}`,
		);

for (const hosts of [3, 4]) {
	const text = gunzipSync(readFileSync(`test/fixtures/logs/ceph/${hosts}-hosts.json.gz`));
	const recordings = JSON.parse(text.toString()) as Recording[];
	for (const recording of recordings.filter(({lines}) => lines.length > 0)) {
		const {fault, victim, nodes} = recording;
		test(`${hosts} hosts: ${fault}`, async t => {
			const {outage, unrest, planned} = await explainFiles(
				Object.fromEntries(nodes.map(node => [`${node}.log`, journalOf(recording, node)])),
			);
			const [stated, wanted] = [(outage ?? unrest)?.first?.text, FIRST[fault] ?? null];
			if (wanted === null) {
				t.is(stated, undefined);
			} else {
				t.regex(stated ?? '', new RegExp(wanted.replace('VICTIM', victim)));
			}
			t.is(planned.length, Number(fault === 'osd-stop'));
		});
	}
}
