/**
 * Published round trips, each with a design that states only what its source states about the set-up. The figures belong to
 * their authors; the designs are model-written. An entry without an address is from a public repository whose address was not recorded.
 */
import {latencyAnswer} from '../_support/answers.ts';
import {withoutAdvice} from '../_support/without-advice.ts';

export type PublishedPing = {
	readonly id: string;
	readonly source?: string;
	/** The mean, or the only figure that the source gives. */
	readonly meanMs: number;
	readonly design: string;
};

type Extras = {
	/** The `place` of each server's site. An empty one is a site whose place the source does not give. */
	readonly places?: readonly [string, string];
	/** The kind of tunnel that the ping went through, and further keys of it. */
	readonly tunnel?: string;
	/** The round trip without the tunnel, where the source gives it. */
	readonly beneathMs?: number;
};

function design(addresses: readonly [string, string], lines: string, extras: Extras): string {
	const {places, tunnel, beneathMs} = extras;
	const site = (index: number): string => (places === undefined ? '' : `site: site${index}, `);
	const sites = (places ?? []).map(
		(place, index) => `site${index}: {${place === '' ? '' : `place: "${place}"`}}`,
	);
	const ends = tunnel === 'openvpn' ? 'server: a, clients: [b]' : 'members: [a, b]';
	const overlay = `{kind: ${tunnel}, ${ends}, underlay: eth0, subnet: 10.1.0.0/24, addresses: {a: 10.1.0.1, b: 10.1.0.2}}`;
	return `schemaVersion: 1
name: published
sites: {${sites.join(', ')}}
servers:
  a: {${site(0)}interfaces: {eth0: {${addresses[0]}}}}
  b: {${site(1)}interfaces: {eth0: {${addresses[1]}}}}
${lines}
overlays: {${tunnel === undefined ? '' : `vpn: ${overlay}`}}
pings: [${beneathMs === undefined ? '' : `{between: [a, b], mean: ${beneathMs}ms}`}]
stack: {preset: proxmox-ve-9, corosync: {links: [{over: ${tunnel === undefined ? 'eth0' : 'vpn'}}]}}
requirements: {purpose: home}
`;
}

const ONE_SUBNET = ['address: 10.0.0.1/24', 'address: 10.0.0.2/24'] as const;
const TWO_SUBNETS = [
	'address: 198.51.100.10/24, gateway: 198.51.100.1',
	'address: 203.0.113.10/24, gateway: 203.0.113.1',
] as const;

/** Two machines with one cable. `keys` are that cable's, such as `rate: 10Gbit`. */
export const direct = (keys: string, extras: Extras = {}): string =>
	design(ONE_SUBNET, `cables: {line: {ends: [a.eth0, b.eth0], ${keys}}}`, extras);

/** Two machines on one switch, with the keys of each one's cable. */
export const switched = (first: string, second = first, extras: Extras = {}): string =>
	design(
		ONE_SUBNET,
		`switches: {lan: {}}\ncables: {ca: {ends: [a.eth0, lan], ${first}}, cb: {ends: [b.eth0, lan], ${second}}}`,
		extras,
	);

/** Two machines on a provider's network, with the keys of each one's uplink. */
export function hosted(preset: string, extras: Extras & {uplinks?: [string, string]} = {}): string {
	const [first, second] = extras.uplinks ?? ['', ''];
	const isSwitched = ['switched', 'hetzner-vswitch', 'ovh-vrack', 'online-rpn'].includes(preset);
	return design(
		isSwitched ? ONE_SUBNET : TWO_SUBNETS,
		`providers: {net: {preset: ${preset}}}\nuplinks: {ua: {from: a.eth0, to: net, ${first}}, ub: {from: b.eth0, to: net, ${second}}}`,
		extras,
	);
}

/** What Ringproof answers for an entry at rest. */
export function answerTo({id, meanMs, design: text}: PublishedPing) {
	const result = withoutAdvice(text);
	const {lowMs = 0, highMs = null} = result.latency ?? {};
	const hasTick = latencyAnswer(result).tone === 'pass';
	const isWithin = meanMs >= lowMs && meanMs <= (highMs ?? Infinity);
	return {id, meanMs, lowMs, highMs, hasTick, isNo: lowMs >= 2, isWithin};
}

const GIGABIT = 'rate: 1Gbit';
const CUBEWERK = 'cubewerk.de/2020/10/23/ceph-performance-guide-2020-for-ssd-nvme';
const WONDER_NETWORK = 'github.com/sm86/geo-latency-data';
const VPN_BENCH = 'github.com/Qubasa/vpn-bench';
const FALKENSTEIN = '50.48, 12.37';
const PHONE = {
	places: ['', ''],
	uplinks: ['', 'medium: mobile'],
	tunnel: 'tailscale',
} satisfies Parameters<typeof hosted>[1];

