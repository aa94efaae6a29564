/** The cable plan: a port table for each switch, then direct cables and providers' lines. */
import {isSubset, uniq, compact, uniqBy} from 'es-toolkit/array';
import {escapeMarkdown} from '../../../core/markdown.ts';
import {maxOf} from '../../../core/lists.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {PortVlans} from '../../../model/network/layer2.types.ts';
import type {
	Cable,
	Network,
	Port,
	PortRef,
	Segment,
	Switch,
} from '../../../model/network/network.types.ts';
import {listUserEntryPoints} from '../../../model/network/queries/entry-switches.ts';
import {plugsBelow} from '../../../model/network/queries/guest-network.ts';
import {isFabricSwitch} from '../../../model/network/queries/hbas.ts';
import {
	deviceOf,
	lookupOf,
	portKey,
	portOf,
	switchesOf,
} from '../../../model/network/queries/lookup.ts';
import {isAggregated, switchGroups} from '../../../model/network/queries/mlag.ts';
import {DEFAULT_PORT_VLANS, DEFAULT_VLAN} from '../../../model/network/vlan.ts';
import {formatNameRanges, when} from '../../procedures/blocks.ts';
import {instruction} from '../../procedures/shell.ts';
import {serversWithoutHbas, heldAddressesOf, addressesOf} from '../../procedures/servers.ts';
import type {SetupStep, RunbookTable} from '../export.types.ts';

export function switchesStep(network: Network): SetupStep {
	const uplinks = network.cables.filter(({kind}) => kind === 'uplink');
	const switches = switchesOf(network).filter(({id}) => !isProviders(network, id));
	return {
		title: 'Cables and switches',
		left: [
			...when(
				switches.length > 0,
				`Cable and configure ${formatNameRanges(switches.map(({id}) => id))} by the port tables.`,
			),
			...routerCables(network),
			...when(uplinks.length > 0, 'Order or set up the providers’ networks as listed.'),
		],
		...(switches.length > 0 && {
			text:
				'Any free port will do. ' +
				'The MTU is the largest IP packet that has to pass; a switch that counts frames needs 18 bytes more. ' +
				'If you reach a server through a port that gets a LAG or other VLANs, ' +
				'change that port together with the server, in the next step.',
		}),
		commands: [],
		tables: [
			...switches.map(device => portTable(network, device)),
			...gatewayPorts(network),
			...directCables(network),
			...when(uplinks.length > 0, {
				title: 'Providers',
				head: ['Server', 'Provider', 'VLAN', 'Speed', 'MTU', 'One-way delay'],
				rows: uplinks.map(cable => {
					const {over} = portOf(network, cable.a);
					return [
						endText(cable.a),
						cable.b.device,
						over?.kind === 'vlan' ? String(over.tag) : '',
						speedOf(cable),
						String(cable.impairment.aToB.mtuBytes),
						delayOf(cable),
					];
				}),
			}),
		],
		check: instruction('every link is up at its speed (`ethtool NIC`).'),
	};
}

/** Whether a switch stands for a provider's network, which its customer cannot configure. */
const isProviders = ({cables}: Network, id: Switch['id']): boolean =>
	cables.some(({kind, b}) => kind === 'uplink' && b.device === id);

function portTable(network: Network, device: Switch): RunbookTable {
	const {plugs} = lookupOf(network);
	const largest = maxOf(
		serversWithoutHbas(network).flatMap(({ports}) => ports.map(({mtuBytes}) => mtuBytes)),
		1500,
	);
	const rows = device.ports.flatMap(port => {
		const plug = plugs.get(portKey({device: device.id, port: port.name}));
		if (plug === undefined) {
			return [];
		}
		const {cable, to} = plug;
		const isSwitch = deviceOf(network, to.device).kind === 'switch';
		return [
			[
				cable.id,
				isSwitch ? to.device : endText(to),
				speedOf(cable),
				String(Math.min(cable.impairment.aToB.mtuBytes, largest)),
				vlanText(port.vlans ?? (isSwitch ? DEFAULT_PORT_VLANS : vlansInUse(network, to))),
				isSwitch ? trunkLag(network, device, port) : serverLag(network, to),
				delayOf(cable),
			],
		];
	});
	if (isFabricSwitch(network, device)) {
		return {
			title: device.id,
			text: 'A Fibre Channel or SAS switch. Its zones follow the paths in the storage step.',
			head: ['Cable', 'To', 'Speed'],
			rows,
		};
	}
	return {
		title: device.id,
		text: settingsOf(network, device)
			.map(line => `- ${line}`)
			.join('\n'),
		head: ['Cable', 'To', 'Speed', 'MTU', 'VLANs', 'LAG', 'One-way delay'],
		rows,
	};
}

