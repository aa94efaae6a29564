/** Compiles the design's stack into corosync's configuration, with every default resolved. */
import {counted} from '../../../core/text.ts';
import type {DesignSpec, StackSpec} from '../../design/design.types.ts';
import {
	type CorosyncDefaults,
	hasStaticScheduler,
	STACK_PRESETS,
} from '../../design/presets/stacks.ts';
import type {Cluster, ClusterMember, QuorumSettings} from '../cluster.types.ts';
import {hasHaManager} from '../queries/moved-guests.ts';
import {RETRANSMIT_MS_MIN, retransmitMsOf, totemSettings} from '../totem-timers.ts';
import {type Compilation, numberClaims, reportKey, reportMistake} from './compilation.ts';
import type {DraftDevices} from './draft.types.ts';
import {compileFencing} from './fencing.ts';
import {isOn} from './flag.ts';
import {compileQdevice} from './qdevice.ts';
import {compileRings} from './rings.ts';
import {draftServers} from './drafts.ts';

type Totem = NonNullable<NonNullable<StackSpec['corosync']>['totem']>;

export function compileCluster(compilation: Compilation, devices: DraftDevices): Cluster | null {
	const {stack, name} = compilation.spec;
	const preset = STACK_PRESETS[stack.preset];
	if (preset.corosync === null) {
		return null;
	}
	const defaults: CorosyncDefaults = preset.corosync;
	const {totem = {}, quorum = {}} = stack.corosync ?? {};
	const members = compileMembers(compilation, devices);
	if (members.length < 2) {
		reportKey(compilation, ['servers'], {
			code: 'too-few-members',
			message: `The stack \`${stack.preset}\` needs at least two nodes; the design has ${members.length}.`,
			remedy: 'Add servers with `role: member`, or choose the stack `none`.',
		});
	}
	const transport = totem.transport ?? defaults.transport;
	checkTransport(compilation, defaults.version, transport);
	const settings = totemSettings(writtenTotem(totem, defaults), members.length);
	checkRetransmits(compilation, settings);
	return {
		name: stack.clusterName ?? name,
		preset: stack.preset,
		corosyncVersion: defaults.version,
		debian: defaults.debian,
		members,
		transport,
		linkMode: totem.link_mode ?? 'passive',
		knetMtuBytes: totem.knet_mtu ?? null,
		rings: compileRings(compilation, devices, members),
		totem: settings,
		quorum: quorumSettings(compilation, quorum, {members, ...defaults}),
		qdevice: compileQdevice(compilation, devices, members),
		...haSettings(compilation),
		fencing: compileFencing(compilation, devices, members),
		secauth: isOn(totem.secauth) ?? defaults.secauth,
	};
}

function haSettings(
	compilation: Compilation,
): Pick<Cluster, 'haFencing' | 'haScheduler' | 'haShutdownPolicy'> {
	const {spec} = compilation;
	const {preset, haScheduler = 'basic'} = spec.stack;
	if (haScheduler === 'static' && !hasStaticScheduler(preset)) {
		reportMistake(compilation, ['stack', 'haScheduler'], {
			code: 'scheduler-not-available',
			message: `The stack \`${preset}\` has no static scheduler. Proxmox VE has it from 7.3 on.`,
			remedy: 'Leave `haScheduler` out, or choose a newer preset of Proxmox VE.',
		});
	}
	const {haFencing = isFencedByItself(spec), haShutdownPolicy = 'conditional'} = spec.stack;
	return {haFencing, haScheduler, haShutdownPolicy};
}

/** Whether fencing is implied. In Proxmox VE, any HA guest arms the watchdog. Other stacks must declare their fencing. */
const isFencedByItself = (spec: DesignSpec): boolean =>
	hasHaManager(spec.stack.preset) && hasHaGuests(spec);

export const hasHaGuests = ({services = {}}: DesignSpec): boolean =>
	Object.values(services).some(({highlyAvailable}) => highlyAvailable === true);

/** Fills in the totem settings from the preset, or else from corosync's defaults (exec/totemconfig.c:68-97). */
function writtenTotem(totem: Totem, defaults: CorosyncDefaults) {
	return {
		tokenMs: totem.token ?? defaults.tokenMs,
		tokenCoefficientMs: totem.token_coefficient ?? defaults.tokenCoefficientMs,
		consensusMs: totem.consensus ?? null,
		joinMs: totem.join ?? 50,
		mergeMs: totem.merge ?? 200,
		sendJoinMs: totem.send_join ?? 0,
		tokenRetransmitsBeforeLossConst: totem.token_retransmits_before_loss_const ?? 4,
	};
}

