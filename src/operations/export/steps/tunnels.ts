/** The runbook's step that creates the tunnels' keys and files, and starts them at boot before corosync. */
import type {DeviceId} from '../../../core/ids.ts';
import type {Network, Overlay, OverlayMember} from '../../../model/network/network.types.ts';
import {bridgeOf, routeCommands} from '../../../model/overlays/_common.ts';
import {isOpenVswitchPort, kindOf, tunnelDaemon} from '../../../model/overlays/index.ts';
import {fileText, forEach, listed, runEach, when, WORKSTATION} from '../../procedures/blocks.ts';
import {check, run} from '../../procedures/shell.ts';
import type {Commands} from '../../procedures/step.types.ts';
import {isRhel} from '../../procedures/servers.ts';
import {placeholderIdentity} from '../placeholders.ts';
import type {ExportContext, ServerFile, SetupStep} from '../export.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';

/** How long corosync waits at boot for a tunnel whose peer may be down. */
const WAIT_SECONDS = 60;

export function tunnelsStep({network}: ExportContext): SetupStep | null {
	const {overlays} = network;
	if (overlays.length === 0) {
		return null;
	}
	const files = [
		...overlays.flatMap(overlay => overlayFiles(network, overlay)),
		...memberIds(network).flatMap(device => corosyncOrder(network, device)),
	];
	if (isRhel(network)) {
		const left = `Set up ${listed(overlays.map(({id}) => id))} as the files in each server’s folder have them for Debian, and start them before corosync.`;
		return {title: 'Tunnels', left: [left], files, commands: []};
	}
	const later = overlays.filter(overlay => !comesWithNetwork(overlay));
	const keyed = devicesIn(overlays.filter(overlay => kindOf(overlay).identity !== 'none'));
	return {
		title: 'Tunnels',
		left: overlays.filter(overlay => kindOf(overlay).notInLab !== undefined).map(vendorNote),
		packages: overlays.map(overlay => ({
			on: devicesIn([overlay]),
			names: kindOf(overlay).packaged?.packages ?? [],
		})),
		files,
		commands: [
			...keyCommands(keyed),
			...runEach(devicesIn(later), device => [
				'sh apply.sh install tunnels',
				...when(corosyncOrder(network, device).length > 0, 'systemctl daemon-reload'),
				...later.flatMap(overlay => startCommands(network, overlay, device)),
			]),
		],
		...(later.length > 0 && {
			check: check('`ip -br address` shows each tunnel’s interface.'),
			ifFails: 'To go back, stop the tunnels and run `sh apply.sh restore tunnels`.',
		}),
	};
}

/**
 * Whether an overlay is set up in the network step. It then needs no key or daemon, and a bridge that lists its port
 * depends on it.
 */
export const comesWithNetwork = (overlay: Overlay): boolean =>
	kindOf(overlay).stanza !== undefined && kindOf(overlay).identity === 'none';

const devicesIn = (overlays: readonly Overlay[]): readonly DeviceId[] => [
	...new Set(overlays.flatMap(({members}) => members.map(({device}) => device))),
];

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
		...run(
			devices,
			['sh apply.sh keys'],
			'to make the keys; the private ones never leave their server',
		),
		...run(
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
	const moved = kindOf(overlay).packaged?.moved?.(overlay.id) ?? {};
	return overlay.members.flatMap(member => {
		const {device, port} = member;
		const stanza = stanzaOf(network, overlay, member);
		return [
			...daemonOf(network, overlay, device).files,
			...(stanza === null ? [] : [{path: `/etc/network/interfaces.d/${port}`, text: stanza}]),
		]
			.map((file): ServerFile => ({...file, path: moved[file.path] ?? file.path, device, set}))
			.concat(stanza === null ? bridgedTap(network, member) : []);
	});
}

/**
 * Returns the stanza that creates a tap device for the daemon to attach to. ifupdown2 fails on a bridge whose port
 * does not exist.
 */
function bridgedTap(network: Network, me: OverlayMember): readonly ServerFile[] {
	const {device, port} = me;
	const bridge = bridgeOf(network, me);
	const text = fileText([
		`auto ${port}`,
		`iface ${port} inet manual`,
		`\tpre-up ip link show ${port} >/dev/null 2>&1 || ip tuntap add ${port} mode tap`,
		...when(
			bridge?.implementation === 'openvswitch',
			'\tovs_type OVSPort',
			`\tovs_bridge ${bridge?.name ?? ''}`,
		),
	]);
	return when(bridge !== null, {
		device,
		path: `/etc/network/interfaces.d/${port}`,
		text,
		set: 'network',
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

/** Returns a tunnel's stanza for /etc/network/interfaces.d, or `null` if a daemon creates the interface. */
function stanzaOf({devices}: Network, overlay: Overlay, me: OverlayMember): string | null {
	const {subnet, innerMtuBytes} = overlay;
	const made = kindOf(overlay).stanza?.({network: {devices}, overlay, me});
	if (made === undefined) {
		return null;
	}
	const [, prefixLength = ''] = subnet?.split('/') ?? [];
	const lines = [
		...(me.address === null ? [] : [`address ${me.address}/${prefixLength}`]),
		`${isOpenVswitchPort(overlay) ? 'ovs_mtu' : 'mtu'} ${innerMtuBytes}`,
		...made,
		...routeCommands({devices}, me).map(command => `up ${command}`),
	];
	const method = me.address === null ? 'manual' : 'static';
	const head = [`auto ${me.port}`, `iface ${me.port} inet ${method}`];
	return fileText([...head, ...lines.map(line => `\t${line}`)]);
}

function startCommands(network: Network, overlay: Overlay, device: DeviceId): readonly string[] {
	const me = overlay.members.find(member => member.device === device);
	const {stanza, packaged} = kindOf(overlay);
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

/**
 * Makes corosync wait for its tunnels' addresses at boot. It cannot start without them, and a tunnel's unit is active
 * before they exist.
 */
function corosyncOrder(network: Network, device: DeviceId): readonly ServerFile[] {
	const daemons = network.overlays.filter(
		overlay => kindOf(overlay).stanza === undefined && devicesIn([overlay]).includes(device),
	);
	const units = daemons.flatMap(overlay => kindOf(overlay).packaged?.units?.(overlay.id) ?? []);
	const waits = (network.cluster?.rings ?? [])
		.flatMap(({addresses}) => addresses.filter(end => end.device === device))
		.filter(end => daemons.some(({members}) => members.some(me => me.address === end.address)))
		.map(
			({address}) =>
				`ExecStartPre=-/usr/bin/timeout ${WAIT_SECONDS} sh -c 'until ip -o address | grep -qF " ${address}/"; do sleep 1; done'`,
		);
	const lines = [
		...when(units.length > 0, '[Unit]', `After=${units.map(unit => `${unit}.service`).join(' ')}`),
		...when(waits.length > 0, '[Service]', ...waits),
	];
	const path = '/etc/systemd/system/corosync.service.d/tunnels.conf';
	return when(lines.length > 0 && memberIds(network).includes(device), {
		device,
		path,
		set: 'tunnels',
		text: fileText(lines),
	});
}