function settingsOf(network: Network, device: Switch): readonly string[] {
	const {spanningTree, bridgePriority, igmpSnooping, igmpQuerier, stormControl} = device;
	const vlans = network.segments
		.filter(({switches}) => device.managed && switches.includes(device.id))
		.map(vlanOf)
		.filter(vlan => vlan !== DEFAULT_VLAN)
		.toSorted((a, b) => a - b);
	const limits = Object.entries({
		broadcast: stormControl?.broadcastPacketsPerSecond ?? null,
		multicast: stormControl?.multicastPacketsPerSecond ?? null,
	}).flatMap(([what, limit]) => when(limit !== null, `${what} ${limit ?? 0} packets/s`));
	return [
		...when(!device.managed, 'Unmanaged: there is nothing to configure.'),
		...unionOf(network, device),
		...when(vlans.length > 0, `Create VLAN ${vlans.join(', ')}.`),
		spanningTree === 'none'
			? 'Spanning tree: none. If the switch runs it, make the ports to servers edge ports (PortFast).'
			: `Spanning tree: ${spanningTree.toUpperCase()}, priority ${bridgePriority}.`,
		...when(spanningTree !== 'none', edgePorts(network, device)),
		`IGMP snooping: ${igmpSnooping ? `on, ${igmpQuerier ? 'with' : 'without'} querier` : 'off'}.`,
		...when(
			network.traffic.prioritySwitches.includes(device.id),
			`Priority: put corosync (UDP ${formatNameRanges((network.cluster?.rings ?? []).map(({udpPort}) => String(udpPort)))}) ` +
				'into the highest queue of every port, with strict priority.',
		),
		`Storm control: ${limits.length === 0 ? 'off' : limits.join(', ')}.`,
	];
}

/** Says which ports to make edge ports. Some switches block all others for two forward delays whenever the tree changes. */
function edgePorts(network: Network, device: Switch): string {
	const {plugs, masters} = lookupOf(network);
	const takesPart = (end: PortRef): boolean => {
		const master = masters.get(portKey(end));
		return master?.over?.kind === 'bridge'
			? master.over.spanningTree !== 'none'
			: master !== undefined && takesPart({device: end.device, port: master.name});
	};
	const bridged = device.ports
		.flatMap(({name}) => plugs.get(portKey({device: device.id, port: name}))?.to ?? [])
		.filter(end => deviceOf(network, end.device).kind === 'server' && takesPart(end))
		.map(endText);
	const exceptions = when(
		bridged.length > 0,
		`, except those to ${formatNameRanges(bridged)}, where a bridge takes part in the tree`,
	);
	return `Make the ports to servers edge ports (PortFast)${exceptions.join('')}. Otherwise a change of the tree can block them for 30 s.`;
}

function unionOf(network: Network, {id}: Switch): readonly string[] {
	return switchGroups(network)
		.filter(({members}) => members.includes(id))
		.map(({kind, name, members, keepalive}) => {
			const group = `${escapeMarkdown(name)} with ${formatNameRanges(members.filter(other => other !== id))}`;
			return kind === 'stack'
				? `Stack ${group}.`
				: `MLAG ${group}, as ${members[0] === id ? 'primary' : 'secondary'}, ` +
						`${keepalive ? 'with a' : 'proven without a'} keepalive path beside the peer link. ` +
						'A LAG of the same name is one LAG across both.';
		});
}

function serverLag(network: Network, nic: PortRef): string {
	const bond = lookupOf(network).masters.get(portKey(nic));
	if (bond?.over?.kind !== 'bond') {
		return '';
	}
	const {mode, switchLacpRate} = bond.over;
	const lacpRate = switchLacpRate ?? bond.over.lacpRate;
	return isAggregated(bond.over)
		? `${nic.device}-${bond.name}: ${lacpRate === null ? 'static' : `LACP, ${lacpRate} rate`}`
		: `none (${mode})`;
}

function trunkLag(network: Network, {id, ports}: Switch, {name, cable}: Port): string {
	const lag = ports
		.flatMap(({over}) => (over?.kind === 'bond' ? [over] : []))
		.find(bond => bond.ports.includes(name));
	const group = switchGroups(network).find(
		({members, peerCables}) => members.includes(id) && peerCables.some(peer => peer === cable),
	);
	return compact([
		lag !== undefined && `${lag.lag ?? ''}: LACP, ${lag.lacpRate ?? 'slow'} rate`,
		...(group === undefined ? [] : [group.kind === 'stack' ? 'stack link' : 'peer link']),
	]).join('; ');
}

