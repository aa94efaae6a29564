/**
 * The schema of a run's history, which both engines write as one JSON object per line. Times are milliseconds on the
 * engine's clock since the lab came up.
 */
import * as z from 'zod';
import {daemonSchema, effectSchema} from './effect.schema.ts';
import {
	amountSchema,
	countSchema,
	deviceSchema,
	devicesSchema,
	flagSchema,
	membersSchema,
	textsSchema,
} from './parts.schema.ts';
import {probeResultSchema} from './probe.schema.ts';

const beginOrEnd = z.enum(['begin', 'end']);
const upOrDown = z.enum(['up', 'down']);

/** The simulator records every port, and calls a NIC attached only while traffic is sent through it. A lab's logs do so for a spare NIC too. */
const simulatedPortSchema = flagSchema;

const momentSchema = z.string().max(300);

/** `seq` counts from 0 without gaps, in the order in which the engine recorded the events. */
const event = <Kind extends string, Shape extends z.ZodRawShape>(kind: Kind, shape: Shape) =>
	z.object({seq: countSchema, atMs: amountSchema, kind: z.literal(kind), ...shape});

const atNode = <Kind extends string, Shape extends z.ZodRawShape>(kind: Kind, shape: Shape) =>
	event(kind, {node: deviceSchema, ...shape});

