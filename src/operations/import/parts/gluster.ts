/** Writes the design's Gluster volumes: the node of each brick, and the options that decide what a failure costs. */
import {chunk, uniqBy} from 'es-toolkit/array';
import {listed} from '../../../core/text.ts';
import type {StackSpec} from '../../../model/design/design.types.ts';
import {firstAddresses, formatOverKey, ownerOf, waysOf} from '../cluster/ways.ts';
import type {GlusterInfo, Sourced} from '../facts.types.ts';
import {
	ANY_FAILURE,
	noteDropped,
	type Notes,
	type Scope,
} from '../../../model/draft/import-notes.ts';
import {freeName} from '../../../model/edit/spec.ts';
import {canonical} from '../addresses.ts';
import type {ImportedCluster} from '../cluster/cluster.ts';
import {resolved} from '../cluster/names.ts';
import {countOf} from '../formats/_options.ts';
import {namesOf} from '../named.ts';
import {cite} from '../notes.ts';
import {oneOf, recordOf, stated, unlessEmpty} from '../stated.ts';

type GlusterSpec = NonNullable<StackSpec['gluster']>;
type VolumeSpec = GlusterSpec['volumes'][string];

export function importGluster(cluster: ImportedCluster, notes: Notes): GlusterSpec | null {
	const {nodes, facts} = cluster;
	const infos = uniqBy(facts.gluster, volume => volume.name);
	const volumes = infos.flatMap(info => volumesOf(info, cluster, notes));
	const hosts = infos.flatMap(volume => volume.bricks);
	const addresses = hosts.flatMap(host => canonical(resolved(facts, host)) ?? []);
	const brickNodes = nodes.filter(({name}) =>
		volumes.some(([, {bricks}]) => bricks.includes(name)),
	);
	const ways = waysOf(
		nodes.filter(({name}) =>
			volumes.some(([, {bricks, clients = []}]) => [...bricks, ...clients].includes(name)),
		),
		// A name that is in no hosts file is assumed to resolve to the node's first address.
		unlessEmpty(addresses) ?? firstAddresses(brickNodes),
	);
	if (volumes.length === 0) return null;
	const reached = recordOf(volumes, ([name, {clients = [], ...volume}]) => [
		name,
		stated<VolumeSpec>({...volume, clients: unlessEmpty(clients.filter(client => client in ways))}),
	]);
	return {over: formatOverKey(ways), volumes: reached};
}

/** Returns the nodes that mount a volume. In Proxmox VE, these are all nodes unless the storage lists some. */
function clientsOf(volume: string, {facts, members}: ImportedCluster): string[] {
	const storages = facts.storages.filter(
		storage => storage.type === 'glusterfs' && storage.volume === volume,
	);
	return namesOf(members).filter(name =>
		storages.some(storage => storage.nodes?.includes(name) ?? true),
	);
}

/** Imports a volume. A distributed volume becomes one replicated volume for each set of bricks, and the first names the others. */
function volumesOf(
	info: Sourced<GlusterInfo>,
	cluster: ImportedCluster,
	notes: Notes,
): readonly (readonly [string, VolumeSpec])[] {
	const {nodes, facts} = cluster;
	const {name, copies, bricks, arbiter, from} = info;
	const unknown = bricks.filter(host => ownerOf(nodes, facts, host) === undefined);
	const leaveOut = (why: string, scope: Scope = ANY_FAILURE) => {
		noteDropped(notes, `Gluster volume ${name} is left out: ${why}.`, {from, ...scope});
		return [];
	};
	if (/disperse/i.test(info.type))
		return leaveOut('it is erasure-coded, and a design has whole copies only');
	if (copies < 2) return leaveOut(`it keeps no copies (${info.type})`, {});
	if (unknown.length > 0) return leaveOut(`no file describes ${listed(unknown)}`);
	const owners = bricks.map(host => ownerOf(nodes, facts, host)?.name ?? '');
	const sets = chunk(owners, copies);
	const otherSets = sets
		.slice(1)
		.map((_, index) => freeName(`${name}-${index + 2}`, namesOf(facts.gluster)));
	if (otherSets.length > 0) {
		noteDropped(
			notes,
			`Gluster volume ${name} is distributed over ${sets.length} replica sets, and its guests need all: ${listed([name, ...otherSets])} in the design. ` +
				'The live lab stops a guest only with the first set.',
			{from, ...ANY_FAILURE},
		);
	}
	return sets.map((group, index) => {
		const storeName = otherSets[index - 1] ?? name;
		cite(notes, ['stack', 'gluster', 'volumes', storeName], from);
		return [
			storeName,
			stated<VolumeSpec>({
				bricks: group,
				clients: clientsOf(name, cluster),
				arbiter: arbiter || null,
				distributedWith: index === 0 ? unlessEmpty(otherSets) : null,
				options: unlessEmpty(optionsOf(info)),
			}),
		] as const;
	});
}

const NUMBERS = ['network.ping-timeout', 'network.frame-timeout', 'cluster.quorum-count'] as const;
const QUORUM_TYPES = ['none', 'auto', 'fixed'] as const;

const optionsOf = ({options}: GlusterInfo): NonNullable<VolumeSpec['options']> =>
	stated({
		...recordOf(NUMBERS, key => [key, countOf(options.get(key))]),
		'cluster.quorum-type': oneOf(QUORUM_TYPES, options.get('cluster.quorum-type')),
		'cluster.server-quorum-type': oneOf(['server'], options.get('cluster.server-quorum-type')),
	});
