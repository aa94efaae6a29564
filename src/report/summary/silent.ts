/** Groups the cables and switches that cost more if they fail with their links up, and chooses the forms for their lines. */
import {groupBy} from '../../core/group-by.ts';
import {nameInId} from '../../model/network/failure-ids.ts';
import {failuresPhrase, kindName, partName} from '../../outcome/words/failure-names.ts';
import {FORMS, type FormText} from '../../outcome/words/forms.ts';
import {rolePhrase} from '../../outcome/words/role-names.ts';
import {type EffectColumn, type ShortCell, workloadCell} from '../../outcome/words/short-cells.ts';
import type {Row, SilentRow} from '../../outcome/row.schema.ts';
import {countNodesOut, heaviestFirst, quorumHarmOf, weigh} from '../../outcome/weights.ts';

/** Failures of one way that cost the same, apart from their counts. The worst comes first. */
export type SilentGroup = readonly [SilentRow, ...SilentRow[]];

/** The worst group comes first. */
export const groupSilentRows = (rows: readonly SilentRow[]): readonly SilentGroup[] => [
	...groupBy(rows.toSorted(heaviestFirst), keyOf).values(),
];

/**
 * Returns a key that is equal for the costs of one group. Costs that are worse only by a pause are told apart just by cable or switch. A run tries
 * one cable of many, and its pause must share a group with the forecast ones, or only that cable would be named.
 */
function keyOf(row: SilentRow): string {
	const {way, worseFor, dependsOnChance} = row.silent;
	const {quorum, damage, storage, stopped, lasting, harmed} = weigh(row.outcome);
	const manner = worseFor.every(respect => respect === 'pause')
		? [way === 'hung-switch']
		: [way, dependsOnChance];
	const losses = [stopped > 0, lasting > stopped, harmed > lasting, worseFor.includes('pause')];
	return [...manner, quorum, storage, damage, ...losses].join();
}

/** Such as `switch1 hangs`, or `a node’s Ceph cable works one way`. */
export function nameSilentGroup(group: SilentGroup, all: readonly Row[]): FormText {
	const [{silent: worst}] = group;
	const counted = `one of ${group.length} ${kindName(partName(group[0]), group.length)}`;
	const way = group.every(({silent}) => silent.way === worst.way) ? worst.way : 'silent-cable';
	// Only runs show what one direction costs, and they do not try every cable.
	if (way === 'one-way-cable' && group.length <= 2) {
		return FORMS.silentPart({part: `a cable such as ${nameInId(group[0])}`, way});
	}
	return FORMS.silentPart({
		part:
			rolePhrase(group, all)?.text ??
			(group.length > 2 ? counted : failuresPhrase(group, all).text),
		way,
	});
}

export function silentQuorumCell([row]: SilentGroup): ShortCell {
	const {worseFor, dependsOnChance = false} = row.silent;
	const quorum = quorumHarmOf(row);
	if (quorum === 'holds' && worseFor.includes('nodes')) {
		return [FORMS.nodesDropOut({nodes: countNodesOut(row), dependsOnChance})];
	}
	const isUncertain = dependsOnChance && (quorum === 'lost' || quorum === 'unstable');
	return [FORMS.quorum(isUncertain ? `may-be-${quorum}` : quorum)];
}

export const silentWorkloadCell = (group: SilentGroup, column: EffectColumn): ShortCell =>
	workloadCell(group, {
		...column,
		dependsOnChance: group.some(({silent}) => silent.dependsOnChance),
	});
