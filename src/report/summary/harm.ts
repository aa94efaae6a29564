/** The harm that the table of failures does not show: what depends on timing, and what other scenarios did. */
import {uniq} from 'es-toolkit/array';
import {capital} from '../../core/text.ts';
import {groupBy} from '../../core/group-by.ts';
import type {Result, ScenarioResult} from '../../judge/scoring/result.types.ts';
import {scenarioTitle} from '../words.ts';
import type {Tone} from './answer.types.ts';
import {damagesData} from '../../outcome/severity.ts';
import {EVIDENCE_TAGS} from '../../outcome/words/evidence.ts';

export type ListedHarm = {
	readonly kind: 'blocking' | 'timing' | 'beyond';
	readonly tone: Tone;
	readonly title: string;
	readonly text: string;
	readonly evidence: string;
	/** Sentences on how such a fault arises and what helps. It may be empty. */
	readonly background: string;
	/** The run that shows it. */
	readonly scenario: string;
};

export const HARM_WORDS: Readonly<Record<ListedHarm['kind'], string>> = {
	blocking: 'Other tests that miss a requirement',
	timing: 'Depends on timing',
	beyond: 'Beyond the required failures',
};

/** Whether a run fails a mandatory check, or an expectation of its scenario. */
const missesRequirement = ({failedGates = [], expectations}: ScenarioResult): boolean =>
	failedGates.length > 0 || expectations.some(({status}) => status === 'fail');

/** Lists the harms, with the worst of each kind first. */
export function listHarmsBeyondTable(result: Result): readonly ListedHarm[] {
	const {otherHarm, timingRisks} = result;
	const timed = new Set(timingRisks.map(({scenario}) => scenario));
	const blocking = new Set(result.scenarios.filter(missesRequirement).map(({id}) => id));
	return [
		...timingRisks
			.toSorted((a, b) => Number(b.dataAtRisk) - Number(a.dataAtRisk))
			.map(({scenario, title, failed, tried, dataAtRisk, text}): ListedHarm => ({
				kind: 'timing',
				tone: dataAtRisk || 2 * failed >= tried ? 'fail' : 'risk',
				title: scenarioTitle({id: scenario, title}, result.scenarios),
				text: `failed in ${failed} of ${tried} runs: ${text}`,
				evidence: EVIDENCE_TAGS.simulated,
				background: '',
				scenario,
			})),
		...otherHarm
			.filter(({scenario}) => !timed.has(scenario))
			.map(({scenario, title, text, consequence, evidence, how = ''}): ListedHarm => ({
				kind: blocking.has(scenario) ? 'blocking' : 'beyond',
				tone: damagesData({consequence}) || blocking.has(scenario) ? 'fail' : 'risk',
				title: scenarioTitle({id: scenario, title}, result.scenarios),
				text,
				evidence: EVIDENCE_TAGS[evidence],
				background: how,
				scenario,
			})),
	];
}

/** Lists the harms with each scenario once: a live proof also simulates it, for what the lab cannot run. */
export function harmsByScenario(result: Result): readonly ListedHarm[] {
	const groups = groupBy(listHarmsBeyondTable(result), ({kind, title}) => `${kind} ${title}`);
	return [...groups.values()].flatMap(harms => {
		const [worst, counterpart, third] = harms;
		if (
			counterpart === undefined ||
			third !== undefined ||
			worst.evidence === counterpart.evidence
		) {
			return harms;
		}
		const also = `${capital(counterpart.evidence)}: ${counterpart.text}.`;
		return {...worst, background: `${also} ${worst.background}`.trim()};
	});
}

/** Tells a harm once, under the titles of all the runs that did it. */
export const joinAlike = (harms: readonly ListedHarm[]): readonly ListedHarm[] =>
	[...groupBy(harms, ({tone, text, evidence}) => `${tone} ${text} ${evidence}`).values()].map(
		group => ({
			...group[0],
			title: group.map(({title}) => title).join('; '),
			background: uniq(group.map(({background}) => background))
				.join(' ')
				.trim(),
		}),
	);
