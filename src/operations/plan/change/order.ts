/**
 * The order of corosync.conf's versions between two designs. Each is one that a reload accepts, and each keeps quorum:
 *
 *   dead nodes out → longer timers → QDevice and quorum overrides off → nodes and links → overrides and QDevice on → shorter timers
 */
import {difference, intersection} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import {isSameJson} from '../../../core/merge-patch.ts';
import type {Cluster, Ring} from '../../../model/network/cluster.types.ts';
import {totemSettings, writtenTotemOf} from '../../../model/network/totem-timers.ts';
import type {ConfigFile} from '../../../engines/scenario/config/config-file.ts';
import {isSameLink, memberDevicesOf, type ChangeScope} from './scope.ts';
import {lookupOf, portKey, portOf} from '../../../model/network/queries/lookup.ts';
import {linkEndsOf} from '../../procedures/servers.ts';

export type CorosyncEdit = {readonly before: ConfigFile; readonly after: ConfigFile} & Purpose;

type Purpose =
	| {readonly kind: 'add-node' | 'remove-node'; readonly node: DeviceId}
	/** A temporary link holds the cluster together while the only other one gets new addresses. */
	| {readonly kind: 'add-link' | 'remove-link'; readonly ring: Ring; readonly isTemporary: boolean}
	| {readonly kind: 'timers' | 'knet-mtu' | 'overrides' | 'add-qdevice' | 'remove-qdevice'};

/** Returns corosync.conf before and after the change. A link that stays lists the addresses of the removed and the added nodes in both. */
export function firstAndLastConfigFiles(
	{old, next, kept}: ChangeScope,
	stage: Cluster,
): readonly [first: ConfigFile, last: ConfigFile] {
	const fileOf = (cluster: Cluster, other: Cluster): ConfigFile => ({
		version: 1,
		nodes: intersection(memberDevicesOf(stage), memberDevicesOf(cluster)),
		settings: {
			...stage,
			rings: cluster.rings.map(ring => {
				const counterpart = other.rings.find(candidate => isSameLink(candidate, ring, kept));
				const others = counterpart?.addresses.filter(({device}) => !kept.includes(device)) ?? [];
				return {...ring, addresses: [...ring.addresses, ...others]};
			}),
			quorum: {
				...stage.quorum,
				twoNode: cluster.quorum.twoNode,
				expectedVotes: cluster.quorum.expectedVotes,
			},
			knetMtuBytes: cluster.knetMtuBytes,
			qdevice: stage.qdevice && cluster.qdevice,
		},
		totem: writtenTotemOf(cluster.totem),
	});
	return [fileOf(old.corosync, next.corosync), fileOf(next.corosync, old.corosync)];
}

type EditSequence = {
	readonly scope: ChangeScope;
	readonly last: ConfigFile;
	file: ConfigFile;
	readonly edits: CorosyncEdit[];
};

export function editsBetween(
	scope: ChangeScope,
	[first, last]: readonly [ConfigFile, ConfigFile],
	dead: readonly DeviceId[],
): readonly CorosyncEdit[] {
	const sequence: EditSequence = {scope, last, file: first, edits: []};
	const {added, removed} = scope;
	const alive = difference(removed, dead);
	removeNodes(sequence, intersection(removed, dead));
	const isSlower = newMembershipMs(last) >= newMembershipMs(first);
	if (isSlower) {
		setTimers(sequence);
	}
	const knetMtuBytes = Math.min(knetMtuOf(last), loweredLinkMtuBytes(scope));
	if (knetMtuBytes < knetMtuOf(first)) {
		edit(sequence, {kind: 'knet-mtu'}, {knetMtuBytes});
	}
	const areNodesChanged = added.length + removed.length > 0;
	if (areNodesChanged || !isSameJson(first.settings.qdevice, last.settings.qdevice)) {
		edit(sequence, {kind: 'remove-qdevice'}, {qdevice: null});
		if (!isPcs(sequence)) {
			setOverrides(sequence, {twoNode: false, expectedVotes: null});
		}
	}
	// A removed node has no address on a new link, so it leaves before the links change. A new node has none on an old link, so it joins afterwards.
	const goFirst = hasNewLinks(scope) ? alive : [];
	removeNodes(sequence, goFirst);
	changeLinks(sequence);
	for (const node of added) {
		editNodes(sequence, {kind: 'add-node', node}, [...sequence.file.nodes, node]);
	}
	removeNodes(sequence, difference(alive, goFirst));
	edit(
		sequence,
		{kind: 'add-qdevice'},
		{qdevice: sequence.file.settings.qdevice ?? last.settings.qdevice},
	);
	setOverrides(sequence, last.settings.quorum);
	setTimers(sequence);
	edit(sequence, {kind: 'knet-mtu'}, {knetMtuBytes: last.settings.knetMtuBytes});
	return sequence.edits;
}

/**
 * Returns the smallest MTU to which the change lowers an interface of a link, or `Infinity`. knet finds a smaller MTU only at its next
 * discovery, and the ring stalls until then, unless `knet_mtu` was lowered first.
 */
function loweredLinkMtuBytes({old, next}: ChangeScope): number {
	const {ports} = lookupOf(next);
	const sizes = linkEndsOf(old).map(
		end => [portOf(old, end).mtuBytes, ports.get(portKey(end))?.mtuBytes ?? Infinity] as const,
	);
	return Math.min(
		...sizes.map(([fromBytes, toBytes]) => (toBytes < fromBytes ? toBytes : Infinity)),
	);
}

