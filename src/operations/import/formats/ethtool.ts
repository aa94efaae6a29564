/** `ethtool NIC`: the speed that NIC and switch have agreed on. */
import type {Format} from '../facts.types.ts';
import {blocksOf, factsIn, hasLines, writtenLines} from './_lines.ts';

const HEAD = /^Settings for (\S+):$/;

export const ethtool: Format = {
	name: 'ethtool',
	command: /^ethtool '?[\w.-]+'?$/,
	isLike: hasLines(HEAD),
	keys: null,
	read: excerpt => {
		const nics = blocksOf(writtenLines(excerpt), HEAD);
		return {
			unplugged: nics.flatMap(({groups, text}) =>
				text.includes('Link detected: no') ? groups : [],
			),
			speeds: nics.flatMap(({groups: [nic = ''], body, text}) =>
				factsIn(body, /^Speed: ([1-9]\d*)Mb\/s/, megabits => ({
					nic,
					megabits: Number(megabits),
					isHalfDuplex: text.includes('Duplex: Half'),
				})),
			),
		};
	},
};
