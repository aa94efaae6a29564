/** Drafts a design with the settings that depend on its own network: the limits of its jobs, and the profile for its round trips. */
import {ringBudgets} from '../../judge/checks/latency/_ranges.ts';
import type {Answers} from '../../model/draft/answers.types.ts';
import type {Draft, DraftSettings} from '../../model/draft/draft.ts';
import {unlessRefused} from '../../model/edit/spec.ts';
import type {Network} from '../../model/network/network.types.ts';
import {mayMissTarget} from '../../model/network/two-ms.ts';
import {loadNetwork} from '../design/load-network.ts';
import {jobLimitsFor} from './job-limits.ts';

export function fittedDraft(
	answers: Answers,
	draftWith: (settings: DraftSettings) => Draft,
): Draft {
	const plain = draftWith({});
	const network = networkOf(plain);
	if (network === null) {
		return plain;
	}
	const mayMissTwoMs = ringBudgets(network).some(mayMissTarget);
	const jobLimits = jobLimitsFor(answers, network, limits =>
		networkOf(draftWith({jobLimits: limits})),
	);
	return mayMissTwoMs || jobLimits !== null
		? draftWith({mayMissTwoMs, jobLimits: jobLimits ?? {}})
		: plain;
}

/** Returns `null` if an answer is beyond what a design allows. That error is reported with its line when the draft is opened. */
const networkOf = ({text}: Draft): Network | null =>
	unlessRefused(() => loadNetwork(text, 'cluster.yaml'));
