/**
 * From what people have at hand to a design:
 *
 *   files ─collect→ machines ─cluster/→ nodes, links, networks ─parts/→ design ─valid→ a design that is taken ─write→ text
 *
 * Text in, text and findings out: nothing is read, run or asked here.
 */
import {intersection, uniq} from 'es-toolkit/array';
import {withoutEmpty} from '../../core/merge-patch.ts';
import {listed, counted} from '../../core/text.ts';
import type {PurposeName} from '../../model/design/presets/purposes.ts';
import type {DesignSpec, StackSpec} from '../../model/design/design.types.ts';
import {withChecksum} from '../../core/checksum.ts';
import {buildImportedCluster, type ImportedCluster} from './cluster/cluster.ts';
import {plainName} from './cluster/names.ts';
import {holdingsOf} from './cluster/stack.ts';
import type {MachineFacts, Unread} from './facts.types.ts';
import {collect, type InputFile} from './input/collect.ts';
import {
	createNotes,
	noteDropped,
	noteMinor,
	EVERYTHING,
	noteSerious,
	type Inconsistency,
	type Notes,
	type Question,
	HA_QUESTION,
} from '../../model/draft/import-notes.ts';
import {namesOf} from './named.ts';
import {ask} from './notes.ts';
import {importVirtualAddresses} from './parts/addresses.ts';
import {importCeph} from './parts/ceph.ts';
import {importDrbd} from './parts/drbd.ts';
import {importFencing} from './parts/fencing.ts';
import {importGluster} from './parts/gluster.ts';
import {importHosts} from './parts/hosts.ts';
import {withImportedPings} from './parts/measured.ts';
import {importOverlays} from './parts/overlay.ts';
import {importPacemakerResources} from './parts/resources.ts';
import {reportSilentMeshNics} from './parts/strict-arp.ts';
import {importRouting} from './parts/routing.ts';
import {importServers} from './parts/servers.ts';
import {importServices} from './parts/services.ts';
import {importStack} from './parts/stack.ts';
import {importSharedDisks} from './parts/shared-disks.ts';
import {askAboutSpeeds} from './parts/speeds.ts';
import {importTraffic} from './parts/traffic.ts';
import {inferWiring, type Wired} from './parts/wiring.ts';
import {recordOf, stated} from './stated.ts';
import {askAboutCopiedLines, askAboutUnreachable, unconfirmedOf} from './unconfirmed.ts';
import {validDesign, type Valid} from './valid.ts';
import {byWeight, writeDesign} from '../../model/draft/write.ts';

export type {InputFile} from './input/collect.ts';

export type Imported = {
	/** The design as YAML, or `null` if the files describe no machine. */
	readonly text: string | null;
	readonly nodes: readonly string[];
	/** The nodes whose own files were given. The others are assumed to be like them. */
	readonly reported: readonly string[];
	readonly findings: readonly Inconsistency[];
	/** The open questions, the most important first. */
	readonly questions: readonly Question[];
	/** The lines that no reader understood. */
	readonly unread: readonly Unread[];
	readonly unknownFiles: readonly string[];
	/** The kinds of files and output that were recognised, such as `corosync.conf`. */
	readonly formats: readonly string[];
	/** The NICs, such as `pve1.eno1`, whose link speed or other end a file shows. */
	readonly seen: {readonly speeds: readonly string[]; readonly neighbours: readonly string[]};
	/** The networks whose switches are unknown. The option `switches` supplies them. */
	readonly openNetworks: Wired['open'];
};

export type ImportOptions = {
	/** Which NICs go to which switch: `1`, `2`, or such as `eno1,eno3/eno2,eno4`. */
	readonly switches?: string | undefined;
	/** The cluster's purpose, which no file states. */
	readonly purpose?: PurposeName | undefined;
	/** Storages that stay in the design even where no guest uses them. */
	readonly storages?: readonly string[];
	/** The servers that have `arp_ignore` unless a file says otherwise. */
	readonly strictArp?: readonly string[];
	/** The texts of the entries of `unconfirmed` that the owner has confirmed. */
	readonly confirmed?: readonly string[];
};

