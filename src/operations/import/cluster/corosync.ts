/** Picks the newest copy of corosync.conf, and reads its nodes and their addresses on every link. */
import {listed} from '../../../core/text.ts';
import {DESIGN_LIMITS} from '../../../model/design/limits.ts';
import type {MachineFiles} from '../input/collect.ts';
import type {ConfigSection, MachineFacts, Origin} from '../facts.types.ts';
import {sectionAt, sectionValueOf, subsectionsOf} from '../formats/_sections.ts';
import {
	EVERYTHING,
	noteDropped,
	noteSerious,
	type Notes,
} from '../../../model/draft/import-notes.ts';
import {canonical, isAddress} from '../addresses.ts';
import {hasNamed} from '../named.ts';
import {newestCib} from '../pacemaker.ts';
import {nodeSections, ringsOf} from './members.ts';
import {nameInHosts, ownAddresses, resolved, serverNameOfHost} from './names.ts';

export type ConfiguredNode = {
	readonly name: string;
	readonly nodeid: number | null;
	readonly votes: number | null;
	/** The node's address on each link. A masked or unresolved address stays as it is written. */
	readonly addresses: ReadonlyMap<number, string>;
	readonly isResolved: boolean;
	readonly from: Origin;
};

/** The copy with the highest `config_version`. Older copies on other nodes are reported. */
export function newestConfiguration(
	copies: MachineFacts['corosync'],
	notes: Notes,
): ConfigSection | null {
	const versionOf = (copy: ConfigSection): number =>
		Number(sectionValueOf(sectionAt(copy, 'totem'), 'config_version') ?? 0);
	const [newest, ...older] = joinBlocks(copies).toSorted((a, b) => versionOf(b) - versionOf(a));
	if (newest === undefined) return null;
	const stale = older.filter(copy => versionOf(copy) < versionOf(newest));
	if (stale.length > 0) {
		noteSerious(
			notes,
			`corosync.conf differs between nodes: version ${versionOf(newest)} in ${newest.from.file}, ` +
				`older in ${listed(stale.map(({from}) => from.file))}. ` +
				'Nodes with an old copy do not join. The design has the newest.',
			newest.from,
		);
	}
	const other = older.find(
		copy => !stale.includes(copy) && settingsOf(copy) !== settingsOf(newest),
	);
	if (other !== undefined) {
		noteSerious(
			notes,
			`corosync.conf differs between ${newest.from.file} and ${other.from.file}, with the same \`config_version\`. The design has the first.`,
			other.from,
		);
	}
	reportMissingParts(newest, notes);
	return newest;
}

/** A page may show one corosync.conf section by section. Blocks of one file belong together until a section comes again. */
function joinBlocks(blocks: MachineFacts['corosync']): MachineFacts['corosync'] {
	const copies: ConfigSection[] = [];
	for (const block of blocks) {
		const last = copies.at(-1);
		const isRepeated = block.sections.some(
			({name}) => name !== 'node' && subsectionsOf(last, name).length > 0,
		);
		if (last?.from.file !== block.from.file || isRepeated) {
			copies.push(block);
		} else {
			const isCutOff = last.isCutOff === true || block.isCutOff === true;
			copies[copies.length - 1] = {
				...last,
				sections: [...last.sections, ...block.sections],
				isCutOff,
			};
		}
	}
	return copies;
}

/**
 * Reports an incomplete corosync.conf. The missing part may hold a QDevice, `two_node` or more nodes, so it affects
 * every verdict.
 */
function reportMissingParts(configuration: ConfigSection, notes: Notes): void {
	const scope = {from: configuration.from, ...EVERYTHING};
	if (lacksQuorumProvider(configuration)) {
		noteDropped(
			notes,
			'corosync.conf names no `quorum.provider`. Is there a QDevice or `two_node`? ' +
				'Add the `quorum` section if it was cut off. ' +
				'Without a provider, corosync counts no votes; the design assumes votequorum.',
			scope,
		);
	} else if (configuration.isCutOff === true) {
		noteDropped(notes, 'corosync.conf ends inside a section. Give the whole file.', scope);
	}
}

/** Whether a complete-looking file lacks a quorum provider. An excerpt of one section does not count. */
const lacksQuorumProvider = (configuration: ConfigSection): boolean =>
	['totem', 'nodelist'].every(name => hasNamed(configuration.sections, name)) &&
	sectionValueOf(sectionAt(configuration, 'quorum'), 'provider') === null;

