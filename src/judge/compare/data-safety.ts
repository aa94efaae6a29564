/** Compares how safe the data is, on any storage: how many copies it has, and which single failure destroys them all. Backups count in both. */
import {uniq} from 'es-toolkit/array';
import {groupsOf} from '../../core/group-by.ts';
import type {DeviceId} from '../../core/ids.ts';
import {intersects} from '../../core/lists.ts';
import {joined, listed} from '../../core/text.ts';
import type {Network} from '../../model/network/network.types.ts';
import {arrayOf} from '../../model/network/queries/arrays.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {nodesOf} from '../../model/network/queries/moved-guests.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import {
	backupsOf,
	type Copies,
	copiesOfGuest,
	copiesOfStore,
	machineOf,
} from '../../model/workload/copies.ts';
import {findStore, sharedStores} from '../../model/workload/storage/index.ts';
import {costOf} from '../checks/_costs.ts';
import type {Edit, Loss} from './protection.types.ts';

export const DATA_SAFETY_RULES = {'last-copy': singleLoss, copies: fewerCopies};

type Data = {readonly disks: Copies; readonly backups: Copies | null; readonly guest?: Guest};

type PairedData = {readonly name: string; readonly old: Data; readonly now: Data};

/** Pairs the guests' data, and that of the stores without a guest. A backup job that has come or gone is left to the rule for backups. */
function pairData({before, after, guests, earlierName}: Edit): readonly PairedData[] {
	const ofGuests = guests
		.filter(({old, now}) => old.storage !== 'none' && now.storage !== 'none')
		.map(({old, now}) => {
			const [had, has] = [backupsOf(before, old), backupsOf(after, now)];
			return {
				name: now.name,
				old: {disks: copiesOfGuest(before, old), backups: has && had, guest: old},
				now: {disks: copiesOfGuest(after, now), backups: had && has, guest: now},
			};
		});
	const used = new Set(guests.map(({now}) => now.storage));
	const ofStores = sharedStores(after).flatMap(store => {
		const old = findStore(before, earlierName(store.name) ?? '');
		return old && !used.has(store.name)
			? {
					name: store.name,
					old: {disks: copiesOfStore(before, old), backups: null},
					now: {disks: copiesOfStore(after, store), backups: null},
				}
			: [];
	});
	return [...ofGuests, ...ofStores];
}

/** A backup is no further copy on a machine that holds the disk too, or that may run the guest. */
const hasSeparateBackup = ({disks, backups, guest}: Data): boolean =>
	backups !== null &&
	!intersects(backups.hosts, [...disks.hosts, ...(guest ? nodesOf(guest) : [])]);

/** A cluster that has shrunk may keep as few copies as it has servers left. */
function fewerCopies(edit: Edit): Loss {
	const serverCount = (network: Network, {disks}: Data): number =>
		new Set([...memberIds(network), ...disks.hosts]).size;
	const losses = pairData(edit).flatMap(({name, old, now}) => {
		const left = serverCount(edit.after, now);
		const possible = left < serverCount(edit.before, old) ? left : Infinity;
		const ofDisks = Math.max(0, Math.min(old.disks.count, possible) - now.disks.count);
		const fewer = ofDisks + Number(hasSeparateBackup(old) && !hasSeparateBackup(now));
		return fewer > 0 ? {name, old, now, ofDisks, fewer} : [];
	});
	const names = listed(losses.map(({name}) => name));
	const costs = losses.map(({name, fewer}) => costOf(name, 'count', fewer));
	const thinner = losses.find(({ofDisks}) => ofDisks > 0);
	if (thinner === undefined) {
		return {
			costs,
			text: `The backups of ${names} (\`traffic.backup.to\`) are now on a server that runs them or holds their disks, so they are no separate copy.`,
			merit: 'backs up to a separate server',
		};
	}
	const [was, is] = [thinner.old.disks.count, thinner.now.disks.count];
	return {
		costs,
		text: `The data of ${names} has fewer copies: ${losses.length > 1 ? `${thinner.name} has ` : ''}${is} instead of ${was}.`,
		merit: `keeps more copies of ${names}`,
	};
}

/** What can destroy disks. `rank` grows with its size, and a larger part is destroyed more rarely. */
type Hazard = {
	readonly rank: number;
	readonly title: string;
	readonly devices: readonly DeviceId[];
};

const RANKS = {machine: 0, sharedRisk: 1, site: 2, none: 3};

/**
 * Returns the smallest part whose loss leaves no copy of some data, or `null`. A power feed destroys nothing, and a shared risk that
 * only one design describes may have been there all along. Devices without a site are taken to stand together.
 */
function findFatalHazard(
	network: Network,
	{disks, backups}: Data,
	isInBoth: (id: string) => boolean,
): Hazard | null {
	const machines = disks.hosts.map(host => ({
		rank: RANKS.machine,
		title: arrayOf(network, host)?.name ?? host,
		devices: machineOf(network, host),
	}));
	const risks = network.failureDomains
		.filter(({kind, risk, id}) => kind === 'shared-risk' && risk !== 'power' && isInBoth(id))
		.map(({title, devices}) => ({rank: RANKS.sharedRisk, title, devices}));
	const sites = groupsOf(network.devices, ({site}) => site).map(devices => ({
		rank: RANKS.site,
		title: devices[0].site === null ? 'the room' : `the site ${devices[0].site}`,
		devices: devices.map(({id}) => id),
	}));
	const takesAll = ({devices}: Hazard): boolean =>
		disks.areLostWith(devices) && backups?.areLostWith(devices) !== false;
	return [...machines, ...risks, ...sites].find(takesAll) ?? null;
}

/** Finds the data that a smaller part than before takes with it. */
function singleLoss(edit: Edit): Loss {
	const {before, after, earlierName} = edit;
	const kept = new Set(after.failureDomains.map(({id}) => earlierName(id)));
	const losses = pairData(edit).flatMap(({name, old, now}) => {
		const was = findFatalHazard(before, old, id => kept.has(id))?.rank ?? RANKS.none;
		const hazard = findFatalHazard(after, now, id => earlierName(id) !== undefined);
		return old.disks.hosts.length > 0 && hazard && hazard.rank < was ? {name, now, hazard} : [];
	});
	const names = listed(losses.map(({name}) => name));
	const parts = joined(uniq(losses.map(({hazard}) => hazard.title)), 'or');
	const backups = losses.some(({now}) => now.backups) ? ', with their backups' : '';
	return {
		costs: losses.map(({name}) => costOf(name, 'protection', 1)),
		text: `The loss of ${parts} now destroys every copy of ${names}${backups}.`,
		merit: `keeps a copy of ${names} if ${parts} is destroyed`,
	};
}
