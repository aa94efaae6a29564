import {readFileSync} from 'node:fs';
import test from 'ava';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {importFiles} from '../../../src/operations/import/import.ts';
import {filesIn} from '../_support/cases.ts';

const FOLDER = 'test/fixtures/audit/storage';

/** The sample's cluster, with one text of its report replaced. */
function imported(from = '', to = '') {
	const files = filesIn(FOLDER).map(file => ({...file, text: file.text.replace(from, to)}));
	const {text, findings} = importFiles(files);
	return {traffic: loadNetwork(text ?? '', 'design.yaml').traffic, findings};
}

test('the migration network, its limit and the backup job are read', t => {
	t.true(readFileSync(`${FOLDER}/ash.txt`, 'utf8').includes('migration=51200'));
	const {migration, backup} = imported().traffic;
	t.deepEqual(
		migration.ends?.map(({address}) => address),
		['10.22.0.11', '10.22.0.12'],
	);
	t.is(migration.limitBps, Math.round((51_200 * 8192) / 1e6) * 1e6);
	t.like(backup, {everyMs: 86_400_000, limitBps: 819e6, isIncremental: true});
	t.is(backup?.ends[0]?.address, '10.20.0.60');
});

test('the default limit holds for migrations unless they have their own', t => {
	t.is(imported(',migration=51200', '').traffic.migration.limitBps, 1680e6);
	t.is(imported('migration=51200', 'migration=0').traffic.migration.limitBps, null);
});

test('a migration network that a node lacks, and a distant backup server, are reported', t => {
	const lacking = imported('network=10.22.0.0/24', 'network=10.99.0.0/24');
	t.true(lacking.findings.some(({text}) => text.includes('10.99.0.0/24')));
	const distant = imported('10.20.0.60', '203.0.113.9');
	t.is(distant.traffic.backup, null);
	t.true(distant.findings.some(({text}) => text.includes('203.0.113.9')));
});

test('a disabled job is no backup', t => {
	t.is(imported('\tenabled 1', '\tenabled 0').traffic.backup, null);
});

test('max_workers is the number of migrations at once', t => {
	t.is(imported().traffic.migrationsAtOnce, 4);
	t.is(imported('bwlimit: default', 'max_workers: 8\n$&').traffic.migrationsAtOnce, 8);
});

test('HA guests that are kept stopped count for the workers', t => {
	const entries = ['stopped', 'disabled', 'ignored'].map(
		(state, index) => `vm: 90${index}\n\tstate ${state}\n`,
	);
	const files = [...filesIn(FOLDER), {name: 'resources.cfg', text: entries.join('\n')}];
	t.is(loadNetwork(importFiles(files).text ?? '', 'design.yaml').traffic.stoppedHaGuests, 2);
});

test('a node’s vzdump.conf holds where the job is silent, and the fastest node counts', t => {
	const withoutDefaults = (text: string) => text.replace(/# cat \/etc\/vzdump\.conf\n.*\n/, '');
	const backupWith = (job: string, ...defaults: readonly string[]) => {
		const files = filesIn(FOLDER).map(({name, text}, index) => ({
			name,
			text: `${withoutDefaults(text).replace('\tbwlimit 100000', job)}\n# cat /etc/vzdump.conf\n#bwlimit: KBPS\n${defaults[index] ?? ''}\n`,
		}));
		return loadNetwork(importFiles(files).text ?? '', 'design.yaml').traffic.backup;
	};
	t.is(backupWith('', 'bwlimit: 10000', 'bwlimit: 50000')?.limitBps, 410e6);
	t.is(backupWith('', 'bwlimit: 10000')?.limitBps, null);
	t.is(backupWith('\tbwlimit 0', 'bwlimit: 10000', 'bwlimit: 10000')?.limitBps, null);
	const metadata = 'pbs-change-detection-mode: metadata';
	t.false(backupWith('', metadata, metadata)?.readsContainersWhole);
	t.true(backupWith('', metadata)?.readsContainersWhole);
	t.false(backupWith('\tpbs-change-detection-mode metadata')?.readsContainersWhole);
});

test('a stated purpose is written into the design', t => {
	const {text} = importFiles(filesIn(FOLDER), {purpose: 'home'});
	t.is(loadNetwork(text ?? '', 'design.yaml').requirements.survival.purpose, 'home');
});
