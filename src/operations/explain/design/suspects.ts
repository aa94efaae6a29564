/** Ranks the failures that were simulated on the design by how well they explain the logs. */
import {countBy} from 'es-toolkit/array';
import {groupsOf} from '../../../core/group-by.ts';
import {signatureSimilarity, type LogSignatures, signatureWeight} from './log-signatures.ts';

export type SimulatedFailure<Failure> = {
	readonly failure: Failure;
	/** The log signatures that the failure leaves in the logs of all nodes. */
	readonly signatures: LogSignatures;
};

export type Suspect<Failure> = {
	/** The failures that these logs cannot tell apart. */
	readonly failures: readonly Failure[];
	/** The share of signatures that the logs and the failures have in common, from 0 to 1. */
	readonly likeness: number;
	/** The missing log that would tell some of the failures apart, or `null` if none would. */
	readonly decider: Decider | null;
};

export type Decider = {
	readonly nodeid: number;
	/** The signature that only some of the failures would leave in that log, without its node id, such as `link 2/0`. */
	readonly signature: string;
};

/** Below this likeness, there is more evidence against a failure than for it. */
const LIKENESS_MIN = 0.5;

/** Returns the failures that resemble the logs, the likeliest first. `nodesWithLog` holds the ids of the nodes whose logs were given. */
export function rankSimulatedFailures<Failure extends {readonly title: string}>(
	seen: LogSignatures,
	tried: readonly SimulatedFailure<Failure>[],
	nodesWithLog: ReadonlySet<number>,
): readonly Suspect<Failure>[] {
	const groups = groupsOf(tried, ({signatures}) =>
		[...ofNodes(signatures, nodesWithLog)].sort().join('\n'),
	);
	const named = new Set<string>();
	return (
		groups
			.map(group => ({
				failures: group.map(({failure}) => failure),
				likeness: signatureSimilarity(seen, ofNodes(group[0].signatures, nodesWithLog)),
				decider: findDecider(group),
			}))
			.filter(suspect => suspect.likeness >= LIKENESS_MIN)
			.sort((a, b) => b.likeness - a.likeness)
			// A failure that was tried several times is listed only where it fits best.
			.map(suspect => ({
				...suspect,
				failures: suspect.failures.filter(({title}) => isNew(named, title)),
			}))
			.filter(({failures}) => failures.length > 0)
	);
}

/** Adds the title to `known`, and returns whether it was missing there. */
const isNew = (known: Set<string>, title: string): boolean =>
	!known.has(title) && known.add(title).size > 0;

const nodeidOfSignature = (signature: string): number => Number(signature.split(' ', 1)[0]);

export const ofNodes = (signatures: LogSignatures, nodes: ReadonlySet<number>): LogSignatures =>
	new Set([...signatures].filter(signature => nodes.has(nodeidOfSignature(signature))));

/** Finds a signature that only some of these failures leave in a missing log. It prefers the heaviest, then the one that splits them most evenly. */
function findDecider(group: readonly SimulatedFailure<unknown>[]): Decider | null {
	const [best] = Object.entries(
		countBy(
			group.flatMap(({signatures}) => [...signatures]),
			signature => signature,
		),
	)
		.filter(([, count]) => count < group.length)
		.sort(
			([signatureA, a], [signatureB, b]) =>
				signatureWeight(signatureB) - signatureWeight(signatureA) ||
				Math.abs(a - group.length / 2) - Math.abs(b - group.length / 2),
		);
	return best === undefined
		? null
		: {nodeid: nodeidOfSignature(best[0]), signature: best[0].replace(/^\d+ /, '')};
}
