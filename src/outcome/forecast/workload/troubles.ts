/** Works out which stores and guests are lost, from which servers reach each other. */
import type {DeviceId} from '../../../core/ids.ts';
import {isRunningAfter} from '../../../model/workload/placement.ts';
import {
	addBits,
	bitsOf,
	type Bits,
	clearBits,
	hasBit,
	keyOfBits,
	setBit,
	wordsFor,
} from '../bits.ts';
import {type ClusterOutcome, decodeOutcome, type OutcomeCode} from '../model/cluster-outcome.ts';
import {type GuestMachine, guestMachines} from '../../../model/workload/guest-machines.ts';
import type {Fate} from '../../../model/workload/placement.types.ts';
import type {Availability} from '../../../model/workload/storage/kind.ts';
import type {StoreModel, WorkloadModel} from './model.ts';
import {storageState, type WorkloadMoment} from './stores.ts';
import {fatesAfter, forecastResetNodes, unfencedNodes} from '../guests.ts';
import type {FailureAftermath} from '../fenced.ts';
import type {SurvivingState} from '../surviving-state.types.ts';
import type {WorkloadSubject} from './subjects.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {fenceAgentOf} from '../../../model/network/queries/fencing.ts';
import {getOrCreate} from '../../../core/get-or-create.ts';

/** This limit bounds the memory of a search through sets of three failures. */
const CACHE_ENTRIES_MAX = 50_000;

export type WorkloadJudge = {
	readonly model: WorkloadModel;
	/** For each store, the servers that can use it. */
	readonly users: readonly Bits[];
	/** The outdated copies of guests' disks. */
	readonly outdated: string[];
	/** One bit for each subject in trouble. The next call of `judgeWorkload` overwrites it. */
	readonly troubles: Bits;
	/** Guests that are down, by the state of the servers. Most sets of failures leave one of a few states. */
	readonly cache: Map<string, GuestVerdicts>;
	/** Caches each store's availability by what runs and is connected, so that failures which leave the same state are judged once. */
	readonly availabilities: Map<string, Availability>;
};

type GuestVerdicts = {
	/** One bit for each guest that is down, at its subject's number. */
	readonly down: Bits;
	readonly machines: ReadonlyMap<GuestMachine, Fate>;
};

export type WorkloadCase = {
	readonly verdict: OutcomeCode;
	readonly moment: WorkloadMoment;
	/** Returns the failed parts. Only fence devices and shares that move need them, so they are computed on demand. */
	readonly failed: () => Pick<FailureAftermath, 'removal' | 'unpowered'>;
};

export function createWorkloadJudge(model: WorkloadModel, words: number): WorkloadJudge {
	return {
		model,
		users: model.stores.map(() => bitsOf(words, [])),
		outdated: [],
		troubles: bitsOf(wordsFor(model.subjects.length), []),
		cache: new Map(),
		availabilities: new Map(),
	};
}

/** Returns the indexes of the subjects that are in trouble: the stores that are lost or split, and the guests that are down. */
export function judgeWorkload(judge: WorkloadJudge, workloadCase: WorkloadCase): Bits {
	const {model, users, outdated, troubles} = judge;
	outdated.length = 0;
	clearBits(troubles);
	model.stores.forEach((store, index) => {
		const found = availabilityOf(judge, store, workloadCase);
		const bits = users[index] ?? bitsOf(0, []);
		clearBits(bits);
		found.users.forEach(server => setBit(bits, model.servers.get(server) ?? 0));
		found.outdated?.forEach(copy => outdated.push(copy));
		if (found.users.length === 0 || found.isSplit) {
			const wanted = found.isSplit ? 'storage-split' : 'storage-lost';
			const subject = model.subjects.findIndex(
				({event, name}) => event === wanted && name === store.name,
			);
			if (subject !== -1) {
				setBit(troubles, subject);
			}
		}
	});
	addBits(troubles, judgeGuests(judge, workloadCase).down);
	return troubles;
}

