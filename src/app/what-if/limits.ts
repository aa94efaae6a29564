/** Collects what the engines cannot see of a what-if's faults, and the doubts that a test would have. */
import {findUnmodelledFact} from '../../judge/expectations/doubts/unmodelled.ts';
import {describeDoubt} from '../../judge/scoring/test-view/doubts.ts';
import {findUnseenHarm} from '../../judge/scoring/test-view/notes.ts';
import {trialOf} from '../../judge/scoring/tests/trials.ts';
import {isNoticed} from '../../outcome/severity.ts';
import {uniq} from 'es-toolkit/array';
import {capital} from '../../core/text.ts';
import {FAULTS} from '../../engines/faults/index.ts';
import {type BlindSpotId, listUnseen} from '../../engines/faults/_unseen.ts';
import {stallOf} from '../../engines/interface/busyness.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {runTimeline} from '../../engines/interface/timeline.ts';
import type {Effect} from '../../engines/interface/effect.types.ts';
import {isSlight} from '../../engines/readings/crippled.ts';
import {listRunMigrations} from '../../engines/readings/migrations.ts';
import {
	listNeverUsable,
	listUnwatchedUsers,
	unwatchedWorkload,
} from '../../judge/expectations/doubts/unwatched-harm.ts';
import {loadDoubts} from '../../judge/checks/latency/_resetting-load.ts';
import type {Network} from '../../model/network/network.types.ts';
import {listLostDataGuesses} from '../../model/workload/traffic/replica-age.ts';
import {ofKind} from '../../core/of-kind.ts';
import {intersects} from '../../core/lists.ts';
import {sharedStoresOf} from '../../engines/interface/workload-state.ts';
import {movedGuests} from '../../model/network/queries/moved-guests.ts';
import {about, idsOf} from '../../outcome/disruptions.ts';
import type {BlindSpot, Outcome} from '../../outcome/outcome.types.ts';
import {TOPICS} from '../../outcome/states.ts';
import type {judgeAskedFaults} from './asked-row.ts';
import {awaitsCopies} from './rebuild.ts';
import {HARM_MS} from '../../engines/readings/thresholds.ts';
import type {DeviceId} from '../../core/ids.ts';
import {cableOf} from '../../model/network/queries/lookup.ts';
import {accessOf} from '../../model/network/queries/users.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import {guestMachines} from '../../model/workload/guest-machines.ts';
import {nodeIds} from '../../outcome/forecast/guests.ts';
import {listGuestStays} from '../../outcome/history/places.ts';
import type {Runs} from '../../outcome/history/asked.ts';

export function findLimits(
	network: Network,
	runs: Runs,
	{outcome, row, goesOn = false}: ReturnType<typeof judgeAskedFaults> & {readonly goesOn?: boolean},
): {readonly limits: readonly string[]; readonly unseen: readonly BlindSpot[]} {
	const [run] = runs;
	const stall = stallOf(network, run);
	const fact = findOpenFact(network, run, outcome);
	const doubts = [
		...(fact ? [describeDoubt(fact, {network, run}).join(' ')] : []),
		...describeUnclear(row),
		...describeChance(network, run, goesOn),
	];
	const engine = run.evidence === 'measured' ? 'lab' : 'simulator';
	const mayHideQuorum =
		doubts.length > 0 || loadDoubts(network, run).some(({affects}) => affects('quorate'));
	const losingData = new Set(
		idsOf(outcome.disruptions.filter(({dataLostMs}) => dataLostMs !== undefined)),
	);
	return {
		limits: [
			...listUnseenIn(network, run).map(({text}) => `The ${engine} cannot see ${text}.`),
			...(fact === undefined ? listUnseenHarm(network, runs) : []),
			...doubts,
			...(engine === 'lab' && awaitsCopies(network, outcome)
				? [
						'Ceph may recover by itself when it rebuilds the lost copies after 10 min. The simulator runs that.',
					]
				: []),
			...listLostDataGuesses(
				network,
				network.workload.services.filter(({name}) => losingData.has(name)),
			),
			...(stall === null ? [] : [`The host was overloaded (${stall}).`]),
		],
		// Whatever takes quorum can take everything else.
		unseen: mayHideQuorum
			? TOPICS.map(topic => ({about: topic, why: 'not-modelled'}))
			: listHidden(network, runs, outcome),
	};
}

const describeUnclear = (row: ReturnType<typeof judgeAskedFaults>['row']): readonly string[] =>
	row?.status === 'unclear' ? [`${capital(row.reason ?? '')}.`] : [];

const listUnseenHarm = (network: Network, runs: Runs): readonly string[] =>
	uniq(
		findUnseenHarm(trialOf(network, runs[0], runs)).map(({run, doubt}) =>
			describeDoubt(doubt, {network, run}).join(' '),
		),
	);

/** A what-if is an all-clear for what it does not list, and may also list harm. */
const findOpenFact = (network: Network, run: ScenarioRun, {disruptions}: Outcome) =>
	findUnmodelledFact(network, run, {isPass: true}) ??
	(disruptions.some(isNoticed) ? findUnmodelledFact(network, run, {isPass: false}) : undefined);

