/** Lists simpler replacements for a fault, with which a schedule is shrunk. None breaks more than the original does. */
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {SingleStep} from './schedule.types.ts';
import {cablesOfDevices} from '../../../model/network/queries/cable-ends.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';

const SIMPLER_FAULTS: Readonly<Record<string, string>> = {
	'node-stop': 'node-crash',
	'node-freeze': 'node-crash',
	'daemon-freeze': 'daemon-kill',
};

/**
 * A site becomes one of its servers or switches, a switch or a provider one of its cables, and a server its cluster daemon. A stop or a
 * freeze becomes a crash or a kill, and a cut loses its parameters. No replacement leads back to an earlier step, so shrinking always ends.
 */
export function simplerSteps(network: Network, step: SingleStep): readonly SingleStep[] {
	const {fault, target, params} = step;
	const simpler = SIMPLER_FAULTS[fault];
	const isPlainCable = fault === 'cable-cut' && Object.keys(params).length === 0;
	return [
		...smallerTargets(network, step),
		...(simpler === undefined ? [] : [{fault: simpler, target, params}]),
		...(fault === 'cable-cut' && !isPlainCable ? [{fault, target, params: {}}] : []),
	];
}

function smallerTargets(network: Network, {fault, target}: SingleStep): readonly SingleStep[] {
	const name = target.slice(target.indexOf(':') + 1);
	switch (fault) {
		case 'site-down':
			return machinesAt(network, name);
		case 'provider-down':
			return network.devices
				.filter(device => device.kind === 'router' && device.provider === name)
				.flatMap(({id}) => cutsAt(network, id));
		case 'switch-down':
		case 'partition':
			return cutsAt(network, name as DeviceId);
		case 'node-kill':
		case 'node-crash':
			return daemonKills(network, target, name);
		default:
			return [];
	}
}

/** Returns the steps that kill the cluster's daemon on this server. */
function daemonKills({cluster}: Network, target: string, name: string): readonly SingleStep[] {
	const isMember = memberIds({cluster}).some(id => id === name);
	const isArbiter = cluster?.qdevice?.device === name;
	const daemon = isMember ? 'corosync' : isArbiter ? 'corosync-qnetd' : null;
	return daemon === null ? [] : [{fault: 'daemon-kill', target, params: {daemon}}];
}

function machinesAt({devices}: Network, site: string): readonly SingleStep[] {
	return devices
		.filter(device => device.site === site && device.kind !== 'router')
		.map(({id, kind}) =>
			kind === 'server'
				? {fault: 'node-kill', target: `node:${id}`, params: {}}
				: {fault: 'switch-down', target: `switch:${id}`, params: {}},
		);
}

const cutsAt = (network: Network, device: DeviceId): readonly SingleStep[] =>
	cablesOfDevices(network, [device]).map(id => ({
		fault: 'cable-cut',
		target: `cable:${id}`,
		params: {},
	}));
