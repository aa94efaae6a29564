/**
 * Finds what the NICs of each layer-2 network are plugged into, from LLDP or else from the owner's answer. Without
 * either, all NICs of a network are put on one switch.
 */
import {difference, uniq} from 'es-toolkit/array';
import {listed} from '../../../core/text.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {endOf, type ImportedNic, type Layer2Network} from '../cluster/networks.ts';
import {noteSerious, type Notes} from '../../../model/draft/import-notes.ts';
import {serverNameOfHost} from '../cluster/names.ts';
import {bondWith, isMember} from '../cluster/stack.ts';
import type {Neighbour} from '../facts.types.ts';
import {findNamed, hasNamed, namesOf} from '../named.ts';
import {ask} from '../notes.ts';
import {unlessEmpty} from '../stated.ts';
import {bridgesIn, directCables, leadsOutside, loopingNics} from './direct.ts';
import type {SwitchAnswer} from './switch-answer.ts';

export type Cabling = {
	readonly wire: Layer2Network;
	/** The network's switches. A real switch has the same name in all networks. */
	readonly switches: readonly string[];
	/** Whether nothing is known about the switches, so that one switch stands in for them. */
	readonly isGuessed: boolean;
	/** Each NIC and its switch. */
	readonly plugs: readonly {
		readonly nic: ImportedNic;
		readonly to: string;
		readonly isKnown: boolean;
	}[];
	/** The direct cables between two machines. */
	readonly straight: readonly (readonly [ImportedNic, ImportedNic])[];
};

export type Known = {readonly nodes: readonly ImportedNode[]; readonly answer: SwitchAnswer | null};

type FarEndLookup = (nic: ImportedNic) => FarEnd | undefined;

export function inferCablings(
	wires: readonly Layer2Network[],
	{nodes, answer}: Known,
	notes: Notes,
): readonly Cabling[] {
	// `heard` finds a NIC's LLDP neighbour, and `farEndOf` adds the owner's answer to that.
	const heard = withAssumedNodes(farEnds(nodes), nodes);
	const farEndOf = answer === null ? heard : withAnswer(heard, answer, notes);
	const nameOf = switchNames(nodes);
	const perNetwork = wires.map(wire => {
		const isHeard = wire.nics.some(nic => heard(nic) !== undefined);
		const straight = isHeard ? straightPairs(wire, nodes, heard) : directCables(wire, nodes, notes);
		const notOnSwitch = [...straight.flat(), ...(isHeard ? [] : loopingNics(wire, nodes, notes))];
		const plugs = difference(wire.nics, notOnSwitch).map(nic => {
			const end = farEndOf(nic);
			return {nic, to: end?.kind === 'switch' ? nameOf(end) : null};
		});
		return {wire, straight, plugs};
	});
	const [firstOfAll] = perNetwork.flatMap(({plugs}) => plugs.flatMap(({to}) => to ?? []));
	return perNetwork.map(({wire, straight, plugs}, index): Cabling => {
		const named = uniq(plugs.flatMap(({to}) => to ?? []));
		// An answer names all switches that there are.
		const real = named[0] ?? (answer === null ? undefined : firstOfAll);
		const first = real ?? nameOf({id: `network ${index}`, name: `switch${index + 1}`});
		const silent = plugs.filter(({to}) => to === null).map(({nic}) => nic);
		if (real !== undefined && (named.length > 1 || answer !== null))
			askAboutSilent(silent, {first, nodes}, notes);
		return {
			wire,
			straight,
			isGuessed: real === undefined && plugs.length > 0,
			plugs: plugs.map(({nic, to}) => ({nic, to: to ?? first, isKnown: to !== null})),
			switches: plugs.length === 0 ? [] : uniq([first, ...named]),
		};
	});
}

/** Assumes that a node without files is cabled like the others, if those agree. */
function withAssumedNodes(heard: FarEndLookup, nodes: readonly ImportedNode[]): FarEndLookup {
	return nic => {
		const nicNode = findNamed(nodes, nic.node);
		if (nicNode?.isAssumed !== true || !isMember(nicNode)) return heard(nic);
		const [first, ...others] = nodes.flatMap(({name}) => heard({node: name, name: nic.name}) ?? []);
		return first?.kind === 'switch' &&
			others.every(end => end.kind === 'switch' && end.id === first.id)
			? first
			: undefined;
	};
}

