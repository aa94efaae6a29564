import type {DesignSpec} from '../design/design.types.ts';
import {devicesOf, freeName} from '../design/edit/spec.ts';
import {addNetwork, linksOf} from '../design/edit/switches.ts';
import type {PortRef} from '../network/network.types.ts';
import {lookupOf} from '../network/queries/lookup.ts';
import {stillReaches} from '../network/queries/still-reaches.ts';
import {type Change, commonPorts, type DesignAsWritten, type Proposal} from './_change.ts';
import {speakKnet} from './_knet.ts';
import type {Problem} from './_problems.ts';

/** Beyond this, one more link is not what a design lacks. */
const LINKS_MAX = 2;

/** Another way for the ring: over cards that the members have already, or over a switch of its own. */
export const secondRingLink: Change = {
	id: 'second-ring-link',
	propose(design, problem) {
		const {cluster, devices} = design.network;
		const isNeeded = problem.hits.length > 0;
		if (
			cluster === null ||
			(!isNeeded && cluster.transport !== 'knet') ||
			cluster.rings.length > (isNeeded ? LINKS_MAX : 1)
		) {
			return [];
		}
		const members: readonly string[] = cluster.members.map(({device}) => device);
		const used = cluster.rings.flatMap(({addresses}) => addresses.map(({port}) => port));
		const nth = cluster.rings.length === 1 ? 'second' : 'third';
		const overCards = commonPorts(design)
			.filter(port => !used.includes(port) && survives(design, problem, port))
			.slice(0, 2)
			.map(port => ({
				id: `second-ring-link:${port}`,
				title: `Add a ${nth} corosync link over ${port}, which every member has already.`,
				costs: 'Nothing to buy.',
				monthlyEur: 0,
				weakens: `Corosync shares ${port} with its other traffic.`,
				change: (draft: DesignSpec) => linksOf(draft, design.network).push({over: port}),
			}));
		const sites = new Set(devices.filter(({id}) => members.includes(id)).map(({site}) => site));
		const all = sites.size > 1 ? overCards : [...overCards, overOwnSwitch(design, members, nth)];
		return cluster.transport === 'knet' ? all : all.map(proposal => withKnet(design, proposal));
	},
};

/** Whether the members that each failure leaves still reach each other there. */
function survives({network}: DesignAsWritten, {hits}: Problem, port: string): boolean {
	const addressOf = ({device}: Pick<PortRef, 'device'>): string =>
		lookupOf(network).ports.get(`${device}.${port}`)?.addresses[0]?.address ?? '';
	return hits
		.flatMap(({after}) => after ?? [])
		.every(({removal, dead}) => {
			const [first, ...others] = (network.cluster?.members ?? []).filter(
				({device}) => !dead.has(device),
			);
			const reaches = stillReaches(network, removal);
			return (
				first !== undefined &&
				others.every(other => reaches({from: first.device, address: addressOf(other)}))
			);
		});
}

function overOwnSwitch(design: DesignAsWritten, members: readonly string[], nth: string): Proposal {
	const {spec} = design;
	const name = freeName('ring-switch', devicesOf(spec));
	const site = spec.servers[members[0] ?? '']?.site;
	return {
		id: 'second-ring-link:own-switch',
		title: `Add a ${nth} corosync link over a switch of its own, ${name}.`,
		costs: `A switch, and a NIC and a cable for each of ${members.length} members.`,
		purchase: {switches: 1, nics: members.length, cables: members.length},
		monthlyEur: null,
		weakens: null,
		change(draft) {
			(draft.switches ??= {})[name] = site === undefined ? {title: 'Corosync only'} : {site};
			const over = addNetwork(draft, {servers: members, nic: 'ring', to: () => name});
			linksOf(draft, design.network).push({over});
		},
	};
}

/** Only knet has several links. */
function withKnet(design: DesignAsWritten, proposal: Proposal): Proposal {
	return {
		...proposal,
		title: `${proposal.title} That needs the knet transport of corosync 3.`,
		change(draft) {
			speakKnet(draft, design);
			proposal.change(draft);
		},
	};
}
