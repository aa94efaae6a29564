/** Proves a design with a set of changes in the simulator, for both `prove` and `advise`. */
import {isSimulated} from '../../../engines/simulator/unsupported.ts';
import type {Judgement} from '../../../judge/scoring/judge.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {withProposals} from '../../design/changed-design.ts';
import type {Design} from '../../design/design.ts';
import type {Variant} from '../search/search.ts';

/** Runs the default suite on a network, and judges it. */
export type Simulate = (network: Network) => Promise<Judgement>;

/** A set of changes with the judgement of its proof, and the design text that was proven. */
export type ProvenSet = Variant & {readonly text: string};

/** Returns `null` if the changes do not fit the design's text, or the simulator cannot run the outcome. */
export type Prover = (set: Variant) => Promise<ProvenSet | null>;

/** The prover uses exactly the design text that will be offered, and simulates each text once. */
export function proverFor(design: Design, simulate: Simulate): Prover {
	const judgements = new Map<string, Promise<Judgement>>();
	return async ({design: {spec}, proposals}) => {
		const changed = withProposals(design, proposals);
		if (changed === null || !isSimulated(changed.network)) {
			return null;
		}
		const {text, network} = changed;
		const judgement = judgements.get(text) ?? simulate(network);
		judgements.set(text, judgement);
		return {design: {spec, network}, proposals, judgement: await judgement, text};
	};
}

export const isVariantReady = ({judgement: {verdict}}: Pick<Variant, 'judgement'>): boolean =>
	verdict === 'ready' || verdict === 'ready-with-risks';
