import {uniq} from 'es-toolkit/array';
import type {Network} from '../../model/network/network.types.ts';
import {nodesOf} from '../../model/workload/participants.ts';
import type {Needs} from './scenario.types.ts';

/** Returns a sentence on what the design lacks for the scenario, or `null` if it lacks nothing. */
export function unmetNeed(needs: Needs, network: Network): string | null {
	return (
		NEED_CHECKS.map(check => check(needs, network)).find(sentence => sentence !== null) ?? null
	);
}

const NEED_CHECKS: readonly ((needs: Needs, network: Network) => string | null)[] = [
	({members}, network) => {
		const {length} = nodesOf(network);
		return length < members
			? `The scenario needs a cluster of at least ${members} nodes; the design has ${length}.`
			: null;
	},
	({overlay}, {overlays}) => {
		if (overlay === undefined || overlays.some(({kind}) => overlay === 'any' || kind === overlay)) {
			return null;
		}
		const what = overlay === 'any' ? 'a tunnel' : `an overlay of kind ${overlay}`;
		return `The scenario is about ${what}; the design has none.`;
	},
	({multicastTransport, multicastPath}, network) => {
		const transport = network.cluster?.transport ?? 'none';
		const needsUdp = multicastTransport || (multicastPath && !hasMulticastTunnel(network));
		return needsUdp && transport !== 'udp'
			? `The scenario is about a transport that sends to multicast groups; this cluster uses ${transport}.`
			: null;
	},
	({qdevice}, {cluster}) =>
		qdevice && (cluster?.qdevice ?? null) === null
			? 'The scenario is about a QDevice; the design has none.'
			: null,
	({guestMachines}, {workload}) =>
		guestMachines && workload.services.every(({machine}) => machine === null)
			? 'The scenario is about servers that are guests; the design has none.'
			: null,
];

/** Whether corosync runs over a tunnel that carries multicast, and there is no virtual IP, which blocked multicast would put on two servers. */
function hasMulticastTunnel({cluster, overlays, workload}: Network): boolean {
	const isRing = (id: string): boolean => cluster?.rings.some(({over}) => over === id) === true;
	return (
		workload.addresses.length === 0 &&
		overlays.some(({id, carriesMulticast}) => carriesMulticast && isRing(id))
	);
}

/** Explains why selectors find nothing, in the design's terms. */
export function describeMissingTargets(selectors: readonly string[]): string {
	return uniq(selectors.map(describeMissingTarget)).join(' ');
}

function describeMissingTarget(selector: string): string {
	const [, link] = /^ring:(\d)$/.exec(selector) ?? [];
	const word = selector.replace(/^(each:|all:|any-one-)/, '');
	return link === undefined
		? (MISSING[word] ?? `The design has no ${word.replaceAll('-', ' ')}.`)
		: `Corosync has no link ${link}.`;
}

const NO_MINORITY = 'No group of nodes holds fewer than half of the votes.';

const MISSING: Readonly<Record<string, string>> = {
	uplink: 'No server has an uplink to a provider.',
	gateway: 'No server forwards traffic for others.',
	controller: 'No array has several controllers.',
	provider: 'The design uses no provider’s network that can fail as a whole.',
	site: 'The design names no sites.',
	overlay: 'The design has no tunnels.',
	'shared-risk': 'The design names no shared risk, such as a power strip or a rack.',
	majority: NO_MINORITY,
	'all-but-one': 'The design has no cluster of two or more nodes.',
	minority: NO_MINORITY,
	half: 'The nodes’ votes cannot be split evenly.',
	'qdevice-side': 'The design has no QDevice that could choose a side.',
	arbiter: 'The design has no QDevice and no arbiter brick.',
	'address-holder': 'The design has no virtual IP.',
	'storage-cables': 'No storage traffic crosses a cable.',
	'storage-bottlenecks': 'No storage traffic crosses a cable.',
	'storage-cable': 'No cable carries storage traffic without corosync.',
	'ring-cable': 'Corosync runs over no cable inside a site.',
	'jumbo-cables': 'No cable carries jumbo frames.',
	'overlay-server': 'No tunnel has a central server.',
};
