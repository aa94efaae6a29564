/** Claims that promise something, held against the test or the edit that they imply. */
import assert from 'node:assert/strict';
import {editDesignData} from '../../../../src/model/edit/edit-design.ts';
import {chaos} from '../../../_support/chaos.ts';
import {withoutAdvice, proveWithoutAdvice} from '../../../_support/without-advice.ts';
import {type Law, readDurationMs, type Reported} from './law.ts';

/** Cuts every corosync link for a time, and returns the nodes that were reset. */
async function cutAllLinks({designText, network}: Reported, durationMs: number) {
	const rings = network.cluster?.rings.map((_, index) => `ring:${index}`);
	const steps = [
		{fault: 'cable-cut', mode: 'silent', target: rings, id: 'cut'},
		{wait: `${durationMs}ms`},
		{heal: 'cut'},
		{wait: '90s'},
	];
	const {
		runs: [run],
	} = await chaos(`steps: ${JSON.stringify(steps)}`, {design: designText});
	assert.ok(run?.status === 'completed', run?.reason ?? '');
	return run.events.flatMap(event =>
		event.kind === 'fence' && event.state === 'reset' ? event.node : [],
	);
}

export const LAWS_BY_TRIAL: Readonly<Record<string, Law>> = {
	async 'an outage of all links resets nodes, but not within the stated time'(report) {
		const [words, time] =
			/If all corosync links are down for more than (.+?), every node.*/.exec(report.text) ?? [];
		if (words === undefined || time === undefined) {
			return [];
		}
		const resets = await cutAllLinks(report, readDurationMs(time));
		const canReset = words.includes('unless') || (await cutAllLinks(report, 120_000)).length > 0;
		return [{words, isTrue: resets.length === 0 && canReset}];
	},

	async 'a part that is identical to a tested one gives the same result'({
		text,
		designText,
		result,
	}) {
		const [words] = /\d+ .*identical.*`--every`/.exec(text) ?? [];
		if (words === undefined) {
			return [];
		}
		const {result: full} = await proveWithoutAdvice(designText, {seed: result.seed, every: true});
		const statuses = new Map(full.consequences.map(({id, status}) => [id, status]));
		return [
			{words, isTrue: result.consequences.every(({id, status}) => statuses.get(id) === status)},
		];
	},

	'a risk is accepted by the entries that it names'({designText, result}) {
		const offers = result.findings.flatMap(finding => {
			const [, list] =
				/^To accept it, give ((?:`[^`]+`(?:, | and )?)+) a reason under/.exec(
					finding.acceptance ?? '',
				) ?? [];
			return list === undefined
				? []
				: {finding, entries: list.split('`').filter((_, index) => index % 2 === 1)};
		});
		return offers.map(({finding, entries}) => {
			const edited = editDesignData(designText, spec => {
				const accept = {
					...spec.requirements?.accept,
					...Object.fromEntries(entries.map(entry => [entry, 'Known.'])),
				};
				spec.requirements = {...spec.requirements, accept};
			});
			const open = withoutAdvice(edited).findings.filter(
				({state}) => state === 'blocks' || state === 'to-decide',
			);
			return {
				words: finding.acceptance ?? '',
				isTrue: open.every(({id, failures}) =>
					finding.failures.length === 0
						? id !== finding.id
						: !failures.some(failure => finding.failures.includes(failure)),
				),
			};
		});
	},
};
