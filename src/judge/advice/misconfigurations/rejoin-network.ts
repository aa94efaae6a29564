import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {copyOf, drop, entryOf} from '../../../model/edit/spec.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {portKey, portOf} from '../../../model/network/queries/lookup.ts';
import {DEFAULT_VLAN} from '../../../model/network/vlan.ts';
import {findInterceptingVlan, tagOf} from '../../checks/_lost-frames.ts';
import {missingPathsOf} from '../../checks/_missing-path.ts';
import {missingPaths} from '../../checks/_needed-paths.ts';
import {allowTag, leadsBeneath, switchesBeneath, trunksAt} from '../cabling/_cabling.ts';
import type {RepairKind, DesignAsWritten, Repair} from '../_change.ts';
import {findCorrectionsAmong, correctionAsRepair} from './_corrections.ts';
import {proposeCablesForLink} from '../corosync/_dedicated-link.ts';
import {withControllers} from '../cabling/_machines.ts';
import {replaceInterfaces} from '../_over.ts';
import {formatNamesBriefly} from '../_repair.ts';

/**
 * Reconnects the servers that a needed path does not reach, by correcting whatever drops their frames. Unlike `correct-slip`, it may correct
 * several servers at once, and servers that are not nodes.
 */
export const rejoinNetwork: RepairKind = withControllers((design, problem) => {
	const {network} = design;
	const [path] = [...missingPathsOf(network, problem.cause), ...missingPaths(network, 'corosync')];
	const ends = path?.ends ?? [];
	const moved = proposeAddressMoves(network, ends);
	return moved.length > 0
		? moved
		: [
				...findCorrectionsAmong(design, ends).map(correction =>
					correctionAsRepair('rejoin-network', correction),
				),
				...proposeVlanOnTrunks(design, ends),
				...(path?.use === 'corosync' ? proposeCablesForLink(design, problem) : []),
			];
});

/** If another interface receives the frames that are meant for an address, moves the address there, with everything that runs over it. */
function proposeAddressMoves(network: Network, ends: readonly PortRef[]): readonly Repair[] {
	const moves = ends.flatMap(end => {
		const to = findInterceptingVlan(network, end)?.receiver;
		const isFree = to !== undefined && portOf(network, {...end, port: to}).addresses.length === 0;
		return isFree ? {...end, to} : [];
	});
	const words = [...groupBy(moves, ({port, to}) => `${port} to ${to}`)].map(
		([what, portMoves]) => `${what} on ${formatNamesBriefly(portMoves.map(({device}) => device))}`,
	);
	const change = (draft: DesignSpec): void => {
		for (const {device, port, to} of moves) {
			const {interfaces} = entryOf(draft.servers, device);
			const {address, moreAddresses, gateway} = entryOf(interfaces, port);
			Object.assign(entryOf(interfaces, to), copyOf({address, moreAddresses, gateway}));
			drop(interfaces, port);
		}
		replaceInterfaces(draft, new Map(moves.map(move => [portKey(move), move.to])));
	};
	const title = `Move the address of ${formatNamesBriefly(words)}, and remove the interface that had it.`;
	return moves.length === 0 ? [] : [{id: 'rejoin-network:address', title, change}];
}

/** Allows the path's VLAN on the trunks between its switches. */
function proposeVlanOnTrunks(design: DesignAsWritten, ends: readonly PortRef[]): readonly Repair[] {
	const leads = ends.flatMap(end => leadsBeneath(design, end));
	const [end] = ends;
	const tag = end === undefined ? 0 : tagOf(design.network, end);
	const vlan = tag === 0 ? (leads[0]?.cable.vlans?.untagged ?? DEFAULT_VLAN) : tag;
	const switches = switchesBeneath(design, ends);
	const trunks = switches
		.flatMap(name => trunksAt(design.spec, name))
		.filter(({far}) => switches.includes(far));
	const names = uniq(trunks.map(({name}) => name));
	const title = `Allow VLAN ${vlan} between ${formatNamesBriefly(trunks.map(({far}) => far).toSorted())}.`;
	return names.length === 0
		? []
		: [
				{
					id: 'rejoin-network:trunk',
					title,
					change: draft => allowTag(draft, names, vlan),
				},
			];
}
