/** Seeded designs whose nodes share no switch: they meet through providers, routers, tunnels or a mesh of cables. All load. */
import {stringify} from 'yaml';
import {range} from 'es-toolkit/math';
import {createPrng, type Prng} from '../../../src/core/prng.ts';
import {pick} from './shape.ts';

type Section = Record<string, object>;

/** The sections that join the nodes, and the interfaces of corosync's links. */
type Layout = {
	readonly servers: Section;
	readonly links: readonly string[];
	readonly routing?: object;
	readonly [section: string]: unknown;
};

export function spreadDesign(seed: number): string {
	const prng = createPrng(seed, 'spread design');
	const nodes = range(pick(prng, [2, 3, 3, 4, 4, 5])).map(index => `node${index + 1}`);
	const draw = pick(prng, [rented, rented, rented, behindRouters, meshed]);
	const {links, routing, ...sections} = draw(prng, nodes);
	const hasWitness = 'witness' in sections.servers;
	const corosync = {
		links: links.map(over => ({over})),
		...(hasWitness && {quorum: {device: {net: {host: 'witness'}}}}),
	};
	const stack = {preset: 'proxmox-ve-9', corosync, ...(routing && {routing})};
	return stringify(
		{schemaVersion: 2, name: `spread-${seed}`, ...sections, stack},
		{aliasDuplicateObjects: false},
	);
}

const section = (names: readonly string[], entryOf: (name: string, number: number) => object) =>
	Object.fromEntries(names.map((name, index) => [name, entryOf(name, index + 1)]));

const publicPort = (number: number) => ({
	address: `198.18.${number}.2/24`,
	gateway: `198.18.${number}.1`,
});

/** Servers at one to three hosters. A tunnel may have its centre on a server that is no node. */
function rented(prng: Prng, nodes: readonly string[]): Layout {
	const hosters = range(pick(prng, [1, 2, 2, 3])).map(index => `hoster${index + 1}`);
	const tunnel = pick(prng, [null, 'wireguard', 'tinc', 'vxlan', 'openvpn']);
	const hasHub = (tunnel === 'tinc' || tunnel === 'openvpn') && prng.next() < 0.5;
	const members = [...(hasHub ? ['hub'] : []), ...nodes];
	const hasWitness = nodes.length % 2 === 0 && prng.next() < 0.5;
	const servers = [...members, ...(hasWitness ? ['witness'] : [])];
	const hosterOf = (server: string): string =>
		hosters[Math.floor((servers.indexOf(server) * hosters.length) / servers.length)] ?? '';
	const roles: Section = {hub: {role: 'firewall'}, witness: {role: 'arbiter'}};
	const siteOf = (server: string): string => `at-${hosterOf(server)}`;
	const used = [...new Set(servers.map(hosterOf))];
	return {
		providers: section(used, () => ({preset: 'routed'})),
		sites: section([...new Set(servers.map(siteOf))], () => ({})),
		servers: section(servers, (server, number) => ({
			...roles[server],
			site: siteOf(server),
			interfaces: {eth0: publicPort(number)},
		})),
		uplinks: Object.fromEntries(
			servers.map(server => [`${server}-public`, {from: `${server}.eth0`, to: hosterOf(server)}]),
		),
		...(tunnel !== null && {overlays: {vpn: overlayOf(tunnel, members)}}),
		links: tunnel === null ? ['eth0'] : pick(prng, [['vpn'], ['vpn'], ['vpn', 'eth0']]),
	};
}

function overlayOf(kind: string, members: readonly string[]): object {
	const [server, ...clients] = members;
	return {
		kind,
		...(kind === 'openvpn' ? {server, clients, clientToClient: true} : {members}),
		...(kind === 'vxlan' && {vni: 7}),
		subnet: '10.2.0.0/24',
		addresses: Object.fromEntries(members.map((member, index) => [member, `10.2.0.${index + 1}`])),
		mtu: 1400,
	};
}

/** Two offices, whose routers have a tunnel over one provider or two. */
function behindRouters(prng: Prng, nodes: readonly string[]): Layout {
	const inFirst = 1 + prng.below(nodes.length - 1);
	const officeOf = (number: number): number => (number <= inFirst ? 1 : 2);
	const routers = ['router1', 'router2'];
	const providers = pick(prng, [['isp'], ['isp1', 'isp2']]);
	return {
		providers: section(providers, () => ({preset: 'routed'})),
		sites: {office1: {}, office2: {}},
		switches: {lan1: {site: 'office1'}, lan2: {site: 'office2'}},
		servers: {
			...section(nodes, (_, number) => {
				const office = officeOf(number);
				const eth0 = {address: `10.${office}.0.1${number}/24`, gateway: `10.${office}.0.1`};
				return {site: `office${office}`, interfaces: {eth0}};
			}),
			...section(routers, (_, office) => ({
				role: 'firewall',
				site: `office${office}`,
				interfaces: {lan: {address: `10.${office}.0.1/24`}, wan: publicPort(office)},
				routes: {[`10.${3 - office}.0.0/24`]: `10.99.0.${3 - office}`},
			})),
		},
		cables: {
			...section(
				nodes.map(node => `${node}-lan`),
				(_, number) => ({ends: [`node${number}.eth0`, `lan${officeOf(number)}`]}),
			),
			...section(['router1-lan', 'router2-lan'], (_, office) => ({
				ends: [`router${office}.lan`, `lan${office}`],
			})),
		},
		uplinks: section(['line1', 'line2'], (_, office) => ({
			from: `router${office}.wan`,
			to: providers[office - 1] ?? providers[0],
		})),
		overlays: {
			vpn: {
				kind: pick(prng, ['wireguard', 'tinc']),
				members: routers,
				subnet: '10.99.0.0/24',
				addresses: {router1: '10.99.0.1', router2: '10.99.0.2'},
			},
		},
		links: ['eth0'],
	};
}

/** A ring of cables from node to node, which is routed or bridged. */
function meshed(prng: Prng, nodes: readonly string[]): Layout {
	const isRouted = prng.next() < 0.5;
	const bridgeOf = (number: number) => ({
		kind: 'bridge',
		implementation: 'openvswitch',
		ports: ['eth1', 'eth2'],
		spanningTree: 'rstp',
		address: `10.15.15.${number}/24`,
	});
	const addresses = Object.fromEntries(nodes.map((node, index) => [node, `10.15.15.${index + 1}`]));
	return {
		servers: section(nodes, (_, number) => ({
			interfaces: {eth1: {}, eth2: {}, ...(!isRouted && {br0: bridgeOf(number)})},
		})),
		cables: section(
			nodes.map(node => `after-${node}`),
			(_, number) => ({ends: [`node${number}.eth2`, `node${(number % nodes.length) + 1}.eth1`]}),
		),
		...(isRouted && {routing: {protocol: 'openfabric', over: ['eth1', 'eth2'], addresses}}),
		links: [isRouted ? 'lo' : 'br0'],
	};
}
