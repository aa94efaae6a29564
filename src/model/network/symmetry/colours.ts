/**
 * Colour refinement: two vertices get the same colour only if they have the same content and equally many neighbours of every colour.
 * Vertices of different colours cannot be exchanged. Whether those of one colour can is for `exchange.ts` to prove.
 */
import type {SymmetryGraph} from './graph.ts';

/** The colour of each vertex. */
export type Colours = readonly number[];

export function refineColours({words, edges}: SymmetryGraph): Colours {
	const labels = numberDistinct(edges.flatMap(vertexEdges => vertexEdges.map(({label}) => label)));
	let colours = numberDistinct(words);
	for (;;) {
		const before = colours;
		let edgeIndex = -1;
		const signatures = before.map((colour, vertex) => {
			// One number stands for an edge's label and its neighbour's colour, because long texts are slow to sort.
			const neighbours = (edges[vertex] ?? []).map(({to}) => {
				edgeIndex += 1;
				return (labels[edgeIndex] ?? 0) * words.length + (before[to] ?? 0);
			});
			return `${colour} ${neighbours.sort((a, b) => a - b).join(' ')}`;
		});
		colours = numberDistinct(signatures);
		// A round can only split colours, so the same count means that nothing has changed.
		if (countColours(colours) === countColours(before)) {
			return colours;
		}
	}
}

/** Gives equal texts equal numbers: `['a', 'b', 'a']` becomes `[0, 1, 0]`. */
function numberDistinct(texts: readonly string[]): number[] {
	const numbers = new Map<string, number>();
	return texts.map(text => {
		const number = numbers.get(text) ?? numbers.size;
		numbers.set(text, number);
		return number;
	});
}

const countColours = (colours: Colours): number => new Set(colours).size;
