/** The runbook's steps that configure interfaces and host names. */
import {difference} from 'es-toolkit/array';
import {hasItsMode} from '../../../model/network/bond-modes.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network, Port, Server} from '../../../model/network/network.types.ts';
import {isHba} from '../../../model/network/queries/hbas.ts';
import {overlayOf, portOf} from '../../../model/network/queries/lookup.ts';
import {portsSharingSubnets} from '../../../model/network/queries/routes.ts';
import {serversWithStrictArp} from '../../../model/network/queries/shared-segments.ts';
import {ROLLBACK_SECONDS} from '../apply/network.ts';
import {fileText, formatNameRanges, when, sentences} from '../../procedures/blocks.ts';
import {runOn, instruction} from '../../procedures/shell.ts';
import type {Commands} from '../../procedures/step.types.ts';
import {interfacesText, isVlanAware, hasOpenVswitchPorts} from '../interfaces.ts';
import {addressOfName} from '../../../model/network/queries/names.ts';
import {
	appliancesOf,
	configurableServersOf,
	idsOf,
	isProxmoxNode,
	isRhel,
	proxmoxVersion,
	serversWithoutHbas,
} from '../../procedures/servers.ts';
import type {ExportContext, ServerFile, SetupStep} from '../export.types.ts';
import {overlayKindOf} from '../../../model/overlays/index.ts';
import {misnamedPorts} from '../proxmox-ports.ts';
import {portsUnknownToProxmox} from '../tunnel-stanzas.ts';
import {isVps} from '../vps.ts';

const ARP_FILE = '/etc/sysctl.d/90-arp.conf';

/**
 * Returns the sysctl settings that make each interface use only its own addresses for ARP. They also loosen the
 * reverse path filter, which would let only one of two interfaces in a subnet receive
 * (Documentation/networking/ip-sysctl.rst).
 */
const arpSettings = (network: Network, machine: DeviceId): string =>
	fileText([
		'net.ipv4.conf.all.arp_ignore = 1',
		'net.ipv4.conf.all.arp_announce = 2',
		...[...portsSharingSubnets(network).values()]
			.filter(end => end.device === machine && !isHba(portOf(network, end)))
			.map(({port}) => `net.ipv4.conf.${port.replaceAll('.', '/')}.rp_filter = 2`),
	]);

export function networkStep(context: ExportContext): SetupStep {
	const {network} = context;
	const servers = serversWithoutHbas(network);
	const vpses = servers.filter(server => isVps(network, server));
	const isOwn = (server: Server): boolean => !vpses.includes(server);
	// apply.sh sets up the network of `hosts`. The reader sets up those in `byHand`, and a VPS keeps its own.
	const hosts = (isRhel(network) ? [] : configurableServersOf(network)).filter(isOwn);
	const byHand = (isRhel(network) ? servers : appliancesOf(network)).filter(isOwn);
	const debian = hosts.filter(({id}) => !isProxmoxNode(network, id));
	const tabled = servers.filter(server => byHand.includes(server) || debian.includes(server));
	const shared = serversWithStrictArp(network);
	const sharing = idsOf(configurableServersOf(network)).filter(id => shared.has(id));
	return {
		title: 'Network',
		left: [
			...when(
				byHand.length > 0,
				`Set the addresses of ${formatNameRanges(idsOf(byHand))} with ${isRhel(network) ? 'NetworkManager or ' : ''}the ` +
					`device’s own tools, and the names as in \`etc/hosts\`.`,
			),
			...when(
				debian.length > 0,
				`The commands for ${formatNameRanges(idsOf(debian))} need Debian with ifupdown2 (\`apt install ifupdown2\`). ` +
					'With NetworkManager, netplan or an appliance, set what the table lists instead.',
			),
			...vpses.map(server => vpsText(network, server)),
			...unmatched(network),
			...unsavable(network),
		],
		packages: [
			// Proxmox VE includes ifupdown2 from version 7 on.
			{
				on: proxmoxVersion(network) < 7 ? idsOf(difference(hosts, debian)) : [],
				names: ['ifupdown2'],
			},
			{on: idsOf(hosts.filter(hasOpenVswitchPorts)), names: ['openvswitch-switch']},
		],
		files: [
			...servers.flatMap(server => filesOf(context, server)),
			...sharing.map(device => ({
				device,
				path: ARP_FILE,
				text: arpSettings(network, device),
				set: 'arp',
			})),
		],
		tables: when(tabled.length > 0, {
			head: ['Server', 'Interface', 'Made of', 'Address', 'Gateway', 'MTU'],
			rows: tabled.flatMap(interfaceRows),
		}),
		...(hosts.length > 0 && {
			text: precautions(proxmoxVersion(network)),
			ifFails: 'To go back: `sh apply.sh restore network`.',
		}),
		commands: [...allowVlanBridges(hosts), ...applying(hosts), ...strictArp(sharing)],
		check: instruction(
			'once all servers are done, every network passes its full MTU.',
			runOn(idsOf(configurableServersOf(network)), 'sh apply.sh ping direct'),
		),
	};
}

function vpsText(network: Network, {id, ports}: Server): string {
	const hasStanza = ports.some(
		({overlay}) =>
			overlay !== null && overlayKindOf(overlayOf(network, overlay)).stanza !== undefined,
	);
	return sentences(
		`${id} keeps the network that its hoster gave it, and the design has to have that address. Add the names in its \`etc/hosts\` to /etc/hosts.`,
		hasStanza &&
			'Its tunnel needs `ifup`, and `source /etc/network/interfaces.d/*` in /etc/network/interfaces.',
	);
}