export function importFiles(
	named: readonly InputFile[],
	{switches, purpose, storages = [], confirmed = [], ...internal}: ImportOptions = {},
): Imported {
	const notes = createNotes();
	const {machines, unread, unknownFiles, usedFiles} = collect(withShortNames(named), notes);
	const cluster = buildImportedCluster(machines, notes, storages);
	const {facts, members, nodes} = cluster;
	reportWhatReadersFound(facts, notes);
	const hasAddresses = holdingsOf(members).length > 0;
	if (members.length > 0 && !hasAddresses)
		noteDropped(notes, 'No interface in the files has an address.');
	const wired = hasAddresses ? inferWiring(cluster, switches, notes) : null;
	const drafted =
		wired &&
		designOf(
			{...draftOf(cluster, wired.wiring, notes), ...(purpose && {requirements: {purpose}})},
			notes,
		);
	const valid = drafted && withImportedPings(drafted, nodes, notes);
	if (valid !== null) {
		reportSilentMeshNics(valid.network, {nodes, presumed: internal.strictArp}, notes);
		askAboutUnreachable(valid.network, notes);
		askAboutSpeeds(valid, notes);
		askAboutCopiedLines(valid.network, notes);
	}
	const questions = byWeight(notes.questions);
	const open = questions.filter(({text}) => !confirmed.includes(text));
	const unconfirmed = unconfirmedOf({...notes, questions}, unread, confirmed);
	return {
		text:
			valid &&
			designText(
				withRecord(valid.spec, unconfirmed),
				{...notes, questions: open},
				{usedFiles, confirmed},
			),
		nodes: namesOf(members),
		reported: namesOf(nodes.filter(({isAssumed}) => !isAssumed)),
		findings: notes.findings,
		questions: open,
		unread,
		unknownFiles,
		formats: uniq(facts.formats),
		...cablingOf(cluster, wired),
	};
}

function reportWhatReadersFound(facts: MachineFacts, notes: Notes): void {
	for (const {value, from} of facts.defects) noteSerious(notes, value, from);
	for (const {value, ...where} of facts.dropped) noteDropped(notes, value, where);
	for (const {value, from} of facts.notCopied) noteMinor(notes, value, from);
}

function designText(
	spec: DesignSpec,
	notes: Notes,
	{usedFiles, confirmed}: Readonly<Record<'usedFiles' | 'confirmed', readonly string[]>>,
): string {
	const text = writeDesign(spec, notes, headOf(usedFiles));
	// Answers are the owner's work, like edits, so a design with answers gets no checksum.
	return confirmed.length > 0 ? text : withChecksum(text, 'import');
}

function cablingOf(
	cluster: ImportedCluster,
	wired: Wired | null,
): Pick<Imported, 'seen' | 'openNetworks'> {
	const {told: knownNics = [], open = []} = wired ?? {};
	const neighbours = intersection(nicsIn(cluster, 'neighbours'), knownNics);
	return {seen: {speeds: nicsIn(cluster, 'speeds'), neighbours}, openNetworks: open};
}

const nicsIn = ({nodes}: ImportedCluster, key: 'speeds' | 'neighbours'): readonly string[] =>
	uniq(nodes.flatMap(({name, facts}) => facts[key].map(({nic}) => `${name}.${nic}`)));

