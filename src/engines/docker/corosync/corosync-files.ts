/** The lab nodes' corosync.conf files, and what the real daemons say that they run. */
import type {CorosyncFiles, RunningConfig} from '../../interface/corosync-files.ts';
import {putFiles, putFilesFromOutside} from '../files.ts';
import {canRun, labNodeOf, type Lab, type LabNode} from '../lab.ts';
import {execute} from '../processes/exec.ts';
import {COROSYNC_CONF_PATH, formatCorosyncConf} from './corosync-conf.ts';
import {needQnetd} from './corosync-process.ts';

/** The tools wait for ever for a corosync that is frozen or that forms no ring. */
const TOOL_SECONDS = '20';

/** corosync's CS_OK. */
const RELOADED = 1;

export function liveCorosyncFiles(lab: () => Lab): CorosyncFiles {
	return {
		write: async (device, config) => {
			const node = labNodeOf(lab(), device);
			node.config = config;
			await (canRun(node) ? putFiles : putFilesFromOutside)(node.container, [
				{path: COROSYNC_CONF_PATH, content: formatCorosyncConf(config), mode: 0o644},
			]);
			if (config.qdevice !== null) {
				await needQnetd(lab(), config.qdevice.device);
			}
		},
		reload: async device => {
			await runTool(labNodeOf(lab(), device), ['corosync-cfgtool', '-R']);
		},
		ask: async device => {
			const node = labNodeOf(lab(), device);
			const keys = await runTool(node, [
				'corosync-cmapctl',
				'totem.config_version',
				'config.reload_status',
				'runtime.config.totem.token',
			]);
			return parseRunningConfig(keys, await runTool(node, ['corosync-cfgtool', '-n']));
		},
	};
}

async function runTool(node: LabNode, words: readonly string[]): Promise<string> {
	if (!canRun(node) || !node.running.has('corosync')) {
		return '';
	}
	return (await execute(node.container, ['timeout', '-s', 'KILL', TOOL_SECONDS, ...words])).stdout;
}

/**
 * `keys` has lines of corosync-cmapctl, such as `totem.config_version (u64) = 3`. `nodeStatus` is from `corosync-cfgtool -n`, with a
 * `nodeid: 2` line for each peer and a `LINK: 0 … connected` line for each link that is up. Returns `null` if corosync did not answer.
 */
function parseRunningConfig(keys: string, nodeStatus: string): RunningConfig | null {
	const values = new Map(
		[...keys.matchAll(/^(\S+) \(\w+\) = (\d+)$/gm)].map(([, key, value]) => [key, Number(value)]),
	);
	const tokenMs = values.get('runtime.config.totem.token');
	if (tokenMs === undefined) {
		return null;
	}
	const connected = nodeStatus.split(/^nodeid: /m).flatMap(peer =>
		[...peer.matchAll(/LINK: (\d) .* connected/g)].map(([, link]) => ({
			peer: Number.parseInt(peer, 10),
			link: Number(link),
		})),
	);
	return {
		version: values.get('totem.config_version') ?? 0,
		tokenMs,
		connected,
		hasRefused: (values.get('config.reload_status') ?? RELOADED) !== RELOADED,
	};
}