function precautions(version: number): string {
	const stop = 'stop `pve-ha-lrm` on every node and then `pve-ha-crm`';
	const disarm = `run \`ha-manager crm-command disarm-ha freeze\`, and \`arm-ha\` at the end`;
	return sentences(
		'Keep a console (IPMI, KVM) open. `check` shows what would change. ' +
			'The server keeps its guest bridge and gateway where the design has none, ' +
			'and nothing is changed if it would lose them, an address or any other line. To replace an address on purpose, use `network --force`.',
		version > 0 &&
			`If the cluster already runs HA guests, a node that loses quorum resets itself: first ${version < 9 ? stop : disarm}.`,
	);
}

/** Each command has its own box, so that the preview is read before the change, and a new login proves the change. */
const applying = (hosts: readonly Server[]): readonly Commands[] => [
	...runOn(
		idsOf(hosts),
		'sh apply.sh check',
		'to see what would change. Finish all three boxes on one server before you start the next',
	),
	...runOn(idsOf(hosts), 'sh apply.sh network', 'once you have read that preview'),
	...runOn(
		idsOf(hosts),
		'sh apply.sh keep',
		`from a new login within ${ROLLBACK_SECONDS} s, or the change is rolled back`,
	),
];

const allowVlanBridges = (hosts: readonly Server[]): readonly Commands[] =>
	runOn(
		idsOf(hosts.filter(({ports}) => ports.filter(port => isVlanAware(port, ports)).length > 1)),
		[
			"sed -i 's/^multiple_vlan_aware_bridge_support=0/multiple_vlan_aware_bridge_support=1/' /etc/network/ifupdown2/ifupdown2.conf",
		],
		'because Debian’s ifupdown2 ignores a second VLAN-aware bridge otherwise',
	);

const strictArp = (machines: readonly DeviceId[]): readonly Commands[] =>
	runOn(
		machines,
		['sh apply.sh install arp', `sysctl -p ${ARP_FILE}`, 'ip neigh flush all'],
		'because several of their interfaces share a broadcast domain, and Linux would answer ARP on any of them',
	);

/** Lists the design's bridges and bonds that Debian's kernel and packages cannot provide. */
function unmatched(network: Network): readonly string[] {
	const serversWith = (matches: (port: Port, server: Server) => boolean): string =>
		formatNameRanges(
			idsOf(
				serversWithoutHbas(network).filter(server =>
					server.ports.some(port => matches(port, server)),
				),
			),
		);
	const withRstp = serversWith(
		({over}) =>
			over?.kind === 'bridge' &&
			over.implementation === 'linux-bridge' &&
			over.spanningTree === 'rstp',
	);
	const withOtherMode = serversWith(({over}) => over?.kind === 'bond' && !hasItsMode(over));
	return [
		...when(
			withOtherMode !== '',
			`The bonds of ${withOtherMode} have a mode that their software lacks, and will be refused: change the design. ` +
				'LACP is `802.3ad` in Linux, and `balance-tcp` in Open vSwitch.',
		),
		...when(
			withRstp !== '',
			`The Linux bridges of ${withRstp} were proven with RSTP, which needs mstpd. Without it they run STP, and take 30 to 50 s to fail over.`,
		),
	];
}

function unsavable(network: Network): readonly string[] {
	const refusedOn = (node: Server): readonly string[] => [
		...portsUnknownToProxmox(network, node),
		...when(isProxmoxNode(network, node.id), ...misnamedPorts(node)),
	];
	const nodes = serversWithoutHbas(network).filter(node => refusedOn(node).length > 0);
	const ports = nodes.flatMap(refusedOn);
	return when(
		nodes.length > 0,
		`Proxmox VE’s web interface cannot save network changes on ${formatNameRanges(idsOf(nodes))}, ` +
			`because it does not accept ${formatNameRanges(ports)} as a port. ` +
			'Edit /etc/network/interfaces there, and run `ifreload -a`.',
	);
}

function filesOf({network, spec}: ExportContext, server: Server): readonly ServerFile[] {
	const names = serversWithoutHbas(network).flatMap(({id: name}) => {
		const address = addressOfName(network, {name, at: server.id});
		return address === undefined ? [] : [`${address} ${name}`];
	});
	return Object.entries({
		'/etc/hostname': fileText([server.id]),
		'/etc/hosts': fileText([
			'127.0.0.1 localhost',
			'::1 localhost ip6-localhost ip6-loopback',
			...names,
		]),
		'/etc/network/interfaces': interfacesText(network, server, spec?.servers[server.id]),
	}).map(([path, text]) => ({device: server.id, path, text}));
}

const interfaceRows = ({id, ports, routes}: Server): readonly (readonly string[])[] =>
	ports
		.filter(
			({overlay, over, addresses}) => overlay === null && (over ?? addresses[0]) !== undefined,
		)
		.map(({name, over, addresses, gateway, mtuBytes}) => [
			id,
			name,
			madeOf(over),
			addresses.map(({address, prefixLength}) => `${address}/${prefixLength}`).join(', '),
			[
				...(gateway === null ? [] : [gateway]),
				...routes.flatMap(route =>
					when(route.port === name, `${route.subnet} via ${route.gateway}`),
				),
			].join('; '),
			String(mtuBytes),
		]);

function madeOf(over: Port['over']): string {
	switch (over?.kind) {
		case undefined:
			return '';
		case 'vlan':
			return `VLAN ${over.tag} on ${over.port}`;
		case 'bond':
			return `${over.mode} bond of ${over.ports.join(', ')}${over.lacpRate === null ? '' : `, ${over.lacpRate} LACP`}`;
		case 'bridge':
			return `bridge of ${over.ports.join(', ')}, spanning tree: ${over.spanningTree}`;
	}
}
