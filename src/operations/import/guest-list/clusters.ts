/** An export of a vCenter has all its clusters. Their sum would size the wrong one, so somebody has to choose. */
import {uniq} from 'es-toolkit/array';
import {sumBy} from 'es-toolkit/math';
import {usage} from '../../../core/errors.ts';
import {groupBy} from '../../../core/group-by.ts';
import {joined, listed} from '../../../core/text.ts';
import {ALL_CLUSTERS, clusterText, type ListedCluster} from '../../../model/draft/guest-list.ts';
import {cellAt, type GuestTable} from './guest-table.ts';
import type {Sizes} from './size-columns.ts';
import type {Row} from './table.types.ts';

export type ClusterOptions = {
	/** The clusters whose guests are read, or `all`. */
	readonly clusters?: readonly string[];
	/** Answers the question for them. Without either, a list with several clusters is an error. */
	readonly askClusters?: (
		clusters: readonly ListedCluster[],
	) => Promise<readonly string[] | undefined>;
};

type Choice = {
	/** The answer, if one was needed or given. */
	readonly clusters: readonly string[] | undefined;
	readonly isChosen: (row: Row) => boolean;
	readonly others: readonly ListedCluster[];
};

/** The name for guests on a host that is in no cluster. */
const NO_CLUSTER = 'none';

const CLUSTERS_SHOWN = 20;

/** @throws RingproofError (64) if the list has several clusters and none is chosen, or lacks a chosen one */
export async function chooseClusters(
	table: GuestTable,
	{byRow}: Sizes,
	{clusters: given, askClusters}: ClusterOptions,
): Promise<Choice> {
	const clusterOf = clusterNamer(table);
	const all = [...groupBy(byRow, ([row]) => clusterOf(row))].map(([name, guests]) => ({
		name,
		guestCount: guests.length,
		memoryMib: sumBy(guests, ([, {memoryMib}]) => memoryMib),
	}));
	if (given === undefined && all.length < 2) {
		return {clusters: undefined, isChosen: () => true, others: []};
	}
	const clusters = given ?? (await askClusters?.(all)) ?? [];
	const sizes = listed(all.map(clusterText), CLUSTERS_SHOWN);
	if (clusters.length === 0) {
		throw usage(
			'several-clusters',
			`${table.file} has the guests of ${all.length} clusters: ${sizes}.`,
			`Name one or several with \`--cluster\`, or add them up with \`--cluster ${ALL_CLUSTERS}\`.`,
		);
	}
	const names = new Set(all.map(({name}) => name));
	const unknown = clusters.filter(name => name !== ALL_CLUSTERS && !names.has(name));
	if (unknown.length > 0) {
		throw usage(
			'unknown-cluster',
			`${table.file} has no running guest in ${joined(unknown.map(name => `\`${name}\``))}.`,
			table.columns.cluster === undefined
				? 'It has no column `Cluster`, so leave out `--cluster`.'
				: `Choose from ${sizes}.`,
		);
	}
	const takesAll = clusters.includes(ALL_CLUSTERS) && !names.has(ALL_CLUSTERS);
	const takes = (name: string): boolean => takesAll || clusters.includes(name);
	return {
		clusters,
		isChosen: row => takes(clusterOf(row)),
		others: all.filter(({name}) => !takes(name)),
	};
}

/** Clusters of the same name in several data centres are told apart, as in `Berlin/Production`. */
function clusterNamer({rows, columns}: GuestTable): (row: Row) => string {
	const {cluster, datacenter} = columns;
	const repeated = new Set(
		[...groupBy(rows, row => cellAt(row, cluster))]
			.filter(([, own]) => uniq(own.map(row => cellAt(row, datacenter))).length > 1)
			.map(([name]) => name),
	);
	return row => {
		const name = cellAt(row, cluster);
		if (name === '') return NO_CLUSTER;
		return repeated.has(name) ? `${cellAt(row, datacenter)}/${name}` : name;
	};
}
