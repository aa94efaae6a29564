/** A plan's steps for each edit of corosync.conf. */
import {difference, compact} from 'es-toolkit/array';
import {allVotes, whyQdeviceWeakens} from '../../../model/network/queries/votes.ts';
import {capital, joined, oneOrMany} from '../../../core/text.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {clusterIn, type ConfigFile} from '../../../engines/scenario/config/config-file.ts';
import type {Instruction, PlanStep, ScenarioStep} from '../../procedures/step.types.ts';
import {quorumCommand, LINKS_COMMAND} from '../../procedures/health.ts';
import {nodeSelector, runOn, instruction, planStep} from '../../procedures/shell.ts';
import {
	commandsBetween,
	editCopy,
	editorOf,
	INSTALL_SHARED,
	LOCAL_FILE,
	SHARED_FILE,
	toolOf,
} from './commands.ts';
import {COPY} from './edit-lines.ts';
import type {CorosyncEdit} from './order.ts';
import {changedKeys, quorumKeys, totemKeys, writtenEdit} from './written-edit.ts';
import {sentences} from '../../procedures/blocks.ts';

/** The assumed time for an edit and its check. */
const EDIT_MS = 120_000;

/**
 * The step that makes one edit of corosync.conf. `stage` is the old design with all new hardware in place, and `absent` lists the nodes that
 * are down and are removed later.
 */
export function editStep(
	stage: Network,
	edit: CorosyncEdit,
	absent: readonly DeviceId[],
): PlanStep {
	const {before, after} = edit;
	const editor = editorOf(edit);
	const isNewToken = tokenMsOf(before) !== tokenMsOf(after);
	const reloadsAgain = isNewToken && (edit.kind === 'timers' || edit.kind === 'add-link');
	const running = difference(after.nodes, absent);
	return {
		...wordsOf(edit),
		commands: [
			...commandsBetween(edit),
			...(reloadsAgain ? runOn(editor, 'sleep 5 && corosync-cfgtool -R') : []),
		],
		check: checkOf(stage, after, edit.kind),
		ifFails:
			'Make no further edit, and restart no node. `journalctl -u corosync` on the node that differs says why; fix that, or take the way back.',
		wayBack: instruction(wayBackText(edit), commandsBetween({before: after, after: before})),
		durationMs: EDIT_MS,
		cost: null,
		scenario: [
			{editConfig: writtenEdit(stage, before, after)},
			...(edit.kind === 'add-node' ? [{startCluster: `node:${edit.node}`, after: '2s'}] : []),
			...(reloadsAgain ? [{reloadCorosync: nodeSelector(stage, editor), after: '5s'}] : []),
			running.length === after.nodes.length
				? applied(stage, after)
				: {expect: {quorate: nodeSelector(stage, running)}},
		],
	};
}

const tokenMsOf = (file: ConfigFile): number => clusterIn(file).totem.effectiveTokenMs;

const applied = (stage: Network, {nodes}: ConfigFile): ScenarioStep => ({
	expect: {config: 'applied', links: 'connected', quorate: nodeSelector(stage, nodes)},
});

const PCS_PASSWORD = ' Give `hacluster` a password there; pcs then asks for it.';

/** Notes that prepare the reader for each tool's prompts and messages. */
const NOTES = {
	pvecm: {
		join: ' The command asks for the root password of the node that it names, and to accept its fingerprint.',
		qdevice:
			' The setup logs in there as root over SSH, and Debian refuses root’s password. ' +
			'So first add the first node’s `/root/.ssh/id_rsa.pub` to `/root/.ssh/authorized_keys` there.',
		removal: ' `Could not kill node` is harmless here, since the node is off.',
	},
	pcs: {
		join: PCS_PASSWORD,
		qdevice: PCS_PASSWORD,
		removal:
			' pcs needs `--force`, and warns about quorum, because the node is off and cannot be asked.',
	},
	none: {join: ' The copies need an SSH login as root.', qdevice: '', removal: ''},
};