/** What one engine cannot see, the other may have seen. */
function listHidden(network: Network, runs: Runs, outcome: Outcome): readonly BlindSpot[] {
	const all = runs.map(run => findTouched(network, run, outcome));
	return (['storage', 'guests', 'users'] as const).flatMap(topic => {
		const ids = uniq(all[0]?.[topic] ?? []).filter(id =>
			all.every(touched => touched[topic].includes(id)),
		);
		return ids.length === 0 ? [] : {about: topic, why: 'not-modelled', ids};
	});
}

/** Finds the stores and guests to which more can happen than this run shows. */
function findTouched(network: Network, run: ScenarioRun, {disruptions}: Outcome) {
	const {services} = network.workload;
	const spots = listUnseenIn(network, run).map(({id}) => id);
	const has = (...wanted: readonly BlindSpotId[]): boolean => intersects(wanted, spots);
	const stalled = idsOf(about(disruptions, 'storage'));
	const isAnyPart = has('large-packets', 'other-ports', 'scale-model');
	const isInDoubt =
		isAnyPart ||
		has('flapping-ceph', 'kernel-clients') ||
		unwatchedWorkload(network, run, has('disk-writes') ? 0 : HARM_MS.diskTimeout).length > 0;
	// A clean outage leaves open only when the stores that it has stalled come back.
	const isClean =
		!isAnyPart && stalled.length > 0 && !has('disk-writes', 'flapping-ceph', 'kernel-clients');
	const stores = isClean ? stalled : sharedStoresOf(network).map(({store}) => store);
	const storage = isInDoubt ? stores : [];
	const moving = has('ha-manager', 'migration-data') ? movedGuests(network) : [];
	return {
		storage,
		guests: [
			...services.filter(guest => storage.includes(guest.storage)),
			...moving,
			...listNeverUsable(network, run).map(({guest}) => guest),
		].map(({name}) => name),
		users: (isAnyPart ? services : listUnknownToUsers(network, run)).map(({name}) => name),
	};
}

/** Wherever the users of a guest are, they do not come through another node, unless a guest or a shared address there serves as their gateway. */
function listUnknownToUsers(network: Network, run: ScenarioRun): readonly Guest[] {
	const nodesHitBy = (effect: Effect): readonly DeviceId[] => {
		const {a, b} = 'cable' in effect ? cableOf(network, effect.cable) : {};
		const devices = 'device' in effect ? [effect.device] : [a?.device, b?.device];
		return nodeIds(network).filter(node => devices.includes(node));
	};
	const hit = runTimeline(network, run).faults.flatMap(({effects}) => effects.map(nodesHitBy));
	const isLocal =
		hit.every(({length}) => length > 0) &&
		guestMachines(network).length + network.workload.addresses.length === 0;
	const stays = listGuestStays(network, run);
	const isSpared = (guest: Guest): boolean =>
		isLocal &&
		accessOf(network, guest, guest.server).basis === 'unknown' &&
		!intersects(
			hit.flat(),
			(stays.get(guest) ?? []).map(({host}) => host),
		);
	return uniq(listUnwatchedUsers(network, run).map(({guest}) => guest)).filter(
		guest => !isSpared(guest),
	);
}

function listUnseenIn(network: Network, run: ScenarioRun): ReturnType<typeof listUnseen> {
	const engine = run.evidence === 'measured' ? 'docker' : 'simulator';
	const {faults} = runTimeline(network, run);
	const spots = faults.flatMap(({fault, effects}) =>
		listUnseen(network, {...FAULTS.find(({kind}) => kind === fault), effects}, engine).filter(
			({id}) => id === 'migration-data' || !isBriefDelay(effects),
		),
	);
	const migratesOnBadPath =
		listRunMigrations(network, run).length > 0 &&
		faults.some(({effects}) => effects.some(({kind}) => kind === 'impair'));
	return [...new Map(spots.map(spot => [spot.id, spot])).values()].filter(
		({id}) => id !== 'migration-data' || migratesOnBadPath,
	);
}

/** Some milliseconds more stop no write and no user. */
const isBriefDelay = (effects: readonly Effect[]): boolean =>
	isSlight({effects}) &&
	ofKind(effects, 'impair').every(
		({settings: {lossRatio, corruptRatio, burstLoss}}) =>
			(lossRatio ?? corruptRatio ?? burstLoss ?? null) === null,
	);

/** A cluster that loses packets at random can look settled, and fall apart a minute later. */
function describeChance(network: Network, run: ScenarioRun, goesOn: boolean): readonly string[] {
	const {faults, repairMs} = runTimeline(network, run);
	const isRandom = (effect: Effect): boolean => {
		const {
			lossRatio = 0,
			corruptRatio = 0,
			burstLoss = null,
		} = effect.kind === 'impair' ? effect.settings : {};
		return (
			(burstLoss !== null || (lossRatio + corruptRatio > 0 && lossRatio < 1)) &&
			!isSlight({effects: [effect]})
		);
	};
	const isSampled = faults.some(({effects, toMs}) => toMs >= repairMs && effects.some(isRandom));
	const advice = goesOn ? '' : ' Give that fault a time, such as `for=30min`.';
	return isSampled ? [`Packets are lost at random, so a quiet moment proves little.${advice}`] : [];
}
