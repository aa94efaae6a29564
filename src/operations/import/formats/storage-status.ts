/** `pvesm status`: the free space of a node's storages, and those that it cannot use, such as a ZFS pool that only other nodes have. */
import type {Format} from '../facts.types.ts';
import {factsIn, hasLines, sentencesFor, writtenLines} from './_lines.ts';

export const storageStatus: Format = {
	name: 'pvesm status',
	command: /^pvesm status$/,
	isLike: hasLines(/^Name\s+Type\s+Status\s+Total/),
	keys: null,
	read: excerpt => ({
		inactiveStorages: sentencesFor(excerpt, /^(\S+)\s+\S+\s+inactive\s+\d/).map(({value}) => value),
		storageSpace: factsIn(
			writtenLines(excerpt),
			/^(\S+)\s+\S+\s+active\s+\d+\s+\d+\s+(\d+)\s/,
			(name, freeKib) => ({name, freeBytes: Number(freeKib) * 1024}),
		),
	}),
};
