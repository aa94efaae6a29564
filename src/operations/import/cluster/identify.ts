/** Matches each machine to a node by its host name, by an address in corosync.conf, or by the name of its folder or file. */
import {uniq} from 'es-toolkit/array';
import {range} from 'es-toolkit/math';
import {intersects} from '../../../core/lists.ts';
import {listed} from '../../../core/text.ts';
import {withoutPrefixLength} from '../addresses.ts';
import type {MachineFacts} from '../facts.types.ts';
import {baseName} from '../formats/_options.ts';
import {joinFacts, type MachineFiles, NO_FACTS} from '../input/collect.ts';
import {
	ANY_FAILURE,
	noteDropped,
	noteMinor,
	type Notes,
} from '../../../model/draft/import-notes.ts';
import {hasNamed, namesOf} from '../named.ts';
import {ask} from '../notes.ts';
import {recordOf} from '../stated.ts';
import type {ConfiguredNode} from './corosync.ts';
import {addressesOnLinks} from './links.ts';
import {nameInHosts, ownAddresses, serverNameOfHost} from './names.ts';

/**
 * Returns the facts of each machine by its name, and merges sources about the same machine.
 *
 * Sources that show their name are taken first. Those with interfaces but no name then get a guessed name. The rest go
 * to the only machine, if there is just one, and are otherwise reported.
 */
export function identify(
	machines: readonly MachineFiles[],
	configured: readonly ConfiguredNode[],
	notes: Notes,
): ReadonlyMap<string, MachineFacts> {
	const named = new Map<string, MachineFacts>();
	const add = (name: string, {facts}: MachineFiles): void => {
		const known = named.get(name) ?? NO_FACTS;
		const twice = (['configured', 'running'] as const).filter(key =>
			known[key].some(iface => hasNamed(facts[key], iface.name)),
		);
		if (twice.length > 0)
			noteMinor(
				notes,
				`The interfaces of ${name} appear twice; the first are used.`,
				facts.configured[0]?.from ?? facts.running[0]?.from,
			);
		named.set(name, joinFacts([known, {...facts, ...recordOf(twice, key => [key, []])}]));
	};
	const nameless = machines.filter(machine => {
		const name = nameOf(machine, configured);
		if (name !== null) add(name, machine);
		return name === null;
	});
	for (const machine of nameless
		.filter(({facts}) => hasInterfaces(facts))
		.toSorted((a, b) => Number(isNamedLikeHost(b.source)) - Number(isNamedLikeHost(a.source)))) {
		add(guessName(machine, {configured, named, isAlone: machines.length === 1}, notes), machine);
	}
	const [only, ...others] = [...named]
		.filter(([, facts]) => hasInterfaces(facts))
		.map(([name]) => name);
	for (const machine of nameless.filter(({facts}) => !hasInterfaces(facts))) {
		if (only !== undefined && others.length === 0) add(only, machine);
		else reportOrphan(machine, configured, notes);
	}
	return new Map(
		[...named].filter(([name, facts]) => hasInterfaces(facts) || hasNamed(configured, name)),
	);
}

/** Whether the source's name looks like a host name, such as `pve2`. */
const isNamedLikeHost = (source: string): boolean => /^[A-Za-z][\w-]*\d$/.test(baseName(source));

const hasInterfaces = ({configured, running}: MachineFacts): boolean =>
	configured.length + running.length > 0;

function nameOf(
	{facts, source}: MachineFiles,
	configured: readonly ConfiguredNode[],
): string | null {
	// Only a masked address whose last part is left, such as `x.x.0.11`, can tell nodes apart.
	const masked = facts.configured
		.map(({unknownAddress}) => withoutPrefixLength(unknownAddress ?? ''))
		.filter(text => /\d$/.test(text));
	const called = (text: string) =>
		configured.find(({name}) => name.toLowerCase() === serverNameOfHost(text).toLowerCase());
	const byAddress = configured.find(node =>
		intersects(addressesOnLinks([node]), [...ownAddresses(facts), ...masked]),
	);
	const [hostname] = facts.hostname;
	if (hostname !== undefined)
		return (called(hostname) ?? byAddress)?.name ?? serverNameOfHost(hostname);
	const words = `-${baseName(source)
		.toLowerCase()
		.replaceAll(/[^a-z0-9]+/g, '-')}-`;
	const byPart = configured.find(({name}) => words.includes(`-${name.toLowerCase()}-`));
	return (called(baseName(source)) ?? byAddress ?? byPart)?.name ?? nameInHosts(facts);
}

type NamingContext = {
	readonly configured: readonly ConfiguredNode[];
	readonly named: ReadonlyMap<string, MachineFacts>;
	readonly isAlone: boolean;
};

function guessName(
	{facts, source}: MachineFiles,
	{configured, named, isAlone}: NamingContext,
	notes: Notes,
): string {
	const machineAddresses = ownAddresses(facts);
	const same = [...named].find(
		([, known]) =>
			machineAddresses.length > 0 &&
			machineAddresses.every(address => ownAddresses(known).includes(address)),
	);
	if (
		same !== undefined &&
		facts.configured.every(({unknownAddress}) => (unknownAddress ?? 'dhcp') === 'dhcp')
	)
		return same[0];
	const isMasked = facts.configured.some(({unknownAddress}) => unknownAddress !== null);
	const free = configured.find(
		({name, isResolved}) =>
			(isMasked || !isResolved) && (named.get(name)?.configured.length ?? 0) === 0,
	);
	if (free !== undefined) {
		ask(
			notes,
			`Is ${facts.configured[0]?.from.file ?? source} of ${free.name}? ` +
				`That is assumed, as no address shows it. ${namingText(configured)}`,
			{weight: 92, path: ['servers', free.name]},
		);
		return free.name;
	}
	const label = baseName(source);
	const numbered = range(named.size + configured.length + 1).map(index => `node${index + 1}`);
	const names = [
		...(!isAlone && isNamedLikeHost(source) ? [serverNameOfHost(label)] : []),
		...numbered,
	];
	return names.find(name => !named.has(name) && !hasNamed(configured, name)) ?? 'node';
}

/** A folder's name shows a node only if corosync.conf has a node of that name. */
const namingText = (configured: readonly ConfiguredNode[]): string =>
	configured.length === 0
		? 'Add that node’s interfaces, in the same folder.'
		: `Name each node’s folder as the cluster names the node: ${listed(namesOf(configured))}.`;

/** Reports files that belong to one node when that node is unknown. Cluster-wide files need no node. */
function reportOrphan(
	{facts: {frr, tunnels, vrrp, neighbours, speeds, pings}}: MachineFiles,
	configured: readonly ConfiguredNode[],
	notes: Notes,
): void {
	const files = uniq(
		[frr, tunnels, vrrp, neighbours, speeds, pings].flat().map(({from}) => from.file),
	);
	if (files.length > 0) {
		noteDropped(
			notes,
			`Nothing shows which node ${listed(files)} came from. ${namingText(configured)}`,
			ANY_FAILURE,
		);
	}
}
