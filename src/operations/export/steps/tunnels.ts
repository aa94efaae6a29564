/** The runbook's step that creates the tunnels' keys and files, and starts them at boot. */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network, Overlay} from '../../../model/network/network.types.ts';
import {overlayKindOf, findTunnelFlaw, tunnelDaemon} from '../../../model/overlays/index.ts';
import {forEach, formatNameRanges, runEach, when, WORKSTATION} from '../../procedures/blocks.ts';
import {runOn, instruction} from '../../procedures/shell.ts';
import type {Commands} from '../../procedures/step.types.ts';
import {isRhel} from '../../procedures/servers.ts';
import {placeholderIdentity} from '../placeholders.ts';
import type {ServerFile, SetupStep} from '../export.types.ts';
import {bootOrderFiles} from '../boot-order.ts';
import {isInMainFile, tunnelStanza} from '../tunnel-stanzas.ts';
import {devicesOfEnds} from '../../../model/workload/storage/kind.ts';

export function tunnelsStep(network: Network): SetupStep | null {
	const {overlays} = network;
	if (overlays.length === 0) {
		return null;
	}
	const files = [
		...overlays.flatMap(overlay => overlayFiles(network, overlay)),
		...devicesIn(overlays).flatMap(device => bootOrderFiles(network, device)),
	];
	if (isRhel(network)) {
		const left =
			`Set up ${formatNameRanges(overlays.map(({id}) => id))} as the files in ` +
			'each server’s folder have them for Debian, and start them before corosync.';
		return {title: 'Tunnels', left: [left], files, commands: []};
	}
	const later = overlays.filter(overlay => !comesWithNetwork(overlay));
	const keyed = devicesIn(overlays.filter(overlay => overlayKindOf(overlay).identity !== 'none'));
	return {
		title: 'Tunnels',
		left: [
			...overlays.filter(overlay => overlayKindOf(overlay).notInLab !== undefined).map(vendorNote),
			...overlays
				.flatMap(overlay => findTunnelFlaw(overlays, overlay) ?? [])
				.map(({reason, remedy}) => `${reason} ${remedy}`),
			...overlays.flatMap(overlay => overlayKindOf(overlay).setupNote?.(overlay) ?? []),
		],
		packages: overlays.map(overlay => ({
			on: devicesIn([overlay]),
			names: overlayKindOf(overlay).packaged?.packages ?? [],
		})),
		files,
		commands: [
			...keyCommands(keyed),
			...runEach(devicesIn(later), device => [
				'sh apply.sh install tunnels',
				...when(bootOrderFiles(network, device).length > 0, 'systemctl daemon-reload'),
				...later.flatMap(overlay => startCommands(network, overlay, device)),
			]),
		],
		...(later.length > 0 && {
			check: instruction('`ip -br address` shows each tunnel’s interface.'),
			ifFails: 'To go back, stop the tunnels and run `sh apply.sh restore tunnels`.',
		}),
	};
}

/**
 * Whether an overlay is set up in the network step. It then needs no key or daemon, and a bridge that lists its port
 * depends on it.
 */
export const comesWithNetwork = (overlay: Overlay): boolean =>
	overlayKindOf(overlay).stanza !== undefined && overlayKindOf(overlay).identity === 'none';

const devicesIn = (overlays: readonly Overlay[]): readonly DeviceId[] =>
	uniq(overlays.flatMap(({members}) => devicesOfEnds(members)));

function vendorNote({id, kind, members, innerMtuBytes}: Overlay): string {
	const addresses = members.flatMap(({device, address}) =>
		address === null ? [] : [`${device} ${address}`],
	);
	return (
		`Install ${kind} from its vendor, and set up the network ${id} at its controller, ` +
		`with MTU ${innerMtuBytes} and these addresses: ${addresses.join(', ')}.`
	);
}

function keyCommands(devices: readonly DeviceId[]): readonly Commands[] {
	return [
		...runOn(
			devices,
			'sh apply.sh keys',
			'to make the keys; the private ones never leave their server',
		),
		...runOn(
			WORKSTATION,
			[
				...forEach('host', devices, host => [
					`ssh root@${host} 'tar -C ringproof -cf - public' | tar -xf -`,
				]),
				...forEach('host', devices, host => [
					`tar -cf - public | ssh root@${host} 'tar -C ringproof -xof -'`,
				]),
			],
			'to give every server the public keys',
		),
	];
}

function overlayFiles(network: Network, overlay: Overlay): readonly ServerFile[] {
	const set = comesWithNetwork(overlay) ? 'network' : 'tunnels';
	const moved = overlayKindOf(overlay).packaged?.moved?.(overlay.id) ?? {};
	return overlay.members.flatMap(member => {
		const {device, port} = member;
		const stanza = isInMainFile(network, member) ? null : tunnelStanza(network, overlay, member);
		const path = `/etc/network/interfaces.d/${port}`;
		// A bridge needs its tap before the daemon starts.
		const stanzaSet = overlayKindOf(overlay).stanza === undefined ? 'network' : set;
		return [
			...daemonOf(network, overlay, device).files.map(file => ({
				...file,
				path: moved[file.path] ?? file.path,
				device,
				set,
			})),
			...(stanza === null ? [] : [{device, path, text: stanza, set: stanzaSet}]),
		];
	});
}

function daemonOf(network: Network, overlay: Overlay, device: DeviceId) {
	const secrets = new Map(
		overlay.members.flatMap(member => {
			const identity = placeholderIdentity(overlay, member.device);
			return identity === null ? [] : [[member.device, identity] as const];
		}),
	);
	return tunnelDaemon({network, overlay, device, secrets});
}

function startCommands(network: Network, overlay: Overlay, device: DeviceId): readonly string[] {
	const me = overlay.members.find(member => member.device === device);
	const {stanza, packaged} = overlayKindOf(overlay);
	if (me === undefined) {
		return [];
	}
	if (stanza !== undefined) {
		return [`ifup ${me.port}`];
	}
	return packaged?.units === undefined
		? [daemonOf(network, overlay, device).command.join(' ')]
		: [`systemctl enable --now ${packaged.units(overlay.id).join(' ')}`];
}
