/** Adds a corosync link on dedicated NICs, over a direct cable, an existing switch or new switches. */
import {groupBy} from '../../../core/group-by.ts';
import {asName, oneOrMany} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {writeLine} from '../../../model/edit/cables.ts';
import {routeBetween} from '../../../model/edit/routes.ts';
import {writtenDevices, freeName, linesAt} from '../../../model/edit/spec.ts';
import {addNetwork, commonSpareNic} from '../../../model/edit/switches.ts';
import type {PortRef} from '../../../model/network/network.types.ts';
import {memberIds, portKey, portOf} from '../../../model/network/queries/lookup.ts';
import {hasNodeWithoutRack} from '../../../model/network/queries/rented.ts';
import {hasNoCable} from '../../checks/_lost-frames.ts';
import {siteOf, corosyncSwitches} from '../cabling/_cabling.ts';
import {isDeviceLost} from '../_caused-losses.ts';
import type {AnyRepair, DesignAsWritten, Repair} from '../_change.ts';
import {nameGuestNetwork} from '../routing/_guest-network.ts';
import {addLink, hasKnet} from './_knet.ts';
import type {ProblemToRepair} from '../_problems.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {corosyncLinks} from '../../checks/_network.ts';

type Wiring = {
	readonly id: string;
	/** What the link runs over, as a part of a sentence. */
	readonly words: string;
	/** The switch that a node is plugged into. A direct cable has none. */
	readonly switchOf?: (node: string) => string;
	readonly addSwitches?: (draft: DesignSpec) => void;
	/** corosync uses it only when the other links are down. */
	readonly isSpare?: true;
};

/** Proposes a dedicated link for each possible wiring. Passive knet stays on a saturated link, so the new one gets the highest priority. */
export function proposeDedicatedLinks(
	design: DesignAsWritten,
	problem: ProblemToRepair,
): readonly AnyRepair[] {
	const {spec, network} = design;
	const cabled = proposeCablesForLink(design, problem);
	if (cabled.length > 0) {
		return cabled;
	}
	const servers = memberIds(network);
	const spare = commonSpareNic(spec, servers);
	const namedPort = typeof spare === 'string' ? spare : undefined;
	const sparePorts =
		namedPort === undefined ? 'a spare port of each node' : `the spare port ${namedPort}`;
	const ports = spare === undefined ? 'a new NIC in each node' : sparePorts;
	// Between sites, a slow link of small switches may take the round trip beyond 2 ms, so it is also tried as a spare.
	const wirings = listWirings(design, problem).flatMap((wiring): Wiring[] =>
		wiring.id === 'own-lines' && hasKnet(spec)
			? [wiring, {...wiring, id: 'spare-lines', isSpare: true}]
			: [wiring],
	);
	return wirings.map(({id, words, switchOf, addSwitches, isSpare = false}) => {
		const isPreferred = hasKnet(spec) && !isSpare;
		const change = (draft: DesignSpec): void => {
			addSwitches?.(draft);
			const over = addNetwork(draft, {servers, nic: 'ring', ...(switchOf && {to: switchOf})});
			addLink(draft, network, {over, isPreferred});
			nameGuestNetwork(draft, network);
		};
		return {
			id: `second-ring-link:${id}`,
			title: describeNewLink(`${words}, on ${ports}`, isPreferred),
			namedPort,
			suffices: 'small-switch',
			change,
		};
	});
}

/** The link is counted in the design that gets it, since an earlier step that added one may have been left out. */
export const describeNewLink =
	(where: string, isPreferred: boolean) =>
	({stack}: DesignSpec): string => {
		const nth = (stack.corosync?.links?.length ?? 0) > 2 ? 'third' : 'second';
		return `Add a ${nth} corosync link over ${where}${isPreferred ? ', and let corosync prefer it' : ''}.`;
	};

