/** docs/accuracy.md: the methods behind docs/evidence.md, the regression suite, and each case in which the tool is wrong. */
import {designCases, type DesignCase, incidents} from './cases.ts';
import {statementId} from './judge-incident.ts';
import type {Known} from './known.ts';

export const PAGE = 'docs/accuracy.md';

const INTRODUCTION = `# Methods and regression cases

## Methods

[The evidence](evidence.md) scored 0.10.0, except for the samples below. A figure stays until a newer sample of its kind replaces it, even if its misses have been fixed.
Written tests got their expected result before any run.

- **After 0.11.0:** the 25 live tests and the 24 silent faults, on a busy host; three of the last 8 were repeated for that.
  The planted mistakes in harm, comparisons and the table are from \`npm run task mutation\`, the last two with \`--quick\`.
  The 139 of 300 are from 0.3.0.
- **After 0.10.0:** the 12 reports. The 12 earlier ones are from 0.10.0, and 2 of them had no fault.
- **0.9.0:** the 36 faults on storage and virtual IPs.
- **After 0.8.0:** the 20 drafts, with \`prove --quick\` in both engines. One draft's probes overloaded the host, so the last 15 ran with slower probes.
- **0.8.0:** the 46 faults on tunnels, the 5 sets of files with the 3 pings, and the 2 newer excerpts.
- **Up to 0.7.0:** the tests over tinc, the random scenarios (\`test/long/drawn-tests.test.ts\` with \`DRAWS=500\`), the library tests, those in version 1, and the 38 excerpts.
- **Up to 0.5.0:** the 32 varied designs, whose screens two models read without the manual; the scripted mistakes, and those in one node's port; the 61 ready designs; and the designs on switches (\`npm run task fidelity -- --random 64\`), which have two to four nodes and no storage.
- **Up to 0.3.0:** vpn-bench's 12 means for three nodes, none of them on OpenVPN; the published pings, of which 41 were new; the compose files, four of them on stand-in images; the 2 ms in a lab (\`npm run bench latency\`); \`plan --stop\`; and the 12 whole logs.
- **0.1.0:** the other logs, \`plan\`, \`audit\`, the exported designs, the guests' places, the 500 random designs (\`npm run task agreement\`), TCP load (\`npm run task fidelity-load\`), and Linux 6.1 (\`npm run record kernel\` or \`storage\`).

A fault on tunnels (\`npm run task fidelity -- --tunnels short\` or \`long\`) runs once in the lab, and with five seeds in the simulator. The two agree unless
a time of the lab lies outside the seeds' range by more than a quarter and 5 s. The rest of robustness is from the tasks \`fuzz\` and \`soak\`, on earlier releases.
Speed is the processor time for a cluster with Ceph, from one run of \`npm run bench growth\` on two cores with Node.js 20.

These times were compared singly:

| case | live | simulated |
| --- | --- | --- |
| Ceph blocks writes after a power loss | 24 to 32 s | 25 to 39 s |
| the same with 2 hosts and default reporters | over 1022 s | 902 s |
| Pacemaker restarts the guest of an isolated node | 12.1 s | 9.5 s |
| OpenFabric after a lost link | 0.1 to 2.1 s | 0.1 to 1.1 s |
| ucarp takes over, with an \`advskew\` of 100 | 2.6 to 4.9 s | 2.9 to 4.7 s |
| tinc reroutes, with default timers | 53 s, 63 s | 5 to 70 s |
| WireGuard returns after a cut of 190 s | 2 of 20 after more than 9 s | up to 5.4 s |

## Regression cases

The rules were fitted to the model-written, model-labelled cases in \`test/fixtures/reality\`, so these figures only show that nothing
broke. \`npm run task accuracy\` runs the cases and generates this page.

- A flawed design counts when it is refused, not ready or inconclusive, and the error or a check that did not pass names the flaw.
  Where a case says so, a named risk is enough.
- A sound design counts when it is ready with no risk but those that its case allows.
- A statement about an incident counts when the simulator shows what the report says.
`;

const SOURCES = `## Sources of the incidents

The observations belong to the linked authors; a model retold each in its case's file, with a design and statements. Cases 38 and 39 rest on work notes in
one personal repository, and 44 on a third party's copy of an article: these sources are weak.
`;

type Row = {
	readonly id: string;
	readonly what: string;
	readonly truth: string;
	readonly whyNot: string;
};

export function accuracyPage(known: Known): string {
	const {flawed, sound} = designCases();
	const designs = (group: string, cases: readonly DesignCase[]): readonly Row[] =>
		cases.map(({file, title, why, whyNot = ''}) => ({
			id: `${group}/${file.replace('.yaml', '')}`,
			what: title,
			truth: why,
			whyNot,
		}));
	const statements = incidents().flatMap(incident =>
		incident.statements.map(({note, whyNot = ''}, index) => ({
			id: statementId(incident, index),
			what: note ?? '',
			truth: incident.source,
			whyNot,
		})),
	);
	const groups: readonly (readonly [title: string, rows: readonly Row[]])[] = [
		['Designs with a fatal flaw', designs('flawed', flawed)],
		['Sound designs', designs('sound', sound)],
		['Statements about incidents', statements],
	];
	const isWrong = ({id}: Row): boolean => Object.hasOwn(known, id);
	return [
		INTRODUCTION,
		table(
			['', 'right', 'of'],
			groups.map(([title, rows]) => [
				title,
				String(rows.filter(row => !isWrong(row)).length),
				String(rows.length),
			]),
		),
		'## Where it is wrong\n',
		...groups
			.map(([title, rows]) => [title, rows.filter(isWrong)] as const)
			.filter(([, rows]) => rows.length > 0)
			.map(
				([title, rows]) =>
					`${title}:\n\n${table(
						['case', 'reported', 'simulated', 'why'],
						rows.map(({id, what, truth, whyNot}) => [
							id,
							...(title === 'Statements about incidents'
								? reportedAndSimulated(known[id] ?? '')
								: [`${what}. ${truth}`, known[id] ?? '']),
							whyNot || 'not known yet',
						]),
					)}`,
			),
		SOURCES,
		table(
			['case', 'source'],
			incidents().map(({name, source}) => [name, source]),
		),
	].join('\n');
}

/** A disagreement reads "FACT: SIMULATED, not REPORTED", and several are joined by semicolons. */
function reportedAndSimulated(disagreement: string): readonly string[] {
	const parts = disagreement.split('; ').map(part => {
		const [, fact = '', simulated = part, reported = ''] =
			/^(.+?(?:: | is ))(.+), not (.+)$/.exec(part) ?? [];
		return {reported: fact + reported.replace(/^(\d+) to \1$/, '$1'), simulated};
	});
	return [
		parts.map(part => part.reported).join('; '),
		parts.map(part => part.simulated).join('; '),
	];
}

function table(heads: readonly string[], rows: readonly (readonly string[])[]): string {
	const line = (cells: readonly string[]): string =>
		`| ${cells.map(cell => cell.replaceAll('|', '\\|')).join(' | ')} |`;
	return `${[line(heads), line(heads.map(() => '---')), ...rows.map(line)].join('\n')}\n`;
}
