import type {Network} from '../../../model/network/network.types.ts';
import type {SpeakingBridge} from '../../../model/network/queries/spanning-tree.ts';
import {otherTrees} from '../../../model/network/queries/tree-roots.ts';
import {isRttGate} from '../../../model/network/rtt-gate.ts';
import type {Check} from '../check.types.ts';
import {failed, notApplicable, passed, unknown} from '../_outcome.ts';
import {isMet, requirementsFor} from '../_requirements.ts';
import {differingTrees, type Tree, type TreeFigure} from './_tree-figures.ts';
import {joinSentences} from '../_sentences.ts';

const TEXT = {
	differs: ([best, worst]: readonly [Tree, Tree], good: TreeFigure, bad: TreeFigure) =>
		`With ${nameOf(worst.root)} as the root, ${bad.subject} has ${bad.text}; if ${nameOf(best.root)} gets the lowest \`priority\`, it has ${good.text}.`,
	remedy: ({root}: Tree) => `Give ${nameOf(root)} the lowest \`priority\`, such as 4096.`,
};

const nameOf = ({device, name}: SpeakingBridge): string =>
	name === '' ? device : `${name} of ${device}`;

export const spanningTreeRoot: Check = {
	id: 'spanning-tree-root',
	titles: {
		pass: 'The answers hold with any root of the spanning tree',
		fail: 'The root of the spanning tree is random',
	},
	category: 'latency',
	source:
		'IEEE 802.1D-2004, 17.6: of bridges with the same priority, the one with the lowest hardware address becomes the root.',
	gate: false,
	costs: 'whole',
	judge({network}) {
		if (otherTrees(network).length === 0) {
			return notApplicable(
				'No spanning tree has a random root that decides which cables are blocked.',
			);
		}
		const trees = differingTrees(network);
		const [best, worst, assumed] = [
			trees[0],
			trees.at(-1),
			trees.find(tree => tree.network === network),
		];
		if (best === undefined || worst === undefined || assumed === undefined) {
			return passed(
				'Any bridge may become the root of the spanning tree, and the answers are the same for each.',
			);
		}
		const [bad, good] = findDifference(worst, best) ?? [];
		const reason = joinSentences(
			`The first bridge in the file, ${nameOf(assumed.root)}, is assumed to be the root.`,
			bad && good && TEXT.differs([best, worst], good, bad),
		);
		const values = {
			root: assumed.root.device,
			bestRoot: best.root.device,
		};
		const kind = changesLatency(trees) && ({flaw: 'root-decides-latency'} as const);
		return limitRestsOnGuess(network, assumed, trees)
			? {...unknown(reason, TEXT.remedy(best)), ...kind, gate: true, values}
			: failed({reason, remedy: TEXT.remedy(best), ...kind}, values);
	},
};

/** Returns the first figure in which one tree is worse than another, for both. */
function findDifference(worse: Tree, better: Tree): readonly [TreeFigure, TreeFigure] | undefined {
	const pairs = worse.figures.map(
		(figure, index) => [figure, better.figures[index] ?? figure] as const,
	);
	return (
		pairs.find(([bad, good]) => bad.rank > good.rank) ?? pairs.find(([a, b]) => a.rank !== b.rank)
	);
}

const changesLatency = ([first, ...others]: readonly Tree[]): boolean =>
	others.some(({figures}) =>
		figures.some(
			({rttMs, rank}, index) => rttMs !== undefined && rank !== first?.figures[index]?.rank,
		),
	);

/** Whether a mandatory limit is met with the assumed root, but missed with some other root. */
function limitRestsOnGuess(network: Network, assumed: Tree, trees: readonly Tree[]): boolean {
	return requirementsFor(network, 'rtt')
		.filter(isRttGate)
		.some(limit => {
			const keeps = ({figures}: Tree): boolean =>
				figures.every(({rttMs = 0}) => isMet(limit, rttMs));
			return keeps(assumed) && !trees.every(keeps);
		});
}
