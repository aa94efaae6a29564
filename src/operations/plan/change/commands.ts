/**
 * Writes the commands that turn one version of corosync.conf into the next. They use pvecm or pcs where possible, and
 * otherwise edit a copy.
 */
import {difference, differenceWith, intersection} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import {isSameJson} from '../../../core/merge-patch.ts';
import {shellLine} from '../../../core/shell-line.ts';
import {clusterIn, type ConfigFile} from '../../../engines/scenario/config/config-file.ts';
import type {Qdevice} from '../../../model/network/cluster.types.ts';
import {hasHaManager} from '../../../model/network/queries/moved-guests.ts';
import {
	nodeLinksOf,
	pcsdLines,
	pcsQdevice,
	pvecmAdd,
	pvecmQdevice,
} from '../../procedures/membership.ts';
import {runOn} from '../../procedures/shell.ts';
import type {Commands} from '../../procedures/step.types.ts';
import {COPY, editLines, interfaceKeys, keyLines, netKeys, nodeKeys} from './edit-lines.ts';
import {quorumKeys, totemKeys} from './written-edit.ts';
import {withSettings} from './order.ts';

export const LOCAL_FILE = '/etc/corosync/corosync.conf';
export const SHARED_FILE = '/etc/pve/corosync.conf';

export function toolOf({settings: {preset}}: ConfigFile): 'pvecm' | 'pcs' | null {
	return hasHaManager(preset) ? 'pvecm' : preset === 'rhel-ha' ? 'pcs' : null;
}

type Versions = {readonly before: ConfigFile; readonly after: ConfigFile};

/** Returns the node on which the file is edited, which is the first one that both versions list. */
export const editorOf = ({before, after}: Versions): readonly DeviceId[] =>
	intersection(before.nodes, after.nodes).slice(0, 1);

export function commandsBetween(versions: Versions): readonly Commands[] {
	const {before, after} = versions;
	const [added] = difference(after.nodes, before.nodes);
	const [removed] = difference(before.nodes, after.nodes);
	const [had, has] = [before.settings.qdevice, after.settings.qdevice];
	if (added !== undefined) {
		return addNode(versions, added);
	}
	if (removed !== undefined) {
		return removeNode(versions, removed);
	}
	if (has !== null && had === null) {
		return addQdevice(versions, has);
	}
	return had !== null && has === null ? removeQdevice(versions) : editEverywhere(versions);
}

/**
 * Edits a copy in two separate blocks, so that the admin reads the diff before installing it. Each backup is named
 * after its version, so none is overwritten.
 */
export function editCopy(
	on: readonly DeviceId[],
	versions: Versions,
	{source, install}: {readonly source: string; readonly install: string},
): readonly Commands[] {
	return [
		...runOn(on, [
			`cp ${source} "/root/corosync.conf.version-$(awk '/config_version/ {print $2}' ${source})"`,
			`cp ${source} ${COPY}`,
			...editLines(versions.before, versions.after, source),
			`diff ${source} ${COPY}`,
		]).map(box => ({...box, expected: expectedDiff(versions.before, versions.after)})),
		...runOn(
			on,
			`corosync -t -c ${COPY} && ${install}`,
			'once the diff is as expected (the test ends with “exiting normally”)',
		),
	];
}

export const INSTALL_SHARED = `cp ${COPY} ${SHARED_FILE}.new && mv ${SHARED_FILE}.new ${SHARED_FILE}`;

function editEverywhere(versions: Versions): readonly Commands[] {
	const {before, after} = versions;
	const editor = editorOf(versions);
	const tool = toolOf(before);
	if (tool === 'pvecm') {
		return editCopy(editor, versions, {source: SHARED_FILE, install: INSTALL_SHARED});
	}
	const others = difference(after.nodes, editor);
	const spread =
		tool === 'pcs'
			? ['pcs cluster sync', 'pcs cluster reload corosync']
			: [
					...others.map(node => shellLine(['scp', LOCAL_FILE, `${node}:${LOCAL_FILE}`])),
					'corosync-cfgtool -R',
				];
	const install = [`cp ${COPY} ${LOCAL_FILE}`, ...spread].join(' && ');
	return editCopy(editor, versions, {source: LOCAL_FILE, install});
}

function addNode(versions: Versions, node: DeviceId): readonly Commands[] {
	const editor = editorOf(versions);
	const cluster = clusterIn(versions.after);
	const peer =
		cluster.rings[0]?.addresses.find(({device}) => editor.includes(device))?.address ?? '';
	switch (toolOf(versions.before)) {
		case 'pvecm':
			return cluster.members
				.filter(({device}) => device === node)
				.flatMap(member => [
					...runOn([node], pvecmAdd(cluster, member, peer)),
					...(member.votes === 0 ? removeVote(versions, node) : []),
				]);
		case 'pcs': {
			const addresses = nodeLinksOf(cluster, node).map(({address}) => `addr=${address}`);
			const join = shellLine(['pcs', 'cluster', 'node', 'add', node, ...addresses]);
			const disk = cluster.fencing?.agent === 'fence_sbd' ? ' device=<DISK>' : '';
			return [
				...runOn([node], [...pcsdLines(true), 'passwd hacluster']),
				...runOn(
					editor,
					`${shellLine(['pcs', 'host', 'auth', node, '-u', 'hacluster'])} && ${join}${disk} --start --enable`,
				),
			];
		}
		case null:
			return [
				...runOn(
					editor,
					shellLine(['scp', '-p', '/etc/corosync/authkey', `${node}:/etc/corosync/`]),
				),
				...editEverywhere(versions),
				...runOn(
					[node],
					`systemctl enable --now corosync${cluster.fencing === null ? '' : ' pacemaker'}`,
				),
			];
	}
}

