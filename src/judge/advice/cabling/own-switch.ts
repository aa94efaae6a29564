import {uniq} from 'es-toolkit/array';
import {drop, nicOf} from '../../../model/edit/spec.ts';
import type {PortRef} from '../../../model/network/network.types.ts';
import {portOf} from '../../../model/network/queries/lookup.ts';
import {findStore} from '../../../model/workload/storage/index.ts';
import {storeText} from '../../../model/workload/store-text.ts';
import {isOfKind, isOfStack} from '../../../model/network/failure-ids.ts';
import {isSwitch, leadsAt, nicKeysBeneath} from './_cabling.ts';
import type {RepairKind, DesignAsWritten, Repair} from '../_change.ts';
import {multipathDisks} from '../storage/_disk-paths.ts';
import {replug, listOtherSwitches} from './_other-switch.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {asName} from '../../../core/text.ts';
import {type CausedLoss, isDeviceLost} from '../_caused-losses.ts';
import {carriesStorage} from '../traffic/_loaded-link.ts';

/** Where two corosync links, or two networks of a store, end at the same switch or stack, moves the cables of one of them to another switch. */
export const ownSwitch: RepairKind = (design, {losses}) =>
	losses
		// Moving corosync's link does not help users who are cut off.
		.filter(({cause}) => cause !== 'users')
		.filter(
			({id, store}) =>
				(isOfKind(id, 'switch') || isOfStack(design.network, id)) && store !== 'ceph',
		)
		.filter(({store}) => !multipathDisks(design).some(disk => disk.store === store))
		.slice(0, 1)
		.flatMap(loss => moveOnePath(design, loss));

/** A path is a network of the loss's store, or a corosync link if `store` is `null`. The last one that has NICs of its own, all on lost switches, moves. */
function moveOnePath(design: DesignAsWritten, loss: CausedLoss): readonly Repair[] {
	const {spec, network} = design;
	const {store} = loss;
	const paths: readonly (readonly PortRef[])[] =
		(store === null
			? network.cluster?.rings.map(({addresses}) => addresses)
			: findStore(network, store)?.networks) ?? [];
	const nicsOf = (path: readonly PortRef[]) => uniq(nicKeysBeneath(network, path));
	// A corosync link on a bridge or a bond stays, because moving its cables would move the guests' traffic too.
	const isMovable = (path: readonly PortRef[]): boolean =>
		(store !== null || path.every(end => portOf(network, end).over === null)) &&
		nicsOf(path).every(
			nic =>
				isDeviceLost(loss, leadsAt(spec, nic)[0]?.far ?? '') &&
				paths.every(other => other === path || !nicsOf(other).includes(nic)),
		);
	const path = paths.length > 1 ? paths.findLast(isMovable) : undefined;
	const moved = nicsOf(path ?? []);
	const leads = moved.flatMap(nic => leadsAt(spec, nic));
	const old = leads[0]?.far;
	if (path === undefined || old === undefined) {
		return [];
	}
	const what = store === null ? 'corosync’s link' : `the second network of ${storeText(store)}`;
	const isForCorosyncAlone = store === null && !carriesStorage(network, path);
	return listOtherSwitches(design, {
		old,
		moved: leads,
		mayExist: true,
		isForStorage: store !== null,
	}).map(({name, words, add}) => {
		const isSmall = isForCorosyncAlone && !isSwitch(spec, name);
		return {
			id: `own-switch:${store ?? 'corosync'}${isSwitch(spec, name) ? `:${name}` : ''}`,
			title: `Move ${what} on ${formatNamesBriefly(moved.map(nicOf))} from ${asName(old)} to ${isSmall ? 'a small switch of its own' : words}.`,
			...(isSmall && {suffices: 'small-switch'}),
			...(leadsAt(spec, name).length > 0 && {
				weakens: `It shares ${words} with other traffic, and should get a VLAN of its own there.`,
			}),
			change(draft) {
				add(draft);
				if (isSmall) {
					drop(draft.switches?.[name], 'price');
				}
				leads.forEach(lead => replug(draft, lead, name));
			},
		};
	});
}