function checkRetransmits(compilation: Compilation, totem: Cluster['totem']): void {
	const {effectiveTokenMs, tokenRetransmitsBeforeLossConst: count} = totem;
	const retransmitMs = retransmitMsOf(totem);
	if (retransmitMs < RETRANSMIT_MS_MIN) {
		const key = 'token_retransmits_before_loss_const';
		const isWritten = compilation.spec.stack.corosync?.totem?.[key] !== undefined;
		// corosync divides the token timeout by the number of retransmissions plus 0.2, as in `retransmitMsOf`.
		const lackingMs = Math.round(RETRANSMIT_MS_MIN * (count + 0.2)) - effectiveTokenMs;
		reportMistake(compilation, ['stack', 'corosync', 'totem', isWritten ? key : 'token'], {
			code: 'retransmit-too-short',
			message:
				`corosync would not start: ${count} retransmissions in a token timeout of ` +
				`${effectiveTokenMs} ms are ${retransmitMs} ms apart, and it needs ${RETRANSMIT_MS_MIN} ms.`,
			remedy: `Raise \`token\` above ${totem.tokenMs + lackingMs}, or lower \`${key}\`.`,
		});
	}
}

/**
 * Checks the transport against corosync's version. knet needs 3.0, and the redundant ring protocol before it allows
 * two rings at most.
 */
function checkTransport(
	compilation: Compilation,
	version: 2 | 3,
	transport: Cluster['transport'],
): void {
	if (version === 2 && transport === 'knet') {
		reportMistake(compilation, ['stack', 'corosync', 'totem', 'transport'], {
			code: 'transport-not-available',
			message: 'corosync 2 has no transport `knet`.',
			remedy: 'Use `udp` or `udpu`, or a stack with corosync 3.',
		});
	}
	const links = compilation.spec.stack.corosync?.links ?? [];
	const linksMax = transport === 'knet' ? 8 : version === 2 ? 2 : 1;
	if (links.length > linksMax) {
		reportMistake(compilation, ['stack', 'corosync', 'links', linksMax], {
			code: 'too-many-links',
			message: `The transport \`${transport}\` of corosync ${version} takes at most ${counted(linksMax, 'link')}; the design has ${links.length}.`,
			remedy: 'Remove links, or use the transport `knet` (corosync 3).',
		});
	}
}

function compileMembers(compilation: Compilation, devices: DraftDevices): readonly ClusterMember[] {
	const servers = draftServers(devices).filter(({role}) => role === 'member');
	const {servers: specs} = compilation.spec;
	const claimNodeid = numberClaims(compilation, {
		code: 'duplicate-nodeid',
		what: 'nodeid',
		remedy: 'corosync refuses two nodes with one nodeid: give each its own.',
	});
	servers.forEach(({id}) => claimNodeid(id, specs[id]?.nodeid, ['servers', id, 'nodeid']));
	const stated = new Set(servers.map(({id}) => specs[id]?.nodeid));
	let last = 0;
	const freeNodeid = (): number => {
		do {
			last += 1;
		} while (stated.has(last));
		return last;
	};
	return servers
		.map(({id}) => ({
			device: id,
			nodeid: specs[id]?.nodeid ?? freeNodeid(),
			votes: specs[id]?.votes ?? 1,
		}))
		.sort((a, b) => a.nodeid - b.nodeid);
}

type QuorumSpec = NonNullable<NonNullable<StackSpec['corosync']>['quorum']>;

/** Resolves votequorum's keys. Whether they go together is judged by `model/cluster/votequorum`, not here. */
function quorumSettings(
	compilation: Compilation,
	spec: QuorumSpec,
	{members, writesTwoNode}: {members: readonly ClusterMember[]; writesTwoNode: boolean},
): QuorumSettings {
	const tieBreaker = spec.auto_tie_breaker_node ?? 'lowest';
	const nodeids = typeof tieBreaker === 'number' ? [tieBreaker] : tieBreaker;
	if (typeof nodeids !== 'string') {
		checkNodeids(compilation, nodeids, members);
	}
	return {
		expectedVotes: spec.expected_votes ?? null,
		twoNode: isOn(spec.two_node) ?? (writesTwoNode && isLonePair(spec, members)),
		waitForAll: isOn(spec.wait_for_all) ?? null,
		autoTieBreaker: isOn(spec.auto_tie_breaker) ?? false,
		autoTieBreakerNode: nodeids,
		lastManStanding: isOn(spec.last_man_standing) ?? false,
		// votequorum(5): the window is 10 s unless it is set.
		lastManStandingWindowMs: spec.last_man_standing_window ?? 10_000,
		allowDownscale: isOn(spec.allow_downscale) ?? false,
	};
}

/** Two nodes, and nothing that could decide between them. */
function isLonePair(spec: QuorumSpec, members: readonly ClusterMember[]): boolean {
	return members.length === 2 && spec.device === undefined && isOn(spec.auto_tie_breaker) !== true;
}

function checkNodeids(
	compilation: Compilation,
	nodeids: readonly number[],
	members: readonly ClusterMember[],
): void {
	for (const nodeid of nodeids) {
		if (!members.some(member => member.nodeid === nodeid)) {
			reportMistake(compilation, ['stack', 'corosync', 'quorum', 'auto_tie_breaker_node'], {
				code: 'unknown-nodeid',
				message: `No node has the nodeid ${nodeid}.`,
				remedy: `Known: ${members.map(member => `${member.nodeid} (${member.device})`).join(', ')}.`,
			});
		}
	}
}