/** Edits a new node's votes down to 0, because `pvecm add` gives every node at least one. */
function removeVote({after}: Versions, node: DeviceId): readonly Commands[] {
	const members = after.settings.members.map(member =>
		member.device === node ? {...member, votes: 1} : member,
	);
	return editEverywhere({before: withSettings(after, {members}), after});
}

function removeNode(versions: Versions, node: DeviceId): readonly Commands[] {
	const tool = toolOf(versions.before);
	const name = shellLine([node]);
	// pcs asks the node itself whether quorum would be lost, and refuses without an answer.
	const commands = {
		pvecm: `pvecm delnode ${name}`,
		pcs: `pcs cluster node remove ${name} --skip-offline --force`,
	};
	return tool === null ? editEverywhere(versions) : runOn(editorOf(versions), commands[tool]);
}

function addQdevice(versions: Versions, qdevice: Qdevice): readonly Commands[] {
	const {before, after} = versions;
	const {device} = qdevice;
	const tool = toolOf(before);
	const install = tool === 'pcs' ? 'dnf install' : 'apt install';
	const packages = [
		...runOn([device], `${install} ${tool === 'pcs' ? 'pcs ' : ''}corosync-qnetd`),
		...runOn(after.nodes, `${install} corosync-qdevice`),
	];
	if (tool === 'pcs') {
		return [...packages, ...pcsQdevice(after.nodes, qdevice)];
	}
	if (tool === null) {
		return [
			...packages,
			...editEverywhere(versions),
			...runOn(after.nodes, 'systemctl enable --now corosync-qdevice'),
		];
	}
	// pvecm chooses the QDevice's settings itself. Those in which the design differs are edited afterwards.
	const isOdd = after.nodes.length % 2 === 1;
	const writtenByPvecm: Qdevice = {
		...qdevice,
		algorithm: isOdd ? 'lms' : 'ffsplit',
		votes: isOdd ? after.nodes.length - 1 : 1,
		tieBreaker: 'lowest',
		keepActivePartitionTieBreaker: true,
	};
	const asPvecmHasIt = withSettings(after, {qdevice: writtenByPvecm});
	return [
		...packages,
		...pvecmQdevice(after.nodes, qdevice),
		...(isSameJson(writtenByPvecm, qdevice)
			? []
			: [
					...editEverywhere({before: asPvecmHasIt, after}),
					...runOn(after.nodes, 'systemctl restart corosync-qdevice'),
				]),
	];
}

function removeQdevice(versions: Versions): readonly Commands[] {
	const tool = toolOf(versions.before);
	return tool === null
		? [
				...editEverywhere(versions),
				...runOn(versions.after.nodes, 'systemctl disable --now corosync-qdevice'),
			]
		: runOn(
				editorOf(versions),
				tool === 'pvecm' ? 'pvecm qdevice remove' : 'pcs quorum device remove',
			);
}

const EXPECTED_DIFF_TEXT =
	'Expect these lines in any order. Only braces and default values may be missing or come on top';

/** Describes what `diff` has to show after an edit. The real file's order, indentation and version are not known. */
function expectedDiff(before: ConfigFile, after: ConfigFile): NonNullable<Commands['expected']> {
	const hadDevice = before.settings.qdevice !== null;
	const [was, is] = [settingsOf(before, hadDevice), settingsOf(after, hadDevice)];
	const onlyIn = (settings: readonly Setting[], others: readonly Setting[]): readonly string[] =>
		differenceWith(settings, others, isSameJson).map(({line}) => line);
	const removed = [...onlyIn(was, is), 'config_version: N'];
	const added = [...onlyIn(is, was), 'config_version: N+1'];
	return {
		text: EXPECTED_DIFF_TEXT,
		lines: [...removed.map(line => `< ${line}`), ...added.map(line => `> ${line}`)],
	};
}

/** A line of the file, and the section that has it. */
type Setting = {readonly section: string; readonly line: string};

function settingsOf(file: ConfigFile, hadDevice: boolean): readonly Setting[] {
	const {members, rings, qdevice} = clusterIn(file);
	const inSection = (section: string, keys: Parameters<typeof keyLines>[0]): readonly Setting[] =>
		keyLines(keys, '').map(line => ({section, line}));
	return [
		...members.flatMap(member => inSection(`node ${member.device}`, nodeKeys(member, rings))),
		...inSection('quorum', quorumKeys(file)),
		...(qdevice === null
			? []
			: inSection('device', {model: 'net', votes: qdevice.votes, ...netKeys(qdevice, hadDevice)})),
		...inSection('totem', totemKeys(file)),
		...rings.flatMap(ring => inSection(`link ${ring.linkNumber}`, interfaceKeys(ring))),
	];
}
