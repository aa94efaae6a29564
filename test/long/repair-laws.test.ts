/** The laws that every repair keeps, over drawn designs. They read only results, and use none of the search's own rules. */
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {range} from 'es-toolkit/math';
import {parse, stringify} from 'yaml';
import {openDesign} from '../../src/app/design/design.ts';
import {advise, check} from '../../src/app/index.ts';
import type {Finding} from '../../src/judge/scoring/findings/read.ts';
import {judge, type Judgement} from '../../src/judge/scoring/judge.ts';
import type {DesignSpec} from '../../src/model/design/design.types.ts';
import {specOf} from '../../src/model/design/load-design.ts';
import {joinsSites} from '../../src/model/edit/routes.ts';
import {applyEdit} from '../../src/studio/edit/apply-edit.ts';
import {drawn} from '../judge/advice/_support/cases.ts';
import {withFlaw} from '../judge/advice/_support/flaws.ts';
import {designOf} from '../judge/advice/_support/remedies-work.ts';
import {sampled} from '../rooms/halves.ts';
import {DRAWS} from './_draws.ts';

const QUESTIONS = ['latency', 'quorum', 'guests'] as const;
const MARKS: readonly string[] = ['pass', 'accepted', 'risk', 'fail'];

type Judged = Pick<Judgement, 'answers' | 'checks'>;

/** An unknown answer is neither better nor worse than a known one, and a cluster that does not form has none. */
function spoiledAnswers(before: Judged, after: Judged): readonly string[] {
	const forms = before.checks.every(
		({id, status}) => !['cluster-forms', 'quorum-configuration'].includes(id) || status !== 'fail',
	);
	const spoiled = QUESTIONS.filter(question => {
		const [was = -1, is = -1] = [before, after].map(({answers}) =>
			MARKS.indexOf(answers[question]?.mark ?? ''),
		);
		return was !== -1 && is > was;
	});
	const [lost = [], lostNow = []] = [before, after].map(one => one.answers.quorum?.exceptions);
	return forms ? [...spoiled, ...(lost.length === 0 && lostNow.length > 0 ? ['quorum'] : [])] : [];
}

const goalsOf = (text: string): string => {
	const {stack, requirements} = specOf(text);
	return JSON.stringify([stack.preset, {...requirements, accept: undefined}]);
};

/** Whether none of the answers that a finding stands behind has changed at all. */
function leavesItsAnswers({id}: Finding, before: Judged, after: Judged): boolean {
	const own = QUESTIONS.filter(one => before.answers[one]?.findings.includes(id) === true);
	const isSame = (one: (typeof own)[number]): boolean =>
		JSON.stringify(before.answers[one]) === JSON.stringify(after.answers[one]);
	return own.length > 0 && own.every(isSame);
}

const countLines = (spec: DesignSpec): number =>
	Object.values(spec.cables ?? {}).filter(({ends}) => joinsSites(spec, ends)).length;

function breachesOf(text: string, finding: Finding, before: Judged): readonly string[] {
	const changed = applyEdit(openDesign(text), {kind: 'repair', ids: finding.repair ?? []});
	const after = judge({network: changed.network, runs: []});
	const lines = countLines(specOf(changed.text)) - countLines(specOf(text));
	const namesLines = /\d+ new lines? between/.test(finding.remedy ?? '');
	return [
		...spoiledAnswers(before, after).map(question => `makes ${question} worse`),
		...(leavesItsAnswers(finding, before, after) ? ['does not improve its answer'] : []),
		...(goalsOf(changed.text) === goalsOf(text) ? [] : ['moves a goal']),
		...(lines > 0 && !namesLines ? ['hides its lines between sites'] : []),
	].map(breach => `${String(finding.repair)} ${breach}`);
}

/** Names the migration network, as the guide teaches, and changes the title. */
function withIdleKeys(text: string): string {
	const design = parse(text) as DesignSpec;
	const over = design.stack.ceph?.over ?? design.stack.corosync?.links?.at(-1)?.over;
	if (over !== undefined) {
		design.traffic = {...design.traffic, migration: {over, ...design.traffic?.migration}};
	}
	return stringify({...design, title: 'Another title'}, {aliasDuplicateObjects: false});
}

const repairedIn = (findings: readonly Finding[]): readonly Finding[] =>
	findings.filter(({repair}) => repair !== undefined);

for (const seed of sampled(range(4001, 4001 + DRAWS))) {
	test.serial(`the repairs of design ${seed} keep the laws`, async t => {
		t.timeout(600_000);
		// AVA hears of the tests before this one only when the event loop turns.
		await setImmediate();
		const text = designOf(seed);
		const {result} = check(text);
		const repaired = repairedIn(result.findings);
		t.deepEqual(
			repaired.flatMap(finding => breachesOf(text, finding, result)),
			[],
		);
		const restated = check(withIdleKeys(text)).result.findings;
		const idsOf = (findings: readonly Finding[]): readonly string[] => findings.map(({id}) => id);
		if (String(idsOf(restated)) === String(idsOf(result.findings))) {
			const kept = idsOf(repairedIn(restated));
			t.deepEqual(
				idsOf(repaired).filter(id => !kept.includes(id)),
				[],
				'a key that changes no finding removes no repair',
			);
		}
	});
}

for (const flaw of ['local disks', 'two nodes on one feed', 'storage on one switch']) {
	test.serial(
		`for ${flaw}, no suggestion stands before one that is as cheap and better`,
		async t => {
			t.timeout(600_000);
			const {turning} = (await advise(withFlaw(drawn(), flaw))).advice;
			const misplaced = turning.filter((set, index) =>
				turning
					.slice(index + 1)
					.some(
						later => later.score > set.score && later.toBuy.every(one => set.toBuy.includes(one)),
					),
			);
			t.true(turning.length > 0);
			t.deepEqual(misplaced, []);
		},
	);
}
