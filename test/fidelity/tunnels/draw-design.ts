/** Draws three to six rented servers whose cluster runs over one kind of tunnel. */
import type {Prng} from '../../../src/core/prng.ts';
import {oneOf} from '../_support/draw-design.ts';

export type TunnelDesign = {
	readonly text: string;
	readonly kind: TunnelKind;
	readonly nodes: readonly string[];
	/** For a table: `4 nodes, tinc (2s, 2s), udp, keepalived`. */
	readonly title: string;
};

/** Every kind that the lab runs. */
export const TUNNEL_KINDS = [
	'openvpn',
	'openvpn-p2p',
	'tinc',
	'wireguard',
	'vxlan',
	'gre',
] as const;

export type TunnelKind = (typeof TUNNEL_KINDS)[number];

type Tunnels = {
	readonly overlays: readonly string[];
	/** The keys of a node's bridge, where tunnels between two nodes are joined to one network. */
	readonly bridgeOf?: (node: string) => string;
	readonly settings: string;
};

export function drawTunnelDesign(prng: Prng): TunnelDesign {
	// The daemons with sessions have most timers, so they are drawn three times as often.
	const kind = oneOf(prng, [...TUNNEL_KINDS, 'openvpn', 'openvpn', 'tinc', 'tinc'] as const);
	const nodes = Array.from({length: oneOf(prng, [3, 3, 4, 5, 6])}, (_, at) => `node${at + 1}`);
	const carriesMulticast = kind !== 'wireguard';
	const transport = carriesMulticast ? oneOf(prng, ['knet', 'udp']) : 'knet';
	const address = carriesMulticast ? oneOf(prng, [null, null, 'keepalived', 'ucarp']) : null;
	const {overlays, bridgeOf, settings} = TUNNELS[kind](prng, nodes);
	const over = bridgeOf === undefined ? 'vpn' : 'br0';
	const lines = [
		'schemaVersion: 2',
		'name: drawn',
		'providers:',
		'  public: {preset: routed}',
		'servers:',
		...nodes.flatMap((node, index) => [
			`  ${node}:`,
			'    interfaces:',
			`      eth0: {address: 198.18.${index + 1}.2/24, gateway: 198.18.${index + 1}.1}`,
			...(bridgeOf === undefined
				? []
				: [`      br0: {kind: bridge, ${bridgeOf(node)}, address: 10.2.0.${index + 1}/24}`]),
		]),
		'uplinks:',
		...nodes.map(node => `  ${node}-public: {from: ${node}.eth0, to: public, rate: 1Gbit}`),
		'overlays:',
		...overlays.map(line => `  ${line}`),
		...(address === null ? [] : addressLines(address, over)),
		'stack:',
		'  preset: corosync-3',
		'  corosync:',
		`    totem: {token: 3000, transport: ${transport}}`,
		`    links: [{over: ${over}}]`,
		'requirements: {profile: rhel-ha}',
	];
	const title = [`${nodes.length} nodes`, `${kind} ${settings}`.trim(), transport, address ?? []];
	return {text: `${lines.join('\n')}\n`, kind, nodes, title: title.flat().join(', ')};
}

function addressLines(kind: string, over: string): readonly string[] {
	const holders =
		kind === 'ucarp'
			? 'node2: {advskew: 0}, node3: {advskew: 100}'
			: 'node2: {priority: 150}, node3: {priority: 100}';
	return [
		'addresses:',
		`  service: {kind: ${kind}, address: 10.2.0.100/24, over: ${over}, holders: {${holders}}}`,
	];
}

const TUNNELS: Record<TunnelKind, (prng: Prng, nodes: readonly string[]) => Tunnels> = {
	openvpn: (prng, nodes) => {
		const settings = [
			...oneOf(prng, [
				[],
				['keepalive: {interval: 1s, timeout: 5s}'],
				['keepalive: {interval: 2s, timeout: 10s}'],
				['keepalive: {interval: 10s, timeout: 60s}'],
			]),
			...oneOf(prng, [[], ['retryPauseMax: 1s']]),
		];
		const star = `server: node1, clients: [${nodes.slice(1).join(', ')}], clientToClient: true`;
		return oneNetwork(`kind: openvpn, ${star}`, {nodes, settings});
	},
	tinc: (prng, nodes) => {
		const settings = oneOf(prng, [
			[],
			['pingInterval: 1s', 'pingTimeout: 1s'],
			['pingInterval: 2s', 'pingTimeout: 2s'],
			['pingInterval: 10s', 'pingTimeout: 5s'],
		]);
		return oneNetwork(`kind: tinc, members: [${nodes.join(', ')}]`, {nodes, settings});
	},
	wireguard: (_prng, nodes) =>
		oneNetwork(`kind: wireguard, members: [${nodes.join(', ')}]`, {nodes, settings: []}),
	vxlan: (_prng, nodes) =>
		oneNetwork(`kind: vxlan, vni: 7, members: [${nodes.join(', ')}]`, {nodes, settings: []}),
	'openvpn-p2p': (prng, nodes) => {
		const settings = oneOf(prng, [[], ['ping: 1s', 'pingRestart: 5s']]);
		return betweenPairs(starOf(nodes), {
			keys: index => ['kind: openvpn-p2p', `port: ${1194 + index}`, ...settings],
			bridge: [],
			settings,
		});
	},
	gre: (prng, nodes) => {
		const settings = oneOf(prng, [[], ['bfd: {}']]);
		const ring = nodes.map((node, at) => [node, nodes[(at + 1) % nodes.length] ?? node] as const);
		return betweenPairs(ring, {
			keys: () => ['kind: gre', ...settings],
			bridge: ['implementation: openvswitch', 'spanningTree: rstp'],
			settings,
		});
	},
};

function oneNetwork(
	head: string,
	{nodes, settings}: {readonly nodes: readonly string[]; readonly settings: readonly string[]},
): Tunnels {
	const addresses = nodes.map((node, index) => `${node}: 10.2.0.${index + 1}`).join(', ');
	const keys = [head, ...settings, 'subnet: 10.2.0.0/24', `addresses: {${addresses}}`, 'mtu: 1400'];
	return {overlays: [`vpn: {${keys.join(', ')}}`], settings: inBrackets(settings)};
}

type Pair = readonly [string, string];

const starOf = (nodes: readonly string[]): readonly Pair[] =>
	nodes.slice(1).map(node => ['node1', node]);

type PairOptions = {
	readonly keys: (index: number) => readonly string[];
	readonly bridge: readonly string[];
	readonly settings: readonly string[];
};

function betweenPairs(pairs: readonly Pair[], {keys, bridge, settings}: PairOptions): Tunnels {
	const portOf = (pair: Pair): string => `link${pair.join('').replaceAll('node', '')}`;
	return {
		overlays: pairs.map((pair, index) => {
			const ends = [`between: [${pair.join(', ')}]`, `device: ${portOf(pair)}`, 'mtu: 1400'];
			return `${portOf(pair)}: {${[...keys(index), ...ends].join(', ')}}`;
		}),
		bridgeOf: node => {
			const ports = pairs.filter(pair => pair.includes(node)).map(portOf);
			return [...bridge, `ports: [${ports.join(', ')}]`, 'mtu: 1400'].join(', ');
		},
		settings: inBrackets(settings),
	};
}

const inBrackets = (settings: readonly string[]): string =>
	settings.length === 0 ? '' : `(${settings.join(', ')})`;
