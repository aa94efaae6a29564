/** The schemas of floating addresses and guests. */
import * as z from 'zod';
import {exercised, notJudged} from '../../../core/key-marks.ts';
import {
	choice,
	addressWithPrefix,
	bool,
	deviceName,
	duration,
	listOf,
	memorySize,
	over,
	reference,
	size,
	text,
	thingName,
	wholeNumber,
} from './fields.ts';
import {asDescription, withoutWork} from './key-effects.ts';
import {required, section} from '../../../core/section.ts';

const holderSchema = section('Its rank among the holders.', {
	priority: exercised(
		wholeNumber('`keepalived`: the highest holds the address. Default: 100.', {
			min: 1,
			max: 254,
		}),
	),
	advskew: exercised(
		wholeNumber('`ucarp`: the lowest holds the address. Default: 0.', {
			min: 0,
			max: 255,
		}),
	),
});

export const floatingAddressSchema = section('An address that one of several servers holds.', {
	kind: required(
		exercised(
			choice(['keepalived', 'ucarp'], 'The daemon: keepalived speaks VRRP, ucarp speaks CARP.'),
			{weakerIf: 'never'},
		),
	),
	address: required(
		exercised(addressWithPrefix('The address that moves, with its prefix length.')),
	),
	over: required(exercised(over('Where it is held and its advertisements are sent'))),
	holders: required(z.record(deviceName, holderSchema).describe('The servers that may hold it.')),
	unicast: exercised(
		bool(
			'`keepalived`: whether holders advertise by unicast (`unicast_peer`), for hosters that block multicast. Default: no.',
		),
		{weakerIf: 'never'},
	),
	track: exercised(
		over(
			'`keepalived`: a holder releases the address when this interface has no link (`track_interface`), such as a firewall’s line to the internet',
		),
	),
	probe: exercised(
		bool(
			'`keepalived`: a holder also releases the address when the gateway of `track` stops ' +
				'answering pings (`track_script`), as when a line dies with the link up. Default: no.',
		),
		{weakerIf: [false]},
	),
	interval: exercised(
		duration('Time between advertisements, whole seconds for ucarp. Default: 1s.'),
	),
	routerId: notJudged(
		wholeNumber('The group’s number (virtual_router_id, vhid). Default: counted up.', {
			min: 1,
			max: 255,
		}),
	),
});

/** The keys that say how users reach a guest. */
const usersShape = {
	users: exercised(
		z
			.union([reference('A provider, a switch or a server.'), z.array(deviceName).max(64)], {
				error: 'a provider, a switch or a server, or a list of them',
			})
			.describe(
				'Where its users are: a provider, a switch or a server, or several, such as `[core1, core2]`. ' +
					'Each failure is judged by whether they reach the guest; ' +
					'the loss of their own switch does not count against the cluster. Default: ' +
					'they are assumed to be behind the gateway of its `network`, and harm to them is a risk, not a failure.',
			),
	),
	network: exercised(
		over(
			'The server’s interface that its NIC is bridged to; ' +
				'a tunnel’s port in that bridge joins it to those of other servers (`vmbr1: {kind: bridge, ports: [vxlan0]}`). ' +
				'A bridge with an address and no port is routed by its own node, as with NAT. ' +
				'Default: the one with the default gateway, or else vmbr0; without `users`, a bridge without an address comes first',
		),
	),
	gateway: exercised(
		reference(
			'What routes between users and guest: an address under `addresses`, or a server. ' +
				'Default: nothing, both are on one network; without `users`, the default gateway of its `network`.',
		),
	),
	addressMovesIn: exercised(
		duration(
			'How long its address takes to follow it to another server of a hoster, or into another subnet, such as `2min` by a script. ' +
				'Default: somebody has to move it by hand.',
		),
	),
};

