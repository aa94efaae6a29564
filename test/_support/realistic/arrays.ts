/** Seeded designs of a cluster with a storage array, or with a mirrored pair of them in two rooms. */
import {stringify} from 'yaml';
import {createPrng} from '../../../src/core/prng.ts';
import {pick} from './shape.ts';

export type ArrayShape = {
	readonly protocol: 'iscsi' | 'nvme' | 'fc' | 'sas' | 'nfs';
	readonly nodes: number;
	readonly controllers: number;
	/**
	 * Every host and controller has a cable to each of the switches `san-a` and `san-b`, except with `direct`. With `one-subnet`
	 * a trunk joins them, and the hosts bond their two ports. `one-switch` plugs both fabrics into `san-a`.
	 */
	readonly wiring: 'two-fabrics' | 'one-subnet' | 'one-switch' | 'direct';
	readonly takeover: string;
	/** A second array `west` beside `east`; the witness is the QDevice's machine. */
	readonly mirror: 'none' | 'with-witness' | 'without-witness';
	/** With 1, only the first controllers are joined. */
	readonly syncCables: number;
	/** Hosts see only the array of their own room. */
	readonly isZoned: boolean;
};

/** Three nodes, and the array `east` with the controllers `east1` and `east2`. Cables are called `MACHINE-PORT`. */
const PLAIN_ARRAY: ArrayShape = {
	protocol: 'iscsi',
	nodes: 3,
	controllers: 2,
	wiring: 'two-fabrics',
	takeover: '20s',
	mirror: 'none',
	syncCables: 2,
	isZoned: false,
};

export function drawArrayShape(seed: number): ArrayShape {
	const prng = createPrng(seed, 'array design');
	const protocol = pick(prng, ['iscsi', 'iscsi', 'nvme', 'fc', 'sas', 'nfs']);
	const mirror = pick(prng, ['none', 'none', 'with-witness', 'with-witness', 'without-witness']);
	const wirings = ['two-fabrics', 'two-fabrics', 'one-subnet', 'one-switch', 'direct'] as const;
	return {
		protocol,
		nodes: mirror === 'none' ? pick(prng, [2, 3]) : pick(prng, [2, 4]),
		controllers: pick(prng, [1, 2, 2, 2]),
		wiring: protocol === 'sas' ? 'direct' : protocol === 'nfs' ? 'one-subnet' : pick(prng, wirings),
		takeover: pick(prng, ['5s', '20s', '60s']),
		mirror,
		syncCables: pick(prng, [1, 2, 2]),
		isZoned: mirror !== 'none' && protocol !== 'nfs' && prng.next() < 0.4,
	};
}

type Section = Record<string, object>;

type Machine = {
	readonly name: string;
	/** The last byte of its addresses. */
	readonly host: number;
	readonly room: number;
};

const numbered = (count: number): readonly number[] =>
	Array.from({length: count}, (_, index) => index + 1);

const arrayNames = ({mirror}: ArrayShape): readonly string[] =>
	mirror === 'none' ? ['east'] : ['east', 'west'];

const nodesOf = ({nodes, mirror}: ArrayShape): readonly Machine[] =>
	numbered(nodes).map(host => ({
		name: `node${host}`,
		host,
		room: mirror === 'none' ? 1 : 2 - (host % 2),
	}));

const controllersOf = (shape: ArrayShape): readonly Machine[] =>
	arrayNames(shape).flatMap((array, index) =>
		numbered(shape.controllers).map(number => ({
			name: `${array}${number}`,
			host: 100 + 10 * index + number,
			room: index + 1,
		})),
	);

const usesHbas = ({protocol}: ArrayShape): boolean => protocol === 'fc' || protocol === 'sas';
const isBonded = (shape: ArrayShape): boolean => shape.wiring === 'one-subnet' && !usesHbas(shape);

export function arrayDesign(changes: Partial<ArrayShape> = {}): string {
	const shape = {...PLAIN_ARRAY, ...changes};
	const {protocol, wiring, mirror} = shape;
	const nodes = nodesOf(shape);
	const hasThirdMachine = mirror !== 'none' || nodes.length % 2 === 0;
	const third = hasThirdMachine ? [{name: 'witness', host: 200, room: 3}] : [];
	const site = (room: number) => mirror !== 'none' && {site: `room${room}`};
	const servers = [...nodes, ...third].map(machine => [
		machine.name,
		{
			...site(machine.room),
			...(machine.room === 3 && {role: 'arbiter'}),
			interfaces: {
				...lanPorts(machine),
				...(machine.room < 3 && storagePorts(shape, machine, 'host')),
			},
		},
	]);
	const hasSwitches = wiring !== 'direct';
	const design = {
		schemaVersion: 1,
		name: 'array',
		title: `${shape.nodes} nodes, ${protocol}, ${wiring}, mirror: ${mirror}`,
		...(mirror !== 'none' && {sites: {room1: {}, room2: {}, room3: {}}}),
		servers: Object.fromEntries(servers) as Section,
		arrays: Object.fromEntries(
			arrayNames(shape).map((name, index) => [name, {...site(index + 1), ...arrayOf(shape, name)}]),
		),
		switches: {
			lan0: {},
			lan1: {},
			...(hasSwitches && {'san-a': {}}),
			...(hasSwitches && wiring !== 'one-switch' && {'san-b': {}}),
		},
		cables: cablesOf(shape, [...nodes, ...third]),
		stack: {
			preset: 'proxmox-ve-9',
			corosync: {
				links: [{over: 'eth0'}, {over: 'eth1'}],
				...(nodes.length % 2 === 0 && {quorum: {device: {net: {host: 'witness'}}}}),
			},
			[protocol]: {data: storeOf(shape)},
		},
		services: Object.fromEntries(
			nodes.map(({name, host}) => [
				`vm${host}`,
				{server: name, storage: `${protocol}:data`, disk: '1TB', highlyAvailable: true},
			]),
		),
	};
	return stringify(design, {aliasDuplicateObjects: false, lineWidth: 0});
}