export const historyEventSchema = z.discriminatedUnion('kind', [
	event('scenario', {scenario: z.string(), state: beginOrEnd}),
	event('phase', {
		phase: z.enum(['bring-up', 'faults', 'heal', 'settle']),
		state: beginOrEnd,
	}),
	/** A fault starts or ends. Both events have the same `id`. */
	event('fault', {
		id: z.string(),
		fault: z.string(),
		title: z.string(),
		targets: textsSchema.optional(),
		action: z.enum(['start', 'heal']),
		effects: z.array(effectSchema),
		/** The fault lasts for this time of the design, because its step gives no length. */
		bootTime: z.enum(['reset-time', 'switch-boot']).optional(),
		/** These devices stay down for their stated boot time after the fault has ended. */
		boots: z.array(z.object({device: deviceSchema, durationMs: amountSchema})).optional(),
		/** The id of the ramp of which this is one value. */
		ramp: z.string().optional(),
		/** The step gives the fault no time. */
		hasNoTime: flagSchema,
		/** At its end: how long it was in force. In a live lab, its start takes time too. */
		inForceMs: amountSchema.optional(),
	}),
	event('device', {
		device: deviceSchema,
		state: z.enum(['running', 'killed', 'stopped', 'frozen']),
	}),
	atNode('daemon', {
		daemon: daemonSchema,
		state: z.enum(['started', 'ready', 'stopped', 'killed', 'exited', 'frozen', 'thawed']),
	}),
	/** A new totem membership, as this node's corosync reported it. */
	atNode('membership', {
		ringId: z.object({representative: z.int(), seq: z.int()}),
		members: membersSchema,
	}),
	/**
	 * The result of votequorum at this node. It is recorded after each count of the votes, even if the answer is the
	 * same: after every membership (corosync logs `Members[n]` then) and when the device's vote changes. Between a
	 * membership and this event the node is synchronising, and its earlier quorum says nothing about the new membership.
	 */
	atNode('quorum', {
		quorate: z.boolean(),
		/** The node has long formed no membership. Its corosync still reports the old quorum, which no longer works. */
		isStuck: flagSchema,
	}),
	/** The node's token timer ran out ("A processor failed"). */
	atNode('token-lost', {}),
	atNode('retransmit', {count: countSchema}),
	atNode('knet-link', {peer: z.int(), link: countSchema, state: upOrDown}),
	/** A tunnel of an overlay, as the daemon at `node` sees it. */
	atNode('tunnel', {overlay: z.string(), peer: deviceSchema, state: upOrDown}),
	/** Spanning tree has changed the state of a port of a bridge or switch. */
	atNode('bridge-port', {
		bridge: z.string(),
		port: z.string(),
		state: z.enum(['disabled', 'discarding', 'listening', 'learning', 'forwarding']),
		isSimulated: simulatedPortSchema,
	}),
	/** A bond starts or stops using a NIC. `bond` is `null` at a switch, because the design does not name a switch's bonds. */
	atNode('bond-port', {
		bond: z.string().nullable(),
		port: z.string(),
		state: z.enum(['attached', 'detached']),
		isSimulated: simulatedPortSchema,
	}),
	/** A node's route to a peer's loopback address has changed. `via` is the next hop, or `null` if there is no route. */
	atNode('route', {peer: deviceSchema, via: deviceSchema.nullable()}),
	/** A node's view of a shared store has changed: whether the node can write to it, and with which peers. */
	atNode('storage', {
		/** The store's id: `ceph`, `gluster:<volume>`, `iscsi:<disk>`, `drbd:<resource>`, `nfs:<share>`, `smb:<share>` or `sanlock`. */
		store: z.string(),
		/**
		 * In the state `failed`, requests end with an error and the file system has turned read-only. In `split-brain`,
		 * the copies differ and none is known to be right.
		 */
		state: z.enum(['available', 'blocked', 'failed', 'split-brain']),
		/** The nodes whose copies or votes it counts on, its own included. */
		members: devicesSchema,
	}),
	/** The node has acquired or released a resource that only one node may hold at a time. */
	atNode('holder', {
		/** The resource's id: `address:<name>`, `lease:<service>`, `service:<name>`, `migration:<name>`, or `ha-lock:<node>`, which arms the watchdog. */
		of: z.string(),
		held: z.boolean(),
		/** The target of a migration. A container that was stopped in order to go there takes all its data along. */
		movesTo: deviceSchema.optional(),
	}),
	/**
	 * Whether a guest on this node would reach its users and get answers. Only the live lab records this. For a
	 * simulated run it is traced over the ports that forward.
	 */
	atNode('reach', {service: z.string(), reached: z.boolean()}),
	/**
	 * A node is fenced. `reset` means that its watchdog fired. `acknowledged` means that the HA master has taken its
	 * lock, so its guests may move.
	 */
	atNode('fence', {state: z.enum(['reset', 'acknowledged'])}),
	/** The outcome of a change to corosync.conf at a node. `text` completes a sentence that begins with the node's name. */
	atNode('config', {
		/**
		 * `edited`: a file was written. `not-written`: the edit failed. `refused`: corosync kept its configuration at a reload.
		 * `outdated`: corosync exited over its `config_version`. `unlisted`: it started without being in the others' node list.
		 */
		state: z.enum(['edited', 'not-written', 'refused', 'outdated', 'unlisted']),
		text: z.string(),
	}),
	/** The shared file, each local file and each running configuration at one moment. */
	event('configs', {
		sharedVersion: countSchema,
		/** The nodes that the shared file lists. */
		nodes: z.array(
			z.object({
				node: deviceSchema,
				fileVersion: countSchema,
				/** Whether the local file says the same as the shared one. */
				hasSharedFile: z.boolean(),
				/** This is `null` if corosync does not run. */
				running: z
					.object({
						version: countSchema,
						tokenMs: countSchema,
						hasRefused: z.boolean(),
						/** The shared file has a QDevice, and the node does not count all votes. */
						lacksQdevice: z.boolean(),
						/** Links of the shared file that are not connected. */
						missing: z.array(z.object({peer: deviceSchema, link: countSchema})),
					})
					.nullable(),
			}),
		),
	}),
	event('probe', {
		result: probeResultSchema,
		/** Set if no step asked for it: the moments of the expectations whose measurement this repeats, if any. */
		repeats: z.array(momentSchema).optional(),
	}),
	/** One of the user's containers has started or exited. */
	atNode('container', {
		container: z.string(),
		/**
		 * `restarted`: by its restart policy. `halted`: a fault or the test ended it. `finished`: a one-off service has done its
		 * work. `crashed`: any other exit.
		 */
		state: z.enum(['started', 'restarted', 'halted', 'finished', 'crashed']),
		exitCode: z.int().optional(),
		isOutOfMemory: z.boolean().optional(),
	}),
	/** The health check of one of the user's containers has changed its result. */
	atNode('health', {
		container: z.string(),
		isHealthy: z.boolean(),
		/** Present for the check that ends a scenario, which is recorded even if nothing has changed. */
		afterRepair: z.object({waitedMs: amountSchema, output: z.string()}).optional(),
	}),
	/** What a scenario's command had done when its expectation was judged. */
	atNode('command', {
		container: z.string(),
		moment: momentSchema,
		job: z.string().nullable(),
		/** `interrupted`: a fault ended its container. `not-started`: the container was down or frozen. */
		progress: z.enum(['running', 'ended', 'interrupted', 'not-started']),
		exitCode: z.int().nullable(),
		/** The line that was expected, or else the end of its standard output and error. */
		output: z.string(),
		isMet: z.boolean(),
		/**
		 * Why it is not met. `old-match`: only output from before the last change matches. `before-fault`: the job ended before
		 * any fault. `output-cut`: the match may be in output that was not kept.
		 */
		remark: z.enum(['old-match', 'before-fault', 'output-cut']).optional(),
		/** Whether the time ran out, so that the right answer might still have come. */
		isLate: z.boolean(),
		/** The time since the expectation began. */
		waitedMs: amountSchema,
		/** The command was right at its first attempt after a fault, and this is its answer at the end of its limit. */
		isAskedAgain: flagSchema,
	}),
	/** A wait has ended, because its condition was met or it timed out. */
	event('waited', {
		condition: z.string(),
		outcome: z.enum(['met', 'limit']),
		/** The moments of the expectations that were watched up to this event. */
		covers: z.array(momentSchema).optional(),
	}),
	/** The moment at which a scenario's expectation is judged. */
	event('expectation', {
		moment: momentSchema,
		/** The time of the last change before the expectation. Its `within` counts from here. */
		sinceMs: z.number(),
		/** The `seq` from which its limits count. */
		startSeq: countSchema.optional(),
		/** When its `within` ends. Its watch ends at the last event `waited` that covers it. */
		deadlineMs: z.number().optional(),
		/** When a vote was last seen to be missing, or 0, if the run has followed the votes. */
		lackedVoteMs: z.number().optional(),
		/** The ids of faults that end by themselves and had not ended yet. */
		unended: textsSchema.optional(),
		/** The ids of such faults that were active at the expectation's step. */
		about: textsSchema.optional(),
	}),
	/** A note about the conditions of the run, such as a late patch panel or a busy host. */
	event('note', {
		topic: z.string(),
		text: z.string(),
		values: z.record(z.string(), z.union([z.number(), z.string()])),
	}),
]);