const replicationSchema = section(
	'A disk of its server’s own that is copied to others now and then, as `pvesr` does with ZFS: `{to: [pve2], every: 5min}`.',
	{
		to: required(
			exercised(
				listOf(deviceName, 'server', 63).describe(
					'The servers that hold a replica. The guest’s own server is skipped.',
				),
			),
		),
		every: exercised(
			duration(
				'Time between replications. A guest that starts from a replica loses that much, and the time that the jobs take. Default: 15min.',
			),
		),
	},
);

export const serviceSchema = section('A virtual machine or container.', {
	title: asDescription(text('The guest in words.')),
	kind: exercised(choice(['vm', 'container'], 'Default: `vm`.'), {weakerIf: 'never'}),
	server: required(exercised(deviceName.describe('Where it normally runs.'))),
	machine: exercised(
		deviceName.describe(
			'The entry under `servers` that this guest is, such as a virtual firewall, QDevice, Ceph monitor or NAS. ' +
				'That server then stops and starts with the guest.',
		),
	),
	cpuCores: exercised(wholeNumber('Cores.', {min: 1, max: 4096})),
	memory: exercised(memorySize('Main memory.')),
	disk: exercised(size('Disk space.')),
	storage: exercised(
		reference(
			'Where its disk lies: `local`, `ceph`, `gluster:VOLUME`, `iscsi:DISK`, `nvme:DISK`, ' +
				'`fc:DISK`, `sas:DISK`, `drbd:RESOURCE`, `nfs:SHARE` or `smb:SHARE`. ' +
				'`none` is for one without a disk, such as a daemon that Pacemaker moves. Default: `local`.',
		),
	),
	replication: replicationSchema,
	highlyAvailable: exercised(
		bool('Whether the cluster starts it elsewhere when its server is lost. Default: no.'),
		{weakerIf: [false]},
	),
	failback: exercised(
		bool(
			'Whether it returns after a repair: to its `server`, or to the servers of the highest priority in its `group`. ' +
				'Default: yes where the `group` has priorities, otherwise no. ' +
				'Unless this is `false`, a guest in Proxmox VE also returns after maintenance, and from a server outside its `group`.',
		),
		{weakerIf: 'never'},
	),
	group: exercised(
		z
			.union(
				[
					z.array(deviceName).min(1).max(64),
					z.record(deviceName, wholeNumber('Its priority.', {min: 0, max: 1_000_000})),
				],
				{error: 'a list of servers, or servers with their priorities: `{pve1: 2, pve2: 1}`'},
			)
			.describe(
				'The servers that may run it, also with priorities: `{pve1: 2, pve2: 1}`. ' +
					'It runs where the highest one is left. ' +
					'In Proxmox VE a node affinity rule, until 8 an HA group. Default: all nodes.',
			),
	),
	strict: exercised(
		bool(
			'Whether it stays down when none of its `group` is left (`strict`, until Proxmox VE 8 `restricted`); otherwise any other node starts it. Default: yes.',
		),
		{weakerIf: [true]},
	),
	maxRestart: exercised(
		wholeNumber(
			'How often Proxmox VE repeats a failed start on the same node (`max_restart`). Default: 1.',
			{min: 0, max: 1000},
		),
	),
	vmid: exercised(
		withoutWork(
			wholeNumber(
				'Its number in Proxmox VE, by which the HA manager orders the guests that it restarts. Default: the next free one, in the design’s order. ' +
					'Without it, the commands of a plan look the guest up by its name.',
				{min: 100, max: 999_999_999},
			),
		),
	),
	maxRelocate: exercised(
		wholeNumber(
			'On how many other nodes Proxmox VE tries a start that failed (`max_relocate`). Default: 1.',
			{min: 0, max: 1000},
		),
	),
	apartFrom: exercised(
		z
			.array(thingName)
			.max(64)
			.describe(
				'Guests that the HA manager keeps on other servers than this one (a negative resource affinity), ' +
					'such as the second of two databases. Where no such server is left, it stays down.',
			),
	),
	togetherWith: exercised(
		z
			.array(thingName)
			.max(64)
			.describe(
				'Guests that the HA manager keeps on the same server as this one (a positive resource affinity).',
			),
	),
	...usersShape,
});
