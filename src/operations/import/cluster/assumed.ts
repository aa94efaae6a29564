/** Nodes without files of their own are known by their addresses only. They get the interfaces of a node that is known. */
import {range} from 'es-toolkit/math';
import {difference, uniq} from 'es-toolkit/array';
import {usualPrefix} from '../../../core/address-family.ts';
import {listed, oneOrMany} from '../../../core/text.ts';
import {
	withoutPrefixLength,
	freeAddress,
	isOnLink,
	isPrivate,
	networkOf,
	addressAsBigInt,
	prefixOf,
	shifted,
} from '../addresses.ts';
import type {Interface} from '../facts.types.ts';
import {hasGateway, isAddressed, newCard} from '../formats/_interface.ts';
import type {Notes} from '../../../model/draft/import-notes.ts';
import {hasNamed, namesOf} from '../named.ts';
import {ask} from '../notes.ts';
import type {RingLink, ImportedNode} from './cluster.types.ts';
import {addressesOnLinks} from './links.ts';
import {
	holderOf,
	type Holding,
	holdingsOf,
	interfaceOn,
	isNear,
	partsBelow,
	takenAddresses,
} from './stack.ts';

type Needs = {
	readonly links: readonly RingLink[];
	/** Further addresses and subnets that every node reaches: storage, and the QDevice. */
	readonly targets: readonly string[];
};

export function withAssumedNodes(
	nodes: readonly ImportedNode[],
	{links, targets}: Needs,
	notes: Notes,
): readonly ImportedNode[] {
	const known = nodes.filter(({interfaces}) => interfaces.some(isAddressed));
	const templates = holdingsOf(known);
	const taken = new Set([...takenAddresses(nodes), ...targets, ...addressesOnLinks(links)]);

	const assume = (node: ImportedNode): ImportedNode => {
		let made: ImportedNode = {...node, isAssumed: true, interfaces: []};
		for (const link of links) {
			const linkAddress = link.addresses.get(node.name);
			if (linkAddress === undefined || holderOf(made, linkAddress) !== undefined) continue;
			const template =
				templates.find(
					({node: {name}, address}) => withoutPrefixLength(address) === link.addresses.get(name),
				) ??
				[...templates, ...holdingsOf([made])].find(({address}) => isNear(address, linkAddress));
			const length =
				template === undefined ? guessedPrefix(link, links) : prefixOf(template.address);
			made = withAddress(made, `${linkAddress}/${length}`, template);
		}
		return targets.reduce(
			(sofar, target) => withAddressTowards(sofar, target, {templates, taken, link: links[0]}),
			made,
		);
	};
	const all = nodes.map(node => (known.includes(node) || links.length === 0 ? node : assume(node)));
	askAboutAssumedNodes(all, notes);
	return all;
}

type AddressingContext = {
	/** The addresses of the known nodes, whose interfaces an assumed node copies. */
	readonly templates: readonly Holding[];
	readonly taken: Set<string>;
	readonly link: RingLink | undefined;
};

/** Gives the node an address from which it reaches `target`, a subnet or a host, in the way that a known node does. */
function withAddressTowards(
	node: ImportedNode,
	target: string,
	{templates, taken, link}: AddressingContext,
): ImportedNode {
	const isSubnet = target.includes('/');
	const template =
		templates.find(({address}) => isNear(address, target)) ??
		templates.find(({iface}) => !isSubnet && hasGateway(iface));
	if (template === undefined && !(isSubnet && templates.length === 0)) return node;
	const like = template?.address ?? target;
	const subnet = isSubnet ? target : like;
	if (interfaceOn(node, subnet) !== undefined) return node;
	const likely = likelyAddress(node, {subnet, template, link});
	const address =
		isOnLink(likely, subnet) && !taken.has(likely) ? likely : freeAddress(subnet, taken);
	if (address === null) return node;
	taken.add(address);
	return withAddress(node, `${address}/${prefixOf(like)}`, template);
}

/** Guesses a node's address in a subnet. It assumes that nodes are numbered the same way in every network. */
function likelyAddress(
	node: ImportedNode,
	{
		subnet,
		template,
		link,
	}: {subnet: string; template: Holding | undefined; link: RingLink | undefined},
): string {
	const numberOn = ({name}: ImportedNode): bigint =>
		addressAsBigInt(link?.addresses.get(name) ?? '0.0.0.1');
	return template === undefined
		? shifted(networkOf(subnet), numberOn(node) % 256n)
		: shifted(template.address, numberOn(node) - numberOn(template.node));
}

function withAddress(
	node: ImportedNode,
	address: string,
	template: Holding | undefined,
): ImportedNode {
	const made = new Map(node.interfaces.map(iface => [iface.name, iface]));
	const copy = (iface: Interface): Interface => ({
		...iface,
		addresses: [],
		gateway: null,
		otherGateway: null,
		isDown: false,
		extraLines: [],
		stanza: null,
	});
	for (const part of template === undefined
		? []
		: partsBelow(template.iface, template.node.interfaces)) {
		if (!made.has(part.name)) made.set(part.name, copy(part));
	}
	const holder = template?.iface ?? newNic(node);
	made.set(holder.name, {
		...copy(holder),
		gateway: holder.gateway,
		addresses: [...(made.get(holder.name)?.addresses ?? []), address],
	});
	return {...node, interfaces: [...made.values()]};
}

function newNic({interfaces, from}: ImportedNode): Interface {
	let number = 0;
	while (hasNamed(interfaces, `eth${number}`)) number += 1;
	return newCard(`eth${number}`, from ?? {what: 'corosync.conf', file: '', line: 1});
}

/**
 * Guesses a link's prefix length, which corosync.conf lacks. Private addresses are assumed to share one subnet, unless
 * that would include another link's.
 */
function guessedPrefix(link: RingLink, links: readonly RingLink[]): number {
	const linkAddresses = [...link.addresses.values()];
	const [first = ''] = linkAddresses;
	const usual = usualPrefix(first);
	const others = difference(addressesOnLinks(links), linkAddresses);
	const wider = isPrivate(first) ? range(usual - 1, usual - 17, -1) : [];
	const holdsOwnOnly = (length: number): boolean =>
		linkAddresses.every(address => isOnLink(address, `${first}/${length}`)) &&
		!others.some(address => isOnLink(address, `${first}/${length}`));
	return [usual, ...wider, 25, 26, 27, 28, 29].find(holdsOwnOnly) ?? usual;
}

function askAboutAssumedNodes(nodes: readonly ImportedNode[], notes: Notes): void {
	const names = namesOf(nodes.filter(({isAssumed}) => isAssumed));
	const path = ['servers', names[0] ?? ''];
	const subnets = uniq(holdingsOf(nodes).map(({address}) => networkOf(address)));
	if (names.length === 0) return;
	if (names.length < nodes.length) {
		ask(
			notes,
			`${oneOrMany(names, 'Is', 'Are')} ${listed(names)} built like the nodes whose reports are here? ` +
				`That is assumed. Run \`pvereport\` there and import all reports together to know.`,
			{weight: 95, path},
		);
	} else {
		ask(
			notes,
			`How ${oneOrMany(names, 'is', 'are')} ${listed(names)} connected? ` +
				'No file has their interfaces or prefix lengths: one NIC for each network is assumed, ' +
				`in ${listed(subnets)}. Add each node’s \`pvereport\` or /etc/network/interfaces.`,
			{
				weight: 95,
				path,
				failures: ['switch:*', 'cable:*', 'uplink:*', 'provider:*', 'shared-risk:*'],
			},
		);
	}
}
