import * as z from 'zod';

import {cablesBeneath} from '../../model/network/queries/cables-beneath.ts';
import {devicesOfTargets, cuts} from './_effects.ts';
import {defineFault, notRealisable} from './_fault.ts';
import {OF_OUTAGE} from './_unseen.ts';
import {cablesAreDead} from './_postconditions.ts';

export const interfaceDown = defineFault({
	kind: 'interface-down',
	title: 'Interface taken down at',
	description:
		'Somebody takes an interface of a server down (`ip link set … down`, `ifdown`): the NICs beneath it lose their links, at both ends. ' +
		'An OpenVPN client on it has no route, and backs off.',
	accepts: ['node'],
	unseen: OF_OUTAGE,
	params: z.strictObject({
		interface: z
			.string()
			.min(1)
			.max(15)
			.describe('Its name, such as `vmbr0`: a NIC, bond or bridge.'),
	}),
	details: params => [params.interface],
	start: ({network, targets, params}) =>
		targets.flatMap(({devices, selector}) => {
			const effects = devices.flatMap(device => {
				const takenDown = {device, port: params.interface};
				const beneath = cuts(cablesBeneath(network, device, params.interface), 'no-carrier');
				return beneath.map(cut => ({...cut, takenDown}));
			});
			if (effects.length === 0) {
				throw notRealisable(
					`"${selector}" has no interface \`${params.interface}\` with a cable beneath it.`,
					'Name a NIC, a bond or a bridge; the NIC beneath a VLAN goes down with all of its VLANs.',
				);
			}
			return effects;
		}),
	ensures: ({network, targets, params}) =>
		cablesAreDead(
			devicesOfTargets(targets).flatMap(device => cablesBeneath(network, device, params.interface)),
			'no-carrier',
		),
});
