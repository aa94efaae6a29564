/** Two servers with drawn interface stacks, on one or two switches with drawn ports. Some have a typical misconfiguration. */
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {RingproofError} from '../../../src/core/errors.ts';
import {createPrng, type Prng} from '../../../src/core/prng.ts';
import type {CableSpec, DesignSpec, InterfaceSpec} from '../../../src/model/design/design.types.ts';

type Interfaces = Record<string, InterfaceSpec>;
type PortVlans = NonNullable<CableSpec['vlans']>;

export const TAGS = [10, 20, 30] as const;

const JUMBO = 9000;

const MODES = [
	'active-backup',
	'active-backup',
	'802.3ad',
	'802.3ad',
	'balance-xor',
	'balance-rr',
	'balance-tlb',
	'balance-alb',
] as const;

/** The design's text. One that Ringproof refuses is drawn again. */
export function drawCase(seed: number): string {
	for (let attempt = 0; ; attempt += 1) {
		const text = JSON.stringify(drawSpec(createPrng(seed, `kernel ${attempt}`)));
		try {
			loadNetwork(text, 'case.yaml');
			return text;
		} catch (error) {
			if (!(error instanceof RingproofError)) throw error;
		}
	}
}

function pick<Item>(prng: Prng, items: readonly Item[]): Item {
	return items[prng.below(items.length)] as Item;
}

function drawSpec(prng: Prng): DesignSpec {
	const switches = pick(prng, [['sw1'], ['sw1', 'sw2'], ['sw1', 'sw2']]);
	const hasJumbo = prng.next() < 0.5;
	const uplinks = pick(prng, [[0], [0], [0, 1]]).map(index =>
		drawUplink(prng, {index, switches, hasJumbo}),
	);
	const servers: DesignSpec['servers'] = {};
	const cables: Record<string, CableSpec> = {};
	for (const host of [1, 2]) {
		const text = JSON.stringify(Object.assign({}, ...uplinks.map(({interfaces}) => interfaces)));
		const interfaces = JSON.parse(text.replaceAll('HOST', String(host))) as Interfaces;
		if (hasJumbo && prng.next() < 0.2) {
			pick(prng, Object.values(interfaces)).mtu = pick(prng, [1400, 1500, JUMBO]);
		}
		servers[`n${host}`] = {interfaces};
		for (const {nics, vlans} of uplinks) {
			const own = prng.next() < 0.1 ? drawPort(prng) : vlans;
			for (const {name, to} of nics) {
				const isElsewhere = nics.length === 1 && prng.next() < 0.3;
				const ends = [`n${host}.${name}`, isElsewhere ? pick(prng, switches) : to];
				cables[`n${host}-${name}`] = {ends, vlans: own};
			}
		}
	}
	Object.assign(cables, drawTrunks(prng, switches));
	const settings = () => (hasJumbo && prng.next() < 0.85 ? {mtu: JUMBO} : {});
	return {
		schemaVersion: 1,
		name: 'case',
		title: 'Case',
		servers,
		switches: Object.fromEntries(switches.map(name => [name, settings()])),
		cables,
		stack: {preset: 'none'},
	};
}

function drawTrunks(prng: Prng, switches: string[]): Record<string, CableSpec> {
	const cables: Record<string, CableSpec> = {};
	const trunks = switches.length === 1 ? 0 : pick(prng, [0, 1, 1, 1, 2]);
	const vlans = prng.next() < 0.3 ? drawPort(prng) : undefined;
	for (let number = 1; number <= trunks; number += 1) {
		cables[`trunk${number}`] = {ends: switches, vlans, ...(trunks > 1 && {lag: 'trunk'})};
	}
	return cables;
}

function drawPort(prng: Prng): PortVlans | undefined {
	return pick(prng, [
		undefined,
		{untagged: 1, tagged: [10, 20]},
		{untagged: 30, tagged: [10, 20]},
		{untagged: 30},
		{untagged: 10, tagged: [20]},
		{tagged: [10, 20]},
		{untagged: 1, tagged: [10]},
		{untagged: 30, tagged: 'all'},
	] satisfies (PortVlans | undefined)[]);
}

