/**
 * The rule between the engines: the lab answers only for what it ran. A gap is something that it left out, and a claim that a gap touches
 * is the simulator's to answer. The lab's own history shows the parts that it lacks altogether, and `departures.ts` finds the rest.
 */
import {isSubset} from 'es-toolkit/array';
import {memoize, memoizePair} from '../../../core/memoize.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {isFencedFirst} from '../../../model/network/queries/fencing.ts';
import {guestNamed, movedGuests} from '../../../model/network/queries/moved-guests.ts';
import {cablesOf} from '../../../model/network/queries/storage-paths.ts';
import {storagePaths} from '../../../model/workload/storage-paths.ts';
import type {Effect} from '../../interface/effect.types.ts';
import type {Claim} from '../../interface/expectation.types.ts';
import {recordsGuests} from '../../interface/guest-spans.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import {EMULATED_WATCHDOG} from '../../interface/stored-words.ts';
import {sharedStoresOf} from '../../interface/workload-state.ts';
import {storesBehind} from '../doubts/left-out-stores.ts';
import type {Case, ClaimAnswer} from '../expectations/answer.types.ts';
import {ofKind} from '../../../core/of-kind.ts';
import {effectsOfAll} from '../../interface/effect-lists.ts';
import {notesOnTopic} from '../../interface/events.ts';
import {unknownAnswer} from '../expectations/answers.ts';
import {expectsAbsence, isAboutGuest} from '../expectations/claims.ts';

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

export function unlessLeftOut(answer: ClaimAnswer, claim: Claim, context: Case): ClaimAnswer {
	const {network, run, expectation} = context;
	const isTouched = ({touches}: Gap): boolean =>
		touches === HA_GUESTS
			? needsHaManager(network, claim) ||
				(claim.kind === 'reset' && !emulatesWatchdog(run)) ||
				(claim.kind === 'split-brain' && answer.status === 'pass' && mayRunTwice(network))
			: touches === EVERYTHING || storesBehind(network, claim, answer).includes(touches);
	const lack = [...missingParts(network, run), ...unseenStalls(claim, context)].find(isTouched);
	const departure = run.test?.departures
		?.filter(({claims}) => claims.includes(claimId(expectation.moment, claim.key)))
		.toSorted((a, b) => Number(b.misleads === true) - Number(a.misleads === true))
		.find(isTouched);
	const gap = lack ?? departure;
	if (gap === undefined) {
		return answer;
	}
	// The real daemons may have failed for a reason that the simulator lacks, so its pass does not settle that.
	const isDoubt = answer.status === 'fail' && gap === departure && gap.misleads !== true;
	return isDoubt && !expectsHarm(claim)
		? unknownAnswer(`${answer.found}, but ${gap.text}`)
		: {status: 'unknown', found: `${gap.text}; use \`--engine simulator\``, needsSimulator: true};
}

const expectsHarm = (claim: Claim): boolean =>
	claim.kind === 'reset' ? claim.nodes.length > 0 : expectsAbsence(claim);

/** With fencing, a guest runs twice only if two partitions have quorum, which every engine shows. */
const mayRunTwice = ({cluster}: Network): boolean =>
	cluster?.haFencing !== true && !isFencedFirst(cluster);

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

function missingParts(network: Network, run: ScenarioRun): readonly Gap[] {
	const stores = run.evidence === 'measured' ? sharedStoresOf(network) : [];
	return [
		...(lacksHaManager(network, run)
			? [{text: 'this engine has no HA manager', touches: HA_GUESTS}]
			: []),
		...stores
			.filter(({store}) => !reportedStores(run).has(store))
			.map(({store}) => ({text: `the lab does not run ${store}`, touches: store})),
	];
}

/** The live lab's writers report a write only once it has waited this long (lab/observers). */
const SEEN_IN_LAB_MS = 2000;

/** For a tighter limit on stalls, the lab lacks every store that a fault came near. */
function unseenStalls(claim: Claim, context: Case): readonly Gap[] {
	if (
		claim.kind !== 'stall' ||
		claim.durationMsMax >= SEEN_IN_LAB_MS ||
		context.run.evidence !== 'measured'
	) {
		return [];
	}
	const text = `the lab sees no stall of less than ${formatDurationMs(SEEN_IN_LAB_MS)}`;
	return storesNearFaults(context).map(touches => ({text, touches}));
}

export function storesNearFaults({network, events}: Case): readonly string[] {
	const effects = effectsOfAll(ofKind(events, 'fault'));
	return storagePaths(network)
		.filter(({path}) =>
			effects.some(effect =>
				'cable' in effect
					? cablesOf(path).includes(effect.cable)
					: 'servers' in effect
						? isSubset(path.devices, effect.servers)
						: 'device' in effect && !isOfCorosync(effect) && path.devices.includes(effect.device),
			),
		)
		.map(({store = ''}) => store);
}

const isOfCorosync = (effect: Effect): boolean =>
	effect.kind === 'daemon' && effect.daemon.startsWith('corosync');
