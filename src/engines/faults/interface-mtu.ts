import * as z from 'zod';

import {wholeNumber} from '../../core/fields.ts';
import {deviceOf} from '../../model/network/queries/lookup.ts';
import {defineFault, notRealisable} from './_fault.ts';
import {OF_OUTAGE} from './_unseen.ts';
import {devicesOfTargets} from './_effects.ts';

export const interfaceMtu = defineFault({
	kind: 'interface-mtu',
	title: 'Smaller MTU at',
	description:
		'Somebody lowers the MTU of a server’s interface (`ip link set … mtu`). To raise one, begin with this fault and end it.',
	accepts: ['node'],
	unseen: [...OF_OUTAGE, 'large-packets'],
	params: z.strictObject({
		interface: z.string().min(1).max(15).describe('Its name, such as `eth1`.'),
		mtu: wholeNumber('In bytes, at most the design’s.', {min: 576, max: 65_535}),
	}),
	start: ({network, targets, params: {interface: port, mtu: mtuBytes}}) =>
		devicesOfTargets(targets).map(device => {
			const designed = deviceOf(network, device).ports.find(({name}) => name === port);
			if (designed === undefined || designed.mtuBytes < mtuBytes) {
				throw notRealisable(
					`${device} has no interface \`${port}\` with an MTU of ${mtuBytes} or more.`,
					'Give the design the largest MTU that the interface ever has.',
				);
			}
			return {kind: 'mtu', device, port, mtuBytes};
		}),
	ensures: ({targets, params: {interface: port, mtu: mtuBytes}}) =>
		devicesOfTargets(targets).map(device => ({kind: 'mtu', device, port, mtuBytes})),
});