/** Fills the gaps in LLDP's data with the owner's answer. LLDP wins where the two disagree. */
function withAnswer(heard: FarEndLookup, {switches}: SwitchAnswer, notes: Notes): FarEndLookup {
	const groups = switches.map(({name, nics}, index) => {
		const real = nics.map(heard).filter(end => end?.kind === 'switch');
		const id = real[0]?.id ?? `answer ${index}`;
		return {
			nics,
			real,
			end: {kind: 'switch', id, name: name ?? real[0]?.name ?? `switch${index + 1}`} as const,
		};
	});
	const isContradicted = groups.some(
		({real, end}, index) =>
			real.some(({id}) => id !== end.id) ||
			groups.slice(0, index).some(other => other.end.id === end.id),
	);
	if (isContradicted)
		noteSerious(
			notes,
			'LLDP shows other switches than the answer about switches. The design follows LLDP.',
		);
	return nic => {
		const heardEnd = heard(nic);
		const answered = groups.find(({nics}) => nics.includes(nic))?.end;
		return heardEnd?.kind === 'switch' && heardEnd.id !== answered?.id
			? heardEnd
			: (answered ?? heardEnd);
	};
}

/** Returns a function that gives each switch a unique name. Switches that share a name, such as the factory's, get a number. */
function switchNames(
	nodes: readonly ImportedNode[],
): (device: {readonly id: string; readonly name: string}) => string {
	const taken = new Set(namesOf(nodes));
	const names = new Map<string, string>();
	return ({id, name: wanted}) => {
		let name = names.get(id) ?? wanted.slice(0, 30).replace(/-+$/, '');
		for (let number = 2; !names.has(id) && taken.has(name); number += 1)
			name = `${wanted.slice(0, 30)}-${number}`;
		taken.add(name);
		names.set(id, name);
		return name;
	};
}

function askAboutSilent(
	nics: readonly ImportedNic[],
	{first, nodes}: {readonly first: string; readonly nodes: readonly ImportedNode[]},
	notes: Notes,
): void {
	if (nics.length === 0) return;
	// If a node has only one NIC in a network, its switch is a single point of failure, whichever switch that is.
	const isSingle = ({node, name}: ImportedNic): boolean =>
		nodes.some(
			other =>
				other.name === node && isMember(other) && bondWith(name, other.interfaces) === undefined,
		);
	ask(notes, `Which switch is at ${listed(nics.map(endOf))}? ${first} is assumed.`, {
		weight: 74,
		path: ['cables'],
		worstCase: true,
		failures: nics.every(isSingle) ? [] : [`switch:${first}`],
	});
}

/** Returns the pairs of NICs that see only each other's machine by LLDP, and so are cabled directly. */
function straightPairs(
	wire: Layer2Network,
	nodes: readonly ImportedNode[],
	heard: FarEndLookup,
): readonly (readonly [ImportedNic, ImportedNic])[] {
	const {nics} = wire;
	const used = new Set<ImportedNic>();
	const hears = (nic: ImportedNic, {node}: ImportedNic): boolean =>
		heard(nic)?.kind === 'node' && heard(nic)?.name === node;
	const pairs = nics.flatMap((nic): readonly (readonly [ImportedNic, ImportedNic])[] => {
		const end = heard(nic);
		const ends = nics.filter(other => !used.has(other) && hears(nic, other) && hears(other, nic));
		const other = ends.find(({name}) => end?.kind === 'node' && name === end.port) ?? ends[0];
		if (used.has(nic) || other === undefined) return [];
		used.add(nic).add(other);
		return [[nic, other]];
	});
	// Two nodes also hear only each other through an unmanaged switch. A gateway or a third machine gives it away.
	const needsSwitch = leadsOutside(wire, nodes) || used.size < nics.length;
	return needsSwitch && bridgesIn(wire, nodes).length === 0 ? [] : pairs;
}

type FarEnd =
	/** A switch. Its `id` is unique, but its `name` may not be. */
	| {readonly kind: 'switch'; readonly id: string; readonly name: string}
	| {readonly kind: 'node'; readonly name: string; readonly port: string | null};

/**
 * Returns a function that finds a NIC's LLDP neighbour, or `undefined`. A NIC that sees several devices has none,
 * because its switch only forwards LLDP.
 */
function farEnds(nodes: readonly ImportedNode[]): (nic: ImportedNic) => FarEnd | undefined {
	const all = nodes.flatMap(({facts}) => facts.neighbours);
	const idOf = ({device, chassis}: Neighbour): string =>
		`${device} ${chassis ?? all.find(other => other.device === device && other.chassis !== null)?.chassis ?? ''}`.toLowerCase();
	return ({node, name}) => {
		const nicNeighbours =
			findNamed(nodes, node)?.facts.neighbours.filter(({nic}) => nic === name) ?? [];
		// A NIC's firmware may send LLDP too, without a name. A switch that also speaks CDP has its name for an id there.
		const named = nicNeighbours.filter(({device, chassis}) => device !== chassis);
		const [first, ...others] = unlessEmpty(named) ?? nicNeighbours;
		if (
			first === undefined ||
			others.some(({device}) => serverNameOfHost(device) !== serverNameOfHost(first.device))
		)
			return undefined;
		const device = serverNameOfHost(first.device);
		if (!hasNamed(nodes, device)) return {kind: 'switch', id: idOf(first), name: device};
		return others.length > 0 || device === node
			? undefined
			: {kind: 'node', name: device, port: first.port};
	};
}
