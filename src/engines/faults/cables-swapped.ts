import {intersection} from 'es-toolkit/array';

import type {CableId} from '../../core/ids.ts';
import {intersects, unorderedPairs} from '../../core/lists.ts';
import type {Network, PortRef} from '../../model/network/network.types.ts';
import {cableOf, deviceOf, portOf} from '../../model/network/queries/lookup.ts';
import {defineFault, notRealisable} from './_fault.ts';
import type {Target} from './_target.types.ts';
import {OF_SILENT_OUTAGE} from './_unseen.ts';
import {devicesJoinedBy} from '../../model/network/queries/cable-ends.ts';

export const cablesSwapped = defineFault({
	kind: 'cables-swapped',
	title: 'Swapped plugs of',
	description:
		'Two cables of a server change places at their switches: ' +
		'all links are up, and each NIC is on the other one’s network. Linux answers for its addresses on any NIC, ' +
		'so that the cluster may go on working, until a cable is lost that it should not need. ' +
		'Aimed at two cables, or at a server for its first two that lead into different networks.',
	accepts: ['cable', 'node'],
	unseen: OF_SILENT_OUTAGE,
	start: ({network, targets}) => [{kind: 'swap', cables: pairOf(network, targets)}],
	ensures: ({network, targets}) =>
		pairOf(network, targets).map(cable => ({kind: 'moved-cable', cable})),
});

type Pair = readonly [CableId, CableId];

function pairOf(network: Network, targets: readonly Target[]): Pair {
	const cables = targets.flatMap(target => target.cables);
	const [first, second] = cables;
	if (targets.length === 1 && targets[0]?.kind === 'node') {
		const found = unorderedPairs(cables).find(pair => whyNot(network, pair) === null);
		if (found === undefined) {
			throw notRealisable(
				`No two cables of "${targets[0].selector}" lead to switches of different networks.`,
			);
		}
		return found;
	}
	if (first === undefined || second === undefined || first === second || cables.length > 2) {
		throw notRealisable('Plugs are swapped between exactly two cables.');
	}
	const reason = whyNot(network, [first, second]);
	if (reason !== null) {
		throw notRealisable(reason, 'Name two cables of one server into different networks.');
	}
	return [first, second];
}

/** Returns why swapping these two cables is impossible or changes nothing, or `null` if the swap is a real fault. */
function whyNot(network: Network, [first, second]: Pair): string | null {
	const ends = [first, second].flatMap(cable => endsOf(network, cable));
	const [shared] = intersection(devicesJoinedBy(network, first), devicesJoinedBy(network, second));
	if (shared === undefined) {
		return `${first} and ${second} do not end at one server.`;
	}
	const farEnds = ends.filter(({device}) => device !== shared);
	const isPlain = (end: PortRef): boolean =>
		deviceOf(network, end.device).kind === 'switch' && portOf(network, end).vlans === null;
	if (!farEnds.every(isPlain)) {
		return `${first} and ${second} do not both lead to switch ports without VLANs.`;
	}
	return segmentOf(network, first) === segmentOf(network, second)
		? `${first} and ${second} lead into one network: it makes no difference which NIC has which.`
		: null;
}

function endsOf(network: Network, id: CableId): readonly PortRef[] {
	const {a, b} = cableOf(network, id);
	return [a, b];
}

const segmentOf = (network: Network, id: CableId) =>
	network.segments.find(({switches}) => intersects(switches, devicesJoinedBy(network, id)));
