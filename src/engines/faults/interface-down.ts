import * as z from 'zod';

import type {DeviceId} from '../../core/ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {DaemonTarget} from '../interface/daemon-targets.ts';
import type {Effect} from '../interface/effect.types.ts';
import type {Target} from './_target.types.ts';
import {cablesBeneath} from '../../model/network/queries/cables-beneath.ts';
import {devicesOfTargets, cuts} from './_effects.ts';
import {defineFault, notRealisable} from './_fault.ts';
import {OF_SILENT_OUTAGE} from './_unseen.ts';
import {cablesAreDead} from './_postconditions.ts';

export const interfaceDown = defineFault({
	kind: 'interface-down',
	title: 'Interface taken down at',
	description:
		'Somebody takes an interface of a server down (`ip link set … down`, `ifdown`): the NICs beneath it lose their links, at both ends. ' +
		'An OpenVPN client on it has no route, and backs off. A tunnel’s interface takes that end of the tunnel down, and an overlay as the target every end.',
	accepts: ['node', 'overlay'],
	unseen: OF_SILENT_OUTAGE,
	params: z.strictObject({
		interface: z
			.string()
			.min(1)
			.max(15)
			.describe('Its name, such as `vmbr0`: a NIC, bond, bridge or tunnel. An overlay needs none.')
			.optional(),
	}),
	details: params => (params.interface === undefined ? [] : [params.interface]),
	start: ({network, targets, params}) =>
		targets.flatMap((target): readonly Effect[] => {
			const port = params.interface ?? '';
			const effects = [
				...tunnelEndsAt(network, target, port).map((end): Effect => ({
					kind: 'daemon',
					...end,
					action: 'stop',
				})),
				...serversOf([target]).flatMap(device =>
					cuts(cablesAt(network, device, port), 'no-carrier').map(cut => ({
						...cut,
						takenDown: {device, port},
					})),
				),
			];
			if (effects.length === 0) {
				throw notRealisable(
					port === ''
						? 'The step names no `interface`.'
						: `"${target.selector}" has no interface \`${port}\` with a cable beneath it.`,
					'Name a NIC, a bond, a bridge or a tunnel; the NIC beneath a VLAN goes down with all of its VLANs.',
				);
			}
			return effects;
		}),
	ensures: ({network, targets, params: {interface: port = ''}}) => [
		...targets
			.flatMap(target => tunnelEndsAt(network, target, port))
			.map(end => ({kind: 'daemon', ...end, state: 'stopped'}) as const),
		...cablesAreDead(
			serversOf(targets).flatMap(device => cablesAt(network, device, port)),
			'no-carrier',
		),
	],
});

const serversOf = (targets: readonly Target[]) =>
	devicesOfTargets(targets.filter(({kind}) => kind !== 'overlay'));

const isTunnel = ({overlays}: Network, device: DeviceId, port: string): boolean =>
	overlays.some(({members}) => members.some(end => end.device === device && end.port === port));

const cablesAt = (network: Network, device: DeviceId, port: string) =>
	isTunnel(network, device, port) ? [] : cablesBeneath(network, device, port);

const tunnelEndsAt = ({overlays}: Network, target: Target, port: string): readonly DaemonTarget[] =>
	overlays.flatMap(({id, members}) =>
		members
			.filter(end =>
				target.kind === 'overlay'
					? id === target.name && ['', end.port].includes(port)
					: target.devices.includes(end.device) && end.port === port,
			)
			.map(({device}) => ({device, daemon: `overlay:${id}` as const})),
	);