/**
 * Returns the VLANs that a switch port must allow. In the model a port without `vlans` passes every frame, but a real
 * port passes only the configured tags.
 */
function vlansInUse(network: Network, {device, port}: PortRef): PortVlans {
	const {ports} = deviceOf(network, device);
	const tagsAbove = (below: string): readonly number[] =>
		ports.flatMap(({name, over, vlans}) => {
			if (name === below) {
				return vlans === null || vlans.tagged === 'all' ? [] : vlans.tagged;
			}
			if (over?.kind === 'vlan') {
				return when(over.port === below, over.tag);
			}
			return over?.ports.includes(below) === true ? tagsAbove(name) : [];
		});
	return {untagged: DEFAULT_VLAN, tagged: uniq(tagsAbove(port)).toSorted((a, b) => a - b)};
}

/** Reads the VLAN from a segment's id, which consists of its first switch and its VLAN there. */
const vlanOf = ({id}: Segment): number => Number(id.split('/')[1] ?? DEFAULT_VLAN);

function vlanText({untagged, tagged}: PortVlans): string {
	return [
		...when(untagged !== null, `untagged ${untagged ?? 0}`),
		...when(tagged.length > 0, `tagged ${tagged === 'all' ? tagged : tagged.join(', ')}`),
	].join('; ');
}

/** The groups of switches that each need a cable from the users' router, since the guests count as reachable while one of them runs. */
function routerGroups(network: Network): readonly (readonly Switch['id'][])[] {
	const groups = listUserEntryPoints(network)
		.map(({port, switches}) => {
			const cabled = plugsBelow(network, port).map(({to}) => to.device);
			return switches.filter(id => cabled.includes(id) && !isProviders(network, id)).toSorted();
		})
		.filter(group => group.length > 1);
	return uniqBy(groups, group => group.join());
}

const routerCables = (network: Network): readonly string[] =>
	routerGroups(network).map(
		group =>
			`Give the users’ router a cable to each of ${formatNameRanges(group)}, in one bond. With only one, the loss of its switch cuts everybody off.`,
	);

/** Lists the switch ports for gateways that are not servers of the design. */
function gatewayPorts(network: Network): readonly RunbookTable[] {
	const inDesign = new Set(
		addressesOf([...network.devices.flatMap(heldAddressesOf), ...network.workload.addresses]),
	);
	const rows = network.segments.flatMap(segment => {
		const {ports} = segment;
		const switches = segment.switches.filter(id => !isProviders(network, id));
		const gateways = new Set(ports.flatMap(port => portOf(network, port).gateway ?? []));
		const groups = routerGroups(network).filter(group => isSubset(switches, group));
		const places =
			groups.length === 0
				? switches.join(' or ')
				: groups.map(group => formatNameRanges(group)).join('; ');
		return [...gateways]
			.filter(gateway => !inDesign.has(gateway) && switches.length > 0)
			.map(gateway => [gateway, places, `untagged ${vlanOf(segment)}`]);
	});
	return when(rows.length > 0, {
		title: 'Gateways',
		text: 'They are not part of the design, so their failure was not tested. Each needs a switch port too.',
		head: ['Gateway', 'Switch', 'VLAN'],
		rows,
	});
}

function directCables(network: Network): readonly RunbookTable[] {
	const isServer = ({device}: PortRef): boolean => deviceOf(network, device).kind === 'server';
	const rows = network.cables
		.filter(({a, b}) => isServer(a) && isServer(b))
		.map(cable => [cable.id, endText(cable.a), endText(cable.b), speedOf(cable), delayOf(cable)]);
	return when(rows.length > 0, {
		title: 'Direct cables',
		head: ['Cable', 'From', 'To', 'Speed', 'One-way delay'],
		rows,
	});
}

const endText = ({device, port}: PortRef): string => `${device} ${port}`;

/** Formats a cable's delay. The text is empty below 0.1 ms. */
const delayOf = ({impairment: {aToB}}: Cable): string =>
	aToB.oneWayDelayMs < 0.1 ? '' : formatDurationMs(aToB.oneWayDelayMs);

function speedOf({impairment: {aToB}}: Cable): string {
	if (aToB.rateBps === null) {
		return '';
	}
	return aToB.rateBps < 1e9 ? `${aToB.rateBps / 1e6} Mbit/s` : `${aToB.rateBps / 1e9} Gbit/s`;
}
