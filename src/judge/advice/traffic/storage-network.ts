import {groupBy} from '../../../core/group-by.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {writtenPlugsBeneath} from '../../../model/edit/plugs.ts';
import {writtenDevices, freeName} from '../../../model/edit/spec.ts';
import {addNetwork} from '../../../model/edit/switches.ts';
import {isRented} from '../../../model/network/queries/rented.ts';
import {storeText} from '../../../model/workload/store-text.ts';
import type {DesignAsWritten, RepairKind} from '../_change.ts';
import {type MovableStores, storesToMove} from './_movable-stores.ts';
import {setKeys} from '../_sections.ts';

/** Gives storage its own switch, so that its traffic no longer delays corosync's token. Rented servers get a private network instead. */
export const storageNetwork: RepairKind = (design, problem) => {
	const moved = storesToMove(design, problem);
	const {stores, servers} = moved;
	if (servers.length === 0 || isRented(design.network, servers)) {
		return [];
	}
	const rate = rateFor(design, moved);
	return [
		{
			id: 'storage-network',
			title: `Give ${stores.map(storeText).join(' and ')} a network of its own, with a NIC in each of ${servers.length} servers.`,
			change: draft => addStorageNetwork(draft, moved, rate),
		},
	];
};

/** The storage keeps the speed that most of its ports have. */
function rateFor({spec}: DesignAsWritten, {stores, servers}: MovableStores) {
	const ends = stores
		.map(store => spec.stack[store]?.over)
		.flatMap(port => (typeof port === 'string' ? servers.map(device => ({device, port})) : []));
	const rates = ends.flatMap(end => writtenPlugsBeneath(spec, end)).map(({cable}) => cable.rate);
	const [[usual] = []] = [...groupBy(rates, rate => rate).values()].sort(
		(a, b) => b.length - a.length,
	);
	return usual;
}

function addStorageNetwork(
	draft: DesignSpec,
	{stores, servers}: MovableStores,
	rate: string | undefined,
): void {
	const name = freeName('storage', writtenDevices(draft));
	// A switch without a site would survive the loss of every site.
	const [site] = servers.map(server => draft.servers[server]?.site);
	(draft.switches ??= {})[name] = {site, title: 'Storage, separate from corosync'};
	const over = addNetwork(draft, {servers, nic: 'store', to: () => name, settings: {rate}});
	stores.forEach(store => setKeys(draft.stack[store], {over}));
}
