/** Finds whether a scenario changes corosync's configuration, and which one it starts from. */
import type {Cluster, TotemSettings} from '../../../model/network/cluster.types.ts';
import {totemSettings} from '../../../model/network/totem-timers.ts';
import type {Scenario} from '../scenario.types.ts';
import {designedFile, applyConfigEdit, type ConfigEdit, type ConfigFile} from './config-file.ts';

export type PlannedChanges = {
	/** What the shared file and every local file hold before the first step. */
	readonly first: ConfigFile;
	/** The longest timers that its edits bring, which the runner has to wait for. */
	readonly slowest: TotemSettings;
};

export function changesConfig({configBefore, steps, expectAfterRepair}: Scenario): boolean {
	const expected = [
		...steps.flatMap(step => (step.kind === 'expect' ? step.expected : [])),
		expectAfterRepair,
	];
	return (
		configBefore !== undefined ||
		steps.some(({kind}) => kind === 'config' || kind === 'corosync') ||
		expected.some(expectation => (expectation?.config ?? expectation?.links) !== undefined)
	);
}

export function planChanges(
	cluster: Cluster,
	before: ConfigEdit,
	edits: readonly ConfigEdit[],
): PlannedChanges {
	const first = {...applyConfigEdit(designedFile(cluster), before), version: 1};
	let file = first;
	let slowest = totemSettings(file.totem, cluster.members.length);
	for (const edit of edits) {
		file = applyConfigEdit(file, edit);
		const totem = totemSettings(file.totem, cluster.members.length);
		if (
			totem.effectiveTokenMs + totem.consensusMs >
			slowest.effectiveTokenMs + slowest.consensusMs
		) {
			slowest = totem;
		}
	}
	return {first, slowest};
}