type Place = {
	readonly index: number;
	readonly switches: readonly string[];
	readonly hasJumbo: boolean;
};

/** A NIC or a bond, with what is built on it. Static aggregates stay on one switch: across two, Linux's answer is random. */
function drawUplink(prng: Prng, {index, switches, hasJumbo}: Place) {
	const mode = prng.next() < (index === 0 ? 0.7 : 0.3) ? pick(prng, MODES) : null;
	const isSpread = mode !== 'balance-xor' && mode !== 'balance-rr' && prng.next() < 0.7;
	const first = pick(prng, switches);
	const nics = (mode === null ? [0] : [0, 1]).map(member => ({
		name: `eth${2 * index + member}`,
		to: isSpread ? (switches[member] ?? first) : first,
	}));
	const base = mode === null ? `eth${2 * index}` : `bond${index}`;
	const interfaces: Interfaces = Object.fromEntries(nics.map(({name}) => [name, {}]));
	if (mode !== null) {
		const lacp = mode === '802.3ad' && {lacpRate: pick(prng, ['slow', 'fast'] as const)};
		interfaces[base] = {kind: 'bond', ports: nics.map(({name}) => name), mode, ...lacp};
	}
	for (const [name, part] of Object.entries(drawLayers(prng, base, index))) {
		interfaces[name] = {...interfaces[name], ...part};
	}
	if (hasJumbo) drawJumbo(prng, interfaces, base);
	const usual = pick(prng, [undefined, usualPort(index)]);
	return {nics, interfaces, vlans: prng.next() < 0.25 ? drawPort(prng) : usual};
}

const usualPort = (index: number) => ({untagged: index === 0 ? 1 : 30, tagged: [10, 20]});

/** People set the MTU on every interface, or on some only. */
function drawJumbo(prng: Prng, interfaces: Interfaces, base: string): void {
	const where = pick(prng, ['all', 'all', 'nics', 'base', 'addressed'] as const);
	for (const [name, part] of Object.entries(interfaces)) {
		const isChosen = {
			all: true,
			nics: part.kind === undefined,
			base: name === base,
			addressed: part.address !== undefined,
		}[where];
		if (isChosen) part.mtu = JUMBO;
	}
}

function drawLayers(prng: Prng, base: string, index: number): Interfaces {
	const address = (net: number) => ({address: `10.${index}.${net}.HOST/24`});
	const bridge = `vmbr${index}`;
	const vlan = (of: string, tag: number): Interfaces => ({
		[`${of}.${tag}`]: {kind: 'vlan', of, tag, ...address(tag)},
	});
	const bridged = (vlans?: PortVlans): Interfaces => ({
		[bridge]: {kind: 'bridge', ports: [base], ...address(0), vlans: vlans && {[base]: vlans}},
	});
	const aware = pick(prng, [{untagged: 1, tagged: 'all'}, drawPort(prng)] as const);
	const tag = index === 0 ? 10 : pick(prng, [10, 20]);
	return pick<Interfaces>(prng, [
		{[base]: address(0)},
		{[base]: address(0), ...vlan(base, tag)},
		{...vlan(base, 10), ...vlan(base, 20)},
		bridged(),
		{...bridged(), ...vlan(bridge, tag)},
		{...bridged(aware), ...vlan(bridge, tag)},
		{...bridged(aware), ...vlan(bridge, 20), ...vlan(base, 10)},
		{...bridged(), ...vlan(base, tag)},
		{
			...bridged(),
			...vlan(base, 10),
			...vlan(bridge, 10),
			[`${base}.10`]: {kind: 'vlan', of: base, tag: 10, ...address(11)},
		},
		{
			[base]: address(0),
			[`${base}.${tag}`]: {kind: 'vlan', of: base, tag},
			[bridge]: {kind: 'bridge', ports: [`${base}.${tag}`], ...address(tag)},
		},
	]);
}
