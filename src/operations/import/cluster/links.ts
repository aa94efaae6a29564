/**
 * Finds each node's address on each corosync link. Where a file has none (masked, from DHCP, or a name that only the
 * DNS knows), the other files may; otherwise a placeholder keeps the interface and the link in the design, and the
 * import asks.
 */
import {uniq} from 'es-toolkit/array';
import {listed} from '../../../core/text.ts';
import {
	canonical,
	freeAddress,
	isAddress,
	withoutPrefixLength,
	withUsualPrefix,
} from '../addresses.ts';
import type {Interface} from '../facts.types.ts';
import {formatOrigin, type Notes} from '../../../model/draft/import-notes.ts';
import {hasGateway, isAddressed} from '../formats/_interface.ts';
import {findNamed, namesOf} from '../named.ts';
import {ask} from '../notes.ts';
import type {RingLink, ImportedNode} from './cluster.types.ts';
import type {ConfiguredNode} from './corosync.ts';
import {holderOf, mapInterfaces, takenAddresses} from './stack.ts';

/** The checks that a placeholder address alone can make fail. */
const checks = ['resolved-names', 'ring-on-public-network'] as const;

export function withUnknownAddresses(
	nodes: readonly ImportedNode[],
	configured: readonly ConfiguredNode[],
	notes: Notes,
): readonly ImportedNode[] {
	const names = uniq(nodes.flatMap(({interfaces}) => namesOf(interfaces.filter(lacksAddress))));
	return nodes.map((node, index) => {
		const unheld = new Set(
			addressesOnLinks(configured.filter(({name}) => name === node.name)).filter(
				text => isAddress(text) && holderOf(node, text) === undefined,
			),
		);
		return mapInterfaces(node, iface => {
			const written = iface.unknownAddress;
			if (written === null || !lacksAddress(iface)) return iface;
			const known = [...unheld].find(address => fits(written, address));
			unheld.delete(known ?? '');
			// RFC 2544 reserves this range for tests, so it does not collide with a real network.
			const placeholder = `198.19.${names.indexOf(iface.name)}.${index + 11}/24`;
			const address =
				known === undefined
					? placeholder
					: (canonical(`${known}/${written.split('/')[1] ?? ''}`) ?? withUsualPrefix(known));
			ask(
				notes,
				`Which address does ${iface.name} of ${node.name} have? ` +
					`${written === 'dhcp' ? 'It comes from DHCP' : `\`${written}\` is masked or no address`} ` +
					`(${formatOrigin(iface.from)}); ${address} stands for it.`,
				{weight: 93, path: ['servers', node.name, 'interfaces', iface.name], checks},
			);
			return {...iface, addresses: [address], gateway: known === undefined ? null : iface.gateway};
		});
	});
}

const lacksAddress = ({unknownAddress, addresses}: Interface): boolean =>
	unknownAddress !== null && addresses.length === 0;

/** Whether an address matches a masked one, such as `10.0.x.11`. */
const fits = (masked: string, address: string): boolean =>
	withoutPrefixLength(masked)
		.split('.')
		.every((part, index) => !/^\d+$/.test(part) || part === address.split('.')[index]);

export function inferRingLinks(
	configured: readonly ConfiguredNode[],
	nodes: readonly ImportedNode[],
	notes: Notes,
): readonly RingLink[] {
	const numbers = uniq(configured.flatMap(({addresses}) => [...addresses.keys()])).toSorted(
		(a, b) => a - b,
	);
	const onLinks = new Set(addressesOnLinks(configured));
	return numbers.map(number => {
		const written = configured.flatMap(({name, addresses}) => {
			const text = addresses.get(number);
			return text === undefined ? [] : [{name, text}];
		});
		const found = written.map(({name, text}) =>
			!isAddress(text)
				? likelyAddress(findNamed(nodes, name), text, onLinks)
				: withUsualPrefix(text),
		);
		const subnet =
			found.find(Boolean) ??
			canonical((written[0]?.text ?? '').replace(/[^.]*$/, '1/24')) ??
			`198.18.${200 + number}.1/24`;
		const addresses = written.map(({name}, index) => {
			const address = withoutPrefixLength(
				found[index] ??
					freeAddress(subnet, new Set([...onLinks, ...takenAddresses(nodes)])) ??
					`198.18.${200 + number}.${index + 2}`,
			);
			onLinks.add(address);
			return [name, address] as const;
		});
		const unknown = uniq(
			written.filter(({text}) => !isAddress(text)).map(({text}) => `\`${text.slice(0, 60)}\``),
		);
		if (unknown.length > 0) {
			ask(
				notes,
				`Which addresses does corosync link ${number} use? corosync.conf has ${listed(unknown)}: ` +
					'masked, or names that no hosts file resolves. One subnet is assumed.',
				{weight: 94, path: ['stack', 'corosync', 'links'], checks},
			);
		}
		return {number, addresses: new Map(addresses)};
	});
}

/** Guesses which of a node's addresses a masked or unresolved `text` means. Interfaces that are on a link already are passed over. */
function likelyAddress(
	node: ImportedNode | undefined,
	text: string,
	onLinks: ReadonlySet<string>,
): string | undefined {
	const free = (node?.interfaces ?? []).filter(
		iface =>
			isAddressed(iface) && !iface.addresses.some(held => onLinks.has(withoutPrefixLength(held))),
	);
	const fitting = free.filter(({addresses}) => fits(text, withoutPrefixLength(addresses[0] ?? '')));
	const iface =
		free.find(({unknownAddress}) => withoutPrefixLength(unknownAddress ?? '') === text) ??
		fitting.find(hasGateway) ??
		fitting[0] ??
		free[0];
	return iface?.addresses[0];
}

/** The addresses that corosync uses, given by link or by node. */
export const addressesOnLinks = (all: readonly (RingLink | ConfiguredNode)[]): readonly string[] =>
	all.flatMap(({addresses}) => [...addresses.values()]);
