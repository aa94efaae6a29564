/** hosts(5). */
import type {Format} from '../facts.types.ts';
import {factsIn, hasLines, wordsOf, writtenLines} from './_lines.ts';
import {canonical} from '../addresses.ts';

const ENTRY = /^([\da-f]*[.:][\da-f.:]*(?:%\w+)?)\s+([^\s#][^#]*)/i;

export const hosts: Format = {
	name: 'hosts',
	command: /^cat \/etc\/hosts$/,
	starts: /^127\.0\.0\.1\s+localhost/,
	isLike: (lines, path) =>
		/(^|\/)hosts(\.txt)?$/.test(path) || hasLines(/^\s*(127\.0\.0\.1|::1)\s+\S*localhost/)(lines),
	keys: null,
	read: excerpt => ({
		hosts: factsIn(writtenLines(excerpt), ENTRY, (address, names) => ({
			address: canonical(address) ?? address,
			names: wordsOf(names),
		})),
	}),
};
