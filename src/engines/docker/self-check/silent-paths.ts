/** Sends probes along the daemons' paths, and says which stayed silent. The responders have to run at both ends. */
import {isIpv6} from '../../../core/address-family.ts';
import {groupBy} from '../../../core/group-by.ts';
import {type Lab, nodeOf} from '../lab.ts';
import {CONTAINERS_AT_ONCE, inParallel} from '../parallel.ts';
import {answersIn} from '../probes/ask-peers.ts';
import {executeOwn} from '../processes/exec.ts';
import type {DaemonPath, PathEnd} from './expected-paths.ts';

/** rp-probe first sends a probe that pays for ARP. It then waits a second at most for the one that counts. */
const ONE_PROBE = ['rp-probe', 'ping', '--count', '1', '--timeout-ms', '1000'] as const;

type Question = {readonly path: DaemonPath; readonly from: PathEnd; readonly to: string};

/**
 * Probes each path once, from one end. The ends take turns from round to round, because a tunnel behind NAT opens only from the
 * inside.
 */
export async function silentPaths(
	lab: Lab,
	paths: readonly DaemonPath[],
	round: number,
): Promise<readonly DaemonPath[]> {
	const questions = paths.flatMap(path => questionOf(path, round));
	const byProber = groupBy(questions, ({from, to}) =>
		[from.device, from.address, isIpv6(to)].join(),
	);
	const silent = await inParallel([...byProber.values()], CONTAINERS_AT_ONCE, async own => {
		const [{from}] = own;
		const {stdout} = await executeOwn(nodeOf(lab, from.device).container, [
			...ONE_PROBE,
			...(from.address === null ? [] : ['--from', from.address]),
			...[...new Set(own.map(({to}) => to))].flatMap(to => ['--to', to]),
		]);
		const answered = answersIn(stdout).filter(({received}) => received === 1);
		return own.filter(({to}) => !answered.some(answer => answer['to'] === to));
	});
	return silent.flat().map(({path}) => path);
}

function questionOf(path: DaemonPath, round: number): Question | readonly [] {
	const [one, other] = path.ends;
	const [from, to] = round % 2 === 0 || one.address === null ? [one, other] : [other, one];
	return to.address === null ? [] : {path, from, to: to.address};
}
