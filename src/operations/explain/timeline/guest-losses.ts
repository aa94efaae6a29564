/** Guests that died while their node ran on. Several programs log one death, and only some of them name the guest. */
import {uniq} from 'es-toolkit/array';
import type {ClusterLog} from '../reading/cluster-log.ts';
import type {Observation} from '../reading/observation.types.ts';
import {itemsBetween} from '../reading/time-search.ts';
import {hasKind} from '../reading/lines.ts';

/** The lines about one death lie this far apart at most, because freeing a large VM's memory takes a while. It is a guess. */
export const ONE_DEATH_MS = 60_000;

/** The kernel's lines can reach the journal after systemd's. */
const KERNEL_LAG_MS = 10_000;

/** Returns the first line of each death. Its `what` names the guest, or the guests that it may be. */
export function findGuestDeaths(log: ClusterLog): readonly Observation[] {
	const lastMsByGuest = new Map<string, number>();
	return log
		.ofKind('guest-killed')
		.flatMap(line => withGuest(line, log))
		.filter(({node, what = '', atMs}) => {
			const lastMs = lastMsByGuest.get(`${node} ${what}`) ?? -Infinity;
			if (atMs - lastMs <= ONE_DEATH_MS) return false;
			lastMsByGuest.set(`${node} ${what}`, atMs);
			return true;
		});
}

/** Names the guest of a line that has only its process, or drops the line if another one reports the same death by name. */
function withGuest(line: Observation, log: ClusterLog): readonly Observation[] {
	if (line.what !== undefined) return [line];
	const near = (kind: Observation['kind']) =>
		itemsBetween(log.ofKind(kind), line.atMs - KERNEL_LAG_MS, line.atMs + ONE_DEATH_MS).filter(
			({node, what}) => node === line.node && what !== undefined,
		);
	if (near('guest-killed').some(({detail}) => detail === line.detail)) return [];
	const ended = uniq(near('guest-ended').map(({what}) => what));
	return [ended.length === 0 ? line : {...line, what: ended.join(' or ')}];
}

/** The HA manager's first line about a guest on a lost node, if no line tells of the node's fencing itself. */
export const unexplainedRecovery = (log: ClusterLog): readonly Observation[] =>
	hasKind(log.observations, 'fencing', 'fenced', 'recovered')
		? []
		: log.ofKind('guest-fenced').slice(0, 1);