export const hasNewLinks = ({old, next, kept}: ChangeScope): boolean =>
	next.corosync.rings.some(
		ring => !old.corosync.rings.some(candidate => isSameLink(candidate, ring, kept)),
	);

/** The token and consensus timeouts together. It only compares two files' timers, so both are computed for three nodes. */
function newMembershipMs({totem}: ConfigFile): number {
	const {effectiveTokenMs, consensusMs} = totemSettings(totem, 3);
	return effectiveTokenMs + consensusMs;
}

const isPcs = ({scope}: EditSequence): boolean => scope.old.corosync.preset === 'rhel-ha';

/** What an edit replaces: the file's node list, its timers, or some of its other settings. */
type Changes = Partial<Pick<ConfigFile, 'nodes' | 'totem'> & Omit<Cluster, 'totem'>>;

/** Appends an edit that makes these changes to the current file. It appends nothing if the file would stay the same. */
function edit(
	sequence: EditSequence,
	purpose: Purpose,
	{nodes, totem, ...settings}: Changes,
): void {
	const before = sequence.file;
	const changed = {
		...withSettings(before, settings),
		nodes: nodes ?? before.nodes,
		totem: totem ?? before.totem,
	};
	if (isSameJson(changed, before)) {
		return;
	}
	const {quorum, qdevice} = changed.settings;
	// pcs writes two_node by itself whenever it changes the nodes or the QDevice.
	const setsTwoNode = isPcs(sequence) && /-(node|qdevice)$/.test(purpose.kind);
	const twoNode = setsTwoNode
		? changed.nodes.length === 2 && qdevice === null && !quorum.autoTieBreaker
		: quorum.twoNode;
	sequence.file = {
		...withSettings(changed, {quorum: {...quorum, twoNode}}),
		version: before.version + 1,
	};
	sequence.edits.push({...purpose, before, after: sequence.file});
}

function editNodes(sequence: EditSequence, purpose: Purpose, nodes: readonly DeviceId[]): void {
	edit(sequence, purpose, {
		nodes: intersection(memberDevicesOf(sequence.file.settings), nodes),
	});
}

function removeNodes(sequence: EditSequence, nodes: readonly DeviceId[]): void {
	for (const node of nodes) {
		editNodes(
			sequence,
			{kind: 'remove-node', node},
			sequence.file.nodes.filter(other => other !== node),
		);
	}
}

function setOverrides(
	sequence: EditSequence,
	{twoNode, expectedVotes}: Pick<Cluster['quorum'], 'twoNode' | 'expectedVotes'>,
): void {
	edit(
		sequence,
		{kind: 'overrides'},
		{quorum: {...sequence.file.settings.quorum, twoNode, expectedVotes}},
	);
}

/** Sets corosync's timers, with the priorities and heartbeats of the links that stay. */
function setTimers(sequence: EditSequence): void {
	const {file, last, scope} = sequence;
	const rings = file.settings.rings.map(ring => {
		const wanted = ringNumbered(last, ring.linkNumber);
		return wanted !== undefined && isSameLink(ring, wanted, scope.kept)
			? {...ring, knetLinkPriority: wanted.knetLinkPriority, heartbeat: wanted.heartbeat}
			: ring;
	});
	edit(sequence, {kind: 'timers'}, {rings, totem: last.totem});
}

export const ringNumbered = ({settings}: ConfigFile, number: number): Ring | undefined =>
	settings.rings.find(({linkNumber}) => linkNumber === number);

/** corosync refuses a new address on a link that it has. So such a link is removed and added again, while another one carries the ring. */
function changeLinks(sequence: EditSequence): void {
	const {last, scope} = sequence;
	const rings = (): readonly Ring[] => sequence.file.settings.rings;
	const add = (ring: Ring, isTemporary = false): void => {
		const all = [...rings(), ring].sort((a, b) => a.linkNumber - b.linkNumber);
		edit(sequence, {kind: 'add-link', ring, isTemporary}, {rings: all});
	};
	const remove = (ring: Ring, isTemporary = false): void => {
		const others = rings().filter(({linkNumber}) => linkNumber !== ring.linkNumber);
		edit(sequence, {kind: 'remove-link', ring, isTemporary}, {rings: others});
	};
	const before = sequence.file;
	for (const ring of last.settings.rings.filter(
		({linkNumber}) => !ringNumbered(before, linkNumber),
	)) {
		add(ring);
	}
	for (const ring of before.settings.rings) {
		const wanted = ringNumbered(last, ring.linkNumber);
		if (wanted !== undefined && !isSameLink(ring, wanted, scope.kept)) {
			const temporary = rings().length > 1 ? null : {...wanted, linkNumber: 1, udpPort: 5406};
			if (temporary !== null) {
				add(temporary, true);
			}
			remove(ring);
			add(wanted);
			if (temporary !== null) {
				remove(temporary, true);
			}
		}
	}
	for (const ring of rings().filter(({linkNumber}) => !ringNumbered(last, linkNumber))) {
		remove(ring);
	}
}

export const withSettings = (file: ConfigFile, settings: Partial<Cluster>): ConfigFile => ({
	...file,
	settings: {...file.settings, ...settings},
});

export const knetMtuOf = ({settings}: ConfigFile): number => settings.knetMtuBytes ?? Infinity;