function availabilityOf(
	{model, availabilities}: WorkloadJudge,
	store: StoreModel,
	{moment, failed}: WorkloadCase,
): Availability {
	const {powered, withMonitor, withGlusterd, quorate, reach} = moment;
	const rows = store.nets.flatMap(net => reach[net] ?? []);
	const key =
		store.name + keyOfBits([powered, withMonitor, withGlusterd, quorate ?? powered, ...rows]);
	const known = availabilities.get(key);
	if (known !== undefined) {
		return known;
	}
	// A store that looks at the links of its NICs depends on more than the key says.
	const asked = {forLinks: false};
	const failedParts: WorkloadCase['failed'] = () => {
		asked.forLinks = true;
		return failed();
	};
	const found = store.availability(storageState(model, store, {moment, failed: failedParts}));
	if (!asked.forLinks && availabilities.size < CACHE_ENTRIES_MAX) {
		availabilities.set(key, found);
	}
	return found;
}

/** Judges the guests in the case that `judgeWorkload` last saw. It uses `fatesAfter`, as the impact table does. */
export function judgeGuests(judge: WorkloadJudge, workloadCase: WorkloadCase): GuestVerdicts {
	const {model, users, outdated, troubles, cache} = judge;
	const {network} = model;
	const {verdict, moment} = workloadCase;
	if (cache.size >= CACHE_ENTRIES_MAX) {
		cache.clear();
	}
	const aftermath = (): FailureAftermath => ({
		...workloadCase.failed(),
		surviving: toSurvivingState(model, {verdict, moment, users, outdated, troubles}),
	});
	const outcome = decodeOutcome(verdict);
	const dependsOnFencing = fenceAgentOf(network.cluster) !== null;
	const fencing = dependsOnFencing ? fencingKey(network, aftermath()) : '';
	const key =
		outcome +
		keyOfBits([moment.powered, moment.quorate ?? moment.powered, ...users]) +
		fencing +
		outdated.join();
	return getOrCreate(cache, key, () => toGuestVerdicts(model, fatesAfter(network, aftermath())));
}

function fencingKey(network: Network, aftermath: FailureAftermath): string {
	const reset = forecastResetNodes(network, aftermath);
	return `${[...reset].join()} ${unfencedNodes(network, aftermath, reset).join()}`;
}

function toGuestVerdicts(
	{network, subjects}: WorkloadModel,
	fates: ReadonlyMap<Guest, Fate>,
): GuestVerdicts {
	const {services} = network.workload;
	// The guests are the last subjects, in the order of `services`.
	const firstGuest = subjects.length - services.length;
	const down = bitsOf(
		wordsFor(subjects.length),
		services.flatMap((guest, index) =>
			isRunningAfter(fates.get(guest)) ? [] : [firstGuest + index],
		),
	);
	const machines = guestMachines(network).flatMap(guest => {
		const fate = fates.get(guest);
		return fate === undefined ? [] : [[guest, fate] as const];
	});
	return {down, machines: new Map(machines)};
}

type JudgedCase = Pick<WorkloadCase, 'verdict' | 'moment'> &
	Pick<WorkloadJudge, 'users' | 'outdated' | 'troubles'>;

/** Converts a judged case from bits to names. */
export function toSurvivingState(
	{servers, stores, subjects}: WorkloadModel,
	{verdict, moment, users, outdated, troubles}: JudgedCase,
): SurvivingState {
	const named = (bits: Bits): ReadonlySet<DeviceId> =>
		new Set([...servers.keys()].filter((_, number) => hasBit(bits, number)));
	return {
		powered: named(moment.powered),
		quorate: moment.quorate && named(moment.quorate),
		outcome: decodeOutcome(verdict),
		users: new Map(stores.map(({name}, index) => [name, named(users[index] ?? moment.powered)])),
		...(outdated.length > 0 && {outdated: new Set(outdated)}),
		divergedStores: new Set(
			subjects
				.filter(({event}, number) => event === 'storage-split' && hasBit(troubles, number))
				.map(({name}) => name),
		),
	};
}

/** Returns the outcome for a design without corosync, from its stores and guests. */
export function outcomeOfTroubles(
	subjects: readonly WorkloadSubject[],
	isInTrouble: (subject: number) => boolean,
): ClusterOutcome {
	const has = (wanted: WorkloadSubject['event']): boolean =>
		subjects.some(({event}, number) => event === wanted && isInTrouble(number));
	if (has('storage-split')) {
		return 'split';
	}
	if (has('storage-lost')) {
		return 'lost';
	}
	return has('service-down') ? 'reduced' : 'whole';
}
