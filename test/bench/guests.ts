/**
 * What guests cost a live lab: `prove --quick` of one draft of `init` with few and with many guests, on five nodes with MLAG, Ceph and a
 * pair of firewalls.
 *
 *   npm run bench guests                      5 and 80 guests
 *   npm run bench guests -- --guests 5,300
 *
 * Needs Docker, the draft's node image and a quiet host. The aims: 80 guests take at most 1.2 times as long as 5, and a proof takes at
 * most twice the time that it announces.
 */
import {mkdtemp, rm} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {parseArgs} from 'node:util';
import {ringproof} from '../_support/cli.ts';

const DRAFT =
	'init --yes --nodes 5 --where room --network mlag --storage ceph --purpose company-ha --firewall pair';

const {values} = parseArgs({options: {guests: {type: 'string', default: '5,80'}}});

let firstSeconds: number | undefined;
for (const guests of values.guests.split(',')) {
	const {exitCode, seconds, announcedSeconds} = await proveDraft(guests);
	firstSeconds ??= seconds;
	const ratios = [
		`${(seconds / firstSeconds).toFixed(2)} of the first`,
		`${(seconds / announcedSeconds).toFixed(2)} of the announced time`,
	];
	process.stdout.write(
		`${guests} guests: exit code ${exitCode} after ${seconds.toFixed(0)} s, ${ratios.join(', ')}\n`,
	);
}

async function proveDraft(guests: string) {
	const cwd = await mkdtemp(join(tmpdir(), 'ringproof-bench-'));
	try {
		await ringproof([...DRAFT.split(' '), '--guests', guests], {cwd});
		const startMs = performance.now();
		const {exitCode, stderr} = await ringproof(
			['prove', 'cluster.yaml', '--engine', 'docker', '--quick'],
			{cwd},
		);
		const seconds = (performance.now() - startMs) / 1000;
		const [, number, unit] = /It takes about (\d+) (s|min)/.exec(stderr) ?? [];
		return {exitCode, seconds, announcedSeconds: Number(number) * (unit === 'min' ? 60 : 1)};
	} finally {
		await rm(cwd, {recursive: true, force: true});
	}
}
