/** The law of agreement: for one run, the row, a chaos test's harm, the what-if and the studio's last picture give every subject the same state. */
import {readFileSync} from 'node:fs';
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {range} from 'es-toolkit/math';
import {type Design, openDesign} from '../../src/app/design/design.ts';
import {check, prove} from '../../src/app/index.ts';
import {findDepartures, listRecords} from '../report/_support/record-laws.ts';
import {mixedDesign} from '../report/_support/mixed-design.ts';
import {realisticDesign} from '../_support/realistic/design.ts';
import {createPrng} from '../../src/core/prng.ts';
import {tableFailuresOf} from '../../src/outcome/catalogue/failures.ts';
import {withTestFields} from '../../src/app/prove/compare-runs.ts';
import {runWhatIf} from '../../src/app/what-if/what-if.ts';
import type {WhatIfFault} from '../../src/app/what-if/what-if.types.ts';
import {ifRefused} from '../../src/core/errors.ts';
import {groupBy} from '../../src/core/group-by.ts';
import {HARM_MS} from '../../src/engines/readings/thresholds.ts';
import {buildImpactTable} from '../../src/judge/impact/table.ts';
import {findUnmentionedHarm} from '../../src/judge/scoring/tests/harm.ts';
import {coversMoment, idsOf, isLasting, onlyFor} from '../../src/outcome/disruptions.ts';
import {faultsSpanOf} from '../../src/outcome/history/read.ts';
import type {Disruption, Subject} from '../../src/outcome/outcome.types.ts';
import {STATES} from '../../src/outcome/states.ts';
import {summarise} from '../../src/outcome/summary.ts';
import {readSoFar} from '../../src/outcome/history/so-far.ts';
import {sceneOf} from '../../src/studio/play/scene.ts';
import {haGuest, smallCluster, TWO_NODE} from '../_support/small-clusters.ts';
import {editDesignData} from '../../src/model/edit/edit-design.ts';
import type {Downtime} from '../../src/outcome/history/downtimes.ts';
import {listDaemonDisagreements} from '../outcome/_support/daemon-law.ts';
import {sampled} from '../rooms/halves.ts';

/** `FIRST_DRAW=5001 DRAWS=40` draws other designs. */
const FIRST = Number(process.env['FIRST_DRAW'] ?? 1);
const COUNT = Number(process.env['DRAWS'] ?? 300);

const always = (): boolean => true;
const ifLong = ({fromMs, toMs}: Disruption): boolean =>
	toMs === null || toMs - fromMs > HARM_MS.diskTimeout;

/**
 * What a test that expects nothing has to report. It has no word for the states that are `null`: they are the fault itself, or count by what
 * they do to quorum and to guests. A store's stall that ends counts by the guests' pauses too.
 */
const IS_HARM: {
	readonly [Kind in Subject]: Record<
		(typeof STATES)[Kind][number],
		((entry: Disruption) => boolean) | null
	>;
} = {
	guest: {
		paused: ifLong,
		unreachable: ifLong,
		down: always,
		'read-only': always,
		'runs-twice': always,
	},
	node: {off: null, frozen: null, 'without-quorum': null, reset: always, overfilled: always},
	cluster: {stalled: null, 'without-quorum': ifLong, 'split-brain': always},
	store: {stalled: isLasting, failed: always, diverged: always},
	address: {unheld: ifLong, 'held-twice': always},
};

const tally = new Map<string, number>();
const count = (what: string, by = 1) => tally.set(what, (tally.get(what) ?? 0) + by);

type Views = {
	readonly whatIf: readonly Disruption[];
	/** Absent if the faults are no failure of the table. */
	readonly row: readonly Disruption[] | undefined;
	/** A row is about a fault that stays. A passing one adds to that forecast, and disproves nothing of it. */
	readonly isPassing: boolean;
	readonly harm: readonly Disruption[];
	readonly picture: readonly Disruption[];
	/** When the steps ended, from the first fault. */
	readonly endMs: number;
};

async function ask(design: Design, faults: readonly WhatIfFault[]): Promise<Views | null> {
	const {network} = design;
	const asked = await runWhatIf(design, faults, {seeds: 1}).catch(ifRefused(null));
	const run = asked?.found.runs[0];
	if (!asked || !run) {
		return null;
	}
	const {fromMs, toMs} = faultsSpanOf(network, run);
	const harm = findUnmentionedHarm(network, withTestFields(run, {allowsSplitBrain: true}), []);
	const beforeRepair = run.events.filter(({atMs}) => atMs < toMs);
	return {
		whatIf: asked.answer.outcome.disruptions,
		row: buildImpactTable(network, [run])?.find(
			({runs, sameAs}) => runs.length > 0 && sameAs === undefined,
		)?.outcome.disruptions,
		isPassing: faults.some(fault => 'for' in fault),
		// A test also watches the recovery, in which diverged copies first show.
		harm: harm
			.flatMap(({entries = []}) => entries.flatMap(partsOf))
			.filter(entry => entry.fromMs < toMs || entry.state === 'diverged'),
		picture: sceneOf(
			network,
			readSoFar(network, {history: beforeRepair, atMs: toMs - 1, evidence: run.evidence}),
		).disruptions,
		endMs: toMs - fromMs - 1,
	};
}

