/** The effects that an engine can apply to a network. Faults are made of effects, and both engines know the same ones. */
import * as z from 'zod';
import type {Impairment} from '../../model/network/network.types.ts';
import {DISK_SERVERS, type DiskServer} from '../../model/network/queries/disk-server.ts';
import {type Flow, TRAFFIC_KINDS} from '../../model/network/traffic.types.ts';
import type {StorageName} from '../../model/network/workload.types.ts';
import {NAMED_KINDS} from '../../model/workload/storage/kind.ts';
import {
	amountSchema,
	cableIdSchema,
	countSchema,
	deviceSchema,
	flagSchema,
	nullableMs,
	ratioSchema,
	textsSchema,
	variantSchema,
} from './parts.schema.ts';

/**
 * The name of a daemon on a server. Daemons that exist once for each overlay, virtual IP or store are named
 * `KIND:NAME`, such as `overlay:vpn`, `address:web` or `iscsi:disks`. `mirror:<the preferred array>` runs on the
 * controllers and the witness of a mirrored pair. `glusterd` includes its bricks. `pve-ha-manager` stands for the LRM,
 * the CRM and the watchdog multiplexer.
 */
export type DaemonName =
	| 'corosync'
	| 'corosync-qdevice'
	| 'corosync-qnetd'
	| 'ceph-mon'
	| 'ceph-osd'
	| 'glusterd'
	| DiskServer
	| 'sanlock'
	| 'pve-ha-manager'
	| 'pacemaker'
	| `overlay:${string}`
	| `address:${string}`
	| `mirror:${string}`
	| Exclude<StorageName, 'local' | 'none' | 'ceph'>;

const DAEMONS = [
	'corosync',
	'corosync-qdevice',
	'corosync-qnetd',
	'pve-ha-manager',
	'pacemaker',
	'ceph-mon',
	'ceph-osd',
	'glusterd',
	'sanlock',
	...DISK_SERVERS,
	`(${['overlay', 'address', 'mirror', ...NAMED_KINDS].join('|')}):.+`,
];

export const daemonSchema = z
	.string()
	.regex(new RegExp(`^(${DAEMONS.join('|')})$`))
	.transform(name => name as DaemonName);

const directionSchema = z.enum(['both', 'aToB', 'bToA']);

const settingsSchema = z
	.object({
		oneWayDelayMs: amountSchema,
		jitterMs: amountSchema,
		lossRatio: ratioSchema,
		burstLoss: z
			.object({goodToBadRatio: ratioSchema, badToGoodRatio: ratioSchema, badLossRatio: ratioSchema})
			.nullable(),
		duplicateRatio: ratioSchema,
		reorderRatio: ratioSchema,
		corruptRatio: ratioSchema,
		rateBps: z.number().positive().nullable(),
		queueBytes: amountSchema,
		mtuBytes: z.number().positive(),
		blocksMulticast: z.boolean(),
	})
	.partial()
	// zod's optional members may be `undefined`; JSON has no such value, so the narrower type is true of what was read.
	.transform(settings => settings as Partial<Impairment>);

const actionSchema = z.enum(['kill', 'stop', 'freeze']);

const portSchema = z.object({device: deviceSchema, port: z.string()});

const flowSchema = z.object({
	id: z.string(),
	kind: z.enum(TRAFFIC_KINDS),
	from: portSchema,
	to: portSchema,
	address: z.string().nullable(),
	limitBps: z.number().positive().nullable(),
}) satisfies z.ZodType<Flow>;