const inVpnBench = (tunnel: string): string => switched(GIGABIT, GIGABIT, {tunnel, beneathMs: 0.6});
const betweenCities = (a: string, b: string): string => hosted('internet', {places: [a, b]});

/** The pings that the table of delays was made from. Ringproof has no Nebula and no IPsec, so tinc and WireGuard stand for them. */
export const FITTED_PINGS: readonly PublishedPing[] = [
	{
		id: 'S01',
		source: 'signal.nih.earth/posts/linux_switch',
		meanMs: 0.249,
		design: switched(GIGABIT),
	},
	{id: 'S02', meanMs: 0.131, design: direct(GIGABIT)},
	{id: 'S03', meanMs: 0.35, design: switched('rate: 2.5Gbit')},
	{id: 'S04', source: CUBEWERK, meanMs: 0.061, design: direct('rate: 10Gbit')},
	{id: 'S05', source: CUBEWERK, meanMs: 0.215, design: switched('rate: 10Gbit')},
	{id: 'S06', source: CUBEWERK, meanMs: 0.069, design: switched('rate: 40Gbit')},
	{
		id: 'S07',
		source: 'slava.cc/2020/c-states-and-network-latency',
		meanMs: 1.293,
		design: switched(GIGABIT),
	},
	{id: 'S08', meanMs: 0.65, design: switched(GIGABIT)},
	{id: 'S09', meanMs: 0.32, design: switched('medium: usb', '')},
	{id: 'S10', meanMs: 1.48, design: switched('medium: usb', '')},
	{
		id: 'S11',
		source: 'github.com/taslabs-net/proxmox-tb4',
		meanMs: 0.6,
		design: direct('medium: thunderbolt'),
	},
	{id: 'S12', meanMs: 1.7, design: direct('medium: thunderbolt')},
	{id: 'S13', meanMs: 1.532, design: direct('medium: wifi')},
	{
		id: 'S14',
		source: 'github.com/kaloz/mwlwifi/issues/207',
		meanMs: 1.29,
		design: direct('medium: wifi'),
	},
	{id: 'S15', meanMs: 9.2, design: direct('medium: powerline')},
	{id: 'S16', meanMs: 268.8, design: direct('medium: powerline')},
	{id: 'S17', meanMs: 6.8, design: direct('medium: moca')},
	{id: 'S18', meanMs: 0.317, design: hosted('routed')},
	{id: 'S19', meanMs: 0.946, design: switched('')},
	{id: 'S20', meanMs: 0.35, design: hosted('hetzner-cloud')},
	{id: 'S21', meanMs: 0.634, design: hosted('ovh-vrack')},
	{id: 'S22', meanMs: 1.68, design: hosted('routed', {places: ['50.99, 2.13', '50.69, 3.17']})},
	{
		id: 'S23',
		source: 'xkyle.com/Measuring-AWS-Region-and-AZ-Latency',
		meanMs: 3.37,
		design: hosted('routed', {places: ['', '']}),
	},
	{
		id: 'S24',
		source: WONDER_NETWORK,
		meanMs: 4.193,
		design: betweenCities('49.45, 11.08', FALKENSTEIN),
	},
	{
		id: 'S25',
		source: WONDER_NETWORK,
		meanMs: 29.713,
		design: betweenCities('60.17, 24.94', FALKENSTEIN),
	},
	{
		id: 'S26',
		source: WONDER_NETWORK,
		meanMs: 4.976,
		design: betweenCities('50.11, 8.68', FALKENSTEIN),
	},
	{
		id: 'S27',
		source: WONDER_NETWORK,
		meanMs: 7.518,
		design: betweenCities('48.85, 2.35', '48.58, 7.75'),
	},
	{id: 'S28', source: VPN_BENCH, meanMs: 1.204, design: inVpnBench('wireguard')},
	{id: 'S29', source: VPN_BENCH, meanMs: 1.189, design: inVpnBench('tinc')},
	{id: 'S30', source: VPN_BENCH, meanMs: 1.249, design: inVpnBench('tinc')},
	{id: 'S31', source: VPN_BENCH, meanMs: 1.282, design: inVpnBench('zerotier')},
	{id: 'S32', source: VPN_BENCH, meanMs: 1.64, design: inVpnBench('tailscale')},
	{id: 'S33', meanMs: 0.805, design: hosted('routed', {tunnel: 'wireguard', beneathMs: 0.317})},
	{id: 'S34', meanMs: 0.467, design: hosted('routed', {tunnel: 'wireguard', beneathMs: 0.317})},
	{
		id: 'S35',
		source: 'blog.apnic.net/2022/11/28/fact-checking-starlinks-performance-figures',
		meanMs: 50,
		design: hosted('internet', {places: ['', ''], uplinks: ['medium: starlink', '']}),
	},
	{id: 'S36', meanMs: 55, design: hosted('internet', PHONE)},
	{id: 'S37', meanMs: 190, design: hosted('internet', PHONE)},
];
