/** The harm that is no news, because the test itself has asked for it. */
import type {Claim, Expectation} from '../../../engines/interface/expectation.types.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Disruption} from '../../../outcome/outcome.types.ts';
import {HARM_MS} from '../../../engines/readings/thresholds.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Suspect} from './suspects.ts';
import {about, coversMoment, idsOf, inState, spanOf} from '../../../outcome/disruptions.ts';
import {devicesJoinedBy} from '../../../model/network/queries/cable-ends.ts';
import {effectsOfAll} from '../../../engines/interface/effect-lists.ts';
import {expectsAbsence} from '../../../engines/readings/claims.ts';
import type {FaultSpan} from '../../../engines/interface/timeline.ts';
import {failureOfFaults} from '../../../outcome/catalogue/of-faults.ts';
import {forecastFailures} from '../../../outcome/forecast/forecast.ts';
import {intersects} from '../../../core/lists.ts';
import {memoize, memoizeByList} from '../../../core/memoize.ts';
import {ofKind} from '../../../core/of-kind.ts';
import {uniq} from 'es-toolkit/array';
import {guestNamed, restartedGuests} from '../../../model/network/queries/moved-guests.ts';
import {isNoticed} from '../../../outcome/severity.ts';
import {listDeadCables} from '../../../engines/readings/crippled.ts';
import {listGuestStays} from '../../../outcome/history/places.ts';
import {lengthOf, overlapsSpan} from '../../../engines/interface/spans.ts';
import {readDisruptions} from '../../../outcome/history/read.ts';
import {stoppedMsOf} from '../../../outcome/history/downtimes.ts';

/** One subject's outage in a run, with the faults that may be behind it. */
export type SuspectedOutage = {
	readonly network: Network;
	readonly run: ScenarioRun;
	readonly outage: Disruption;
	readonly suspects: readonly Suspect[];
};

const claimsOf = ({expectations = []}: ScenarioRun): readonly Claim[] =>
	expectations.flatMap(({claims}) => claims);

export const isAskedFor = (suspected: SuspectedOutage): boolean =>
	suspected.outage.subject === 'guest' ? asksForGuest(suspected) : asksForOutage(suspected);

/** An HA guest has to outlive its node, unless the cluster has no quorum to start it with. */
function asksForGuest(suspected: SuspectedOutage): boolean {
	const {network, run, outage} = suspected;
	const guest = guestNamed(network, outage.ids[0] ?? '');
	const allowsWait = ({claims, withinMs}: Expectation): boolean =>
		claims.some(
			claim =>
				claim.kind === 'storage' &&
				claim.name === guest?.storage &&
				(expectsAbsence(claim) || lengthOf(spanOf(outage)) <= (withinMs ?? 0)),
		);
	const isOfDisk = outage.state === 'paused' || outage.state === 'read-only';
	if (isOfDisk && run.expectations?.some(allowsWait) === true) {
		return true;
	}
	if (restartedGuests(network).some(({name}) => name === guest?.name)) {
		return stopsItsNode(suspected) && meetsLossOfQuorum(suspected);
	}
	return stopsItsNode(suspected) || isLostByOwnNode(suspected);
}

/** Whether faults of the guest's node and of that node's cables are enough to lose the guest. */
function isLostByOwnNode(suspected: SuspectedOutage): boolean {
	const {network, outage, suspects} = suspected;
	const node = hostOf(suspected);
	const faults = uniq(suspects.map(({fault}) => fault));
	const cuts = faults.filter(({effects}) =>
		listDeadCables(effects).some(cable =>
			devicesJoinedBy(network, cable).some(end => end === node),
		),
	);
	return (
		ofKind(effectsOfAll(faults), 'device').some(({device}) => device === node) ||
		intersects(idsLostBy(network)(cuts), outage.ids)
	);
}

const idsLostBy = memoize((network: Network) =>
	memoizeByList((faults: readonly FaultSpan[]) => {
		const [forecast] = forecastFailures(network, [failureOfFaults(network, faults).failure]) ?? [];
		return idsOf(forecast?.outcome.disruptions.filter(isNoticed) ?? []);
	}),
);

/** Quorum, a store or an address may go if the test expects something to be lost, or turns off more than one node. */
function asksForOutage({network, run, outage}: SuspectedOutage): boolean {
	const expectsLoss = (claim: Claim): boolean =>
		expectsAbsence(claim) ||
		(claim.kind === 'quorate' && claim.nodes.length === 0) ||
		(claim.kind === 'reset' && claim.nodes.length > 0);
	const off = inState(readDisruptions(network, run), 'off').filter(entry =>
		overlapsSpan([spanOf(entry)], spanOf(outage)),
	);
	return claimsOf(run).some(expectsLoss) || idsOf(off).length > 1;
}

function hostOf({network, run, outage}: SuspectedOutage): DeviceId | undefined {
	const guest = guestNamed(network, outage.ids[0] ?? '');
	const stays = (guest && listGuestStays(network, run).get(guest)) ?? [];
	const atMs = stoppedMsOf(outage) ?? outage.fromMs;
	return stays.findLast(({fromMs}) => fromMs < atMs)?.host ?? guest?.server;
}

/** Whether the test has turned off the node of a guest that stopped, or expects its reset. */
export function stopsItsNode(suspected: SuspectedOutage): boolean {
	const {network, run, outage} = suspected;
	const [node, stoppedMs] = [hostOf(suspected), stoppedMsOf(outage)];
	if (node === undefined || stoppedMs === undefined) {
		return false;
	}
	return (
		claimsOf(run).some(claim => claim.kind === 'reset' && claim.nodes.includes(node)) ||
		inState(readDisruptions(network, run), 'off').some(
			entry => entry.ids.includes(node) && coversMoment(entry, stoppedMs + HARM_MS.outage),
		)
	);
}

export const meetsLossOfQuorum = ({network, run, outage}: SuspectedOutage): boolean =>
	about(readDisruptions(network, run), 'quorum').some(
		entry => isNoticed(entry) && overlapsSpan([spanOf(entry)], spanOf(outage)),
	);
