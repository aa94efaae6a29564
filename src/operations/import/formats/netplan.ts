/** netplan's YAML (netplan.io, reference): NICs, radios, bonds, bridges and VLANs. */
import {isMapping} from '../../../core/ranges.ts';
import {parse} from 'yaml';
import type {Excerpt, Format, Interface, Option} from '../facts.types.ts';
import {bondShape, emptyInterface} from './_interface.ts';
import {hasLines, originOf} from './_lines.ts';
import {countOf} from './_options.ts';

type Tree = Readonly<Record<string, unknown>>;

const KINDS = ['ethernets', 'wifis', 'bonds', 'bridges', 'vlans', 'dummy-devices'] as const;
/** More is no configuration of a machine. */
const LINES_MAX = 5000;

export const netplan: Format = {
	name: 'netplan',
	command: /^cat \/etc\/netplan\/\S+\.ya?ml$/,
	identity: lines => (hasLines(/gateway4:|to: default/)(lines) ? ['gateway'] : []),
	isLike: lines =>
		hasLines(
			/^network:\s*$/,
			/^\s+(ethernets|wifis|bonds|bridges|vlans|renderer):/,
		)(lines.slice(0, LINES_MAX)),
	keys: {
		of: optionsIn,
		used: `ethernets wifis bonds bridges vlans dummy-devices addresses gateway[46] routes to via mtu interfaces parameters id link mode lacp-rate
			stp priority dhcp* mii-monitor-interval primary down-delay`,
		irrelevant: `version renderer nameservers match set-name macaddress optional critical accept-ra link-local ipv6-* wakeonw?lan *-offload
			transmit-hash-policy forward-delay up-delay metric on-link scope from`,
	},
	read: excerpt => {
		const network = treeIn(treeOf(excerpt), 'network');
		return {
			subnetRoutes: entriesOf(network)
				.flatMap(routesOf)
				.map(({to, via}) => ({
					subnet: textOf(to) ?? '',
					via: textOf(via) ?? '',
					from: placeOf('routes', excerpt),
				}))
				.filter(({subnet}) => /\/[1-9]/.test(subnet)),
			configured: KINDS.flatMap(kind =>
				Object.keys(treeIn(network, kind)).map(name =>
					interfaceOf({name, kind, options: treeIn(treeIn(network, kind), name)}, excerpt),
				),
			),
		};
	},
};

const entriesOf = (network: Tree): readonly Tree[] =>
	KINDS.flatMap(kind => Object.values(treeIn(network, kind)).map(asTree));

/** A file that is no valid YAML counts as one unknown key. */
function optionsIn(excerpt: Excerpt): readonly Option[] {
	const {network = null} = treeOf(excerpt);
	const trees = entriesOf(asTree(network)).flatMap(entry => [
		entry,
		treeIn(entry, 'parameters'),
		...routesOf(entry),
	]);
	const entries = [network === null ? {network} : asTree(network), ...trees].flatMap(tree =>
		Object.entries(tree),
	);
	const radios = Object.values(treeIn(asTree(network), 'wifis')).map(asTree);
	const isOfRadio = ([key, value]: [string, unknown]): boolean =>
		/^(access-points|regulatory-domain)$/.test(key) && radios.some(radio => radio[key] === value);
	return entries
		.filter(entry => !isOfRadio(entry))
		.map(([key, value]) => ({
			key,
			value: textOf(value) ?? 'tree',
			from: placeOf(key, excerpt),
		}));
}

const routesOf = ({routes}: Tree): readonly Tree[] =>
	Array.isArray(routes) ? routes.map(asTree) : [];

function treeOf({lines}: Excerpt): Tree {
	try {
		return asTree(
			parse(lines.slice(0, LINES_MAX).join('\n'), {maxAliasCount: 20, logLevel: 'error'}),
		);
	} catch {
		return {};
	}
}

const asTree = (node: unknown): Tree => (isMapping(node) ? node : {});

const treeIn = (tree: Tree, key: string): Tree => asTree(tree[key]);

const textOf = (node: unknown): string | null =>
	typeof node === 'string' || typeof node === 'number' || typeof node === 'boolean'
		? String(node)
		: null;

const textsIn = (tree: Tree, key: string): readonly string[] => {
	const node = tree[key];
	return Array.isArray(node)
		? // An address may be a mapping with options of its own.
			node.flatMap((entry: unknown) => textOf(entry) ?? Object.keys(asTree(entry)))
		: [];
};

type Entry = {readonly name: string; readonly kind: (typeof KINDS)[number]; readonly options: Tree};

function interfaceOf({name, kind, options}: Entry, excerpt: Excerpt): Interface {
	const routes = routesOf(options);
	const byDefault = routes.find(({to}) => /^(default|0\.0\.0\.0\/0|::\/0)$/.test(textOf(to) ?? ''));
	return {
		...emptyInterface(name, placeOf(name, excerpt)),
		...shapeOf(kind, options),
		addresses: textsIn(options, 'addresses').filter(text => text.includes('/')),
		unknownAddress: /^(true|yes)$/.test(textOf(options['dhcp4']) ?? '') ? 'dhcp' : null,
		gateway: textOf(options['gateway4'] ?? options['gateway6']) ?? textOf(byDefault?.['via']),
		mtu: countOf(textOf(options['mtu'])),
	};
}

function shapeOf(kind: Entry['kind'], options: Tree): Partial<Interface> {
	const parameters = treeIn(options, 'parameters');
	const ports = textsIn(options, 'interfaces');
	const parameter = (key: string): string | null => textOf(parameters[key]);
	const priority = Number(parameter('priority') ?? NaN);
	switch (kind) {
		case 'ethernets':
			return {kind: 'card'};
		case 'wifis':
			return {kind: 'card', isWireless: true};
		case 'bonds':
			return {
				ports,
				...bondShape({
					mode: parameter('mode'),
					lacpRate: parameter('lacp-rate'),
					// netplan(5): link monitoring is off by default.
					miimon: parameter('mii-monitor-interval') ?? '0',
					downdelay: parameter('down-delay'),
					arpInterval: parameter('arp-interval'),
					primary: parameter('primary'),
				}),
			};
		case 'bridges':
			return {
				kind: 'bridge',
				ports,
				priority: Number.isInteger(priority) ? priority : null,
				// netplan turns the spanning tree on unless the file turns it off.
				spanningTree: parameter('stp') === 'false' ? null : 'stp',
			};
		case 'vlans':
			return {kind: 'vlan', of: textOf(options['link']), tag: Number(textOf(options['id']) ?? 0)};
		case 'dummy-devices':
			return {kind: 'guest'};
	}
}

function placeOf(name: string, excerpt: Excerpt): Interface['from'] {
	const index = excerpt.lines.findIndex(line =>
		line.trim().replaceAll(/["']/g, '').startsWith(`${name}:`),
	);
	return originOf(excerpt, Math.max(0, index));
}
