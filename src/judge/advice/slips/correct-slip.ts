import {asName, joined} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {addCableLike, spareNics} from '../../../model/edit/cables.ts';
import {joinsSites} from '../../../model/edit/routes.ts';
import {entryOf, isDirect, linesAt} from '../../../model/edit/spec.ts';
import {deviceOf, memberIds, portOf} from '../../../model/network/queries/lookup.ts';
import {isNic} from '../../../model/network/queries/nics.ts';
import {isSwitch, leadsAt} from '../cabling/_cabling.ts';
import type {Change, DesignAsWritten, Repair} from '../_change.ts';
import {idWith, isPlacedApart, nodeCorrections} from './_corrections.ts';
import {forgottenLines} from './_forgotten-lines.ts';
import {forgottenGateways, forgottenRoutes} from './_forgotten-routes.ts';
import {repair} from '../_repair.ts';

/** Nodes that differ in more ways than this were not meant to be alike. */
const SLIPS_MAX = 8;

/** Restores a forgotten line or route, and makes a node like the others where it alone differs. The forecast shows which of these matter. */
export const correctSlip: Change = {
	id: 'correct-slip',
	propose(design) {
		const corrections = nodeCorrections(design)
			.filter(correction => correction.odd.length === 1 && !isPlacedApart(design, correction))
			.map(correction => idWith('correct-slip', correction));
		return [
			...forgottenLines(design),
			...forgottenGateways(design),
			...forgottenRoutes(design),
			...corrections,
			...meshCable(design),
			...narrowCables(design),
		]
			.slice(0, SLIPS_MAX)
			.map(proposal => ({...proposal, correctsSlip: true}));
	},
};

/** A missing direct cable leaves two nodes with a NIC that has no cable, although it is set up or other nodes use theirs. */
function meshCable({spec, network}: DesignAsWritten): readonly Repair[] {
	const nodes = memberIds(network);
	const farsAt = (nic: string) =>
		nodes.flatMap(node => leadsAt(spec, `${node}.${nic}`)).map(({far}) => far);
	const [one, other, ...more] = nodes.flatMap(node =>
		deviceOf(network, node)
			.ports.filter(port => isNic(port) && port.cable === null)
			.filter(({name}) => !spareNics(spec, node).includes(name) || farsAt(name).length > 0)
			.map(({name}) => ({node, nic: name})),
	);
	if (!one || !other || one.node === other.node || more.length > 0) {
		return [];
	}
	const like = linesAt(spec, one.node).find(line => isDirect(spec, line));
	const isSwitched = farsAt(one.nic).some(far => isSwitch(spec, far));
	const change = (draft: DesignSpec): void =>
		void addCableLike(
			draft,
			[`${one.node}.${one.nic}`, `${other.node}.${other.nic}`],
			spec.cables?.[like?.name ?? ''],
		);
	const title = `Cable ${asName(one.nic)} of ${asName(one.node)} to ${asName(other.nic)} of ${asName(other.node)}, like the other direct cables.`;
	return like === undefined || isSwitched
		? []
		: [repair({id: 'correct-slip:direct', title, change})];
}

/**
 * A direct cable is the same for both of its nodes, so only their own MTU shows that it passes too little. A line between sites
 * may be a carrier's, whose MTU is no slip.
 */
function narrowCables({spec, network}: DesignAsWritten): readonly Repair[] {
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
		return mtu < bytes ? repair({id: `correct-slip:mtu:${id}`, title, change}) : [];
	});
}
