/** The check of all that tunnels, routing and virtual IPs have added to the network. */
import {pingsOf} from '../apply/pings.ts';
import {runOn} from '../../procedures/shell.ts';
import {configurableServersOf, idsOf} from '../../procedures/servers.ts';
import type {SetupStep} from '../export.types.ts';
import type {Network} from '../../../model/network/network.types.ts';

export function pathsStep(network: Network): SetupStep {
	const hosts = configurableServersOf(network).filter(server =>
		pingsOf(network, server).some(({isDirect}) => !isDirect),
	);
	return {
		title: 'Check every path',
		commands: runOn(
			idsOf(hosts),
			'sh apply.sh ping all',
			'to ping through tunnels, routers and virtual IPs',
		),
	};
}
