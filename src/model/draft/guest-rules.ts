/** Carries the rules of a guest list into a draft: which guests run apart, and which the HA manager leaves alone. */
import {counted, listed} from '../../core/text.ts';
import type {Answers} from './answers.types.ts';
import type {ListedRule} from './guest-list.ts';
import type {Question} from './import-notes.ts';
import {isHa} from './machines.ts';

export type DraftRules = {
	/** The guests that each one is kept apart from, all by their places in the list. */
	readonly apart: ReadonlyMap<number, ReadonlySet<number>>;
	readonly kept: readonly ListedRule[];
	readonly leftOut: readonly ListedRule[];
};

/**
 * Keeps each anti-affinity rule that the HA manager can follow. It needs a node for each guest of the rule, and cannot choose among the
 * nodes for a guest with a replica.
 */
export function draftRules(answers: Answers): DraftRules {
	const {guests = [], rules = []} = answers.guestList ?? {};
	const apart = new Map<number, ReadonlySet<number>>();
	const kept = new Set<ListedRule>();
	for (const rule of movesFreely(answers) ? rules : []) {
		const {guests: members, keepsApart} = rule;
		const isManaged = members.every(guest => guests[guest]?.highlyAvailable !== false);
		const extended = members.map(guest => {
			const others = members.filter(other => other !== guest);
			return [guest, new Set([...(apart.get(guest) ?? []), ...others])] as const;
		});
		const fits = extended.every(([, others]) => others.size < answers.nodes);
		if (keepsApart && members.length > 1 && isManaged && fits) {
			for (const [guest, others] of extended) apart.set(guest, others);
			kept.add(rule);
		}
	}
	return {apart, kept: [...kept], leftOut: rules.filter(rule => !kept.has(rule))};
}

const movesFreely = (answers: Answers): boolean =>
	isHa(answers) && answers.storage !== 'zfs' && answers.storage !== 'local';

const namesOf = (items: readonly {readonly name: string}[]): string =>
	listed(items.map(({name}) => name));

/** Says which of the list's rules the draft has. */
export function keptRulesText(answers: Answers): readonly string[] {
	const {kept} = draftRules(answers);
	const unmanaged = (answers.guestList?.guests ?? []).filter(
		({highlyAvailable}) => highlyAvailable === false && isHa(answers),
	);
	return [
		kept.length > 0 &&
			`\`apartFrom\` keeps ${counted(kept.length, 'anti-affinity rule')} (${namesOf(kept)}).`,
		unmanaged.length > 0 && `As in the list, HA is off for ${namesOf(unmanaged)}.`,
	].filter(text => text !== false);
}

export function leftOutRuleQuestions(answers: Answers): readonly Question[] {
	const {leftOut} = draftRules(answers);
	const text =
		`Do the guests still need ${counted(leftOut.length, 'affinity rule')} of the list (${namesOf(leftOut)})? ` +
		'That is left out. With HA, write `apartFrom`, `togetherWith` or `group`.';
	return leftOut.length === 0 ? [] : [{weight: 2, text, path: ['services']}];
}
