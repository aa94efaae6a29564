/** Whether a node could be fenced just now. Load delays corosync, so it is sent only where the answer is known to be no. */
import {
	type CommandResults,
	findCommandResult,
	gapOf,
	isMissing,
	outputOf,
	recordedCommand,
	script,
} from '../collect/script.ts';

const READ = {
	/** watchdog-mux keeps this folder while a manager has the watchdog open (pve-ha-manager, watchdog-mux.c). */
	marker: ['test', '-e', '/run/watchdog-mux.active'],
	/** /proc may hide other users' processes. */
	seesAll: ['test', '-r', '/proc/1/comm'],
	daemons: ['pgrep', '-lx', 'pve-ha-.rm|pacemakerd|sbd|wdmd'],
	status: ['ha-manager', 'status'],
} as const;

export const WATCHDOG_SCRIPT = script(Object.values(READ).map(recordedCommand));

/** Says why load must not be sent, or returns `null` if it may. */
export function loadObstacle(answers: CommandResults): string | null {
	const marker = findCommandResult(answers, READ.marker)?.exitCode;
	const daemons = findCommandResult(answers, READ.daemons);
	if (marker === 0) return 'its HA watchdog is armed';
	if (daemons === undefined || daemons.exitCode > 1)
		return unknown(gapOf(answers, READ.daemons).measured);
	if (marker !== 1 || outputOf(answers, READ.seesAll) === null) {
		return unknown('its processes are hidden from this user');
	}
	const fencer = /\b(pacemakerd|sbd|wdmd)$/m.exec(daemons.output)?.[1];
	if (fencer !== undefined) return `${fencer} runs, and may fence it`;
	return managerObstacle(answers, daemons.exitCode === 0);
}

const unknown = (why: string): string => `its watchdog cannot be read: ${why}`;

/** The lines are those of pve-ha-manager, API2/HA/Status.pm. Before 5.1.3 there is none about fencing. */
function managerObstacle(answers: CommandResults, managersRun: boolean): string | null {
	if (isMissing(answers, READ.status) && !managersRun) return null;
	const status = outputOf(answers, READ.status);
	if (status === null) return unknown(gapOf(answers, READ.status).measured);
	if (!/^quorum OK$/m.test(status)) return unknown('`ha-manager status` shows no quorum');
	if (/^fencing (?!standby|disarmed)|watchdog active/m.test(status)) return 'HA is armed';
	if (/^fencing disarmed/m.test(status)) return null;
	if (/^(master|lrm) \S+ \((active|maintenance|lost_agent_lock)/m.test(status))
		return 'HA is armed';
	return managersRun && /^service /m.test(status)
		? 'HA has guests, and may arm at any moment'
		: null;
}
