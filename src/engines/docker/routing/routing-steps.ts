/** The loopback address of a server that others have a route to, and its own routes where somebody has written them down. */
import {addressBits} from '../../../core/address-family.ts';
import type {Network, Server} from '../../../model/network/network.types.ts';
import {routedKernel} from '../../../model/network/queries/routed-hops.ts';
import {LOOPBACK} from '../../../model/network/routing.types.ts';
import {hasStrictArpInLab} from '../layer2/server-steps.ts';
import {ip} from '../layer2/steps.ts';
import type {ToolCall} from '../layer2/steps.types.ts';

export function loopbackSteps(network: Network, server: Server): readonly ToolCall[] {
	const router = network.routing?.servers.find(({device}) => device === server.id);
	if (router === undefined) {
		return [];
	}
	// `borrowing` are the NICs that get the loopback's address too, and `fixed` are the static routes.
	const {borrowing, fixed} = routedKernel(network, server, hasStrictArpInLab(network, server));
	return [
		...[LOOPBACK, ...borrowing].map(name =>
			ip('address', 'replace', `${router.address}/${addressBits(router.address)}`, 'dev', name),
		),
		...fixed.map(({address, port}) =>
			ip('route', 'replace', address, 'dev', port, 'src', router.address),
		),
	];
}
