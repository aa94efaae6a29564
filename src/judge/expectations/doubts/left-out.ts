/** A claim that rests on something which the lab left out is the simulator’s to answer. */
import type {Case, ClaimAnswer} from '../answer.types.ts';
import type {Claim} from '../../../engines/interface/expectation.types.ts';
import {
	EVERYTHING,
	type Gap,
	HA_GUESTS,
	claimId,
	emulatesWatchdog,
	lacksHaManager,
	needsHaManager,
	reportedStores,
} from '../../../engines/readings/left-out/gaps.ts';
import type {Effect} from '../../../engines/interface/effect.types.ts';
import {HARM_MS} from '../../../engines/readings/thresholds.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {cablesOf} from '../../../model/network/queries/storage-paths.ts';
import {effectsOfAll} from '../../../engines/interface/effect-lists.ts';
import {expectsAbsence} from '../../../engines/readings/claims.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {isFencedFirst} from '../../../model/network/queries/fencing.ts';
import {isSubset} from 'es-toolkit/array';
import {ofKind} from '../../../core/of-kind.ts';
import {sharedStoresOf} from '../../../engines/interface/workload-state.ts';
import {storagePaths} from '../../../model/workload/storage-paths.ts';
import {storesBehind} from './left-out-stores.ts';
import {unknownAnswer} from '../../../engines/readings/measurements/answers.ts';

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

/** For a tighter limit on stalls, the lab lacks every store that a fault came near. */
function unseenStalls(claim: Claim, context: Case): readonly Gap[] {
	if (
		claim.kind !== 'stall' ||
		claim.durationMsMax >= HARM_MS.downtime ||
		context.run.evidence !== 'measured'
	) {
		return [];
	}
	const text = `the lab sees no stall of less than ${formatDurationMs(HARM_MS.downtime)}`;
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