const partsOf = (entry: Disruption | Downtime): readonly Disruption[] =>
	'parts' in entry ? entry.parts.map(part => ({...part, ids: entry.ids})) : [entry];

const isOfRun = ({evidence}: Disruption): boolean => evidence !== 'static';

/** Compares the subjects that each view has in one state with those that the what-if has in it. */
function compare(views: Views, subject: Subject, state: string): readonly string[] {
	const {whatIf, row, isPassing, harm, picture, endMs} = views;
	const own = (entries: readonly Disruption[]) =>
		entries.filter(entry => entry.subject === subject && entry.state === state);
	const namesIn = (entries: readonly Disruption[]) => idsOf(own(entries)).toSorted().join();
	const differ = (view: string, found: readonly Disruption[], wanted: readonly Disruption[]) => {
		count('questions');
		const [shown, told] = [found, wanted].map(namesIn);
		return shown === told
			? []
			: `${subject} ${state}: the ${view} has [${shown}], the what-if [${told}]`;
	};
	const shown = whatIf.filter(isOfRun);
	count(`seen: ${subject} ${state}`, Math.sign(own(shown).length));
	count(
		'not asked of a test and a picture: only forecast',
		Math.sign(own(whatIf).length - own(shown).length),
	);
	const isHarm = (IS_HARM[subject] as Record<string, (typeof IS_HARM)['node']['off']>)[state];
	count('not asked of a test: no harm by itself', Number(!isHarm));
	count('not asked of a row: no failure of the table', Number(!row));
	const forecast = isPassing ? (row ?? []).filter(entry => !isOfRun(entry)) : [];
	const summary = summarise({disruptions: [...whatIf, ...forecast], unseen: []}).disruptions;
	const hit = new Set(idsOf(own(harm)));
	return [
		row ? differ('row', row, summary) : [],
		row ? differ('row, until the repair,', row.filter(isLasting), summary.filter(isLasting)) : [],
		isHarm
			? differ(
					'test',
					harm,
					onlyFor(own(shown), (id, entry) => isHarm(entry) || hit.has(id)),
				)
			: [],
		differ(
			'picture',
			picture,
			shown.filter(entry => coversMoment(entry, endMs)),
		),
	].flat();
}

async function listDisagreements(name: string, design: Design, faults: readonly WhatIfFault[]) {
	// AVA hears of progress only when the event loop turns.
	await setImmediate();
	const views = await ask(design, faults);
	count(
		views === null
			? 'not asked: the faults were refused'
			: views.isPassing
				? 'runs with passing faults'
				: 'runs with lasting faults',
	);
	const found =
		views === null
			? []
			: Object.entries(STATES).flatMap(([subject, states]) =>
					states.flatMap(state => compare(views, subject as Subject, state)),
				);
	count('disagreements', found.length);
	return found.map(text => `${name}, ${JSON.stringify(faults)}: ${text}`);
}

/** Faults that the table has no row for. */
const OTHERS: readonly WhatIfFault[] = [
	{fault: 'node-freeze', target: 'any-one-node'},
	{fault: 'node-maintenance', target: 'any-one-node'},
	{fault: 'partition', target: 'any-one-node'},
	{fault: 'switch-hang', target: 'any-one-switch'},
	{fault: 'cable-cut', target: 'any-one-cable', direction: 'aToB'},
	{fault: 'daemon-kill', target: 'any-one-node', daemon: 'corosync'},
];

/** Draws faults that stay, and faults that end. Each kind of failure is as likely as any other, however many cables there are. */
function drawFaults({network}: Design, seed: number): readonly (readonly WhatIfFault[])[] {
	const prng = createPrng(seed, 'agreement');
	const pick = <Item>(items: readonly Item[]): Item => items[prng.below(items.length)] as Item;
	const kinds = [
		...groupBy(
			tableFailuresOf(network).filter(({areStepsExact}) => areStepsExact),
			({kind}) => kind,
		).values(),
	];
	const ofTable = (): readonly WhatIfFault[] =>
		pick(pick(kinds)).steps.map(({params, ...step}) => ({...step, ...params}));
	const other = (): readonly WhatIfFault[] => [pick(OTHERS)];
	const two = (): readonly WhatIfFault[] => [
		...ofTable(),
		{...pick(OTHERS), whenSettled: prng.next() < 0.5},
	];
	const draw = () => pick([ofTable, ofTable, ofTable, ofTable, other, two])();
	return [draw(), draw().map(fault => ({...fault, for: pick(['5s', '45s', '90s', '4min'])}))];
}

