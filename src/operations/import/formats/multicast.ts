/** What `import --measure` has every node print after it listened to the others (multicast-test.ts). */
import type {Format} from '../facts.types.ts';
import {blocksOf, factsIn, hasLines, sourceLinesOf} from './_lines.ts';

export const multicast: Format = {
	name: 'multicast test',
	command: /^(multicast-test|perl -e eval .* 239\.192\.82\.80 .*)$/,
	isLike: hasLines(/^listened at \d/),
	keys: null,
	read: excerpt => ({
		multicast: blocksOf(sourceLinesOf(excerpt), /^listened at (.*)/)
			.slice(0, 1)
			.map(({groups: [at = ''], body, from}) => ({
				at: at.split(' '),
				heard: factsIn(body, /^heard ([\d.]+): (\d+) of (\d+)$/, (sender, received, sent) => ({
					sender,
					lossRatio: 1 - Number(received) / Number(sent),
				})),
				from,
			})),
	}),
};
