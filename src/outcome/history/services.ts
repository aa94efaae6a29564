/** Reads what a run did to the shared stores and to the floating addresses. */
import {listDeviceSpans} from '../../engines/interface/device-spans.ts';
import type {DeviceId} from '../../core/ids.ts';
import {heldSpans} from '../../engines/interface/guest-spans.ts';
import {clip, complement, lengthOf, mergeSpans} from '../../engines/interface/spans.ts';
import {inTimeOrder, type Span} from '../../engines/interface/timeline.ts';
import {downtimeOf, twiceIn} from './spans/away.ts';
import {HARM_MS} from '../../engines/readings/thresholds.ts';
import {isLasting} from '../disruptions.ts';
import {listHeardGroups, twoHoldersOf, servesEachSide} from '../forecast/addresses.ts';
import type {Disruption} from '../outcome.types.ts';
import type {RemovalSpan} from './paths.ts';
import {outagesIn, type Reading, timesOf} from './reading.ts';
import {latestEndMs} from './slowest-timing.ts';
import type {Cause} from '../cause.types.ts';
import type {FloatingAddress} from '../../model/network/workload.types.ts';
import {ofKind} from '../../core/of-kind.ts';
import {uniq, partition} from 'es-toolkit/array';
import {clamp} from 'es-toolkit/math';
import {sharedStores} from '../../model/workload/storage/index.ts';
import {listWrittenApart} from './spans/written-apart.ts';

export function readStores(reading: Reading): readonly Disruption[] {
	const {network, run, within} = reading;
	const reports = inTimeOrder(ofKind(run.events, 'storage')).filter(
		({atMs}) => atMs >= within.fromMs,
	);
	return downtimeOf(network, run).stores.flatMap(({name, away}): readonly Disruption[] => {
		const store = {subject: 'store', ids: [name]} as const;
		const own = reports.filter(report => report.store === name);
		const stalls = outagesIn(reading, away).map(span => {
			const times = timesOf(reading, span, {latestMs: latestEndMs(reading, span, {store: name})});
			const kind = isLasting(times) ? 'store-lost' : 'store-pauses';
			return {...store, state: 'stalled', ...times, cause: {kind}} as const;
		});
		const failures = own
			.filter(({state}) => state === 'failed')
			.map(({node, atMs}) => {
				const end = own.find(
					later => later.node === node && later.atMs > atMs && later.state !== 'failed',
				);
				const stop = listDeviceSpans(run).find(
					({device, state, fromMs}) => device === node && state === 'off' && fromMs >= atMs,
				);
				return {fromMs: atMs, toMs: Math.min(end?.atMs ?? Infinity, stop?.fromMs ?? Infinity)};
			});
		return [
			...stalls,
			...clip(mergeSpans(failures), within).map(
				span =>
					({
						...store,
						state: 'failed',
						...timesOf(reading, span),
						cause: {kind: 'writes-fail'},
					}) as const,
			),
		];
	});
}

/**
 * Copies diverge from the moment that both sides write. Their daemons report it only when they meet again, which may be after the
 * repair. Copies that meet without such a report have not diverged.
 */
export function readDivergence(reading: Reading): readonly Disruption[] {
	const {network, run, within} = reading;
	const reports = inTimeOrder(ofKind(run.events, 'storage')).filter(
		({state, atMs}) => state === 'split-brain' && atMs >= within.fromMs,
	);
	const atRisk = sharedStores(network).flatMap(({name, mayDiverge}) => (mayDiverge ? name : []));
	return uniq([...reports.map(({store}) => store), ...atRisk]).flatMap((name): Disruption | [] => {
		const reportMs = reports.find(({store}) => store === name)?.atMs;
		const begun = listWrittenApart(network, run, name).findLast(({fromMs, toMs}) =>
			reportMs === undefined ? toMs === Infinity : fromMs >= within.fromMs && fromMs <= reportMs,
		);
		const fromMs = begun?.fromMs ?? reportMs;
		return fromMs === undefined
			? []
			: {
					subject: 'store',
					ids: [name],
					state: 'diverged',
					...timesOf(reading, {fromMs: clamp(fromMs, within.fromMs, within.toMs), toMs: Infinity}),
					cause: {kind: 'copies-diverge'},
				};
	});
}

/** A holder serves only while some machine can reach it. To harm another holder, it need only be heard, because its ARP draws the users away. */
export function readAddresses(
	reading: Reading,
	removals: readonly RemovalSpan[],
): readonly Disruption[] {
	const {network, run} = reading;
	return network.workload.addresses.flatMap((address): readonly Disruption[] => {
		const held = heldSpans(run, 'address', address.name);
		if (held.every(({nodes}) => nodes.length === 0)) {
			return [];
		}
		const [apart, together] = partition(removals, ({directed}) =>
			servesEachSide(network, address, directed),
		);
		const heldWithout = (lost: 'removal' | 'directed', spans = removals) =>
			spans.flatMap(during => {
				const groups = listHeardGroups(network, address, during[lost]);
				const isHeard = (node: DeviceId) => groups.some(({holders}) => holders.includes(node));
				return held.flatMap(span =>
					clip([span], during).map(part => ({...part, nodes: span.nodes.filter(isHeard)})),
				);
			});
		const unheld = heldWithout('removal').filter(({nodes}) => nodes.length === 0);
		const entry = (state: 'unheld' | 'held-twice', span: Span, cause: Cause): Disruption => ({
			subject: 'address',
			ids: [address.name],
			state,
			...timesOf(reading, span),
			cause,
		});
		const heldTwice = twiceIn(held, HARM_MS.addressTwice);
		const harmful = twiceIn(heldWithout('directed', together), HARM_MS.addressTwice).filter(
			heard => !heldTwice.some(twice => isReunion(address, heard, twice)),
		);
		return [
			...outagesIn(reading, mergeSpans(unheld)).map(span =>
				entry('unheld', span, {kind: 'no-holder'}),
			),
			...harmful.map(span => entry('held-twice', span, twoHoldersOf(network, address, span.nodes))),
			...heldTwice.flatMap(({nodes: holders, ...twice}) =>
				clip(complement(harmful, twice), reading.within)
					.filter(span => lengthOf(span) > HARM_MS.addressTwice)
					.map(span => {
						const isApart = apart.some(during => clip([span], during).length > 0);
						const kind = isApart ? 'gateway-per-side' : 'holder-cut-off';
						return entry('held-twice', span, {kind, holders});
					}),
			),
		];
	});
}

/**
 * A holder that was cut off keeps the address until it hears the other one's next advertisement, in any design. With ucarp's skew, that takes
 * less than two intervals.
 */
const isReunion = ({intervalMs}: FloatingAddress, heard: Span, twice: Span): boolean =>
	twice.fromMs < heard.fromMs && twice.toMs === heard.toMs && lengthOf(heard) < 2 * intervalMs;
