/** Only Proxmox VE starts a guest from a ZFS replica. Other clusters mirror local disks with DRBD. */
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {freeName} from '../../../model/edit/spec.ts';
import {isFencedFirst} from '../../../model/network/queries/fencing.ts';
import {memberIds, portOf} from '../../../model/network/queries/lookup.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import type {CommonNetwork} from '../../../model/workload/common-networks.ts';
import {listWrittenNetworks, type DesignAsWritten, type Repair} from '../_change.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {DATA_MOVES} from '../storage/_data-move.ts';
import {setKeys} from '../_sections.ts';

/** Each further copy costs a disk and the bandwidth of every write. Larger clusters use shared storage. */
const COPIES_MAX = 3;

/** Proposes a resource with a copy on every node. A network without a gateway is private, so that is preferred. */
export function proposeDrbdMirrors(
	design: DesignAsWritten,
	guests: readonly Guest[],
): readonly Repair[] {
	const {network} = design;
	const nodes = memberIds(network);
	// Two copies have no majority, so only fencing keeps them from diverging.
	const isPair = nodes.length === 2;
	const isSafe = isPair ? isFencedFirst(network.cluster) : nodes.length === COPIES_MAX;
	if (guests.length === 0 || !isSafe) {
		return [];
	}
	const guard = isPair
		? ({keys: {fencing: 'resource-and-stonith'}, text: 'fencing resource-and-stonith'} as const)
		: ({keys: {quorum: 'majority'}, text: 'quorum majority'} as const);
	const hasGateway = ({ends}: CommonNetwork): number =>
		Number(ends.some(end => portOf(network, end).gateway !== null));
	const ports = listWrittenNetworks(design).toSorted((a, b) => hasGateway(a) - hasGateway(b));
	const names = formatNamesBriefly(guests.map(({name}) => name));
	return ports.slice(0, 1).map(({name: port, over}) => ({
		id: 'guest-disks:drbd',
		title: `Mirror the disks of ${names} with DRBD over ${port}, with \`${guard.text}\`.`,
		weakens: `Every write waits for the network. ${DATA_MOVES}`,
		change(draft: DesignSpec) {
			const resources = (draft.stack.drbd ??= {});
			const resource = freeName('guests', Object.keys(resources));
			resources[resource] = {nodes: [...nodes], over, ...guard.keys};
			for (const {name} of guests) {
				setKeys(draft.services?.[name], {storage: `drbd:${resource}`});
			}
		},
	}));
}
