/** Draws clusters whose nodes differ, where a rule for all nodes buys too much: spare ports in one node, a heavy guest, strict groups, feeds, rooms. */
import {stringify} from 'yaml';
import {createPrng, type Prng} from '../../../../src/core/prng.ts';

const pick = <Item>(prng: Prng, items: readonly [Item, ...Item[]]): Item =>
	items[prng.below(items.length)] ?? items[0];

export function unevenDesign(seed: number): string {
	const prng = createPrng(seed, 'uneven');
	const hasRooms = prng.below(3) === 0;
	const nodes = Array.from({length: hasRooms ? 4 : 3 + prng.below(3)}, (_, at) => `pve${at + 1}`);
	const feeds = hasRooms ? [] : ['ups-a', 'ups-b', 'ups-c'].slice(0, pick(prng, [0, 2, 3]));
	const plug = () =>
		feeds.length > 0 && {power: feeds[pick(prng, [0, 0, prng.below(feeds.length)])]};
	const layout = {nodes, plug, withSpares: nodes[prng.below(nodes.length + 1)]};
	const hardware = hasRooms ? twoRooms(prng, layout) : oneRoom(prng, layout);
	const hasCeph = !hasRooms && prng.below(3) === 0;
	const ceph = {over: 'vmbr0', monitors: nodes.slice(0, 3), osds: {[`pve1..${nodes.length}`]: 2}};
	return stringify(
		{
			schemaVersion: 2,
			name: `uneven-${seed}`,
			...(feeds.length > 0 && {power: Object.fromEntries(feeds.map(feed => [feed, {}]))}),
			...hardware,
			stack: {
				preset: 'proxmox-ve-9',
				corosync: {
					links: [{over: 'eno1'}, {over: 'vmbr0'}],
					...(hasRooms && {quorum: {device: {net: {host: 'witness'}}}}),
				},
				...(hasCeph && {ceph}),
			},
			services: drawGuests(prng, nodes, hasCeph),
			requirements: {purpose: hasRooms ? 'two-sites-ha' : pick(prng, ['company-ha', 'home-ha'])},
		},
		{aliasDuplicateObjects: false},
	);
}

type Layout = {
	readonly nodes: readonly string[];
	readonly plug: () => object | false;
	/** The node that has ports to spare, if any. */
	readonly withSpares: string | undefined;
};

type Place = {readonly ring: string; readonly lan: readonly string[]; readonly site?: string};

function wireNodes(prng: Prng, {nodes, plug, withSpares}: Layout, placeOf: (at: number) => Place) {
	const wired = nodes.map((name, at) => {
		const {ring, lan, site} = placeOf(at);
		const ports = lan.map((_, leg) => `ens${leg + 1}`);
		const bond0 = {kind: 'bond', ports, mode: '802.3ad', lacpRate: 'fast'};
		const interfaces = {
			eno1: {address: `10.1.0.${at + 1}/24`},
			...Object.fromEntries(ports.map(port => [port, {}])),
			...(name === withSpares && {spare1: {}, spare2: {}}),
			...(ports.length > 1 && {bond0}),
			vmbr0: {
				kind: 'bridge',
				ports: ports.length > 1 ? ['bond0'] : ports,
				address: `10.2.0.${at + 1}/24`,
			},
		};
		const resources = {memory: pick(prng, ['64GiB', '64GiB', '128GiB']), disk: '2TB'};
		const cables = [
			[`${name}-ring`, {ends: [`${name}.eno1`, ring], rate: '1Gbit', vlans: {untagged: 7}}],
			...lan.map((to, leg) => [
				`${name}-lan${leg + 1}`,
				{ends: [`${name}.ens${leg + 1}`, to], rate: '10Gbit', vlans: {untagged: 1}},
			]),
		] as [string, object][];
		return {server: [name, {site, ...plug(), resources, interfaces}] as const, cables};
	});
	return {
		servers: Object.fromEntries(wired.map(({server}) => server)),
		cables: Object.fromEntries(wired.flatMap(({cables}) => cables)),
	};
}

function oneRoom(prng: Prng, layout: Layout) {
	const {plug} = layout;
	const lan = pick<readonly string[]>(prng, [['tor1'], ['tor1', 'tor2'], ['tor1', 'tor2']]);
	const pair = lan.length > 1 && {mlag: 'tor', keepalive: true};
	const {servers, cables} = wireNodes(prng, layout, () => ({ring: 'oob', lan}));
	return {
		servers,
		switches: {
			...Object.fromEntries(lan.map(name => [name, {...pair, ...plug()}])),
			oob: {...plug()},
		},
		cables: {
			...cables,
			...(lan.length > 1 && {'peer1..2': {ends: lan, rate: '25Gbit', lag: 'peer'}}),
		},
	};
}

function twoRooms(prng: Prng, layout: Layout) {
	const legs = 1 + prng.below(2);
	const {servers, cables} = wireNodes(prng, layout, at => {
		const site = at % 2 === 0 ? 'east' : 'west';
		return {site, ring: `sw-${site}`, lan: Array.from({length: legs}, () => `sw-${site}`)};
	});
	const sites = ['east', 'west', 'gate'];
	const line = {ends: ['sw-east', 'sw-west'], length: '200m', rate: '25Gbit'};
	return {
		sites: Object.fromEntries(sites.map(site => [site, {}])),
		servers: {
			...servers,
			witness: {site: 'gate', role: 'arbiter', interfaces: {eth0: {address: '10.2.0.30/24'}}},
		},
		switches: Object.fromEntries(
			sites.map((site, at) => [
				`sw-${site}`,
				{site, spanningTree: 'rstp', priority: 4096 * (at + 1)},
			]),
		),
		cables: {
			...cables,
			...pick<object>(prng, [
				{fibre: line},
				{'fibre1..2': {...line, lag: 'rooms', lacpRate: 'fast'}},
			]),
			'witness-lan': {ends: ['witness.eth0', 'sw-gate'], rate: '1Gbit', vlans: {untagged: 1}},
			'gate-east': {ends: ['sw-east', 'sw-gate'], length: '100m', rate: '1Gbit'},
			'gate-west': {ends: ['sw-west', 'sw-gate'], length: '100m', rate: '1Gbit'},
		},
	};
}

/** One node may have no guest, and one has a heavy one. Guests on local disks are held to their node and the next, or still lack a replica. */
function drawGuests(prng: Prng, nodes: readonly string[], hasCeph: boolean) {
	const hosts = nodes.slice(0, nodes.length - prng.below(2));
	const heavy = prng.below(hosts.length);
	const isReplicated = prng.below(4) > 0;
	return Object.fromEntries(
		hosts.map((server, at) => {
			const partner = nodes[(at + 1) % nodes.length];
			const replica = {group: [server, partner], replication: {to: [partner]}};
			const guest = {
				server,
				highlyAvailable: true,
				memory: at === heavy ? '44GiB' : pick(prng, ['4GiB', '8GiB', '24GiB']),
				disk: at === heavy ? pick(prng, ['400GB', '1900GB']) : '200GB',
				...(hasCeph ? {storage: 'ceph', disk: '200GB'} : isReplicated && replica),
			};
			return [`vm${at + 1}`, guest];
		}),
	);
}