/** Returns the settings that all nodes must agree on, as a text that does not depend on their order. */
const settingsOf = ({name, entries, sections}: ConfigSection): string =>
	`${name}{${[
		...[...entries]
			.filter(([key]) => key !== 'bindnetaddr')
			.map(([key, {value}]) => `${key}:${value}`),
		...sections.filter(inner => inner.name !== 'logging').map(settingsOf),
	]
		.toSorted()
		.join(' ')}}`;

type Known = {readonly facts: MachineFacts; readonly machines: readonly MachineFiles[]};

export function configuredNodes(
	configuration: ConfigSection | null,
	known: Known,
	notes: Notes,
): readonly ConfiguredNode[] {
	const {servers: most} = DESIGN_LIMITS;
	const sections = configuration === null ? [] : nodeSections(configuration);
	// A paste may hold the file of several nodes.
	const nodes = [...new Map(sections.map(node => [settingsOf(node), node])).values()];
	if (nodes.length > most) {
		noteDropped(
			notes,
			`Only the first ${most} of ${nodes.length} nodes are in the design: it takes no more.`,
			EVERYTHING,
		);
	}
	const names = new Set<string>();
	return nodes.slice(0, most).map((node, index) => {
		const addresses = new Map([
			...boundOnly(configuration),
			...[...node.entries].flatMap(([key, {value}]) => {
				const number = /^ring(\d)_addr$/.exec(key)?.[1];
				return number === undefined
					? []
					: [[Number(number), resolved(known.facts, value)] as const];
			}),
		]);
		const written = serverNameOfHost(
			sectionValueOf(node, 'name') ??
				nameInCib(node, known) ??
				nameAt(sectionValueOf(node, 'ring0_addr') ?? '', known) ??
				`node${index + 1}`,
		);
		const name = names.has(written) ? `${written}-${index + 1}` : written;
		if (name !== written)
			noteSerious(
				notes,
				`corosync.conf lists ${written} twice; the second is ${name} in the design.`,
				node.from,
			);
		names.add(name);
		return {
			name,
			nodeid: atLeast(1, sectionValueOf(node, 'nodeid')),
			votes: atLeast(0, sectionValueOf(node, 'quorum_votes')),
			addresses,
			isResolved: [...addresses.values()].every(isAddress),
			from: node.from,
		};
	});
}

/**
 * Returns a masked address, such as `10.0.0.x`, for each further ring that states only its subnet. Multicast needs no
 * more than that.
 */
function boundOnly(configuration: ConfigSection | null): readonly (readonly [number, string])[] {
	return ringsOf(configuration).flatMap(ring => {
		const [number, subnet] = [
			atLeast(1, sectionValueOf(ring, 'ringnumber')),
			sectionValueOf(ring, 'bindnetaddr'),
		];
		return number === null || number > 7 || subnet === null
			? []
			: [[number, subnet.replace(/\d+$/, 'x')] as const];
	});
}

/** Constraints use Pacemaker's name for a node. Without a `nodeid`, corosync takes the IPv4 address as a number. */
function nameInCib(node: ConfigSection, {facts}: Known): string | undefined {
	const address = resolved(facts, sectionValueOf(node, 'ring0_addr') ?? '');
	const number = address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
	const nodeid = atLeast(1, sectionValueOf(node, 'nodeid'));
	// `clear_node_high_bit` leaves 31 bits.
	const ids = nodeid === null ? [number, number % 2 ** 31] : [nodeid];
	const names = ids.map(id => newestCib(facts)?.nodeNames.get(String(id)) ?? '');
	return names.find(name => name !== '');
}

/** Returns the node's name for a `ring0_addr`, which is a name itself or an address. A masked one, such as `x.x.0.1`, gives none. */
function nameAt(host: string, {facts, machines}: Known): string | undefined {
	const address = canonical(host);
	if (address === null) return /^[A-Za-z](?!.*\.(\d+|x+)$)/i.test(host) ? host : undefined;
	const machine = machines.find(candidate => ownAddresses(candidate.facts).includes(address));
	return (
		machine?.facts.hostname[0] ??
		facts.hosts.find(line => line.address === address)?.names[0] ??
		// Corosync often has a network of its own, which the hosts files do not list.
		(machine && nameInHosts(machine.facts)) ??
		undefined
	);
}

const atLeast = (least: number, text: string | null): number | null =>
	/^\d+$/.test(text ?? '') && Number(text) >= least ? Number(text) : null;
