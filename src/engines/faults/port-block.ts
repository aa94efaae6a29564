import * as z from 'zod';

import {wholeNumber} from '../../core/fields.ts';
import {defineFault} from './_fault.ts';
import {OF_OUTAGE} from './_unseen.ts';
import {devicesOfTargets} from './_effects.ts';

const protocolsOf = (written: 'tcp' | 'udp' | 'both') =>
	written === 'both' ? (['tcp', 'udp'] as const) : [written];

export const portBlock = defineFault({
	kind: 'port-block',
	title: 'Blocked port at',
	description:
		'A firewall rule on a server stops what other machines send to one TCP or UDP port, on open connections too. ' +
		'The simulator knows only the ports of corosync’s knet links; any other needs the live lab.',
	accepts: ['node', 'group'],
	unseen: [...OF_OUTAGE, 'other-ports'],
	params: z.strictObject({
		port: wholeNumber('The port on which the service listens.', {min: 1, max: 65_535}),
		protocol: z
			.enum(['tcp', 'udp', 'both'])
			.default('both')
			.describe('Which of the two is blocked.'),
		mode: z
			.enum(['drop', 'reject'])
			.default('drop')
			.describe('drop: the sender gets no answer. reject: it gets a refusal at once.'),
	}),
	details: ({port, protocol}) => [
		`${protocol === 'both' ? 'port' : `${protocol.toUpperCase()} port`} ${port}`,
	],
	start: ({targets, params: {port, protocol, mode}}) =>
		devicesOfTargets(targets).flatMap(device =>
			protocolsOf(protocol).map(blocked => ({
				kind: 'block-port',
				device,
				protocol: blocked,
				portNumber: port,
				mode,
			})),
		),
	ensures: ({targets, params: {port: portNumber, protocol: written}}) =>
		devicesOfTargets(targets).flatMap(device =>
			protocolsOf(written).map(protocol => ({kind: 'blocked-port', device, protocol, portNumber})),
		),
});
