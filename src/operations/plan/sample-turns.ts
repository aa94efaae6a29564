/** A turn of a rolling update stops one node or switch. In a large cluster most turns are equivalent, and the simulator runs one of each kind. */
import {uniq} from 'es-toolkit/array';
import {joined} from '../../core/text.ts';
import {groupsOf} from '../../core/group-by.ts';
import {nameRanges} from '../../core/name-ranges.ts';
import type {Plan, Section} from './plan.types.ts';
import type {StopAssessment} from './stop/assess.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import type {DeviceId} from '../../core/ids.ts';
import {topicOf} from '../../outcome/disruptions.ts';
import {consequenceOf} from '../../outcome/severity.ts';
import {guestsOf} from '../procedures/servers.ts';
import {planSection} from './draft.ts';

/** The largest number of nodes for which every turn is simulated. */
const FULLY_SIMULATED_MAX = 6;

const SECTION_ID = 'alike';

/** Picks the turns to simulate: from each group of similar turns, the one that moves the most guests. */
export function sampleTurns(
	turns: readonly [StopAssessment, ...StopAssessment[]],
	kind: 'nodes' | 'switches',
): readonly StopAssessment[] {
	// A guest that does not return, or takes others along, makes a turn depend on those before it.
	const [{start}] = turns;
	const dependsOnEarlierTurns =
		turns.some(turn => turn.start !== start) ||
		guestsOf(start.network).some(
			({isFailbackOff, apartFrom, togetherWith}) =>
				isFailbackOff || apartFrom.length + togetherWith.length > 0,
		);
	if (kind === 'switches' || turns.length <= FULLY_SIMULATED_MAX || dependsOnEarlierTurns) {
		return turns;
	}
	return groupsOf(turns, similarityKey).map(similarTurns =>
		similarTurns.reduce((a, b) => (b.moves.size > a.moves.size ? b : a)),
	);
}

/** Returns a key that similar turns share. It covers everything that a turn depends on, except the node's name and addresses. */
function similarityKey({start: {network}, halted, moves, pinned, losses}: StopAssessment): string {
	const isOwn = ({device}: {readonly device: DeviceId}): boolean => halted.includes(device);
	const guests = [...moves.keys(), ...pinned].map(guest =>
		[
			moves.has(guest),
			guest.kind,
			guest.storage,
			guest.highlyAvailable,
			guest.nodeRule,
			guest.machine,
		].join(),
	);
	return JSON.stringify([
		network.devices
			.filter(({id}) => halted.includes(id))
			.map(({site, ports}) => [
				site,
				ports.map(({over, overlay, mtuBytes}) => [over, overlay, mtuBytes]),
			]),
		network.cables.flatMap(({a, b, impairment}) =>
			isOwn(a) || isOwn(b) ? [[(isOwn(a) ? b : a).device, impairment]] : [],
		),
		network.cluster?.members.filter(isOwn).map(({votes}) => votes),
		network.overlays.length + network.workload.addresses.length === 0 && network.routing === null
			? null
			: halted,
		sharedStores(network).map(({serverDaemons, dataHosts}) => [
			serverDaemons.filter(isOwn).length,
			dataHosts.some(device => isOwn({device})),
		]),
		network.workload.ceph?.monitors.some(isOwn),
		uniq(guests).sort(),
		losses.flatMap(loss => loss.ids.map(() => `${topicOf(loss)} ${consequenceOf(loss)}`)).sort(),
	]);
}

export function sampleSections(
	turns: readonly StopAssessment[],
	sample: readonly StopAssessment[],
): readonly Section[] {
	const names = joined(nameRanges(sample.flatMap(({halted}) => halted)));
	const line =
		`A simulation covers only the turns of ${names}. ` +
		`The other nodes are cabled and used like one of these, and their turns are forecast; \`--simulate\` runs them all.`;
	return sample.length === turns.length
		? []
		: [planSection(SECTION_ID, 'Equivalent nodes', [line])];
}

export const withEveryTurn = ({sections, scenario: {before, keys}, ...plan}: Plan): Plan => ({
	...plan,
	sections: sections.filter(({id}) => id !== SECTION_ID),
	scenario: {before, keys},
});

export const withoutRepeats = (plan: Plan): Plan => ({
	...plan,
	steps: plan.steps.filter((_, index) => plan.scenario.repeated?.includes(index + 1) !== true),
});