/** Proposes cables for a link that has its NICs and addresses, but no cable on any node. Nobody would buy further NICs beside those. */
export function proposeCablesForLink(
	design: DesignAsWritten,
	problem: ProblemToRepair,
): readonly Repair[] {
	const {network} = design;
	const isBareNic = (end: PortRef): boolean =>
		portOf(network, end).over === null && hasNoCable(network, end);
	const ring = corosyncLinks(network).find(({addresses}) => addresses.every(isBareNic));
	if (ring === undefined) {
		return [];
	}
	const nics = ring.addresses.map(portKey);
	const nodes = formatNamesBriefly(ring.addresses.map(({device}) => device));
	return listWirings(design, problem).map(({id, words, switchOf, addSwitches}) => {
		const change = (draft: DesignSpec): void => {
			addSwitches?.(draft);
			const lines =
				switchOf === undefined
					? [[nics[0] ?? '', nics[1] ?? ''] as const]
					: ring.addresses.map(end => [portKey(end), switchOf(end.device)] as const);
			lines.forEach(ends => writeLine(draft, {ends, settings: {}}));
			nameGuestNetwork(draft, network);
		};
		return {
			id: `rejoin-network:${id}`,
			title: `Connect corosync link ${ring.linkNumber} (${ring.over} of ${nodes}) over ${words}.`,
			suffices: 'small-switch',
			change,
		};
	});
}

function listWirings(design: DesignAsWritten, {losses}: ProblemToRepair): readonly Wiring[] {
	const {spec, network} = design;
	const nodes = memberIds(network);
	const [site, ...otherSites] = new Set(nodes.map(node => siteOf(spec, node)));
	const isRented = nodes.some(node =>
		linesAt(spec, node).some(({section}) => section === 'uplinks'),
	);
	if (otherSites.length > 0) {
		return isRented ? [] : [switchAtEachSite(design)];
	}
	const used = corosyncSwitches(design);
	const other = Object.keys(spec.switches ?? {}).find(
		name =>
			siteOf(spec, name) === site &&
			!used.includes(name) &&
			!isInternetRouter(design, name) &&
			!losses.some(loss => isDeviceLost(loss, name)),
	);
	return [
		...(nodes.length === 2 && !isRented
			? [{id: 'direct', words: `a direct cable between ${formatNamesBriefly(nodes)}`}]
			: []),
		...(other === undefined || hasNodeWithoutRack(network)
			? []
			: [{id: 'other-switch', words: asName(other), switchOf: () => other}]),
		// Nobody can put a switch of their own between rented servers. They get the hoster's private network instead.
		...(hasNodeWithoutRack(network) ? [] : [newSwitch(spec, site)]),
	];
}

/** Whether users come in at a switch that only some nodes are plugged into. That is a modem or a router, and not the cluster's LAN. */
function isInternetRouter({spec, network}: DesignAsWritten, name: string): boolean {
	const hasUsers = network.workload.services.some(
		({users}) => users?.at.some(place => place === name) === true,
	);
	const plugged = memberIds(network).filter(node =>
		linesAt(spec, node).some(({ends}) => ends.includes(name)),
	);
	return hasUsers && plugged.length > 0 && plugged.length < memberIds(network).length;
}

function newSwitch(spec: DesignSpec, site: string | undefined): Wiring {
	const name = freeName('ring-switch', writtenDevices(spec));
	return {
		id: 'own-switch',
		words: 'a small switch of its own',
		switchOf: () => name,
		addSwitches(draft) {
			(draft.switches ??= {})[name] = site === undefined ? {title: 'Corosync only'} : {site};
		},
	};
}

/** Plans a new switch at each site, with lines in a star around the first. Each new line takes the route of a present one. */
function switchAtEachSite({spec, network}: DesignAsWritten): Wiring {
	const switchOf = (node: string): string =>
		freeName(`ring-${siteOf(spec, node) ?? 'switch'}`, writtenDevices(spec));
	const nodes = [...groupBy(memberIds(network), switchOf).values()].map(([node]) => node);
	const [hub = '', ...others] = nodes;
	return {
		id: 'own-lines',
		words: `a small switch at each site and ${oneOrMany(others, 'a new line', 'new lines')} between them`,
		switchOf,
		addSwitches(draft) {
			for (const node of nodes) {
				(draft.switches ??= {})[switchOf(node)] = {site: siteOf(spec, node)};
			}
			for (const node of others) {
				const settings = routeBetween(spec, [hub, node]);
				writeLine(draft, {ends: [switchOf(hub), switchOf(node)], settings});
			}
		},
	};
}
