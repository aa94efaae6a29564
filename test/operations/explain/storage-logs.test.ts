/**
 * What Linux's storage clients logged under qemu, against what became of the writes in those runs. To record it again:
 * `npm run record storage -- --only iscsi-multipath,nvme,nfs,iscsi --journal test/fixtures/logs/storage.jsonl.gz`
 */
import {readFileSync} from 'node:fs';
import {gunzipSync} from 'node:zlib';
import test, {type ExecutionContext} from 'ava';
import {groupBy} from '../../../src/core/group-by.ts';
import type {ExplainedOutage} from '../../../src/operations/explain/explanation.types.ts';
import {explainFiles} from './_support/cluster-log.ts';

type Answer = {readonly pauseS: number; readonly fails: boolean};
type Case = {readonly design: string; readonly fault: string};

const rowsOf = <Row>(text: string) =>
	text
		.trim()
		.split('\n')
		.map(line => JSON.parse(line) as Case & Row);
const titleOf = ({design, fault}: Case) => `${design}: ${fault}`;

const journal = rowsOf<{line: string}>(
	gunzipSync(readFileSync('test/fixtures/logs/storage.jsonl.gz')).toString(),
);
const answers = rowsOf<Answer>(readFileSync('test/fixtures/kernel-storage.jsonl', 'utf8'));

/** A client complains after its timeouts, which add up to this. */
const UNSEEN_S = 15;

function checkOutage(t: ExecutionContext, outage: ExplainedOutage | null, {pauseS, fails}: Answer) {
	const {fromMs = 0, toMs = 0, first, lost} = outage ?? {};
	const lengthS = (toMs - fromMs) / 1000;
	t.is(first?.cause, 'path-down');
	t.true(Math.abs(pauseS - lengthS) <= UNSEEN_S, `${lengthS} s of ${pauseS} s`);
	t.is(String(lost).includes('Reads or writes failed'), fails);
}

for (const [title, rows] of groupBy(journal, titleOf)) {
	test(title, async t => {
		const {outage, unrest, isAllClear} = await explainFiles({
			'host.log': rows.map(({line}) => line),
		});
		const answer = answers.find(candidate => titleOf(candidate) === title);
		t.false(isAllClear);
		// These NFS faults and the shortest cuts end before any timeout.
		if (answer === undefined || /^nfs|for 4 s/.test(title)) {
			t.deepEqual([outage, unrest], [null, null]);
		} else if (/: .*path/.test(title)) {
			t.like({outage, unrest}, {outage: null, unrest: {first: {cause: 'path-down'}}});
		} else if (title.includes('boots')) {
			t.is(outage?.first?.cause, 'connect-failed');
		} else {
			checkOutage(t, outage, answer);
		}
	});
}
