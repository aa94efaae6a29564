/**
 * The rule between the engines: the lab answers only for what it ran. A gap is something that it left out, and a claim that a gap touches
 * is the simulator's to answer. The lab's own history shows the parts that it lacks altogether, and `departures.ts` finds the rest.
 */
import {memoize, memoizePair} from '../../../core/memoize.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {guestNamed, movedGuests} from '../../../model/network/queries/moved-guests.ts';
import type {Claim} from '../../interface/expectation.types.ts';
import {recordsGuests} from '../../interface/guest-spans.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import {EMULATED_WATCHDOG} from '../../interface/stored-words.ts';
import {notesOnTopic} from '../../interface/events.ts';
import {isAboutGuest} from '../claims.ts';

export const EVERYTHING = 'everything';
export const HA_GUESTS = 'ha-guests';

export type Gap = {
	/** A clause such as `the lab has no HA manager`. */
	readonly text: string;
	/** `EVERYTHING`, `HA_GUESTS`, or a store with the guests on it. */
	readonly touches: string;
	/** Whether the lab lacks a remedy, so that its own failures prove nothing either. */
	readonly misleads?: boolean | undefined;
};

export const claimId = (moment: string, key = ''): string => `${moment} ${key}`;

/** Whether a claim is about guests that the HA manager moves. */
export const needsHaManager = (network: Network, claim: Claim): boolean =>
	isAboutGuest(claim)
		? movedGuests(network).length > 0 && guestNamed(network, claim.name)?.highlyAvailable === true
		: claim.kind === 'downtime' || claim.kind === 'stall';

export const lacksHaManager = memoizePair(
	(network: Network, run: ScenarioRun): boolean =>
		movedGuests(network).length > 0 && !recordsGuests(run),
);

export const emulatesWatchdog = ({events}: ScenarioRun): boolean =>
	notesOnTopic(events, EMULATED_WATCHDOG).length > 0;

export const reportedStores = memoize(
	({events}: ScenarioRun): ReadonlySet<string> =>
		new Set(events.flatMap(event => (event.kind === 'storage' ? event.store : []))),
);