export const effectSchema = z.discriminatedUnion('kind', [
	/** The cable drops all frames. With `silent` the link stays up, and with `no-carrier` both ends see it go down. */
	variantSchema('cut', {
		cable: cableIdSchema,
		direction: directionSchema,
		mode: z.enum(['silent', 'no-carrier']),
		/** Frames that belong to no VLAN still pass: those of LACP and of the spanning tree. So neither notices the cut. */
		passesLinkLocal: flagSchema,
		/** The cable is cut because this interface was taken down, which also removes its routes. */
		takenDown: portSchema.optional(),
	}),
	/** The named settings are in force instead of the design's; others keep their value. */
	variantSchema('impair', {
		cable: cableIdSchema,
		direction: directionSchema,
		settings: settingsSchema,
		/**
		 * Traffic keeps the cable's queue full, or a queue of `queueBytes`. Its wait and its loss add to whatever else is in
		 * force. The delay in `settings` is then only what that comes to without other faults.
		 */
		fills: z.object({queueBytes: nullableMs}).optional(),
		/** This comes on top of the one-way delay that is otherwise in force. Of the values of one ramp, only the youngest counts. */
		extraDelay: z.object({ms: amountSchema, ramp: z.string().optional()}).optional(),
	}),
	/** A server's interface has this MTU instead of the design's larger one. */
	portSchema.extend({kind: z.literal('mtu'), mtuBytes: countSchema}),
	/** These flows send as fast as they may, on the routes that the network has at each moment. */
	variantSchema('load', {
		flows: z.array(flowSchema),
		/** The guests' own traffic was asked for too, and is missing, because their network is unknown. */
		lacksGuests: flagSchema,
	}),
	/** Two cables are swapped at one machine, so that each of the two NICs is on the other's network. */
	variantSchema('swap', {cables: z.tuple([cableIdSchema, cableIdSchema])}),
	/** No multicast passes the cables and the taps of a device. With `overlay`, that is so only for its tap of this overlay. */
	variantSchema('block-multicast', {
		device: deviceSchema,
		overlay: z.string().optional(),
	}),
	/** One of a device's two power supplies loses its feed. With both, the device is killed. */
	variantSchema('supply', {device: deviceSchema, feed: z.string()}),
	/** The HA manager moves its guests off this node, and starts none there until the effect ends. */
	variantSchema('maintenance', {device: deviceSchema}),
	/** Proxmox VE's HA manager releases all watchdogs and leaves the guests alone. */
	variantSchema('ha-disarmed', {}),
	/** Ceph does not mark this host's OSDs out. */
	variantSchema('noout', {device: deviceSchema}),
	/** These guests are shut down on purpose. They start again when the effect ends. */
	variantSchema('guests-off', {guests: textsSchema}),
	/** These guests, which are not HA-managed, are migrated by hand. They migrate back when the effect ends. */
	variantSchema('guests-moved', {guests: textsSchema, to: deviceSchema}),
	/** Two servers cannot reach each other but still reach all others, as when a provider loses a route. */
	variantSchema('part', {servers: z.tuple([deviceSchema, deviceSchema])}),
	/** A firewall rule on each of two servers drops what they exchange over these addresses of theirs. What they forward for others passes. */
	variantSchema('drop', {
		servers: z.tuple([deviceSchema, deviceSchema]),
		addresses: textsSchema,
	}),
	/** A server drops or rejects what other machines send to this port. */
	variantSchema('block-port', {
		device: deviceSchema,
		protocol: z.enum(['tcp', 'udp']),
		portNumber: countSchema,
		/** The end of a range of ports. */
		lastPortNumber: countSchema.optional(),
		/** The rule stops what the server itself sends to this port of others. */
		isOutgoing: z.literal(true).optional(),
		mode: z.enum(['drop', 'reject']),
	}),
	/**
	 * A device stops. `kill` is a power loss or a crash, and `stop` is an orderly shutdown. `reboot` is a shutdown that the HA
	 * manager knows to be a reboot. `freeze` pauses every process. When the effect ends, the device thaws, or boots and
	 * starts every daemon that ran before.
	 */
	variantSchema('device', {
		device: deviceSchema,
		action: z.enum(['kill', 'stop', 'reboot', 'freeze']),
		/** The BMC through which the server is fenced loses power too. */
		takesBmc: flagSchema,
	}),
	/** One of the user's containers is killed or paused. When the effect ends, it is started again or goes on. */
	variantSchema('container', {
		device: deviceSchema,
		name: z.string(),
		action: z.enum(['kill', 'freeze']),
	}),
	/** One daemon gets SIGKILL, SIGTERM or SIGSTOP. When the effect ends, it is started again or gets SIGCONT. */
	variantSchema('daemon', {
		device: deviceSchema,
		daemon: daemonSchema,
		action: actionSchema,
	}),
]);
