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

type Copies = Pick<NonNullable<StackSpec['ceph']>, 'size' | 'min_size'>;

const CEPHS_OWN = /^(\.mgr|device_health_metrics)$/;

export function importCephCopies(cluster: ImportedCluster, notes: Notes): Copies {
	const {facts} = cluster;
	const pools = distinctPools(facts);
	const {used, offered} = poolsOfGuests(cluster);
	const among = (names: ReadonlySet<string>) => pools.filter(({value}) => names.has(value.name));
	const candidates = [among(used), among(offered), pools].find(some => some.length > 0) ?? [];
	const [weakest] = candidates
		.filter(({value}) => value.isErasureCoded !== true)
		.toSorted(({value: a}, {value: b}) => a.minSize - b.minSize || a.size - b.size);
	reportDataPools(cluster, pools, notes);
	for (const pool of pools) {
		const mayHoldGuests = candidates.includes(pool) || offered.has(pool.value.name);
		const text = differenceOf(pool.value, weakest?.value);
		if (text !== null && mayHoldGuests) noteDropped(notes, text, {from: pool.from});
		else if (text !== null) noteMinor(notes, `${text} No storage keeps guests on it.`, pool.from);
	}
	if (weakest === undefined) return defaultCopies(facts, notes);
	comment(
		notes,
		['stack', 'ceph', 'min_size'],
		`pool ${weakest.value.name}, ${formatOrigin(weakest.from)}`,
	);
	return {size: weakest.value.size, min_size: weakest.value.minSize};
}

/** Every report lists all pools. A line of `ceph osd pool ls detail` says more than a row of the table. */
function distinctPools({pools}: MachineFacts): readonly Sourced<ReportedCephPool>[] {
	const byName = new Map<string, Sourced<ReportedCephPool>>();
	for (const pool of pools) {
		const {name, size} = pool.value;
		const isDetailed = typeof byName.get(name)?.value.isErasureCoded === 'boolean';
		if (!isDetailed && size > 0 && !CEPHS_OWN.test(name)) byName.set(name, pool);
	}
	return [...byName.values()];
}

const cephStorages = ({facts, stores}: ImportedCluster) =>
	facts.storages.filter(({value}) => stores.places.get(value.name) === 'ceph');

/**
 * Finds the guests' pools. A pool is `offered` if a storage for guests lies on it, and `used` if an imported guest has
 * a disk there.
 */
function poolsOfGuests(
	cluster: ImportedCluster,
): Readonly<Record<'used' | 'offered', ReadonlySet<string>>> {
	const storages = cephStorages(cluster).map(({value}) => value);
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
	for (const {
		value: {name, dataPool},
		from,
	} of cephStorages(cluster)) {
		const isErasureCoded =
			pools.find(({value}) => value.name === dataPool)?.value.isErasureCoded ?? null;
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
	distinctPools(facts).flatMap(({value}) => {
		const text = differenceOf(value, undefined);
		return text === null ? [] : {name: value.name, text};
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
	const written = (name: string) =>
		poolDefaults.find(({value}) => value.name === name)?.value.copies;
	const [size, minSize] = [written('size'), written('min_size')];
	if (pools.length === 0) {
		notes.questions.push({
			weight: 76,
			path: ['stack', 'ceph'],
			text: 'Do Ceph’s pools have the default `size` and `min_size`? That is assumed. Add the output of `ceph osd pool ls detail`.',
		});
	}
	return {...(size !== undefined && {size}), ...(minSize !== undefined && {min_size: minSize})};
}