const BATCH = 20;

for (const first of sampled(range(FIRST, FIRST + COUNT, BATCH))) {
	const last = Math.min(first + BATCH, FIRST + COUNT) - 1;
	test.serial(
		`row, test, what-if and picture agree on the designs ${first} to ${last}`,
		async t => {
			t.timeout(600_000);
			const found: string[] = [];
			for (let seed = first; seed <= last; seed += 1) {
				const design = openDesign((seed % 2 === 0 ? mixedDesign : realisticDesign)(seed));
				count('designs');
				for (const faults of drawFaults(design, seed)) {
					found.push(...(await listDisagreements(`design ${seed}`, design, faults)));
				}
			}
			t.deepEqual(found, []);
		},
	);
}

/** Every design has several daemons, so fewer designs are drawn. */
for (const first of sampled(range(FIRST, FIRST + Math.min(COUNT, 100), BATCH))) {
	const seeds = range(first, Math.min(first + BATCH, FIRST + COUNT));
	test.serial(
		`forecast and what-if agree on the daemons of the designs from ${first} on`,
		async t => {
			t.timeout(600_000);
			for (const seed of seeds) {
				await setImmediate();
				const text = (seed % 2 === 0 ? mixedDesign : realisticDesign)(seed);
				t.deepEqual(await listDaemonDisagreements(text), [], `design ${seed}`);
			}
		},
	);
}

const fixture = (name: string): string => readFileSync(`test/fixtures/${name}.yaml`, 'utf8');

const HANG = {fault: 'switch-hang', target: 'any-one-switch'};

const DRBD_PAIR = smallCluster({
	nodes: 2,
	corosync: TWO_NODE,
	rest: `  drbd: {data: {nodes: [n1, n2], over: eth0, quorum: 'off'}}
services:
  vm1: {server: n1, network: eth0, storage: 'drbd:data', highlyAvailable: true}
`,
});

/** These bring about the states that drawn designs seldom have. */
const RARE: readonly (readonly [string, WhatIfFault])[] = [
	[smallCluster({nodes: 2, corosync: TWO_NODE, rest: haGuest('n2')}), HANG],
	[fixture('what-if/firewall-pair'), {fault: 'multicast-block', target: 'switch1'}],
	[fixture('what-if/firewall-pair'), {fault: 'node-kill', target: 'fw1'}],
	[fixture('what-if/firewall-pair'), {fault: 'node-kill', target: 'fw1,fw2'}],
	[DRBD_PAIR, HANG],
];

test.serial('they agree on the rare states too, and the law was put to every state', async t => {
	const found: string[] = [];
	for (const [index, [text, fault]] of RARE.entries()) {
		for (const length of [{}, {for: '5min'}]) {
			found.push(
				...(await listDisagreements(`rare design ${index}`, openDesign(text), [
					{...fault, ...length},
				])),
			);
		}
	}
	t.log(
		[...tally]
			.map(([what, times]) => `${what}: ${times}`)
			.sort()
			.join('\n'),
	);
	t.deepEqual(found, []);
	const designs = tally.get('designs') ?? 0;
	t.deepEqual(
		[...tally].filter(([what, times]) => designs >= 300 && what.startsWith('seen') && times === 0),
		[],
	);
	t.true((tally.get('not asked: the faults were refused') ?? 0) <= designs / 10);
});

/** The reports are functions of the rows. Rendering them all takes longer, so fewer designs are drawn. */
const SOME = Math.min(10, COUNT);

for (const seed of sampled(range(FIRST, FIRST + SOME))) {
	test.serial(`every format quotes the rows of design ${seed}`, async t => {
		t.timeout(600_000);
		// AVA hears of the tests before this one only when the event loop turns.
		await setImmediate();
		const design = mixedDesign(seed);
		const proof = seed % 3 === 0 ? await prove(design) : check(design);
		t.deepEqual(await findDepartures(proof), []);
	});
}

test.serial('accepting a failure changes its mark, and not its outcome', t => {
	for (let seed = FIRST; seed < FIRST + SOME; seed += 3) {
		const design = mixedDesign(seed);
		const {result} = check(design);
		const accept = Object.fromEntries(
			result.consequences.flatMap(({id}) => (/^(server|switch):/.test(id) ? [[id, 'known']] : [])),
		);
		const accepting = editDesignData(design, spec => {
			spec.requirements = {...spec.requirements, accept};
		});
		t.deepEqual(listRecords(check(accepting).result), listRecords(result), String(seed));
	}
});
