import {formatRateBps} from '../../../core/quantity-text.ts';
import {asName, joined} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {addCableLike, spareNics} from '../../../model/edit/cables.ts';
import {joinsSites} from '../../../model/edit/routes.ts';
import {deviceOfEnd, entryOf, isDirect, linesAt, writtenNodes} from '../../../model/edit/spec.ts';
import {findSlowCables} from '../../../model/edit/speeds.ts';
import {deviceOf, memberIds, portOf} from '../../../model/network/queries/lookup.ts';
import {isNic} from '../../../model/network/queries/nics.ts';
import {isSwitch, leadsAt} from '../cabling/_cabling.ts';
import type {RepairKind, DesignAsWritten, Repair} from '../_change.ts';
import {correctionAsRepair, isPlacedApart, findNodeCorrections} from './_corrections.ts';
import {proposeForgottenLines} from './_forgotten-lines.ts';
import {proposeForgottenGateways, proposeForgottenRoutes} from './_forgotten-routes.ts';
import {listEntries, writtenRateBps} from '../_sections.ts';
import {REPAIRS} from '../_repair-names.ts';

/** The most corrections that are proposed. Nodes that differ in more ways than this were not meant to be the same. */
const CORRECTIONS_MAX = 8;

/** Restores a forgotten line or route, and makes a node like the others where it alone differs. The forecast shows which of these matter. */
export const correctMisconfiguration: RepairKind = design => {
	const corrections = findNodeCorrections(design)
		.filter(correction => correction.odd.length === 1 && !isPlacedApart(design, correction))
		.map(correction => correctionAsRepair(REPAIRS.correctSlip, correction));
	return [
		...proposeForgottenLines(design),
		...proposeForgottenGateways(design),
		...proposeForgottenRoutes(design),
		...corrections,
		...proposeMissingDirectCable(design),
		...proposeLargerCableMtu(design),
		...proposeSlowCableRepairs(design),
	]
		.slice(0, CORRECTIONS_MAX)
		.map(proposal => ({...proposal, correctsMisconfiguration: true}));
};

/** Finds a missing direct cable: exactly two nodes each have a NIC without a cable, although it is configured or other nodes use theirs. */
function proposeMissingDirectCable({spec, network}: DesignAsWritten): readonly Repair[] {
	const nodes = memberIds(network);
	const farEndsAt = (nic: string) =>
		nodes.flatMap(node => leadsAt(spec, `${node}.${nic}`)).map(({far}) => far);
	const [first, second, ...more] = nodes.flatMap(node =>
		deviceOf(network, node)
			.ports.filter(port => isNic(port) && port.cable === null)
			.filter(({name}) => !spareNics(spec, node).includes(name) || farEndsAt(name).length > 0)
			.map(({name}) => ({node, nic: name})),
	);
	if (!first || !second || first.node === second.node || more.length > 0) {
		return [];
	}
	const like = linesAt(spec, first.node).find(line => isDirect(spec, line));
	const isSwitched = farEndsAt(first.nic).some(far => isSwitch(spec, far));
	const change = (draft: DesignSpec): void =>
		void addCableLike(
			draft,
			[`${first.node}.${first.nic}`, `${second.node}.${second.nic}`],
			spec.cables?.[like?.name ?? ''],
		);
	const title = `Cable ${asName(first.nic)} of ${asName(first.node)} to ${asName(second.nic)} of ${asName(second.node)}, like the other direct cables.`;
	return like === undefined || isSwitched
		? []
		: [{id: `${REPAIRS.correctSlip}:direct`, title, change}];
}

/**
 * Raises the MTU of a direct cable that passes less than the ports at its ends. Comparing nodes cannot find this, since both share the cable.
 * A line between sites is left alone, because a carrier may set its MTU.
 */
function proposeLargerCableMtu({spec, network}: DesignAsWritten): readonly Repair[] {
	const nodes = memberIds(network);
	return network.cables.flatMap(({id, a, b}) => {
		const {ends = [], mtu, medium} = spec.cables?.[id] ?? {};
		const joinsNodes = nodes.includes(a.device) && nodes.includes(b.device);
		if (mtu === undefined || !joinsNodes || medium !== undefined || joinsSites(spec, ends)) {
			return [];
		}
		const bytes = Math.min(portOf(network, a).mtuBytes, portOf(network, b).mtuBytes);
		const ports = [a, b].map(({device, port}) => `${asName(port)} of ${asName(device)}`);
		const title = `Raise the MTU of the cable between ${joined(ports)} to ${bytes}, as on those ports.`;
		const change = (draft: DesignSpec): void => void (entryOf(draft.cables, id).mtu = bytes);
		return mtu < bytes ? {id: `${REPAIRS.correctSlip}:mtu:${id}`, title, change} : [];
	});
}

/** Replaces a trunk, or the cable of an array or another server, that is slower than its peers. A node's is found by comparing the nodes. */
function proposeSlowCableRepairs({spec}: DesignAsWritten): readonly Repair[] {
	const [slow, nodes] = [findSlowCables(spec), writtenNodes(spec)];
	return listEntries(spec.cables).flatMap(([name, cable]) => {
		const rate = slow.get(cable);
		return rate === undefined || cable.ends.some(end => nodes.includes(deviceOfEnd(end)))
			? []
			: {
					id: `${REPAIRS.correctSlip}:rate:${name}`,
					title: `Replace the cable ${asName(name)} or its port, so that it runs at ${formatRateBps(writtenRateBps(rate))} like the others.`,
					suffices: 'cable',
					change: draft => void (entryOf(draft.cables, name).rate = rate),
				};
	});
}