const notesOf = (file: ConfigFile) => NOTES[toolOf(file) ?? 'none'];

function fencingNote({kind, node, before}: Extract<CorosyncEdit, {node: unknown}>): string {
	if ((before.settings.fencing?.agent ?? null) === null) {
		return '';
	}
	return kind === 'add-node'
		? ` After the last step, test its fencing with \`stonith_admin --reboot ${node}\` while it has no guests.`
		: ' Then delete its fence device, if it has one of its own.';
}

function wordsOf(edit: CorosyncEdit): Pick<PlanStep, 'title' | 'text'> {
	const {before, after} = edit;
	const notes = notesOf(before);
	switch (edit.kind) {
		case 'add-node':
			return {
				title: `Add ${edit.node} to the cluster`,
				text: `It must have no guests, and the same versions as the others. Every other node has to be up.${notes.join}${fencingNote(edit)}`,
			};
		case 'remove-node':
			return {
				title: `Remove ${edit.node} from the cluster`,
				text:
					'A node that stays in the list still counts towards quorum. ' +
					`Never boot it on this network again before it is reinstalled.${notes.removal}${fencingNote(edit)}`,
			};
		case 'add-link':
		case 'remove-link':
			return linkWords(edit);
		case 'timers':
			return timerWords(edit);
		case 'knet-mtu':
		case 'overrides': {
			const keys = changedKeys(
				{...totemKeys(before), ...quorumKeys(before)},
				{...totemKeys(after), ...quorumKeys(after)},
			);
			const changes = Object.entries(keys).map(([key, value]) =>
				value === null || value === false
					? `remove \`${key}\``
					: `set \`${key}: ${Number(value)}\``,
			);
			return {title: capital(joined(changes))};
		}
		case 'add-qdevice':
			return qdeviceWords(edit);
		case 'remove-qdevice':
			return {
				title: 'Remove the QDevice',
				text: 'Its votes and its algorithm depend on the number of nodes, so it goes before anything about them changes.',
			};
	}
}

function qdeviceWords({before, after}: CorosyncEdit): Pick<PlanStep, 'title' | 'text'> {
	const harm = whyQdeviceWeakens(clusterIn(after));
	const needs = `has to accept TCP 5403 from the nodes.${notesOf(before).qdevice}`;
	return {
		title: `Set up the QDevice on ${after.settings.qdevice?.device ?? ''}`,
		text: sentences(harm, `It ${needs}`),
	};
}

function timerWords({before, after}: CorosyncEdit): Pick<PlanStep, 'title' | 'text'> {
	return {
		title: 'Set corosync’s timers and link settings',
		...(before.totem.tokenMs !== after.totem.tokenMs ||
		before.totem.tokenCoefficientMs !== after.totem.tokenCoefficientMs
			? {
					text: 'Up to corosync 3.1.10, the links’ heartbeats follow a new token only at the next reload, so reload twice.',
				}
			: {}),
	};
}

function linkWords({
	kind,
	ring,
	isTemporary,
	before,
	after,
}: Extract<CorosyncEdit, {ring: unknown}>): Pick<PlanStep, 'title' | 'text'> {
	const link = `${isTemporary ? 'the temporary ' : ''}link ${ring.linkNumber}`;
	if (kind === 'remove-link') {
		const [fromMs, toMs] = [tokenMsOf(before), tokenMsOf(after)];
		const shorter =
			' Without link 0 corosync leaves out the token’s coefficient, ' +
			`so the token falls from ${formatDurationMs(fromMs)} to ${formatDurationMs(toMs)} until that link is back.`;
		const text = `Go on only if another link is connected between all nodes.${toMs < fromMs ? shorter : ''}`;
		return {title: `Remove ${link}`, text};
	}
	return {
		title: `Add ${link} over ${ring.over}`,
		...(isTemporary && {
			text:
				'corosync refuses a reload that changes an address on a link that it has, ' +
				'and keeps quorum on the old addresses until a node restarts. ' +
				'So this link carries the cluster while the other is removed and added again.',
		}),
	};
}

