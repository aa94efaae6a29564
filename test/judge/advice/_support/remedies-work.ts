/** The property of remedies: each, once written into the design's text, does what it says. */
import {openDesign} from '../../../../src/app/design/design.ts';
import {check, prove} from '../../../../src/app/index.ts';
import {createPrng} from '../../../../src/core/prng.ts';
import {type Finding, listOpenFindings} from '../../../../src/judge/scoring/findings/read.ts';
import type {Result} from '../../../../src/judge/scoring/result.types.ts';
import {compareRisks} from '../../../../src/judge/scoring/score.ts';
import {applyEdit} from '../../../../src/studio/edit/apply-edit.ts';
import {arrayDesign, drawArrayShape} from '../../../_support/realistic/arrays.ts';
import {realisticDesign} from '../../../_support/realistic/design.ts';
import {
	drawInfrastructure,
	infrastructureDesign,
} from '../../../_support/realistic/infrastructure.ts';
import {FLAW_NAMES, withFlaw} from './flaws.ts';
import {groupBy} from '../../../../src/core/group-by.ts';
import {unlessRefused} from '../../../../src/model/edit/spec.ts';

/** In turn: a cluster as it is drawn, one with a flaw put in, one with firewalls and power feeds, and one with an array. */
export function designOf(seed: number): string {
	const flaw = FLAW_NAMES[createPrng(seed, 'flaw').below(FLAW_NAMES.length)] ?? '';
	switch (seed % 4) {
		case 0:
			return realisticDesign(seed);
		case 1:
			return loadsOr(withFlaw(realisticDesign(seed), flaw), realisticDesign(seed));
		case 2:
			return infrastructureDesign(drawInfrastructure(seed));
		default:
			return arrayDesign(drawArrayShape(seed));
	}
}

/** Not every flaw fits every design. */
const loadsOr = (text: string, other: string): string =>
	unlessRefused(() => openDesign(text)) === null ? other : text;

export type Tally = {
	readonly findings: readonly Finding[];
	readonly faults: readonly string[];
	/** Of the design, and of each repaired one. */
	readonly results: readonly Result[];
};

export async function tryRemedies(text: string, engine: 'forecast' | 'simulator'): Promise<Tally> {
	const resultOf = async (of: string): Promise<Result> =>
		(engine === 'forecast' ? check(of) : await prove(of)).result;
	const design = openDesign(text);
	const before = await resultOf(text);
	const results = [before];
	const faults = before.findings
		.filter(({remedy, repair, unanswered}) => remedy !== null && !repair && unanswered !== true)
		.filter(({state, remedy}) => state !== 'note' && remedy?.startsWith('Not tried: ') !== true)
		.map(({id}) => `${id} has a remedy that was not tried, and does not say so`);
	const repairs = groupBy(
		listOpenFindings(before).filter(({repair}) => repair !== undefined),
		({repair}) => String(repair),
	);
	for (const findings of repairs.values()) {
		const changed = applyEdit(design, {kind: 'repair', ids: findings[0].repair ?? []});
		const after = await resultOf(changed.text);
		results.push(after);
		const [guests, kept] = [design, changed].map(({network}) =>
			network.workload.services.map(({name, memoryBytes, diskBytes, highlyAvailable}) =>
				[name, memoryBytes, diskBytes, highlyAvailable].join(),
			),
		);
		const wrong = [
			...findings.filter(finding => isStillThere(finding, after)).map(({id}) => `leaves ${id}`),
			...newlyBlocking(before, after).map(id => `makes ${id} block`),
			...(compareRisks(before, after) < 0
				? [`lowers the score from ${before.score} to ${after.score}`]
				: []),
			...(guests?.every(guest => kept?.includes(guest) === true) === true
				? []
				: ['takes a guest away']),
		];
		faults.push(...wrong.map(what => `${String(findings[0].repair)} ${what}`));
	}
	return {findings: listOpenFindings(before), faults, results};
}

function isStillThere(
	{id, state, failures, checks, cause, leavesRisk}: Finding,
	after: Result,
): boolean {
	const admitsRest = leavesRisk === true;
	return listOpenFindings(after).some(other =>
		failures.length === 0 || id === checks[0]
			? other.id === id && other.state === state && !(admitsRest && id === 'ring-under-load')
			: other.failures.some(failure => failures.includes(failure)) &&
				(other.cause === cause || (other.state === state && !admitsRest)),
	);
}

/** Mandatory checks that fail, and failures that cost too much, where the design had them and they did not. */
function newlyBlocking(before: Result, after: Result): readonly string[] {
	const statuses = ({checks, consequences}: Result) =>
		new Map([
			...checks.map(({id, gate, status}) => [id, gate && status === 'fail'] as const),
			...consequences.map(({id, status}) => [id, status === 'violated'] as const),
		]);
	const earlier = statuses(before);
	return [...statuses(after)].flatMap(([id, blocks]) =>
		blocks && earlier.get(id) === false ? id : [],
	);
}
