/** What a failure costs the shared stores, and why. */
import type {DeviceId} from '../../core/ids.ts';
import {listed} from '../../core/text.ts';
import type {Network} from '../../model/network/network.types.ts';
import {nodesText} from '../../engines/outcome/words.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import type {StorageState, Store} from '../../model/workload/storage/kind.ts';
import type {Failure} from './catalogue/failure.types.ts';
import type {Loss} from './consequence.types.ts';
import {cutOffVoters} from './cut-off-voters.ts';
import {removalBy} from './forecast/damage.ts';
import {storeText} from '../../model/workload/store-text.ts';
import type {SurvivingState} from './forecast/standing.types.ts';

type Change = {readonly standing: SurvivingState; readonly whole: SurvivingState};

export function storageLosses(
	network: Network,
	{standing, whole}: Change,
	failure: Failure,
): readonly Loss[] {
	return sharedStores(network).flatMap((store): readonly Loss[] => {
		const {name} = store;
		const common = {
			aspect: 'storage',
			subject: name,
			store: name,
			excuse: 'none',
			lastsMs: null,
		} as const;
		if (standing.apart.has(name) && !whole.apart.has(name)) {
			const text = `copies of ${storeText(name)} diverge, with no way to tell which is correct`;
			const plural = 'have copies that diverge, with no way to tell which is correct';
			return [{...common, consequence: 'corrupts', cause: 'diverged', text, plural}];
		}
		const users = standing.users.get(name) ?? new Set();
		const without = [...(whole.users.get(name) ?? [])].filter(
			server => standing.powered.has(server) && !users.has(server),
		);
		if (without.length === 0) {
			return [];
		}
		if (name === 'ceph' && hasOtherSiteThanQuorum(network, standing)) {
			// A run shows only one of the monitors' choices.
			const text = 'Ceph and the QDevice may choose different sites';
			return [{...common, consequence: 'down', cause: 'storage-side', text, forecastOnly: true}];
		}
		const guests = network.workload.services.filter(({storage}) => storage === name);
		const isWanted = (server: DeviceId): boolean =>
			guests.length === 0 ||
			guests.some(guest => guest.server === server || guest.group.includes(server));
		// If other nodes still use the store, the loss is judged by its guests instead.
		if (!without.some(isWanted) || (users.size > 0 && guests.length > 0)) {
			return [];
		}
		const why = whyLost(network, store, {without, failure, state: withAllPaths(standing, failure)});
		if (users.size === 0) {
			return [{...common, consequence: 'down', ...why}];
		}
		// The design names no guest that could be hurt while others still use the store.
		const text = `${nodesText(network, without)} can no longer use ${storeText(name)}`;
		const plural = `are unavailable on ${nodesText(network, without)}`;
		return [
			{...common, consequence: 'down', cause: why.cause, text, plural, excuse: 'never-promised'},
		];
	});
}

/** Whether some nodes have quorum, and only others have a stretched Ceph. */
function hasOtherSiteThanQuorum(
	{cluster, workload}: Network,
	{quorate, users}: SurvivingState,
): boolean {
	if (!cluster?.qdevice || !workload.ceph?.tiebreaker || quorate === null || quorate.size === 0) {
		return false;
	}
	const served = cluster.members.filter(({device}) => users.get('ceph')?.has(device) === true);
	return served.length > 0 && served.every(({device}) => !quorate.has(device));
}

/** The machines and daemons that are left, if every path between them worked. */
function withAllPaths({powered}: SurvivingState, {damage}: Failure): StorageState {
	const stopped: Readonly<Record<string, readonly DeviceId[] | undefined>> = {
		'ceph-mon': damage.monitors,
		glusterd: damage.glusterd,
	};
	return {
		isPowered: server => powered.has(server),
		runs: (server, daemon) => powered.has(server) && stopped[daemon]?.includes(server) !== true,
		isQuorate: () => true,
		hasLink: ({device}) => powered.has(device),
		connected: (one, other) => powered.has(one) && powered.has(other),
	};
}

type Lost = {
	readonly without: readonly DeviceId[];
	readonly failure: Failure;
	readonly state: StorageState;
};

function whyLost(
	network: Network,
	store: Store,
	{without, failure, state}: Lost,
): Pick<Loss, 'text' | 'plural' | 'cause' | 'secondCause' | 'lacksReporters'> &
	Partial<Pick<Loss, 'subject'>> {
	const [shortage, second] = store.shortages?.(network, state) ?? [];
	if (shortage !== undefined) {
		return {...shortage, secondCause: second?.cause};
	}
	const {users} = store.availability(network)(state);
	return {
		text: `${votersText(network, store, failure)}no node can use ${storeText(store.name)}`,
		plural: 'are unavailable on every node',
		cause: without.some(server => users.includes(server)) ? 'storage-path' : 'storage-host',
	};
}

/** Names the voters whose loss costs the store its majority, as the beginning of a sentence. */
function votersText(network: Network, store: Store, {damage}: Failure): string {
	const {voters = [], networks, serverDaemons} = store;
	const apart =
		voters.length > 2 ? cutOffVoters(network, {voters, networks}, removalBy([damage])) : [];
	const kind = serverDaemons.some(({daemon}) => daemon === 'ceph-mon') ? 'monitors' : 'voters';
	return apart.length === 0
		? ''
		: `${apart.length} of ${voters.length} ${kind} (${listed(apart)}) are cut off, so `;
}
