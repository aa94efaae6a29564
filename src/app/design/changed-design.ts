/** A design with proposals carried out: as a value for the search, and as text that keeps all else as it stood. */
import type {DesignAsWritten, Proposal} from '../../judge/advice/_change.ts';
import {blockingProblems} from '../../judge/advice/_problems.ts';
import {generalProposals, repairsFor} from '../../judge/advice/index.ts';
import {compiledSpec} from '../../judge/advice/_edited.ts';
import {editDesignData} from '../../model/edit/edit-design.ts';
import {unlessRefused} from '../../model/edit/spec.ts';
import {specOf} from '../../model/design/load-design.ts';
import type {Network} from '../../model/network/network.types.ts';
import {rttGateMs, withRttGate} from '../../model/network/rtt-gate.ts';
import {judge} from '../../judge/scoring/judge.ts';
import type {Design} from './design.ts';
import {loadNetwork} from './load-network.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';

export type ChangedDesign = {
	readonly text: string;
	readonly network: Network;
	readonly proposals: readonly Proposal[];
};

/** The repairs for what the forecast holds against a design, then what can be offered for any design. */
export function proposalsFor(text: string, network: Network): readonly Proposal[] {
	const design: DesignAsWritten = {spec: specOf(text), network};
	const problems = blockingProblems(network, judge({network, runs: []}));
	const all = [
		...problems.flatMap(problem => repairsFor(design, problem)),
		...generalProposals(design),
	];
	return all.filter(({id}, index) => all.findIndex(other => other.id === id) === index);
}

/**
 * Carries out the changes of these ids one after the other, each as it is proposed for what the ones before have made of
 * the design. `null`: one of them makes no sense any more, or the outcome is no valid design.
 */
export function changeDesign(design: Design, ids: readonly string[]): ChangedDesign | null {
	let changed: ChangedDesign = {...design, proposals: []};
	for (const id of ids) {
		const proposal = proposalsFor(changed.text, changed.network).find(one => one.id === id);
		const next = proposal && withProposals({...changed, file: design.file}, [proposal]);
		if (!next) {
			return null;
		}
		changed = {...next, proposals: [...changed.proposals, ...next.proposals]};
	}
	return changed;
}

/** `null`: the changes do not fit this design, which is no mistake of its author. */
export function withProposals(
	design: Design,
	proposals: readonly Proposal[],
): ChangedDesign | null {
	return unlessRefused(() => {
		const text = editDesignData(design.text, draft => {
			proposals.forEach(({change}) => change(draft));
		});
		return {text, network: withSameRttGate(loadNetwork(text, design.file), design), proposals};
	});
}

/** Returns `null` unless the edit is a valid design. No repair may take a guest away or move a goal. */
export function compiledEdit(design: DesignAsWritten, draft: DesignSpec): DesignAsWritten | null {
	const changed = compiledSpec(draft);
	const keepsGuests = Object.keys(design.spec.services ?? {}).every(
		name => changed?.spec.services?.[name] !== undefined,
	);
	return changed && keepsGuests && goalsOf(changed.spec) === goalsOf(design.spec)
		? {
				spec: changed.spec,
				network: withSameRttGate({...changed.network, file: design.network.file}, design),
				original: design.original ?? design.spec,
			}
		: null;
}

/** The platform, the purpose and the limits. An accepted failure goes with its part, so `accept` is not among them. */
const goalsOf = ({stack, requirements}: DesignAsWritten['spec']): string =>
	JSON.stringify([stack.preset, {...requirements, accept: undefined}]);

/** `--max-rtt` is not in the design's text, and holds for its repairs too. */
const withSameRttGate = (changed: Network, {network}: {readonly network: Network}): Network =>
	withRttGate(changed, rttGateMs(network));
