import {counted} from '../../../core/text.ts';
import type {Evidence} from '../../../engines/interface/engine.types.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {lastingTieAt, describeAddressTie} from '../../../model/network/queries/guest-address.ts';
import {NOTHING_REMOVED} from '../../../model/network/queries/removal.ts';
import {statesUsers, whyUnreached} from '../../../model/network/queries/users.ts';
import type {Check, CheckOutcome, Cost} from '../check.types.ts';
import {listMissingPathCosts, missingPathOutcome, missingPathsOf} from '../_missing-path.ts';
import {evidenceOf, failed, notApplicable, passed, withOutcomeTitle} from '../_outcome.ts';
import {describeUnreached} from '../../../model/network/queries/unreached-text.ts';
import {failsFor, about} from '../_costs.ts';
import {figures} from '../_figures.ts';
import {uniq} from 'es-toolkit/array';

const ONLY_WITH_ADDRESS = 'Users reach a moved guest only once its address is moved too';

export const usersReachServices: Check = {
	id: 'users-reach-services',
	titles: {
		pass: 'Users reach every guest wherever it may run',
		fail: 'Users cannot reach a guest',
	},
	category: 'reachability',
	source:
		'pve-docs, ha-manager: a guest is started on another node only; its bridge, VLAN and gateway have to be there as well.',
	gate: false,
	figures: {unreached: 'count'},
	costs: listCosts,
	judge({network, runs}) {
		const packets = probeResultsIn(runs);
		const placements = judgePlacements(network, packets);
		const cutOff = placements.filter(({why}) => why !== null);
		const missing = missingPathOutcome(network, 'users-reach-services');
		if (missing !== null) {
			const paths = missingPathsOf(network, 'users-reach-services');
			const unreachedAtHome = uniq(
				paths.flatMap(({port, guests}) => guests.filter(({server}) => server === port?.device)),
			).length;
			const unreached = Math.max(cutOff.length, paths.length);
			const places = Math.max(placements.length, unreached);
			return {
				...missing,
				...(unreachedAtHome === 0 && {title: 'A node is off its guests’ network'}),
				evidence: cutOff[0]?.isObserved === true ? packets.evidence : 'static',
				values: {places, unreached, ...figures({unreachedAtHome})},
			};
		}
		if (placements.length === 0) {
			return notApplicable('No guest of the design says where its users are.');
		}
		const [first] = cutOff;
		const values = {places: placements.length, unreached: cutOff.length};
		const evidence = (first === undefined ? placements : [first]).every(
			({isObserved}) => isObserved,
		)
			? packets.evidence
			: 'static';
		if (first === undefined) {
			return passFor(network, placements, {values, evidence});
		}
		return failed(
			{
				reason:
					`Nobody reaches ${first.name} on ${first.place}, though nothing is broken: ` +
					`${first.why ?? ''}.${
						cutOff.length > 1
							? ` In all, users are cut off in ${cutOff.length} of the ${placements.length} places where guests may run.`
							: ''
					}`,
				remedy: `Connect the guest’s network on ${first.place} to its users or its gateway, or leave ${first.place} out of its \`group\`.`,
			},
			{...values, ...figures({unreachedAtHome: cutOff.filter(({isHome}) => isHome).length})},
			evidence,
		);
	},
};

/** The check's own title stands only if it is true of every guest, without anybody's help. */
function passFor(
	{workload}: Network,
	placements: ReturnType<typeof judgePlacements>,
	{values, evidence}: {readonly values: CheckOutcome['values']; readonly evidence: Evidence},
): CheckOutcome {
	const tested = new Set(placements.map(({name}) => name)).size;
	const reason = `Users reach ${counted(tested, 'guest')} on every node that may run them.`;
	if (placements.some(({isTied}) => isTied)) {
		const byHand = `${reason} Somebody has to move the address of a guest that moves.`;
		return withOutcomeTitle(ONLY_WITH_ADDRESS, passed(byHand, values, evidence));
	}
	const reached = passed(reason, values, evidence);
	return tested < workload.services.length
		? withOutcomeTitle('Users reach the guests that name them', reached)
		: reached;
}

/** Judges each guest with named users on every node that may run it: by the runs' probes, or else by the design. `why` is `null` if it is reached. */
function judgePlacements(network: Network, packets: ProbeResults) {
	return network.workload.services.filter(statesUsers).flatMap(guest => {
		const {name, server, group, highlyAvailable} = guest;
		return (highlyAvailable ? group : [server]).map(place => {
			const tie = lastingTieAt(network, guest, place);
			const at = {name, place, isHome: place === server, isTied: tie !== null};
			if (tie?.kind === 'subnet') {
				return {...at, isObserved: false, why: describeAddressTie(guest, tie)};
			}
			const wasReached = packets.passed.get(`${name} ${place}`);
			const visit = {guest, server: place, removal: NOTHING_REMOVED};
			const unreached = wasReached === true ? null : whyUnreached(network, visit);
			const why = unreached && describeUnreached(unreached.reason).text;
			const isObserved = wasReached !== undefined;
			return {...at, isObserved, why: wasReached === false ? (why ?? NO_ANSWER) : why};
		});
	});
}

const NO_ANSWER = 'packets between them get no answer';

type ProbeResults = {
	/** Whether a probe from the users got through in any run. The key is `GUEST NODE`. */
	readonly passed: ReadonlyMap<string, boolean>;
	readonly evidence: Evidence;
};

function probeResultsIn(runs: readonly ScenarioRun[]): ProbeResults {
	const through = new Map<string, boolean>();
	const probedRuns = runs.filter(({events}) => events.some(({kind}) => kind === 'reach'));
	for (const event of probedRuns.flatMap(({events}) => events)) {
		if (event.kind === 'reach') {
			const place = `${event.service} ${event.node}`;
			through.set(place, event.reached || through.get(place) === true);
		}
	}
	return {passed: through, evidence: evidenceOf(probedRuns)};
}

function listCosts(network: Network): readonly Cost[] {
	const cutOff = judgePlacements(network, probeResultsIn([])).filter(({why}) => why !== null);
	return [
		...failsFor(cutOff.map(({name, place}) => about`${name} on ${place}`)),
		...listMissingPathCosts(network, 'users-reach-services'),
	];
}
