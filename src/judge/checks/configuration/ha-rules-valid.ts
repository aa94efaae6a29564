import {type RuleConflict, ruleConflicts} from '../../../model/workload/rule-conflicts.ts';
import type {Check} from '../check.types.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import {listed} from '../../../core/text.ts';
import {failsFor} from '../_costs.ts';

type Words = {readonly reason: (guests: string) => string; readonly remedy: string};

const TEXT: Readonly<Record<RuleConflict['kind'], Words>> = {
	unsupported: {
		reason: guests =>
			`Nothing keeps ${guests} together or apart: resource affinity rules need Proxmox VE 9.`,
		remedy: 'Upgrade to Proxmox VE 9, or replace `apartFrom` and `togetherWith` by a `group` each.',
	},
	'together-and-apart': {
		reason: guests => `The rules for ${guests} conflict: they are kept both together and apart.`,
		remedy: 'Remove the `apartFrom`, or the `togetherWith` that connects these guests.',
	},
	priorities: {
		reason: guests =>
			`Proxmox VE disables the rules for ${guests}: resource affinity cannot be combined with node priorities.`,
		remedy:
			'Make `group` a plain list and remove `failback`. To prefer nodes, list only those and set `strict: false`.',
	},
	'different-node-rules': {
		reason: guests =>
			`The rules for ${guests} conflict: guests that are kept together cannot have different node affinity rules.`,
		remedy: 'Give them the same `group` and `strict`.',
	},
	'too-few-nodes': {
		reason: guests => `There are too few nodes to keep ${guests} apart.`,
		remedy: 'Add nodes to the cluster or to their `group`, or keep fewer guests apart.',
	},
	misplaced: {
		reason: guests =>
			`The design puts ${guests} where their rules do not allow. The HA manager migrates them at once, except partners whose failback is off: those stay apart.`,
		remedy: 'Set each `server` so that `apartFrom` and `togetherWith` hold.',
	},
};

export const haRulesValid: Check = {
	id: 'ha-rules-valid',
	titles: {
		pass: 'The HA manager accepts all affinity rules',
		fail: 'Affinity rules conflict or are not supported',
	},
	category: 'configuration',
	source:
		'pve-ha-manager 5.2, Rules.pm and Rules/ResourceAffinity.pm: rules that fail its feasibility checks are disabled. ' +
		'The groups of earlier versions have no affinity between guests.',
	gate: true,
	figures: {conflicts: 'count'},
	costs: network => failsFor(ruleConflicts(network)?.flatMap(({guests}) => guests) ?? []),
	judge({network}) {
		const conflicts = ruleConflicts(network);
		if (conflicts === null) {
			return notApplicable('No guests are kept together or apart.');
		}
		const [first] = conflicts;
		const values = {conflicts: conflicts.length};
		if (first === undefined) {
			return passed('No affinity rule conflicts with another.', values);
		}
		const shown = conflicts.filter(conflict => conflict === first || conflict.kind !== 'misplaced');
		const reason = shown.map(({kind, guests}) => TEXT[kind].reason(listed(guests))).join(' ');
		const remedy = shown.map(({kind}) => TEXT[kind].remedy).join(' ');
		return failed({reason, remedy, gate: first.kind !== 'misplaced'}, values);
	},
};
