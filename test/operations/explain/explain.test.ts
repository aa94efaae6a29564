import {readFile} from 'node:fs/promises';
import test from 'ava';
import {
	type SuspectFailure,
	listSuspectFailures,
	runFailure,
	tryFailures,
} from '../../../src/app/explain/try-failures.ts';
import {openDesign} from '../../../src/app/design/design.ts';
import {explain, type Explained} from '../../../src/app/explain/explain.ts';
import {startWorkers} from '../../../src/workers/worker-pool.ts';
import {simulateLogs} from '../../../src/operations/explain/design/simulated-logs.ts';
import {parseScenario} from '../../../src/engines/scenario/load-scenario.ts';
import {planRuns} from '../../../src/engines/scenario/plan.ts';

/** The day after the fixtures’ night. */
const NOW = Date.UTC(2026, 10, 22);
const at = (hour: number, minute: number, second: number): number =>
	Date.UTC(2026, 10, 21, hour, minute, second);

async function explained(...names: readonly string[]): Promise<Explained> {
	const logs = await Promise.all(
		names.map(async name => ({
			name,
			text: [await readFile(`test/fixtures/logs/${name}`, 'utf8')],
		})),
	);
	return explain(logs, {clock: () => NOW});
}

const explainText = async (text: string): Promise<Explained> =>
	explain([{name: 'node.log', text: [text]}], {clock: () => NOW});

test('a switch that took all nodes down is found, with the resets that followed', async t => {
	const {explanation} = await explained(
		'all-reset/pve1.log',
		'all-reset/pve2.log',
		'all-reset/pve3.log',
	);
	const {outage, logs} = explanation;
	const first = outage?.first;
	t.is(outage?.fromMs, at(3, 0, 20));
	t.is(outage?.toMs, at(3, 3, 27));
	t.like(first, {cause: 'port-down', atMs: at(3, 0, 12), nodes: ['pve1', 'pve2', 'pve3']});
	t.regex(first?.quote?.text ?? '', /eno1 NIC Link is Down/);
	t.regex((outage?.lost ?? []).join(), /without quorum for 3 min 7 s.*All 3 nodes were reset/);
	t.deepEqual(
		logs.members.map(({nodeid, clockAheadMs}) => [nodeid, clockAheadMs]),
		[
			[1, 0],
			[2, 0],
			[3, 30_000],
		],
	);
});

test('one log claims nothing about nodes that it cannot know', async t => {
	const {explanation} = await explained('all-reset/pve1.log');
	t.deepEqual(
		explanation.logs.members.map(({hasLog}) => hasLog),
		[true, false, false],
	);
	t.notRegex((explanation.outage?.lost ?? []).join(), /whole cluster|node-[23]/);
	t.regex(explanation.outage?.open.join() ?? '', /no log of node-2 and node-3/);
});