const lanPorts = ({host}: Machine): Section => ({
	eth0: {address: `10.1.0.${host}/24`},
	eth1: {address: `10.1.1.${host}/24`},
});

function storagePorts(shape: ArrayShape, {host}: Machine, side: 'host' | 'controller'): Section {
	const port = (address: string) => (usesHbas(shape) ? {kind: 'hba'} : {address});
	if (shape.wiring === 'direct') {
		const peers = side === 'host' ? controllersOf(shape) : nodesOf(shape);
		const subnet = (peer: number) => (side === 'host' ? `${host}.${peer}` : `${peer}.${host}`);
		return Object.fromEntries(
			peers.map(peer => [`to-${peer.name}`, port(`172.${subnet(peer.host)}.${host}/24`)]),
		);
	}
	if (isBonded(shape) && side === 'host') {
		const address = `10.2.1.${host}/24`;
		return {a: {}, b: {}, bond0: {kind: 'bond', mode: 'active-backup', ports: ['a', 'b'], address}};
	}
	const second = isBonded(shape) ? `10.2.1.${host + 50}/24` : `10.2.2.${host}/24`;
	return {a: port(`10.2.1.${host}/24`), b: port(second)};
}

const syncLinks = ({syncCables, controllers}: ArrayShape): readonly number[] =>
	numbered(Math.min(syncCables, controllers));

function arrayOf(shape: ArrayShape, name: string): object {
	const {mirror, takeover} = shape;
	const controllers = controllersOf(shape)
		.filter(controller => controller.name.startsWith(name))
		.map((controller, index) => {
			const sync = {[`sync${index + 1}`]: {address: `10.3.${index + 1}.${controller.host}/24`}};
			const interfaces = {
				...storagePorts(shape, controller, 'controller'),
				...(mirror !== 'none' && {mgmt: {address: `10.1.0.${controller.host}/24`}}),
				...(mirror !== 'none' && syncLinks(shape).includes(index + 1) && sync),
			};
			return [controller.name, {interfaces}];
		});
	const pair = {
		with: 'west',
		over: syncLinks(shape).map(link => `sync${link}`),
		...(mirror === 'with-witness' && {witness: 'witness'}),
		takeover,
	};
	return {
		capacity: '12TB',
		takeover,
		controllers: Object.fromEntries(controllers) as Section,
		...(mirror !== 'none' && name === 'east' && {mirror: pair}),
	};
}

function cablesOf(shape: ArrayShape, servers: readonly Machine[]): Section {
	const {wiring, mirror} = shape;
	const [nodes, controllers] = [nodesOf(shape), controllersOf(shape)];
	const lan = servers.flatMap(({name}) => [
		[`${name}.eth0`, 'lan0'],
		[`${name}.eth1`, 'lan1'],
	]);
	const storage =
		wiring === 'direct'
			? controllers.flatMap(one =>
					nodes.map(({name}) => [`${one.name}.to-${name}`, `${name}.to-${one.name}`]),
				)
			: [...nodes, ...controllers].flatMap(({name}) => [
					[`${name}.a`, 'san-a'],
					[`${name}.b`, wiring === 'one-switch' ? 'san-a' : 'san-b'],
				]);
	const betweenArrays = [
		...controllers.map(({name}) => [`${name}.mgmt`, 'lan0']),
		...syncLinks(shape).map(link => [`east${link}.sync${link}`, `west${link}.sync${link}`]),
	];
	const all = [...lan, ...storage, ...(mirror === 'none' ? [] : betweenArrays)];
	return {
		...Object.fromEntries(all.map(ends => [ends[0]?.replace('.', '-'), {ends, rate: '25Gbit'}])),
		...(wiring === 'one-subnet' && {trunk: {ends: ['san-a', 'san-b'], rate: '100Gbit'}}),
	} as Section;
}

function storeOf(shape: ArrayShape): object {
	const {protocol, wiring, isZoned} = shape;
	const nodes = nodesOf(shape);
	const hosts = nodes.map(({name}) => name);
	if (protocol === 'nfs') {
		return {server: 'east', clients: hosts, over: 'bond0'};
	}
	const over =
		wiring === 'direct'
			? controllersOf(shape).map(({name}) => `to-${name}`)
			: isBonded(shape)
				? ['bond0']
				: ['a', 'b'];
	const zoning = nodes.map(({name, room}) => [name, [arrayNames(shape)[room - 1]]]);
	const hasOnePath = wiring === 'direct' && over.length === 1;
	return {
		target: 'east',
		initiators: hosts,
		over,
		protection: 'cluster-lvm',
		...(isZoned && {zoning: Object.fromEntries(zoning) as Section}),
		...(protocol !== 'nvme' && !hasOnePath && {multipath: {no_path_retry: 'queue'}}),
	};
}