function draftOf(cluster: ImportedCluster, wiring: Wired['wiring'], notes: Notes): DesignSpec {
	const {facts, nodes, members, tunnels} = cluster;
	const names = namesOf(members);
	const stack = stated<StackSpec>({
		...importStack(cluster, notes),
		routing: importRouting(nodes, notes),
		ceph: importCeph(cluster, notes),
		gluster: importGluster(cluster, notes),
		drbd: importDrbd(cluster, notes),
		...importSharedDisks(cluster, notes),
		fencing: importFencing({cluster, wiring}, notes),
	});
	askAboutStack(stack, facts, notes);
	return {
		schemaVersion: 2,
		name: stack.clusterName ?? plainName(names[0] ?? 'cluster'),
		title: `${counted(names.length, 'node')}: ${listed(names, 6)}`,
		servers: importServers(cluster, notes),
		...wiring,
		overlays: importOverlays(tunnels, nodes, notes),
		hosts: importHosts(members, notes),
		stack,
		addresses: importVirtualAddresses(nodes, notes),
		services: {
			...importServices(cluster, stack, notes),
			...importPacemakerResources(cluster, stack, notes),
		},
		traffic: importTraffic(cluster, notes),
	};
}

function askAboutStack(
	{preset, fencing}: DesignSpec['stack'],
	{formats, haResources, haRules}: MachineFacts,
	notes: Notes,
): void {
	if (fencing !== undefined) return;
	const hasOnlyRules = haResources.length === 0 && haRules.length > 0;
	const isHaKnown =
		formats.includes('ha-manager status') ||
		(formats.includes('HA configuration') && !hasOnlyRules);
	if (preset === 'none') {
		ask(
			notes,
			'Do these servers form a cluster? No corosync.conf is among the files, so the design has none. Add /etc/pve/corosync.conf.',
			{weight: 120, path: ['stack']},
		);
	} else if (!preset.startsWith('proxmox')) {
		ask(
			notes,
			'Does Pacemaker fence nodes, and what does it run? corosync.conf does not show it; nothing is assumed. Add the output of `cibadmin --query`.',
			{weight: 91, path: ['stack'], failures: ['*'], checks: ['split-brain-never']},
		);
	} else if (!isHaKnown) {
		ask(notes, HA_QUESTION, {weight: 91, path: ['stack']});
	}
}

/** Returns a valid design. If the cluster cannot be described, it falls back on a design with only the machines. */
function designOf(draft: DesignSpec, notes: Notes): Valid | null {
	const complete = validDesign(draft, notes);
	if ('spec' in complete) {
		return complete;
	}
	noteDropped(
		notes,
		`The cluster is left out, and the design has only the servers. ${complete.obstacle}`,
		EVERYTHING,
	);
	const servers = recordOf(
		Object.entries(draft.servers),
		([name, {nodeid: _id, votes: _votes, ...server}]) => [name, server],
	);
	const machines = validDesign(
		{
			...draft,
			servers,
			stack: {preset: 'none'},
			services: {},
			traffic: {},
		},
		notes,
	);
	if ('spec' in machines) {
		return machines;
	}
	noteDropped(notes, machines.obstacle, EVERYTHING);
	return null;
}

/** Strips the folders that all files share from their names, because a name is shown beside every value. */
function withShortNames(
	files: readonly InputFile[],
): readonly (InputFile & {readonly path: string})[] {
	const parts = files.map(({name}) => name.split('/'));
	const [first = []] = parts;
	const shared = first.findIndex((part, depth) =>
		parts.some(other => other[depth] !== part || depth >= other.length - 1),
	);
	return files.map((file, index) => ({
		...file,
		path: file.name,
		name: (parts[index] ?? []).slice(shared).join('/'),
	}));
}

/** Puts the open questions at the top of the design, and leaves out empty sections. */
function withRecord(
	{schemaVersion, name, title, ...rest}: DesignSpec,
	unconfirmed: NonNullable<DesignSpec['unconfirmed']>,
): DesignSpec {
	const parts: object = {unconfirmed, ...rest};
	return {schemaVersion, name, title, ...withoutEmpty({...parts})} as DesignSpec;
}

const headOf = (files: readonly string[]): readonly string[] => [
	`Imported from ${listed(files, 8)}.`,
	'Comments name the file and line that a value comes from.',
	'For each entry of `unconfirmed`, correct the design if needed and add `confirmed: true`. Then run `ringproof check`.',
];
