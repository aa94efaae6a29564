/** Words that a plan and its document share. */
import {capital} from '../../../core/text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {PlanAnswer, Plan} from '../plan.types.ts';
import type {Network} from '../../../model/network/network.types.ts';

export const EXPERIMENTAL =
	'Experimental: no real Proxmox VE has run a plan. Read each command before you paste it.';

const ANSWER_WORDS: Readonly<Record<PlanAnswer, string>> = {
	yes: 'Yes',
	no: 'No',
	'cannot-tell': 'Cannot tell',
};

export const formatPlanAnswer = ({answer, onlyIf}: Plan): string =>
	ANSWER_WORDS[answer] + (onlyIf === undefined ? '' : `, but only if ${onlyIf}`);

export const headline = (plan: Plan): string => `${formatPlanAnswer(plan)}: ${plan.reason}.`;

/** Estimates get no more digits than they deserve. */
export function roundedDuration(durationMs: number): string {
	const unitMs = durationMs < 60_000 ? 10_000 : 60_000;
	return formatDurationMs(Math.ceil(durationMs / unitMs) * unitMs);
}

/** Starts a sentence with a capital, unless it begins with a name: one of the design, or one such as `corosync`, `osd.1` and `vm:100`. */
export function sentence({devices, cables, workload}: Network, text: string): string {
	const [word = ''] = /^[^\s,’]*/.exec(text) ?? [];
	const isName =
		!/^[a-z]+$/.test(word) ||
		word === 'corosync' ||
		[...devices, ...cables].some(({id}) => id === word) ||
		workload.services.some(({name}) => name === word);
	return `${isName ? text : capital(text)}.`;
}
