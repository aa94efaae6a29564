/** Which stores and guests a case loses, by the forecast and by the simulator where that runs the store's daemons. */
import {memoize} from '../../../core/memoize.ts';
import {movedGuests} from '../../../model/network/queries/moved-guests.ts';
import {sharedStoresOf} from '../../../engines/interface/workload-state.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {CaseFinding, GuestFinding} from '../cases/finding.schema.ts';
import {type Bits, hasBit} from '../../../outcome/forecast/bits.ts';
import type {WorkloadSubject} from '../../../outcome/forecast/workload/subjects.ts';
import {getOrCreate} from '../../../core/get-or-create.ts';

/** Maps the index of each lost store or guest to the evidence for its loss. */
export type Troubles = ReadonlyMap<number, 'static' | 'simulated'>;

export type TroubleRequest = {
	readonly subjects: readonly WorkloadSubject[];
	readonly forecast: Bits;
	/** The findings for each order of the failures. A store counts as lost if any order loses it. */
	readonly findings: readonly CaseFinding[];
	/** What the HA manager's runs say of each guest, in whatever order the failures came. */
	readonly services: readonly GuestFinding[];
};

export function mergedTroubles(
	network: Pick<Network, 'workload' | 'cluster'>,
	request: TroubleRequest,
): Troubles {
	const {subjects, forecast, findings, services} = request;
	if (findings.length > 0 || services.length > 0) {
		return troublesOf(network, request);
	}
	// Thousands of pairs that are forecast only have one of a few answers.
	const known = forecastTroubles(subjects);
	const key = forecast.join();
	return getOrCreate(known, key, () => troublesOf(network, request));
}

const forecastTroubles = memoize<readonly WorkloadSubject[], Map<string, Troubles>>(
	() => new Map(),
);

function troublesOf(
	network: Pick<Network, 'workload' | 'cluster'>,
	{subjects, forecast, findings, services}: TroubleRequest,
): Troubles {
	const completed = findings.filter(({outcome}) => outcome !== null);
	const simulatedStores =
		completed.length === 0 ? [] : sharedStoresOf(network).map(({store}) => store);
	// These runs have no HA manager, so no guest is started on a second copy.
	const mayRestart = movedGuests(network).length > 0;
	const away = new Set(services.flatMap(({service, isBack}) => (isBack ? [] : service)));
	const troubles = new Map<number, 'static' | 'simulated'>();
	subjects.forEach(({event, name}, number) => {
		const isForecast = hasBit(forecast, number);
		const isSimulated = event !== 'service-down' && simulatedStores.includes(name);
		const isSeen =
			event === 'service-down'
				? away.has(name)
				: isSimulated &&
					completed.some(({storesLost, storesSplit}) =>
						(event === 'storage-lost' ? storesLost : storesSplit).includes(name),
					);
		if (isSeen) {
			troubles.set(number, 'simulated');
		} else if (
			isForecast &&
			(!isSimulated || (event === 'storage-split' && mayRestart) || name === 'ceph')
		) {
			// Only the forecast knows whether Ceph has enough copies for a write, and whether a guest finds its disk and enough memory.
			troubles.set(number, 'static');
		}
	});
	return troubles;
}
