/** `pvesh get /cluster/resources --type node --output-format=yaml`: every node's cores and memory. */
import type {Format, NodeResources, Sourced} from '../facts.types.ts';
import {type Block, blocksOf, fieldOf, hasLines, sourceLinesOf} from './_lines.ts';

export const clusterResources: Format = {
	name: 'cluster resources',
	command: /^pvesh get \/cluster\/resources\b/,
	isLike: hasLines(/^\s*-?\s*maxcpu: \d/),
	keys: null,
	read: excerpt => {
		// Perl’s YAML writer puts the dash on a line of its own, others put it before the first key.
		const nodes = blocksOf(sourceLinesOf(excerpt), /^\s*-(?:\s|$)/).flatMap(resourcesOf);
		return {
			resources: nodes,
			state: nodes.flatMap(({node, memoryBytes, usedBytes, from}) =>
				usedBytes > 0 ? {kind: 'memory', node, freeBytes: memoryBytes - usedBytes, from} : [],
			),
		};
	},
};

function resourcesOf({
	text,
	from,
}: Block): readonly Sourced<NodeResources & {readonly usedBytes: number}>[] {
	const valueOf = (key: string): string | null =>
		fieldOf(text, `[ \\t-]*${key}`)?.replaceAll(/['"]/g, '') ?? null;
	const node = valueOf('node');
	const [cpuCores = 0, memoryBytes = 0, usedBytes = 0] = ['maxcpu', 'maxmem', 'mem'].map(key =>
		Number(valueOf(key)),
	);
	return node !== null && cpuCores > 0 ? [{node, cpuCores, memoryBytes, usedBytes, from}] : [];
}
