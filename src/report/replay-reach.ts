/** Whether users get to each guest, and nodes to the QDevice, at one moment of a run, over what is left of the network. */
import type {DeviceId} from '../core/ids.ts';
import {memoize} from '../core/memoize.ts';
import type {Network} from '../model/network/network.types.ts';
import {arbiterReach} from '../model/network/queries/arbiter.ts';
import {lastingTieAt} from '../model/network/queries/guest-address.ts';
import {type Removal, removal} from '../model/network/queries/removal.ts';
import {accessOf, type Unreached, whyUnreached} from '../model/network/queries/users.ts';
import type {Guest} from '../model/network/workload.types.ts';
import type {Moment} from './replay.ts';

type Place = {
	readonly moment: Moment;
	/** The server that runs it. */
	readonly on: DeviceId;
	/** Who holds each moving address, by `address:NAME`. */
	readonly holders: ReadonlyMap<string, ReadonlySet<DeviceId>>;
};

/** `null`: they reach it, or its network is not known. */
export function followReach(network: Network): (guest: Guest, place: Place) => Unreached | null {
	const removalAt = followRemoval(network);
	return (guest, {moment, on: server, holders}) => {
		if (guest.machine !== null) {
			return null;
		}
		const tie = lastingTieAt(network, guest, server);
		if (tie?.kind === 'subnet') {
			return {reason: {...tie, kind: 'other-subnet'}, extent: 'all-users'};
		}
		const gateway = accessOf(network, guest, server).attachments[0]?.gateway;
		const held =
			gateway?.kind === 'address' ? holders.get(`address:${gateway.address}`) : undefined;
		return whyUnreached(network, {
			guest,
			server,
			removal: removalAt(moment),
			...(held && {holders: held}),
		});
	};
}

/** What is out of order at a moment. The queries remember their answers for one removal, so the same damage is the same object. */
export function followRemoval(network: Network): (moment: Moment) => Removal {
	const removals = new Map<string, Removal>();
	return memoize((moment: Moment) => {
		const devices = network.devices
			.filter((_, index) => moment.devices[index] !== 'running')
			.map(({id}) => id);
		const cables = network.cables
			.filter((_, index) => moment.cables[index] === 'down' || moment.cables[index] === 'one-way')
			.map(({id}) => id);
		const key = JSON.stringify([devices, cables]);
		const known = removals.get(key) ?? removal({devices, cables});
		removals.set(key, known);
		return known;
	});
}

/** The running nodes that do not reach the QDevice. Empty without one. */
export function followQdevice(network: Network): (moment: Moment) => readonly DeviceId[] {
	const removalAt = followRemoval(network);
	const cutOff = memoize((gone: Removal) => {
		const reached = arbiterReach(network, gone);
		const members = network.cluster?.qdevice ? network.cluster.members : [];
		return members
			.map(({device}) => device)
			.filter(device => !gone.devices.has(device) && !reached.has(device));
	});
	return moment => cutOff(removalAt(moment));
}
