import {haManagerOf, movedGuests} from '../../model/network/queries/moved-guests.ts';
import {defineFault, notRealisable} from './_fault.ts';
import {orderIsCarriedOut} from './_postconditions.ts';

export const haDisarm = defineFault({
	kind: 'ha-disarm',
	title: 'Disarmed HA on',
	description:
		'`ha-manager crm-command disarm-ha`, for the whole cluster: once running recoveries and migrations have ended, ' +
		'the nodes release their watchdogs. That needs quorum, and up to 30 s. ' +
		'Until the fault ends, no node is reset and no guest is moved or started, and a `node-maintenance` is dropped.',
	accepts: ['node', 'group'],
	unseen: ['ha-manager'],
	start({network}) {
		if (movedGuests(network).length === 0 || haManagerOf(network) === 'pacemaker') {
			throw notRealisable(
				'Proxmox VE’s HA manager does not run in this design, so there is nothing to disarm.',
				'Leave this step out.',
			);
		}
		return [{kind: 'ha-disarmed'}];
	},
	ensures: orderIsCarriedOut,
});