function checkOf(stage: Network, file: ConfigFile, kind: CorosyncEdit['kind']): Instruction {
	const {members, rings, qdevice, quorum} = clusterIn(file);
	const votes = allVotes({members, qdevice});
	const numbers = rings.map(({linkNumber}) => String(linkNumber));
	const facts = compact([
		'`config_version` is that of the file',
		'`reload_status` is 1 or missing',
		kind === 'timers' && `the token is ${tokenMsOf(file)} (${formatDurationMs(tokenMsOf(file))})`,
		`every peer is \`connected\` on ${oneOrMany(numbers, 'link', 'links')} ${joined(numbers)}`,
		`the cluster is quorate with ${votes} of ${quorum.expectedVotes ?? votes} votes`,
	]);
	const keys = `totem.config_version config.reload_status${kind === 'timers' ? ' runtime.config.totem.token' : ''}`;
	return instruction(
		`On every node: ${facts.join('; ')}. Quorum alone does not show a refused reload.`,
		runOn(file.nodes, [
			`grep config_version ${toolOf(file) === 'pvecm' ? SHARED_FILE : LOCAL_FILE}`,
			`corosync-cmapctl ${keys}`,
			LINKS_COMMAND,
			quorumCommand(stage),
		]),
	);
}

function wayBackText(edit: CorosyncEdit): string {
	if ('node' in edit) {
		return edit.kind === 'add-node'
			? `Power ${edit.node} off and remove it. Reinstall it before the next try.`
			: `Reinstall ${edit.node}, and add it as a new node.`;
	}
	if (edit.kind === 'add-qdevice' || edit.kind === 'remove-qdevice') {
		return edit.kind === 'add-qdevice' ? 'Remove it.' : 'Set it up again.';
	}
	return 'Undo the edit with a higher `config_version`. An old copy of the file would be ignored.';
}

/** Returns the steps for a cluster without quorum, whose shared file is read-only. The local files get the new links first. */
export function rescueSteps(
	stage: Network,
	versions: {readonly before: ConfigFile; readonly after: ConfigFile},
): readonly PlanStep[] {
	const {before, after} = versions;
	const editConfig = writtenEdit(stage, before, after);
	const everybody = nodeSelector(stage, after.nodes);
	const editLocal = (edit: typeof versions) =>
		editCopy(after.nodes, edit, {
			source: LOCAL_FILE,
			install: `cp ${COPY} ${LOCAL_FILE} && systemctl restart corosync`,
		});
	const local: PlanStep = {
		title: 'Add the new link to every local file, and restart corosync',
		text: 'Without quorum /etc/pve is read-only, and a reload reaches no other node. Make the same edit on every node.',
		commands: editLocal(versions),
		check: instruction(
			'The cluster is quorate, and every peer is `connected` on the new link.',
			runOn(after.nodes, [LINKS_COMMAND, quorumCommand(stage)]),
		),
		wayBack: instruction('Undo the edit on every node.', editLocal({before: after, after: before})),
		durationMs: EDIT_MS,
		cost: {
			consequence: 'frozen',
			text: 'Nothing can be started or changed until the nodes have met on the new link.',
		},
		scenario: [
			{editConfig, file: 'local'},
			{restartCorosync: everybody},
			{expect: {quorate: everybody}},
		],
	};
	const shared = planStep({
		title: 'Copy the local file to /etc/pve',
		text: 'Otherwise the next edit of the shared file takes the new link away again.',
		commands: runOn(editorOf(versions), `cp ${LOCAL_FILE} ${COPY} && ${INSTALL_SHARED}`),
		check: instruction(
			'The files do not differ.',
			runOn(after.nodes, `diff ${SHARED_FILE} ${LOCAL_FILE}`),
		),
		durationMs: EDIT_MS,
		scenario: [{editConfig}, {expect: {config: 'applied', quorate: everybody}}],
	});
	return toolOf(before) === 'pvecm' ? [local, shared] : [local];
}
