import {asName, capital} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {copyOf, drop, entryOf} from '../../../model/edit/spec.ts';
import {type RentedApart, adviseRenting} from '../../checks/latency/_rented-apart.ts';
import type {RepairKind} from '../_change.ts';
import {findNodesToRentNearby} from './_rental-move.ts';

/** Rents the far nodes where most nodes are. They stay in the cluster, and no further server is needed. */
export const rentNearby: RepairKind = ({network}) => {
	const apart = findNodesToRentNearby(network);
	return apart === null
		? []
		: [
				{
					id: 'rent-nearby',
					title: `${capital(adviseRenting(apart))}.`,
					weakens: `All nodes are then at one site, so keep backups outside ${asName(apart.site.title)}.`,
					change: draft => move(draft, apart),
				},
			];
};

function move(draft: DesignSpec, {site, near, far}: RentedApart): void {
	const left = far.flatMap(node => entryOf(draft.servers, node).site ?? []);
	for (const node of far) {
		entryOf(draft.servers, node).site = site.id;
		takeDelaysOf(draft, near[0] ?? node, node);
	}
	const devices = Object.values({
		...draft.servers,
		...draft.switches,
		...draft.providers,
		...draft.arrays,
	});
	const empty = left.filter(name => devices.every(device => device.site !== name));
	for (const name of empty) {
		drop(draft.sites, name);
		drop(draft.requirements?.accept, `site:${name}`);
	}
	// These pings were measured on servers that are given up.
	const gone = new Set<string>([...far, ...empty]);
	draft.pings &&= draft.pings.filter(({between}) => !between.some(name => gone.has(name)));
	if (draft.pings?.length === 0) {
		drop(draft, 'pings');
	}
}

/**
 * Gives a moved node's uplinks the delays of its new neighbour's uplinks to the same providers, since the stated delays were those of its old site.
 * A node with one uplink also moves to the neighbour's hoster.
 */
function takeDelaysOf({uplinks = {}}: DesignSpec, neighbour: string, node: string): void {
	const uplinksOf = (server: string) =>
		Object.values(uplinks).filter(({from}) => from.startsWith(`${server}.`));
	for (const uplink of uplinksOf(node)) {
		const [only, other] = uplinksOf(neighbour);
		const like =
			other === undefined && uplinksOf(node).length === 1
				? only
				: uplinksOf(neighbour).find(({to}) => to === uplink.to);
		if (like !== undefined) {
			const delays = copyOf({oneWayDelay: like.oneWayDelay, jitter: like.jitter});
			['oneWayDelay', 'jitter'].forEach(key => drop(uplink, key));
			Object.assign(uplink, delays, {to: like.to});
		}
	}
}
