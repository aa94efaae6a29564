/** The schema of a server's interfaces: NICs, and the VLANs, bonds and bridges on them. */
import * as z from 'zod';
import {exercised} from '../../../core/key-marks.ts';
import {
	choice,
	address,
	addressWithPrefix,
	bool,
	interfaceName,
	mtuBytes,
	portVlansSchema,
	reference,
	vlanTag,
	wholeNumber,
} from './fields.ts';
import {section} from '../../../core/section.ts';

/** The keys that switches and the bridges in servers share. */
export const bridging = {
	spanningTree: exercised(
		choice(['none', 'stp', 'rstp'], 'The protocol that blocks loops. Default: `none`.'),
		{weakerIf: ['stp', 'none']},
	),
	priority: exercised(
		wholeNumber(
			'Priority in the election of the spanning tree’s root: the lowest wins. Default: 32768.',
			{
				min: 0,
				max: 61_440,
			},
		),
	),
	igmpSnooping: exercised(bool('Whether it forwards multicast only to ports with listeners.'), {
		weakerIf: 'never',
	}),
	igmpQuerier: exercised(
		bool('Whether it asks for listeners. With snooping and no querier, groups time out.'),
		{weakerIf: [false]},
	),
};

/** All kinds share one schema, so that an error points at the key and not at the whole interface. */
export const interfaceSchema = section('A network interface of a server.', {
	kind: exercised(
		choice(
			['card', 'vlan', 'bond', 'bridge', 'hba'],
			'`card` is a NIC. A VLAN, bond or bridge is made of other interfaces. `hba`: a Fibre Channel or SAS port, which has no address. Default: `card`.',
		),
		{weakerIf: 'never'},
	),
	address: exercised(addressWithPrefix('The address with its prefix length.')),
	moreAddresses: exercised(
		z
			.array(addressWithPrefix('An address with its prefix length.'))
			.max(16)
			.describe('Further addresses of this interface.'),
	),
	gateway: exercised(
		address(
			'The default gateway, in the subnet of this interface. On an uplink it may also be outside a /32 address, or link-local like `fe80::1`.',
		),
	),
	mtu: exercised(mtuBytes('The MTU. Default: that of the interfaces below, or 1500.')),
	of: exercised(reference('`vlan`: the interface whose tagged frames it takes.')),
	tag: exercised(vlanTag('`vlan`: the tag.')),
	ports: exercised(
		z
			.array(reference('An interface, or the device of an overlay.'))
			.max(64)
			.describe('`bond`, `bridge`: its member interfaces.'),
	),
	mode: exercised(
		choice(
			[
				'active-backup',
				'balance-rr',
				'balance-xor',
				'802.3ad',
				'balance-tlb',
				'balance-alb',
				'balance-slb',
				'balance-tcp',
				'broadcast',
			],
			'`bond`: how the NICs share the traffic. `broadcast` is for a mesh without a switch: every frame goes out of all NICs, and no server forwards.',
		),
		{weakerIf: 'never'},
	),
	lacpRate: exercised(
		choice(
			['slow', 'fast'],
			'`bond` with LACP: how often it sends. Default: `slow` (a dead link is noticed after 90 s). With `balance-slb`, a rate turns LACP on.',
		),
		{weakerIf: ['slow']},
	),
	switchLacpRate: exercised(
		choice(
			['slow', 'fast'],
			'`bond` with LACP: the rate that the switch is set to. Each end times out by its own setting. Default: `lacpRate`.',
		),
		{weakerIf: ['slow']},
	),
	miimon: exercised(
		wholeNumber(
			'`bond`: how often it checks its links, in milliseconds. With 0 an active-backup bond never fails over. Open vSwitch ignores it. Default: 100.',
			{min: 0, max: 600_000},
		),
	),
	downdelay: exercised(
		wholeNumber(
			'`bond`: how long it waits after a link is lost, in milliseconds. It postpones the failover of active-backup. Default: 0.',
			{min: 0, max: 600_000},
		),
	),
	implementation: exercised(
		choice(['linux-bridge', 'openvswitch'], '`bridge`: its software. Default: `linux-bridge`.'),
		{weakerIf: 'never'},
	),
	vlans: z
		.record(interfaceName, portVlansSchema)
		.describe('`bridge`: the VLANs of its ports. A port not listed passes all frames unchanged.'),
	...bridging,
	extraLines: exercised(
		z
			.array(
				z
					.string()
					.max(4000)
					.regex(
						/^(?!\s*(?:iface|auto|source|source-directory)\s)[\t -~\u00a0-\uffff]*[!-[\]-~\u00a0-\uffff]$/,
						{error: 'one option on one line, such as `bond-primary eno1`'},
					),
			)
			.max(500)
			.describe(
				'Further options of its stanza in /etc/network/interfaces, such as `bond-primary eno1`, which `export` writes unless a key contradicts them. ' +
					'`bond-primary` and those that have a key are modelled. The result names any other that may change a failover.',
			),
		{weakerIf: 'lines-unread'},
	),
});
