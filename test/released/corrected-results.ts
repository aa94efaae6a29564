/**
 * The results that differ from those of an earlier release on purpose, each with its line in docs/changelog.md. `replay.test.ts` prints
 * the paths that are missing here. Remove a release's entries once no earlier one is replayed.
 */
import type {Correction} from './_support/replay/corrections.ts';

export const CORRECTED_RESULTS: readonly Correction[] = [
	{
		version: '0.13.0',
		changelog: 'A yes to latency also holds for unplanned traffic after a failure',
		paths: [
			'answers.latency.loaded.*Ms',
			'answers.latency.decidingLoad.*Ms',
			'answers.latency.links[*].loaded.*Ms',
		],
		calls: /two-rooms/,
	},
	{
		version: '0.13.0',
		changelog: 'A Ceph pause after a silent host counts 40 s',
		paths: [
			'consequences[*].cells[storage].lastsMs',
			'checks[storage-through-every-single-failure].values.longestMs',
			'figures[4].ms[*]',
		],
	},
	{
		version: '0.13.0',
		changelog: "New switches, ports and cables get the speed of the servers' ports",
		paths: ['*.parts[*].rateBps'],
	},
	{
		version: '0.13.0',
		changelog: 'A single array gets untried remedies.',
		paths: [
			'checks[single-points-of-failure].remedy',
			'findings[failures:to-decide:storage-host].remedy',
		],
	},
	{
		version: '0.13.0',
		changelog: "A failover by Proxmox VE's HA manager counts 205 s",
		paths: [
			'answers.guests.restartWithinS',
			'consequences[*].cells[guests].lastsMs',
			'consequences[*].cells[users].lastsMs',
			'consequences[*].cells[*].shares[*].lastsMs',
			'tests[*].claims[requirements].measured',
			'guestDowntime',
			'yearlyDowntime',
			'*tradeOff.downtime',
		],
	},
	{
		version: '0.13.0',
		changelog: 'A fault is held until every node that was reset has booted',
		paths: [
			'checks[services-come-back].values',
			'checks[outage-after-fault].values',
			'checks[comes-together-again].values.slowestMs',
		],
	},
	{
		version: '0.13.0',
		changelog: 'Fast LACP is not offered against a hung switch that has all cables of the bond',
		paths: ['consequences[*].silent.remedies[*]'],
	},
	{
		version: '0.13.0',
		changelog: 'It tries active-backup and RSTP before MLAG',
		paths: ['findings[ring-and-storage].repair[*]'],
		calls: /stretched-ceph/,
	},
	{
		version: '0.13.0',
		changelog: "A test's headline names its worst harm",
		paths: ['tests[split-brain].harm[*].kind'],
	},
	{
		version: '0.13.0',
		changelog: 'A ramp runs until its clock reaches 720 h',
		paths: ['exitCode', 'tests[week-long-ramp].unwatched'],
		calls: /week-long-ramp/,
	},
	{
		version: '0.13.0',
		changelog: '`pipeline.acceptable` lists the ids again',
		paths: ['pipeline.acceptable', '*regressions'],
		onlyAdds: true,
	},
	{
		version: '0.13.0',
		changelog: 'It no longer says that a design loses no data in a failover',
		paths: ['figures[3].ms', 'conclusion.better'],
		calls: /^compare/,
	},
	{
		version: '0.13.0',
		changelog: 'A draft that puts all users at one switch lists that among its assumptions',
		paths: ['questions'],
		calls: /^init\(\)/,
	},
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
