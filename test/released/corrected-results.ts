/**
 * The results that differ from those of an earlier release on purpose, each with its line in docs/changelog.md. `replay.test.ts` prints
 * the paths that are missing here. Remove a release's entries once no earlier one is replayed.
 */
import type {Correction} from './_support/replay/corrections.ts';

export const CORRECTED_RESULTS: readonly Correction[] = [
	{
		version: '0.12.0',
		changelog: 'A missing answer is a risk.',
		paths: [
			'findings*[gap:*]',
			'findings.order',
			'answers.*.findings[gap:*]',
			'*risksLeft[gap:guests]',
			'afterNeededSteps',
			'nextSteps',
		],
		calls:
			/openvpn-two-node|run-ad4ad552|stretched-ceph|site-to-site-vpn|^merge |^(?:advise|compare)\(\)/,
	},
	{
		version: '0.12.0',
		changelog:
			'A silent cable cuts off only its own side of a pair, and also a node that only hears or only sends.',
		paths: ['consequences[*].silent.guests.unreachable', 'beyond[*].cells[users]'],
	},
	{
		version: '0.12.0',
		changelog: 'ARP monitoring counts only as `post-up` commands, and is no longer advised.',
		paths: ['consequences[*].silent.remedies[*].kind'],
	},
	{
		version: '0.12.0',
		changelog: 'A score is at most 95',
		paths: ['tried[*].score', 'turning[*].score'],
	},
	{
		version: '0.12.0',
		changelog: 'The fixed tips are gone.',
		paths: ['otherHarm[*].helps'],
	},
	{
		version: '0.12.0',
		changelog: '`--scenario split-brain` also parts the storage',
		paths: ['scenarios', 'tests[split-brain]', 'checks[*].values'],
		calls: /--scenario split-brain/,
	},
	{
		version: '0.12.0',
		changelog: 'A printed acceptance names its subject and amount',
		paths: ['checks[*].acceptance', 'findings[*].acceptance'],
		calls: /--baseline|--against/,
	},
	{
		version: '0.12.0',
		changelog: 'A printed acceptance names its subject and amount',
		// Only these keys are new. The ids beside them have to stay.
		paths: ['pipeline.acceptable[* => *]', '*regressions[* => *]'],
	},
	{
		version: '0.12.0',
		changelog: 'The first screen has four answers, each with a mark, a word and a cause',
		paths: ['answers.guests.deniedBy'],
		calls: /switch-goes-unnoticed/,
	},
];