test('each form of journalctl and syslog gives the same answer', async t => {
	const messages = [
		['kernel', 'e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:'],
		['corosync[7]', '[KNET  ] link: host: 2 link: 0 is down'],
		['corosync[7]', '[KNET  ] link: host: 3 link: 0 is down'],
		['corosync[7]', '[TOTEM ] A new membership (1.5) was formed. Members left: 2 3'],
		[
			'corosync[7]',
			'[QUORUM] This node is within the non-primary component and will NOT provide any services.',
		],
		['corosync[7]', '[QUORUM] Members[1]: 1'],
		['cron[8]', 'the last word'],
	] as const;
	const seconds = [0, 1, 1, 9, 9, 9, 60];
	const times = seconds.map(second => new Date(at(3, 0, 0) + second * 1000).toISOString());
	const forms: Readonly<Record<string, (iso: string, program: string, text: string) => string>> = {
		short: (iso, program, text) => `Nov 21 ${iso.slice(11, 19)} pve1 ${program}: ${text}`,
		precise: (iso, program, text) => `Nov 21 ${iso.slice(11, 19)}.000000 pve1 ${program}: ${text}`,
		iso: (iso, program, text) => `${iso.slice(0, 19)}+0000 pve1 ${program}: ${text}`,
		rsyslog: (iso, program, text) => `${iso.slice(0, 19)}.000000+00:00 pve1 ${program}: ${text}`,
		unit: (iso, program, text) =>
			`Sat ${iso.slice(0, 10)} ${iso.slice(11, 19)} UTC pve1 ${program.replace('[', '.service[')}: ${text}`,
		json: (iso, program, text) =>
			JSON.stringify({
				__REALTIME_TIMESTAMP: String(Date.parse(iso) * 1000),
				_HOSTNAME: 'pve1',
				SYSLOG_IDENTIFIER: program.replace(/\[.*/, ''),
				MESSAGE: text,
			}),
	};
	for (const [form, write] of Object.entries(forms)) {
		const lines = messages.map(([program, text], index) =>
			write(times[index] ?? '', program, text),
		);
		const {outage} = (await explainText(lines.join('\n'))).explanation;
		t.is(outage?.first?.cause, 'card-hangs', form);
		t.is(outage?.first?.atMs, at(3, 0, 0), form);
		t.is(outage?.fromMs, at(3, 0, 9), form);
	}
});

test('a node that is reset while it has quorum is reported, with the writes that were stuck', async t => {
	const {outage} = (
		await explainText(`Nov 21 03:00:16 pve2 corosync[27]:   [QUORUM] Sync members[2]: 2 3
Nov 21 03:00:16 pve2 corosync[27]:   [TOTEM ] A new membership (2.77e) was formed. Members
Nov 21 03:00:17 pve2 pmxcfs[18]: [status] notice: cpg_send_message retry 80
Nov 21 03:00:34 pve2 watchdog-mux[16]: client watchdog expired - disable watchdog updates`)
	).explanation;
	t.regex((outage?.lost ?? []).join(), /pve2 was reset by the HA watchdog/);
	t.like(outage?.first, {atMs: at(3, 0, 16), cause: null});
	t.like(outage?.chain[0], {atMs: at(3, 0, 17)});
});

test('a tunnel that timed out is the cause, also from OpenVPN’s own log file', async t => {
	const corosync = `Nov 21 03:00:02 pve1 corosync[12]:   [KNET  ] link: host: 2 link: 0 is down
Nov 21 03:00:09 pve1 corosync[12]:   [TOTEM ] A new membership (1.5a) was formed. Members left: 2
Nov 21 03:00:09 pve1 corosync[12]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
Nov 21 03:00:09 pve1 corosync[12]:   [QUORUM] Members[1]: 1`;
	const tunnel = '2026-11-21 03:00:00 [pve2] Inactivity timeout (--ping-restart), restarting';
	const logs = [
		{name: 'syslog', text: [corosync]},
		{name: 'pve1.log', text: [tunnel]},
	];
	const {outage} = (await explain(logs, {clock: () => NOW})).explanation;
	t.like(outage?.first, {cause: 'tunnel-down', atMs: at(3, 0, 0), nodes: ['pve1']});
});

test('where one of three went silent, nothing is claimed about its cables', async t => {
	const {outage} = (
		await explainText(`Nov 21 03:00:38 pve1 corosync[12]:   [KNET  ] link: host: 3 link: 0 is down
Nov 21 03:00:38 pve1 corosync[12]:   [KNET  ] link: host: 3 link: 1 is down
Nov 21 03:00:44 pve1 corosync[12]:   [QUORUM] Sync members[2]: 1 2
Nov 21 03:00:44 pve1 corosync[12]:   [TOTEM ] A new membership (1.5a) was formed. Members left: 3
Nov 21 03:00:44 pve1 corosync[12]:   [QUORUM] Members[2]: 1 2`)
	).explanation;
	t.deepEqual(outage?.first?.nodes, ['node-3']);
	t.deepEqual(outage?.nextTime, []);
	t.regex((outage?.open ?? []).join(), /log of node-3 would help most/);
});

const LAN = `
schemaVersion: 1
name: lan
title: Three servers on one switch
servers:
  a: {nodeid: 1, interfaces: {eth0: {address: 10.0.0.1/24}}}
  b: {nodeid: 2, interfaces: {eth0: {address: 10.0.0.2/24}}}
  c: {nodeid: 3, interfaces: {eth0: {address: 10.0.0.3/24}}}
switches: {sw: {}}
cables:
  a-sw: {ends: [a.eth0, sw]}
  b-sw: {ends: [b.eth0, sw]}
  c-sw: {ends: [c.eth0, sw]}
stack: {preset: corosync-3, corosync: {links: [{over: eth0}]}}
`;

test('a design names the failure, whatever its servers are called, and the scenario repeats it', async t => {
	const logs = [1, 2, 3].map(async id => ({
		name: `pve${String(id)}.log`,
		text: [await readFile(`test/fixtures/logs/all-reset/pve${String(id)}.log`, 'utf8')],
	}));
	const {explanation, network} = await explain(await Promise.all(logs), {
		clock: () => NOW,
		design: LAN,
	});
	const {cause, logs: read} = explanation;
	t.deepEqual(
		read.members.map(({name}) => name),
		['a', 'b', 'c'],
	);
	t.deepEqual(cause?.suspects[0]?.titles, ['Power loss of the switch sw']);
	t.deepEqual(
		cause?.preventedBy.map(({id}) => id),
		['second-ring-link:own-switch'],
	);
	const scenario = parseScenario(cause?.scenario ?? '', 'outage.yaml');
	const [plan] = planRuns([scenario], {network, seed: 1});
	t.is(plan?.refusal, null);
});

test('a line that a backup fills is among the causes of what looks like a bad cable', async t => {
	const slow = LAN.replace('ends: [b.eth0, sw]', 'ends: [b.eth0, sw], rate: 20Mbit, queue: 2MB');
	const design = openDesign(slow);
	const isFull = ({title}: SuspectFailure): boolean => title.startsWith('b-sw full');
	const truth = listSuspectFailures(design.network).find(isFull);
	t.truthy(truth);
	const run = truth && (await runFailure(design.network, truth, 7));
	const logs = [...simulateLogs(design.network, run ?? {events: []}, NOW)].map(([name, lines]) => ({
		name: `${name}.log`,
		text: [lines.join('\n')],
	}));
	const {explanation} = await explain(logs, {design});
	t.regex(explanation.cause?.suspects[0]?.titles.join() ?? '', /b-sw full of bulk traffic/);
});

test('threads find the same signatures of each failure as one thread does', async t => {
	const {network} = openDesign(LAN);
	const failures = listSuspectFailures(network).filter((_, index) => index % 8 === 0);
	const alone = await tryFailures(network, failures, {seeds: [1, 2, 3]});
	await using pool = startWorkers({network, seed: 1}, 2);
	t.true(alone.length > 0);
	t.deepEqual(await tryFailures(network, failures, {seeds: [1, 2, 3], pool}), alone);
});

test('settings that differ from the design’s are named: a token that is too short, votes that are counted otherwise (long)', async t => {
	const text = `Nov 21 03:00:01 a corosync[7]: [TOTEM ] A processor failed, forming new configuration: token timed out (1000ms), waiting 1200ms for consensus.
Nov 21 03:00:03 a corosync[7]: [QUORUM] Sync members[2]: 1 2
Nov 21 03:00:03 a corosync[7]: [TOTEM ] A new membership (1.5) was formed. Members left: 3
Nov 21 03:00:03 a corosync[7]: [QUORUM] This node is within the non-primary component and will NOT provide any services.
Nov 21 03:00:03 a corosync[7]: [QUORUM] Members[2]: 1 2`;
	const {explanation} = await explain([{name: 'a.log', text: [text]}], {
		clock: () => NOW,
		design: LAN,
	});
	const settings = explanation.cause?.settings.join() ?? '';
	t.regex(settings, /waited 1 s for the token, and by the design it waits 3.65 s/);
	t.regex(settings, /lost quorum with 2 votes.*expected_votes is higher/);
});

test('a design of another cluster is refused', async t => {
	const text = 'Nov 21 03:00:00 pve1 corosync[7]: [KNET  ] link: host: 9 link: 0 is down';
	const error = await t.throwsAsync(
		explain([{name: 'pve1.log', text: [text]}], {clock: () => NOW, design: LAN}),
	);
	t.regex(error.message, /other-cluster.*node 9/);
});

test('a masked answer names no node, not even inside a lock’s or a file’s name', async t => {
	const text = `Nov 21 03:00:00 Tiger pve-ha-lrm[7]: lost lock 'ha_agent_tiger_lock - cfs lock update failed`;
	const {explanation} = await explain([{name: 'journal-tiger.txt', text: [text]}], {mask: true});
	t.regex(JSON.stringify(explanation), /ha_agent_node-1_lock/);
	t.notRegex(JSON.stringify(explanation), /tiger/i);
});

const PRIVATE_LINES = `Nov 21 02:17:01 pve1 corosync[901]:   [QUORUM] Members[3]: 1 2 3
Nov 21 03:00:05 pve1 pvestatd[11]: metrics send error: 500 Can't connect to http://graf.acme.example/write?p=Pw4Metrics
Nov 21 03:00:06 pve1 pvestatd[11]: storage 'payroll-files' is not online
Nov 21 03:00:16 pve1 pvestatd[11]: storage 'payroll-files' is not online
Nov 21 03:00:17 pve1 pvestatd[11]: mount error: smb://filer/x?pin=73917391 password=disk,user=jdoe for \\\\ledger.acme.example
Nov 21 03:00:18 pve1 kernel: nfs: server vault.acme.example not responding, still trying
Nov 21 03:00:19 pve1 kernel: drbd mergers/0 drbd1: Split-Brain detected but unresolved, dropping connection!
Nov 21 03:00:20 pve1 pmxcfs[8]: [main] crit: invalid ticket 55115511 for the node
Nov 21 03:00:21 pve1 acme-sync[9]: error: cannot write 66226622`;

test('a masked answer has no private word, and quotes no line that was not understood', async t => {
	const secrets =
		'Pw4Metrics acme payroll 73917391 password=disk jdoe ledger vault mergers 55115511 66226622'.split(
			' ',
		);
	const found = new Set<string>();
	const [first = '', ...lines] = PRIVATE_LINES.split('\n');
	for (const text of [PRIVATE_LINES, ...lines.map(line => `${first}\n${line}`)]) {
		const answer = async (mask: boolean) =>
			JSON.stringify(await explain([{name: 'acme/acme-1.log', text: [text]}], {mask}));
		const [plain, masked] = [await answer(false), await answer(true)];
		for (const secret of secrets) {
			if (plain.includes(secret)) found.add(secret);
			t.false(masked.includes(secret), secret);
		}
	}
	t.deepEqual([...found].sort(), secrets.toSorted());
});

test('masking changes no finding', async t => {
	const findings = async (mask: boolean) => {
		const {explanation} = await explain([{name: 'a.log', text: [PRIVATE_LINES]}], {mask});
		const {outage, unrest, warnings, open} = explanation;
		const {first, timeline = []} = outage ?? unrest ?? {};
		return [
			first?.cause,
			first?.certainty,
			timeline.map(({kind}) => kind),
			warnings.length,
			open.length,
		];
	};
	const plain = await findings(false);
	t.truthy(plain[0]);
	t.deepEqual(await findings(true), plain);
});

test('logs without a line of corosync are placed on a design by their host names', async t => {
	const text = `Nov 21 03:00:00 a cron[8]: a job
Nov 21 03:00:00 backup cron[8]: a job
Nov 21 03:00:01 c kernel: igb 0000:01:00.0 eth0: igb: eth0 NIC Link is Down`;
	const {explanation} = await explain([{name: 'all.log', text: [text]}], {design: LAN});
	t.deepEqual(
		explanation.logs.members.map(({hasLog}) => hasLog),
		[true, false, true],
	);
	t.like(explanation.unrest?.first, {cause: 'port-down', nodes: ['c']});
});
