/**
 * Reads the limits that all labs share. A Docker daemon that runs in a container itself, as in CI or in LXC, reports the whole machine's
 * processors and memory, and only its control groups tell how much of them it may use.
 */
import type {HostConfig} from 'dockerode';
import {minOf} from '../../core/lists.ts';
import type {DockerClient} from './client.ts';
import {oneOffSpec, runOneOff} from './one-off.ts';

/** Both are `Infinity` without a limit. */
export type HostLimits = {readonly processors: number; readonly availableBytes: number};

const NO_LIMITS: HostLimits = {processors: Infinity, availableBytes: Infinity};

const GROUPS = '/run/control-groups';

/**
 * Prints a line for each limit of the groups above the container's own, in version 2 or 1 (cgroups(7)). The kernel gives up inactive
 * caches before it refuses memory.
 */
export const limitsScript = (root: string, ownGroups: string): string => `
exec 2>/dev/null
inactive() { sed -n "s/^$1 //p" memory.stat; }
limits() {
	[ -f memory.max ] && echo memory $(cat memory.max memory.current) $(inactive inactive_file)
	[ -f memory.limit_in_bytes ] && echo memory $(cat memory.limit_in_bytes memory.usage_in_bytes) $(inactive total_inactive_file)
	[ -f cpu.max ] && echo cpu $(cat cpu.max)
	[ -f cpu.cfs_quota_us ] && echo cpu $(cat cpu.cfs_quota_us cpu.cfs_period_us)
}
while IFS=: read -r _ controllers group; do
	while [ -n "$group" ]; do
		group=\${group%/*}
		(cd "${root}/$controllers$group" && limits)
	done
done <${ownGroups}
true`;

/** A daemon that refuses the mount has no limits that could be known. */
export async function readHostLimits(client: DockerClient, image: string): Promise<HostLimits> {
	const rights: HostConfig & {CgroupnsMode: 'host'} = {
		CgroupnsMode: 'host',
		Mounts: [{Type: 'bind', Source: '/sys/fs/cgroup', Target: GROUPS, ReadOnly: true}],
	};
	const spec = oneOffSpec(image, limitsScript(GROUPS, '/proc/self/cgroup'), rights);
	return runOneOff(client, spec).then(parseLimits, () => NO_LIMITS);
}

/** No limit reads `max` in version 2, and -1 for the processors in version 1. */
export function parseLimits(output: string): HostLimits {
	const limitsOn = (key: string) =>
		output
			.split('\n')
			.map(line => line.split(' '))
			.filter(([first, limit]) => first === key && Number(limit) > 0)
			.map(words => words.slice(1).map(Number));
	const free = limitsOn('memory').map(([limit = 0, used = 0, cached = 0]) => limit - used + cached);
	const shares = limitsOn('cpu').map(([quota = 0, period = 1]) => quota / period);
	return {processors: minOf(shares, Infinity), availableBytes: minOf(free, Infinity)};
}
