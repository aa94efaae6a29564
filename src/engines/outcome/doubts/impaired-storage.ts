/**
 * The simulator sends the small messages of a store's daemons, but not the guests' writes. A path that passes the first
 * and stalls the second would look healthy, so it confirms nothing about that store.
 */
import {memoize} from '../../../core/memoize.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {cablesBeneath} from '../../../model/network/queries/cables-beneath.ts';
import {possibleHosts} from '../../../model/network/queries/moved-guests.ts';
import {cablesOf} from '../../../model/network/queries/storage-paths.ts';
import {storagePaths} from '../../../model/workload/storage-paths.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {guestsOn, type Store} from '../../../model/workload/storage/kind.ts';
import type {Effect} from '../../interface/effect.types.ts';
import type {Claim} from '../../interface/expectation.types.ts';
import {runTimeline} from '../../interface/timeline.ts';
import type {Case, ClaimAnswer} from '../expectations/answer.types.ts';
import {storesBehind} from './left-out-stores.ts';
import {mtuGap} from '../expectations/mtu-answer.ts';
import {cripplingBy, NEEDED_BYTES} from './crippled.ts';

export function unlessStorageIsImpaired(
	answer: ClaimAnswer,
	claim: Claim,
	context: Case,
): ClaimAnswer {
	if (
		answer.status !== 'pass' ||
		context.run.evidence === 'measured' ||
		('at' in claim && claim.at === 'none')
	) {
		return answer;
	}
	const needed = storesBehind(context.network, claim, answer);
	const doubts =
		needed.length === 0
			? []
			: doubtsOf(context)(['stall', 'downtime'].includes(claim.kind) ? ALL_FAULTS : ACTIVE_FAULTS);
	const found = doubts.find(({store}) => needed.includes(store))?.found;
	return found === undefined ? answer : {status: 'unknown', found};
}

/** Which faults count: those in force at the expectation, or also those that have ended. */
const ACTIVE_FAULTS = {hasEnded: false};
const ALL_FAULTS = {hasEnded: true};

const doubtsOf = memoize(({network, run, mark}: Case) =>
	memoize(({hasEnded}: typeof ACTIVE_FAULTS) => {
		const faults = runTimeline(network, run).faults.filter(
			({fromMs, toMs}) => fromMs <= mark.atMs && (hasEnded || toMs >= mark.atMs),
		);
		// Impairments add up or replace each other only while they overlap.
		const timesMs = new Set(
			faults.flatMap(({fromMs, toMs}) => [fromMs, Math.min(toMs, mark.atMs)]),
		);
		const states = (hasEnded ? [...timesMs] : [])
			.map(atMs => faults.filter(({fromMs, toMs}) => fromMs <= atMs && atMs < toMs))
			.concat([faults.filter(({toMs}) => toMs >= mark.atMs)])
			.map(inForce => inForce.flatMap(fault => fault.effects));
		const effects = faults.flatMap(fault => fault.effects);
		return sharedStores(network).flatMap(store => {
			const obstacle = obstacleOf(network, store, {effects, states});
			const found = `${obstacle}, which can stall ${store.name}, but the simulator sends no writes of guests`;
			return obstacle === null ? [] : {store: store.name, found};
		});
	}),
);

type Faults = {
	readonly effects: readonly Effect[];
	/** The effects that were in force together. */
	readonly states: readonly (readonly Effect[])[];
};

function obstacleOf(network: Network, store: Store, {effects, states}: Faults): string | null {
	const hosts = new Set(guestsOn(network.workload, store.name).flatMap(possibleHosts));
	const ends = [
		...store.traffic.flatMap(({froms, tos}) => [...froms, ...tos]),
		// Ceph's traffic names only the hosts of OSDs.
		...(store.networks[0] ?? []).filter(({device}) => hosts.has(device)),
	];
	const addresses = new Set(ends.map(({address}) => address));
	const gap = mtuGap(network, effects, address => addresses.has(address));
	if (gap !== null) {
		return `the cable ${gap.cable} passes only ${gap.bytes} of ${gap.sentBytes} bytes`;
	}
	if (effects.every(({kind}) => kind !== 'impair')) {
		return null;
	}
	const paths = storagePaths(network).flatMap(({to, path}) =>
		addresses.has(to.address) ? [cablesOf(path)] : [],
	);
	const cables = new Set([
		...paths.flat(),
		...ends.flatMap(({device, port}) => cablesBeneath(network, device, port)),
	]);
	const [obstacle = null] = states.flatMap(state => {
		const {impaired, along} = cripplingBy(network, state, NEEDED_BYTES.disk);
		const alone = impaired.filter(cable => cables.has(cable)).map(cable => [cable]);
		return (alone.length > 1 ? [...alone, ...paths] : alone).flatMap(way => along(way) ?? []);
	});
	return obstacle;
}
