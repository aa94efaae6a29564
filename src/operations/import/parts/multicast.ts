/** What the nodes heard of each other's multicast in one network. */
import {listed} from '../../../core/text.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {isInLayer2Network, type Layer2Network} from '../cluster/networks.ts';
import {noteMinor, noteSerious, type Notes} from '../../../model/draft/import-notes.ts';

/** corosync retransmits from the first lost packet on; a test of some hundred packets shows no less. */
const LOSS_RATIO_MAX = 0.01;

/** Whether a network carries multicast. It is `false` if that was tested and nothing arrived, and `null` if it was not tested. */
export function carriesMulticast(
	nodes: readonly ImportedNode[],
	wire: Layer2Network,
	notes: Notes,
): boolean | null {
	const isInside = isInLayer2Network(wire);
	const listeners = nodes.flatMap(({name, facts}) =>
		facts.multicast.filter(({at}) => at.some(isInside)).map(test => ({...test, name})),
	);
	const [first] = listeners;
	if (first === undefined || listeners.length < 2) {
		return null;
	}
	const pairs = listeners.flatMap(to =>
		listeners
			.filter(from => from !== to)
			.map(from => {
				const {lossRatio = 1} =
					to.heard.find(({sender}) => isInside(sender) && from.at.includes(sender)) ?? {};
				return {way: `${from.name} to ${to.name}`, lossRatio};
			}),
	);
	const where = listed(wire.subnets);
	const silent = pairs.filter(({lossRatio}) => lossRatio === 1).map(({way}) => way);
	const lossy = pairs.filter(({lossRatio}) => lossRatio > LOSS_RATIO_MAX && lossRatio < 1);
	if (silent.length === pairs.length) {
		noteMinor(
			notes,
			`Multicast does not pass in ${where}. corosync over knet does not need it; corosync 2 does, and so does keepalived without \`unicast_peer\`.`,
			first.from,
		);
		return false;
	}
	if (silent.length > 0) {
		noteSerious(notes, `Multicast in ${where} does not get from ${listed(silent)}.`, first.from);
	}
	if (lossy.length > 0) {
		const ways = lossy.map(({way, lossRatio}) => `${way} (${(100 * lossRatio).toFixed(1)}%)`);
		noteSerious(
			notes,
			`Multicast in ${where} is lost on the way from ${listed(ways)}.`,
			first.from,
		);
	}
	return true;
}
