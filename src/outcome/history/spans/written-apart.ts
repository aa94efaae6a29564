/**
 * Finds when the copies of a store began to diverge. Its daemons notice that only once they meet again, but their reports say
 * before then which copies each write reaches.
 */
import type {DeviceId} from '../../../core/ids.ts';
import {ofKind} from '../../../core/of-kind.ts';
import {listDeviceSpans} from '../../../engines/interface/device-spans.ts';
import {heldSpans} from '../../../engines/interface/guest-spans.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {inTimeOrder, type Span} from '../../../engines/interface/timeline.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {listGuestStays} from '../places.ts';

type Writer = Span & {readonly node: DeviceId};

/** For a time, a node's writes reach these copies. */
type Access = Writer & {readonly copies: readonly DeviceId[]};

const covers = ({fromMs, toMs}: Span, atMs: number): boolean => fromMs <= atMs && atMs < toMs;

/** The times in which no copy had every write. One ends when the copies meet, and is infinite if they never do. */
export function listWrittenApart(
	network: Network,
	run: ScenarioRun,
	store: string,
): readonly Span[] {
	const accesses = listAccesses(run, store);
	return listDisks(network, run, store)
		.flatMap(writers => followWrites(accesses, writers))
		.toSorted((a, b) => a.fromMs - b.fromMs);
}

/** A report holds until the node's next one, or until the node stops or freezes. */
function listAccesses(run: ScenarioRun, store: string): readonly Access[] {
	const reports = inTimeOrder(ofKind(run.events, 'storage')).filter(
		report => report.store === store,
	);
	return reports.flatMap(({node, state, members, atMs}, index) => {
		const next = reports.find((later, at) => at > index && later.node === node);
		const stop = listDeviceSpans(run).find(({device, toMs}) => device === node && toMs > atMs);
		const toMs = Math.min(next?.atMs ?? Infinity, stop?.fromMs ?? Infinity);
		return state === 'available' ? {node, copies: members, fromMs: atMs, toMs} : [];
	});
}

/**
 * Who writes each part of the store that can diverge by itself. DRBD is written only where a guest runs, and each guest has a volume of its
 * own unless two Primaries share one. Elsewhere, and without guests, the engines write wherever they can.
 */
function listDisks(
	network: Network,
	run: ScenarioRun,
	store: string,
): readonly (readonly Writer[] | 'all')[] {
	const resource = network.workload.drbd.find(candidate => candidate.store === store);
	const disks = [...listGuestStays(network, run)]
		.filter(([{storage}]) => storage === store)
		.map(([{name}, stays]) => [
			...stays.map(({host, ...span}) => ({...span, node: host})),
			// A guest that runs twice has only one stay.
			...heldSpans(run, 'service', name).flatMap(({nodes, ...span}) =>
				nodes.map(node => ({...span, node})),
			),
		]);
	if (resource === undefined || disks.length === 0) {
		return ['all'];
	}
	return resource.allowsTwoPrimaries ? [disks.flat()] : disks;
}

function followWrites(
	accesses: readonly Access[],
	writers: readonly Writer[] | 'all',
): readonly Span[] {
	const starts = [...accesses, ...(writers === 'all' ? [] : writers)].map(({fromMs}) => fromMs);
	/** The accesses whose writes each copy has. */
	const written = new Map<DeviceId, ReadonlySet<Access>>();
	const writesAt = (copies: Iterable<DeviceId>): readonly Access[] =>
		[...copies].flatMap(copy => [...(written.get(copy) ?? [])]);
	const spans: {fromMs: number; toMs: number}[] = [];
	for (const atMs of [...new Set(starts)].toSorted((a, b) => a - b)) {
		// Only a new report shows that copies have met. An older one may be from a node that has not noticed a cut yet.
		for (const {copies} of accesses.filter(({fromMs}) => fromMs === atMs)) {
			const shared = new Set(writesAt(copies));
			copies.forEach(copy => written.set(copy, shared));
		}
		const isWriting = (access: Access): boolean =>
			covers(access, atMs) &&
			(writers === 'all' ||
				writers.some(writer => writer.node === access.node && covers(writer, atMs)));
		for (const access of accesses.filter(isWriting)) {
			access.copies.forEach(copy => written.set(copy, new Set([...writesAt([copy]), access])));
		}
		const all = new Set(writesAt(written.keys()));
		const isApart = all.size > 0 && [...written.values()].every(({size}) => size < all.size);
		const open = spans.find(({toMs}) => toMs === Infinity);
		if (open === undefined && isApart) {
			spans.push({fromMs: atMs, toMs: Infinity});
		} else if (open !== undefined && !isApart) {
			open.toMs = atMs;
		}
	}
	return spans;
}
