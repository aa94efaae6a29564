/** A design has one Ceph pool, and a cluster has many. The weakest pool with guests stands for them, and what it hides is reported. */
import type {StackSpec} from '../../../model/design/design.types.ts';
import {
	comment,
	noteDropped,
	noteMinor,
	formatOrigin,
	type Notes,
} from '../../../model/draft/import-notes.ts';
import type {ImportedCluster} from '../cluster/cluster.ts';
import type {ReportedCephPool, MachineFacts, Sourced} from '../facts.types.ts';
import {findNamed} from '../named.ts';
import {ask} from '../notes.ts';
import {recordOf} from '../stated.ts';

type Copies = Pick<NonNullable<StackSpec['ceph']>, 'size' | 'min_size'>;

const CEPHS_OWN = /^(\.mgr|device_health_metrics)$/;

export function importCephCopies(cluster: ImportedCluster, notes: Notes): Copies {
	const {facts} = cluster;
	const pools = distinctPools(facts);
	const {used, offered} = poolsOfGuests(cluster);
	const among = (names: ReadonlySet<string>) => pools.filter(pool => names.has(pool.name));
	const candidates = [among(used), among(offered), pools].find(some => some.length > 0) ?? [];
	const [weakest] = candidates
		.filter(pool => pool.isErasureCoded !== true)
		.toSorted((a, b) => a.minSize - b.minSize || a.size - b.size);
	reportDataPools(cluster, pools, notes);
	for (const pool of pools) {
		const mayHoldGuests = candidates.includes(pool) || offered.has(pool.name);
		const text = differenceOf(pool, weakest);
		if (text !== null && mayHoldGuests) noteDropped(notes, text, {from: pool.from});
		else if (text !== null) noteMinor(notes, `${text} No storage keeps guests on it.`, pool.from);
	}
	if (weakest === undefined) return defaultCopies(facts, notes);
	comment(
		notes,
		['stack', 'ceph', 'min_size'],
		`pool ${weakest.name}, ${formatOrigin(weakest.from)}`,
	);
	return {size: weakest.size, min_size: weakest.minSize};
}

/** Every report lists all pools. A line of `ceph osd pool ls detail` says more than a row of the table. */
function distinctPools({pools}: MachineFacts): readonly Sourced<ReportedCephPool>[] {
	const byName = new Map<string, Sourced<ReportedCephPool>>();
	for (const pool of pools) {
		const {name, size} = pool;
		const isDetailed = typeof byName.get(name)?.isErasureCoded === 'boolean';
		if (!isDetailed && size > 0 && !CEPHS_OWN.test(name)) byName.set(name, pool);
	}
	return [...byName.values()];
}

const cephStorages = ({facts, stores}: ImportedCluster) =>
	facts.storages.filter(storage => stores.places.get(storage.name) === 'ceph');

/**
 * Finds the guests' pools. A pool is `offered` if a storage for guests lies on it, and `used` if an imported guest has
 * a disk there.
 */
function poolsOfGuests(
	cluster: ImportedCluster,
): Readonly<Record<'used' | 'offered', ReadonlySet<string>>> {
	const storages = cephStorages(cluster);
	const inUse = new Set(cluster.facts.guests.flatMap(guest => guest.storages));
	const poolsOf = (some: typeof storages) =>
		new Set(some.flatMap(({pool, dataPool}) => [pool, dataPool].filter(name => name !== null)));
	return {used: poolsOf(storages.filter(({name}) => inUse.has(name))), offered: poolsOf(storages)};
}

/** `pveceph pool create --erasure-coding` sets `data-pool`, which is all that `pvereport` shows of it. */
function reportDataPools(
	cluster: ImportedCluster,
	pools: readonly Sourced<ReportedCephPool>[],
	notes: Notes,
): void {
	for (const {name, dataPool, from} of cephStorages(cluster)) {
		const isErasureCoded = findNamed(pools, dataPool)?.isErasureCoded ?? null;
		if (dataPool !== null && isErasureCoded === null) {
			noteDropped(
				notes,
				`The storage ${name} keeps its data in the pool ${dataPool}, which is probably erasure-coded. ${ERASURE} \`ceph osd pool ls detail\` shows it.`,
				{from},
			);
		}
	}
}

const ERASURE = 'The design has whole copies, and may show more redundancy than there is.';

/** Describes the pools whose copies may lie elsewhere than the design's do. */
export const unmodelledPools = (
	facts: MachineFacts,
): readonly {readonly name: string; readonly text: string}[] =>
	distinctPools(facts).flatMap(pool => {
		const text = differenceOf(pool, undefined);
		return text === null ? [] : {name: pool.name, text};
	});

/** Describes how a pool differs from the design's. Returns `null` if it survives everything that the design's pool survives. */
function differenceOf(
	pool: ReportedCephPool,
	weakest: ReportedCephPool | undefined,
): string | null {
	const {name, size, minSize, isErasureCoded, ownRule} = pool;
	if (isErasureCoded === true) return `The Ceph pool ${name} is erasure-coded. ${ERASURE}`;
	if (
		weakest !== undefined &&
		(minSize < weakest.minSize || size - minSize < weakest.size - weakest.minSize)
	) {
		return (
			`The Ceph pool ${name} has size ${size} and min_size ${minSize}. ` +
			`The design has the ${weakest.size} and ${weakest.minSize} of the pool ${weakest.name}.`
		);
	}
	return ownRule === null
		? null
		: `The Ceph pool ${name} has its own CRUSH rule, ${ownRule}. The design puts each copy on another host, and uses all OSDs.`;
}

function defaultCopies({poolDefaults, pools}: MachineFacts, notes: Notes): Copies {
	if (pools.length === 0) {
		ask(
			notes,
			'Do Ceph’s pools have the default `size` and `min_size`? That is assumed. Add the output of `ceph osd pool ls detail`.',
			{weight: 76, path: ['stack', 'ceph']},
		);
	}
	return recordOf(['size', 'min_size'], name => [name, findNamed(poolDefaults, name)?.copies]);
}
