/** Ceph's `noout` flag, without which OSDs that are down for ten minutes are marked out and their copies rebuilt. */
import {compact, intersection} from 'es-toolkit/array';
import {joined} from '../../core/text.ts';
import type {DeviceId} from '../../core/ids.ts';
import {shellLine} from '../../core/shell-line.ts';
import type {Network} from '../../model/network/network.types.ts';
import {type Bracket, bracket, faultId, nodeSelector, runOn, instruction} from './shell.ts';
import {monitorHostsOf, osdHostsOf} from './servers.ts';

export const osdHostsAmong = (
	network: Network,
	servers: readonly DeviceId[],
): readonly DeviceId[] => intersection(servers, osdHostsOf(network));

/** Returns the command that sets or clears `noout`. Without hosts, it applies to all of Ceph. */
export const nooutCommand = (verb: 'set' | 'unset', hosts: readonly DeviceId[] = []): string =>
	shellLine(['ceph', 'osd', hosts.length === 0 ? verb : `${verb}-group`, 'noout', ...hosts]);

/** Sets `noout` for the OSD hosts among `servers`, or for all of Ceph if those are all. Returns `null` if there is no such host. */
export function noout(network: Network, servers: readonly DeviceId[]): Bracket | null {
	const hosts = osdHostsAmong(network, servers);
	const [first] = hosts;
	if (first === undefined) {
		return null;
	}
	const isAll = hosts.length === osdHostsOf(network).length;
	const command = (verb: 'set' | 'unset'): string => nooutCommand(verb, isAll ? [] : hosts);
	const whose = isAll ? '' : ` for ${joined(hosts)}`;
	const id = faultId(network, 'noout', first);
	const health = runOn([first], 'ceph health detail');
	return bracket(
		{
			title: `Set Ceph’s noout flag${whose}`,
			commands: runOn([first], command('set')),
			check: instruction(
				'Ceph warns of the flag. It shows `HEALTH_WARN` until the flag is unset, so do not wait for `HEALTH_OK`.',
				health,
			),
			scenario: [{fault: 'ceph-noout', target: nodeSelector(network, hosts), id}],
		},
		{
			title: `Unset Ceph’s noout flag${whose}`,
			commands: runOn([first], command('unset')),
			check: instruction('The warning is gone.', health),
			scenario: [{heal: id}],
		},
	);
}

/** Returns the commands that ask Ceph whether the servers' OSDs and monitors may stop. They exit with 16 if not. */
export function okToStop(network: Network, servers: readonly DeviceId[]): readonly string[] {
	const hosts = osdHostsAmong(network, servers);
	const monitors = intersection(servers, monitorHostsOf(network));
	const osds = hosts.map(host => `$(${shellLine(['ceph', 'osd', 'ls-tree', host])})`);
	return compact([
		hosts.length > 0 && `ceph osd ok-to-stop ${osds.join(' ')}`,
		...(monitors.length === 0 ? [] : [shellLine(['ceph', 'mon', 'ok-to-stop', ...monitors])]),
	]);
}
