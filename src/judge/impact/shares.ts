/** A cell shows the worst that a failure does. Its shares keep what it costs each guest, store or address, so that the worst hides no other. */
import {memoize} from '../../core/memoize.ts';
import type {Network} from '../../model/network/network.types.ts';
import {accessOf} from '../../model/network/queries/users.ts';
import {lacksPathToDisk} from '../../model/workload/storage-gaps.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import {isRestart, dataLostOf} from './consequence.ts';
import type {Loss, Share, Subjects} from './consequence.types.ts';
import {isStoppedStandby} from './standby.ts';
import {usedGuests} from './users.ts';

/** `losses` are of one aspect, and `wrong` are those that the requirements do not allow. */
export function sharesOf(
	network: Network,
	losses: readonly Loss[],
	wrong: ReadonlySet<Loss>,
): readonly Share[] {
	const groups: [Loss, ...Loss[]][] = [];
	for (const loss of losses.filter(one => !isStoppedStandby(network, one))) {
		const alike = groups.findLast(
			([first]) => costsTheSame(first, loss) && wrong.has(first) === wrong.has(loss),
		);
		if (alike === undefined) {
			groups.push([loss]);
		} else {
			alike.push(loss);
		}
	}
	return groups.map(own => {
		const [first] = own;
		return {
			names: own.map(({subject}) => subject),
			consequence: first.consequence,
			lastsMs: first.lastsMs,
			...(isRestart(first) && {restarts: true}),
			...dataLostOf([first]),
			evidence: first.evidence ?? 'static',
			...(wrong.has(first) && {violates: true}),
		};
	});
}

/** It compares fields and builds no key, because the search for repairs makes thousands of rows. */
const costsTheSame = (one: Loss, other: Loss): boolean =>
	one.lastsMs === other.lastsMs &&
	one.consequence === other.consequence &&
	one.dataLostMs === other.dataLostMs &&
	one.dataLostUnbounded === other.dataLostUnbounded &&
	one.evidence === other.evidence &&
	isRestart(one) === isRestart(other);

/** A guest without a path to its disk is left out. It never runs, so no failure costs it anything. */
export const subjectsOf = memoize((network: Network): Subjects => {
	const {services, addresses} = network.workload;
	const used = new Set(usedGuests(network));
	return {
		guests: services
			.filter(guest => !lacksPathToDisk(network, guest, guest.server))
			.map(guest => {
				const {name, server, storage, replication, vmid, highlyAvailable} = guest;
				const sizes = [guest.cpuCores, guest.memoryBytes, guest.diskBytes];
				const ownDisks = replication === null ? 'local' : 'replicated';
				return {
					name,
					server,
					disks: storage === 'local' ? ownDisks : 'shared',
					isReached: used.has(guest) && accessOf(network, guest, server).basis !== 'unknown',
					...(vmid !== undefined && {vmid}),
					...(sizes.some(size => size > 0) && {shape: [guest.kind, ...sizes].join(' ')}),
					highlyAvailable,
				};
			}),
		storage: sharedStores(network).map(({name}) => name),
		addresses: addresses.map(({name}) => name),
	};
});
