/** The last check: the running cluster against its design. */
import {forEach, WORKSTATION} from '../../procedures/blocks.ts';
import {runOn} from '../../procedures/shell.ts';
import {proxmoxVersion} from '../../procedures/servers.ts';
import type {SetupStep} from '../export.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import type {Network} from '../../../model/network/network.types.ts';

export function auditStep(network: Network): SetupStep | null {
	if (proxmoxVersion(network) === 0) {
		return null;
	}
	return {
		title: 'Compare with the design',
		commands: runOn(WORKSTATION, [
			'mkdir -p reports',
			...forEach('host', memberIds(network), host => [
				`ssh root@${host} pvereport >reports/${host}.txt`,
			]),
			'ringproof audit <DESIGN> reports',
		]),
	};
}
