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

/** An interface of a known node, and its address in the network in question. */
type Model = {readonly node: ImportedNode; readonly holder: Interface; readonly address: string};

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
			const model = modelOnLink(link, known) ?? modelNear(linkAddress, [...known, made]);
			made = withAddress(
				made,
				`${linkAddress}/${model === undefined ? (prefixes[index] ?? 24) : prefixOf(model.address)}`,
				model,
			);
		}
		return targets.reduce(
			(sofar, target) => withWayTo(sofar, target, {known, taken, link: links[0]}),
			made,
		);
	};
	const all = nodes.map(node => (known.includes(node) || links.length === 0 ? node : assume(node)));
	ask(all, notes);
	return all;
}

type Around = {
	readonly known: readonly ImportedNode[];
	readonly taken: Set<string>;
	readonly link: RingLink | undefined;
};

function withWayTo(node: ImportedNode, target: string, {known, taken, link}: Around): ImportedNode {
	const isSubnet = target.includes('/');
	const model = modelNear(target, known) ?? (isSubnet ? undefined : modelWithGateway(known));
	if (model === undefined && !(isSubnet && known.length === 0)) return node;
	const like = model === undefined ? target : model.address;
	const subnet = isSubnet ? target : like;
	if (interfaceOn(node, subnet) !== undefined) return node;
	const likely = likelyAddress(node, {subnet, model, link});
	const address =
		isOnLink(likely, subnet) && !taken.has(likely) ? likely : freeAddress(subnet, taken);
	if (address === null) return node;
	taken.add(address);
	return withAddress(node, `${address}/${prefixOf(like)}`, model);
}

/** Guesses a node's address in a subnet. It assumes that nodes are numbered the same way in every network. */
function likelyAddress(
	node: ImportedNode,
	{subnet, model, link}: {subnet: string; model: Model | undefined; link: RingLink | undefined},
): string {
	const numberOn = ({name}: ImportedNode): bigint =>
		addressAsBigInt(link?.addresses.get(name) ?? '0.0.0.1');
	return model === undefined
		? shifted(networkOf(subnet), numberOn(node) % 256n)
		: shifted(model.address, numberOn(node) - numberOn(model.node));
}

function withAddress(node: ImportedNode, address: string, model: Model | undefined): ImportedNode {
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
	for (const part of model === undefined ? [] : partsBelow(model.holder, model.node.interfaces)) {
		if (!made.has(part.name)) made.set(part.name, copy(part));
	}
	const holder = model?.holder ?? newNic(node);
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

const modelsIn = (nodes: readonly ImportedNode[]): readonly Model[] =>
	nodes.flatMap(node =>
		node.interfaces.flatMap(holder => holder.addresses.map(address => ({node, holder, address}))),
	);

const modelOnLink = ({addresses}: RingLink, known: readonly ImportedNode[]) =>
	modelsIn(known).find(
		({node, address}) => withoutPrefixLength(address) === addresses.get(node.name),
	);

const modelNear = (target: string, known: readonly ImportedNode[]) =>
	modelsIn(known).find(({address}) => isNear(address, target));

const modelWithGateway = (known: readonly ImportedNode[]) =>
	modelsIn(known).find(({holder}) => holder.gateway !== null);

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

function ask(nodes: readonly ImportedNode[], notes: Notes): void {
	const names = nodes.filter(({isAssumed}) => isAssumed).map(({name}) => name);
	const path = ['servers', names[0] ?? ''];
	const subnets = new Set(modelsIn(nodes).map(({address}) => networkOf(address)));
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
