/** Nodes without files of their own are known by their addresses only. They get the interfaces of a node that is known. */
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
import {emptyInterface} from '../formats/_interface.ts';
import {type Notes} from '../../../model/draft/import-notes.ts';
import type {RingLink, ImportedNode} from './cluster.types.ts';
import {holderOf, interfaceOn, isNear, partsBelow, takenAddresses} from './stack.ts';

type Needs = {
	readonly links: readonly RingLink[];
	/** Further addresses and subnets that every node reaches: storage, and the QDevice. */
	readonly targets: readonly string[];
};

/** What an assumed node copies: an interface of a known node, and its address in the network in question. */
type Template = {readonly node: ImportedNode; readonly holder: Interface; readonly address: string};

export function withAssumedNodes(
	nodes: readonly ImportedNode[],
	{links, targets}: Needs,
	notes: Notes,
): readonly ImportedNode[] {
	const known = nodes.filter(({interfaces}) =>
		interfaces.some(({addresses}) => addresses.length > 0),
	);
	const taken = new Set([
		...takenAddresses(nodes),
		...targets,
		...links.flatMap(({addresses}) => [...addresses.values()]),
	]);
	const prefixes = links.map(link => guessedPrefix(link, links));
	const assume = (node: ImportedNode): ImportedNode => {
		let made: ImportedNode = {...node, isAssumed: true, interfaces: []};
		for (const [index, link] of links.entries()) {
			const linkAddress = link.addresses.get(node.name);
			if (linkAddress === undefined || holderOf(made, linkAddress) !== undefined) continue;
			const template = templateOnLink(link, known) ?? templateNear(linkAddress, [...known, made]);
			made = withAddress(
				made,
				`${linkAddress}/${template === undefined ? (prefixes[index] ?? 24) : prefixOf(template.address)}`,
				template,
			);
		}
		return targets.reduce(
			(sofar, target) => withAddressTowards(sofar, target, {known, taken, link: links[0]}),
			made,
		);
	};
	const all = nodes.map(node => (known.includes(node) || links.length === 0 ? node : assume(node)));
	askAboutAssumedNodes(all, notes);
	return all;
}

type AddressingContext = {
	readonly known: readonly ImportedNode[];
	readonly taken: Set<string>;
	readonly link: RingLink | undefined;
};

/** Gives the node an address from which it reaches `target`, a subnet or a host, in the way that a known node does. */
function withAddressTowards(
	node: ImportedNode,
	target: string,
	{known, taken, link}: AddressingContext,
): ImportedNode {
	const isSubnet = target.includes('/');
	const template =
		templateNear(target, known) ?? (isSubnet ? undefined : templateWithGateway(known));
	if (template === undefined && !(isSubnet && known.length === 0)) return node;
	const like = template === undefined ? target : template.address;
	const subnet = isSubnet ? target : like;
	if (interfaceOn(node, subnet) !== undefined) return node;
	const likely = likelyAddress(node, {subnet, model: template, link});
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
		model: template,
		link,
	}: {subnet: string; model: Template | undefined; link: RingLink | undefined},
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
	template: Template | undefined,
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
		: partsBelow(template.holder, template.node.interfaces)) {
		if (!made.has(part.name)) made.set(part.name, copy(part));
	}
	const holder = template?.holder ?? newNic(node);
	made.set(holder.name, {
		...copy(holder),
		gateway: holder.gateway,
		addresses: [...(made.get(holder.name)?.addresses ?? []), address],
	});
	return {...node, interfaces: [...made.values()]};
}

function newNic({interfaces, from}: ImportedNode): Interface {
	let number = 0;
	while (interfaces.some(({name}) => name === `eth${number}`)) number += 1;
	return {
		...emptyInterface(`eth${number}`, from ?? {what: 'corosync.conf', file: '', line: 1}),
		kind: 'card',
	};
}

const templatesIn = (nodes: readonly ImportedNode[]): readonly Template[] =>
	nodes.flatMap(node =>
		node.interfaces.flatMap(holder => holder.addresses.map(address => ({node, holder, address}))),
	);

const templateOnLink = ({addresses}: RingLink, known: readonly ImportedNode[]) =>
	templatesIn(known).find(
		({node, address}) => withoutPrefixLength(address) === addresses.get(node.name),
	);

const templateNear = (target: string, known: readonly ImportedNode[]) =>
	templatesIn(known).find(({address}) => isNear(address, target));

const templateWithGateway = (known: readonly ImportedNode[]) =>
	templatesIn(known).find(({holder}) => holder.gateway !== null);

/**
 * Guesses a link's prefix length, which corosync.conf lacks. Private addresses are assumed to share one subnet, unless
 * that would include another link's.
 */
function guessedPrefix(link: RingLink, links: readonly RingLink[]): number {
	const linkAddresses = [...link.addresses.values()];
	const [first = ''] = linkAddresses;
	const usual = usualPrefix(first);
	const others = links
		.flatMap(({addresses}) => [...addresses.values()])
		.filter(address => !linkAddresses.includes(address));
	const wider = isPrivate(first) ? Array.from({length: 16}, (_, index) => usual - index - 1) : [];
	const holdsOwnOnly = (length: number): boolean =>
		linkAddresses.every(address => isOnLink(address, `${first}/${length}`)) &&
		!others.some(address => isOnLink(address, `${first}/${length}`));
	return [usual, ...wider, 25, 26, 27, 28, 29].find(holdsOwnOnly) ?? usual;
}

function askAboutAssumedNodes(nodes: readonly ImportedNode[], notes: Notes): void {
	const names = nodes.filter(({isAssumed}) => isAssumed).map(({name}) => name);
	const path = ['servers', names[0] ?? ''];
	const subnets = new Set(templatesIn(nodes).map(({address}) => networkOf(address)));
	if (names.length === 0) return;
	notes.questions.push(
		names.length < nodes.length
			? {
					weight: 95,
					path,
					text:
						`${oneOrMany(names, 'Is', 'Are')} ${listed(names)} built like the nodes whose reports are here? ` +
						`That is assumed. Run \`pvereport\` there and import all reports together to know.`,
				}
			: {
					weight: 95,
					path,
					text:
						`How ${oneOrMany(names, 'is', 'are')} ${listed(names)} connected? ` +
						'No file has their interfaces or prefix lengths: one NIC for each network is assumed, ' +
						`in ${listed([...subnets])}. Add each node’s \`pvereport\` or /etc/network/interfaces.`,
					failures: ['switch:*', 'cable:*', 'uplink:*', 'provider:*', 'shared-risk:*'],
				},
	);
}
