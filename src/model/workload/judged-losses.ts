import type {DeviceId} from '../../core/ids.ts';
import type {Network} from '../network/network.types.ts';

/**
 * Returns the sets of servers with guests that fail together, except sites whose loss is accepted. No server stands for a similar one,
 * because the numbers of its guests decide where they go.
 */
export function judgedLosses(network: Network): readonly (readonly DeviceId[])[] {
	const homes = new Set(network.workload.services.map(({server}) => server));
	const isSiteAccepted = network.requirements.survival.survive.site === 'accept';
	const losses = network.failureDomains
		.filter(
			({kind, devices}) =>
				devices.some(id => homes.has(id)) && !(kind === 'site' && isSiteAccepted),
		)
		.map(({devices}) => devices);
	return [...new Map(losses.map(devices => [devices.join(), devices])).values()];
}
