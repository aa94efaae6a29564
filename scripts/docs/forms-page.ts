/** Every form of the first screen with an example, and every word that a form can take. */
import * as VALUES from '../../src/outcome/words/form-values.ts';
import {FORMS} from '../../src/outcome/words/forms.ts';

const idle = {lowMs: 0.4, highMs: 0.4, basis: 'estimated'} as const;
const figures = {idle, slower: {lowMs: 0.9, highMs: 5.5, basis: 'estimated'}} as const;
const pair = {from: 'pve1', to: 'pve2'};
const count = {most: 4, isSame: true, total: 12};
const culprit = {name: 'switch1', isColdStart: false};
const restart = {
	lastsMs: 190_000,
	restarts: true,
	evidence: 'simulated',
	isUntimed: false,
	dataLostMs: 300_000,
} as const;
const pause = {lastsMs: 27_000, restarts: false, evidence: 'simulated', isUntimed: false} as const;

/** A form without an example does not compile. */
const EXAMPLES: {readonly [Name in keyof typeof FORMS]: Parameters<(typeof FORMS)[Name]>[0]} = {
	idleAndWorst: {idle, slower: {lowMs: 0.2, highMs: 1.5, basis: 'estimated'}},
	underLoad: {...figures, traffic: 'guests', link: 'the link', isAfterFailure: false},
	afterFailure: {...figures, part: 'uplink1'},
	onSpareLink: {...figures, idle: {...idle, basis: 'pinged'}},
	idleAlone: {...idle, when: 'idle or under load'},
	idleOfPair: {...pair, lowMs: 24, highMs: 29, basis: 'estimated'},
	slowReplies: {...pair, usualMs: 0.8, lowMs: 2.9, highMs: 3.6, basis: 'pinged'},
	anyPart: {parts: 13, isOutright: true},
	anyKind: {survives: 'it holds', kinds: ['node', 'cable'], isOutright: false},
	culprit,
	guestsLost: {count, causes: ['memory'], culprit},
	restartWithPart: {
		...restart,
		culprit: {...culprit, name: 'their node'},
		bootFollows: true,
		isOutright: false,
	},
	worstPause: {...pause, isOutright: false},
	fullLink: {traffic: 'ceph'},
	reason: 'no-guest-network',
	unsettled: {question: 'whether guests fit in memory after a failure'},
	quoted: {text: 'storage replicas can diverge'},
	remark: 'no-ha',
	limit: {whose: 'Proxmox VE allows', limitMs: 5},
	toleratedLimit: {limitMs: 5, toleratedMs: 10},
	typically: {typicalMs: 1.4, limitMs: 5, stays: 'within'},
	slowestPart: {part: 'the length of the cables'},
	openParts: {parts: ['the provider’s network', 'the tunnel vpn']},
	unstated: {what: 'the distance between north and south'},
	otherPairs: {lowMs: 25, highMs: 56},
	otherLoad: {lowMs: 1, highMs: 14, which: 'Unplanned'},
	slowerIf: {lowMs: 1, highMs: 14, part: 'switch1', isOnlyEstimate: false},
	spareLink: {lowMs: 2, highMs: 7.3},
	missedPair: pair,
	warning: {text: 'Proxmox VE 9 needs less than 5 ms to run stably'},
	othersRestart: restart,
	alsoLost: {lost: '2 stop', culprit},
	moreFailures: {count: 3},
	silentPart: {part: 'switch1', way: 'hung-switch'},
	quorum: 'reset',
	nodesDropOut: {nodes: 1, dependsOnChance: true},
	withCauses: {what: 'data at risk', causes: ['diverged']},
	stop: {count, causes: ['storage-path']},
	stayDown: {
		count: {...count, most: 1, members: [{ids: ['ad', 'web']}]},
		causes: ['not-restarted'],
	},
	unreachable: {count: {...count, most: 12}},
	interrupted: {...restart, count},
	othersPause: pause,
	briefly: {verb: 'pause', lastsMs: 4000},
	effect: 'running',
	cellWarning: 'reset',
	atRiskFor: {ms: 90_000, isSilent: true},
	recoversIn: {ms: 6000},
	slowDetour: {of: 'holds;', lowMs: 0.12, highMs: 2.6},
	lossyDetour: {of: 'storage', loss: '2 %'},
	twoHolders: {ms: 70_000},
};

const NAME_WIDTH = 24;

const listOf = (entries: Readonly<Record<string, string>>): string =>
	Object.entries(entries)
		.map(([name, text]) => `  ${name.padEnd(NAME_WIDTH)}${text}\n`)
		.join('');

export function formsPage(): string {
	const examples = Object.entries(FORMS).map(([name, form]) => {
		const write = form as (facts: unknown) => string;
		return [name, write(EXAMPLES[name as keyof typeof FORMS])] as const;
	});
	const {ANSWER_WORDS: words, ...lists} = VALUES;
	return [
		'What the first screen’s answers and cells can say. `npm run generate` writes this file.\n',
		`The ${examples.length} forms, with examples\n\n${listOf(Object.fromEntries(examples))}`,
		...Object.entries(words).map(
			([question, list]) => `Words for ${question}, and their sentences\n\n${listOf(list)}`,
		),
		...Object.entries(lists).map(
			([name, list]) =>
				`Values of ${name}\n\n${[...new Set(Object.values(list))].map(text => `  ${text}\n`).join('')}`,
		),
	].join('\n');
}
