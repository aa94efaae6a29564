/** The runbook's step that enables forwarding, and sets up FRR on servers that route for each other. */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network, PortRef, Server} from '../../../model/network/network.types.ts';
import {portOf} from '../../../model/network/queries/lookup.ts';
import {routesIpv6, routingDaemon} from '../../../model/network/queries/routed-hops.ts';
import {userRoutes} from '../../../model/network/queries/user-routes.ts';
import {accessOf} from '../../../model/network/queries/users.ts';
import {isPrivateAddress, subnetOf} from '../../../model/network/subnet.ts';
import {
	fileText,
	formatNameRanges,
	runEach,
	when,
	enabledAndRestarted,
	sentences,
} from '../../procedures/blocks.ts';
import {runOn, instruction} from '../../procedures/shell.ts';
import {
	idsOf,
	serversWithoutHbas,
	guestsOf,
	heldAddressesOf,
	proxmoxNodesAmong,
} from '../../procedures/servers.ts';
import type {ExportContext, ServerFile, SetupStep} from '../export.types.ts';
import {devicesOfEnds} from '../../../model/workload/storage/kind.ts';

const FORWARDING = '/etc/sysctl.d/90-routing.conf';

/**
 * Once frr.conf.local exists, each "Apply Configuration" of Proxmox VE 9 turns fabricd and ospfd off in /etc/frr/daemons, and
 * restarts FRR if that changed the file (pve-network, Frr.pm, set_daemon_status). FRR also starts the daemons that this file
 * names (frrcommon.sh, load_old_config).
 */
const DAEMONS_OF_A_NODE = '/etc/default/frr';

const SHOWN_AS = {fabricd: 'openfabric', ospfd: 'ip ospf', ospf6d: 'ipv6 ospf6'};

type Daemon = keyof typeof SHOWN_AS;

export function routingStep({network, lab}: ExportContext): SetupStep | null {
	const {routing} = network;
	const routers = routing === null || routing.protocol === 'static' ? [] : routing.servers;
	const withFrr = devicesOfEnds(routers);
	const gateways = gatewaysOf(network);
	const forwarding = serversWithoutHbas(network).filter(({id}) =>
		[...gateways, ...withFrr].includes(id),
	);
	if (forwarding.length === 0) {
		return null;
	}
	const daemon = routing === null ? 'fabricd' : routingDaemon(routing);
	const nodes = proxmoxNodesAmong(network, withFrr);
	return {
		title: 'Routing',
		left: [
			...when(
				gateways.length > 0,
				`Firewall rules and NAT on ${formatNameRanges(gateways)}. As exported, they forward everything unchanged.`,
			),
			...new Set(routedBridges(network).flatMap(routed => masqueradeText(network, routed))),
		],
		packages: [
			{on: withFrr, names: ['frr']},
			// Without its frr-reload.py, Proxmox VE restarts FRR where it would reload it.
			{on: nodes, names: ['frr-pythontools']},
		],
		files: [
			...forwarding.map(server => ({
				device: server.id,
				path: FORWARDING,
				set: 'routing',
				text: forwardingText(
					server,
					gateways.includes(server.id) || (routing !== null && routesIpv6(routing)),
				),
			})),
			...routers.flatMap(router =>
				routing === null
					? []
					: {
							device: router.device,
							path: '/etc/frr/frr.conf',
							set: 'routing',
							text: lab.frrConf(routing, router),
						},
			),
			...nodes.map(device => daemonsFile(device, daemon)),
		],
		commands: [
			...runOn(idsOf(forwarding), ['sh apply.sh install routing', `sysctl -p ${FORWARDING}`]),
			...runEach(withFrr, device => [
				...when(
					!nodes.includes(device),
					`sed -i 's/^${daemon}=no/${daemon}=yes/' /etc/frr/daemons`,
				),
				...enabledAndRestarted('frr'),
			]),
			...runOn(
				nodes,
				'cp -b /etc/frr/frr.conf /etc/frr/frr.conf.local',
				'because Proxmox VE’s SDN rewrites frr.conf and keeps only what is in this copy',
			),
		],
		check: instruction(
			withFrr.length === 0 ? '`sysctl net.ipv4.ip_forward` shows 1.' : meshCheck(daemon, nodes),
		),
	};
}

const daemonsFile = (device: DeviceId, daemon: Daemon): ServerFile => ({
	device,
	path: DAEMONS_OF_A_NODE,
	set: 'routing',
	text: fileText([
		'# Keep this here, although FRR calls the file deprecated: Proxmox VE rewrites /etc/frr/daemons.',
		`${daemon}=yes`,
	]),
});

const meshCheck = (daemon: Daemon, nodes: readonly DeviceId[]): string =>
	sentences(
		`\`vtysh -c 'show ${SHOWN_AS[daemon]} neighbor'\` lists a neighbour on each cable of the mesh.`,
		nodes.length > 0 &&
			`Keep ${DAEMONS_OF_A_NODE}, although FRR calls it deprecated. Without it, “Apply Configuration” in Proxmox VE 9 can turn \`${daemon}\` off.`,
	);

/** Returns the servers that forward packets: those that the design marks, and those between guests and their users. */
const gatewaysOf = (network: Network): readonly DeviceId[] =>
	uniq([
		...routedBridges(network).map(({bridge}) => bridge.device),
		...idsOf(serversWithoutHbas(network).filter(({forwards}) => forwards)),
		...userRoutes(network).flatMap(({gateway}) =>
			(gateway?.routers ?? []).map(({inside}) => inside.device),
		),
	]);

type Routed = {readonly bridge: PortRef; readonly wayOut: PortRef};

/** The bridges whose guests a node routes itself, on every node that may run them. */
const routedBridges = (network: Network): readonly Routed[] =>
	guestsOf(network)
		.flatMap(guest => guest.group.flatMap(node => accessOf(network, guest, node).attachments))
		.flatMap(({port, routedBridge}) => (routedBridge ? {bridge: routedBridge, wayOut: port} : []));

/** pve-docs, Network Configuration, "Masquerading (NAT) with iptables". */
function masqueradeText(network: Network, {bridge, wayOut}: Routed): readonly string[] {
	return portOf(network, bridge)
		.addresses.filter(({address, family}) => family === 4 && isPrivateAddress(address))
		.map(
			address =>
				`On ${bridge.device}, add \`post-up iptables -t nat -A POSTROUTING -s ${subnetOf(address)} -o ${wayOut.port} -j MASQUERADE\` ` +
				`to ${bridge.port}, and forward the guests’ ports to them. Write the server’s real name for ${wayOut.port}: iptables accepts a wrong one.`,
		);
}

function forwardingText(server: Server, mayForwardIpv6: boolean): string {
	const hasIpv6 = heldAddressesOf(server).some(({family}) => family === 6);
	return fileText([
		'net.ipv4.ip_forward = 1',
		...when(mayForwardIpv6 && hasIpv6, 'net.ipv6.conf.all.forwarding = 1'),
	]);
}
