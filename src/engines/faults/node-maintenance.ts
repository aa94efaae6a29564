import {isHaManaged} from '../interface/cluster-daemons.ts';
import {defineFault, notRealisable} from './_fault.ts';
import {devicesOfTargets} from './_effects.ts';
import {orderIsCarriedOut} from './_postconditions.ts';

export const nodeMaintenance = defineFault({
	kind: 'node-maintenance',
	title: 'Maintenance mode of',
	titleWithPacemaker: 'Standby of',
	description:
		'`ha-manager crm-command node-maintenance enable`: highly available guests move to other servers while they run, ' +
		'and return when the fault ends. What the HA manager does not run stays. With Pacemaker it is `pcs node standby`.',
	accepts: ['node'],
	unseen: ['ha-manager', 'migration-data'],
	start({network, targets}) {
		const devices = devicesOfTargets(targets);
		const stranger = devices.find(device => !isHaManaged(network, device));
		if (stranger !== undefined) {
			throw notRealisable(
				`No HA manager runs on "${stranger}", so nothing can evacuate it.`,
				'Make a guest `highlyAvailable`, or shut the server down with `node-stop`.',
			);
		}
		return devices.map(device => ({kind: 'maintenance', device}));
	},
	ensures: orderIsCarriedOut,
});
