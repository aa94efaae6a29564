/** Reads the file of `--guest-list`. */
import {readGuestList} from '../../app/init/guest-list.ts';
import {FILE_LIMITS} from '../../core/files/limits.ts';
import {readBytes} from '../../core/files/read.ts';
import {withSlashes} from '../../core/files/windows.ts';
import {
	ALL_CLUSTERS,
	clusterText,
	type GuestList,
	type ListedCluster,
} from '../../model/draft/guest-list.ts';
import {UNITS} from '../../operations/import/guest-list/sizes.ts';
import type {AskUser} from '../text/ask.ts';

/**
 * `ask` is `null` where nobody can be asked for a unit or a cluster. A unit counts by its first letter. A reply that is no answer ends in
 * the reader's error.
 */
export async function guestsIn(
	file: string,
	clusters: readonly string[] | undefined,
	ask: AskUser | null,
): Promise<GuestList> {
	return readGuestList(await readBytes(file, 'guest list', FILE_LIMITS.imported), {
		file: withSlashes(file),
		...(clusters && {clusters}),
		...(ask && {askClusters: offered => askClusters(offered, ask)}),
		async askUnit(question) {
			const reply = (await ask?.(`\n${question}`)) ?? '';
			return UNITS.find(unit => unit.charAt(0).toLowerCase() === reply.charAt(0).toLowerCase());
		},
	});
}

async function askClusters(
	clusters: readonly ListedCluster[],
	ask: AskUser,
): Promise<readonly string[]> {
	const reply = await ask(
		[
			`\nThe list has ${clusters.length} clusters. Which guests move? Give one number or several, or \`${ALL_CLUSTERS}\`.`,
			...clusters.map((cluster, index) => `  ${index + 1} ${clusterText(cluster)}`),
		].join('\n'),
	);
	return /^[\d\s,]*$/.test(reply)
		? (reply.match(/\d+/g) ?? []).map(number => clusters[Number(number) - 1]?.name ?? number)
		: [reply];
}
