/** What the sentences of the latency answer are written from, and the words that they share. */
import {formatRoundTrips} from '../../../core/quantity-text.ts';
import type {Requirement} from '../../../model/network/network.types.ts';
import {switchesOf} from '../../checks/_switches.ts';
import type {Finding} from '../findings/read.ts';
import type {Judged, RoundTrips} from './answers.types.ts';
import type {Range} from './schema.ts';
import {TARGET_RTT_MS} from '../../../model/network/two-ms.ts';

/** What keeps the answer from a yes. `other`: a finding that is about no figure here. */
export type Situation =
	| 'none'
	| 'idle'
	| 'load'
	| 'failure'
	| 'fallback'
	| 'loaded-fallback'
	| 'other';

export type LatencyCase = {
	readonly judged: Judged;
	readonly trips: RoundTrips;
	readonly situation: Situation;
	readonly limit: Requirement | undefined;
	/** The finding about that situation, if one blocks or is to decide. */
	readonly finding: Finding | undefined;
};

export const TARGET = formatRoundTrips(TARGET_RTT_MS);

export const rangeText = ({lowMs, highMs}: Pick<Range, 'lowMs' | 'highMs'>): string =>
	formatRoundTrips(lowMs, highMs);

/** Whether a finding says that a limit is missed, and does not only ask. */
export const isMissed = ({finding}: LatencyCase): boolean =>
	finding !== undefined && finding.unanswered !== true;

/** Whether a limit that the owner demands is neither met nor missed for certain. */
export const isUndecided = ({finding}: LatencyCase): boolean =>
	finding?.state === 'blocks' && finding.unanswered === true;

export const idleSentence = ({judged, trips}: LatencyCase): string =>
	`Idle round trips take ${rangeText(trips.idle)} (${basisText(judged)}).`;

/** Says what kind of figure an idle one is. Only a ping is a measurement, and it measures neither load nor a detour. */
export function basisText({latency}: Judged, also?: 'under load' | 'after a failure'): string {
	const bases = new Set(
		latency?.parts.filter(({kind}) => kind !== 'short-ping').map(({basis}) => basis) ?? ['stated'],
	);
	const isOnly = (basis: string): boolean =>
		[...bases].every(one => one === basis || one === 'simulated' || one === 'lab');
	const own = ['pinged', 'stated'].find(isOnly) ?? 'estimated';
	const isMixed =
		also !== undefined && (own === 'pinged' || (own === 'stated' && also === 'under load'));
	return [
		isMixed ? `${own} when idle, estimated ${also}` : own,
		...(bases.has('lab') ? ['and slower in the lab than designed'] : []),
		...(latency?.assumesOneSite === true ? ['if the servers share a data centre'] : []),
	].join(', ');
}

/** Whether storage traffic crosses the cables of the link in use. A full queue drops packets, however short it is. */
export const sharesWithStorage = ({checks}: Judged): boolean =>
	checks.some(
		check =>
			check.id === 'ring-and-storage' &&
			check.status === 'fail' &&
			switchesOf(check).isOneSegment !== true,
	);
