/** The design's stack: corosync.conf's own keys, as they are written there. */
import {withoutEmpty} from '../../../core/merge-patch.ts';
import type {StackSpec} from '../../../model/design/design.types.ts';
import {hasStaticScheduler} from '../../../model/design/presets/stacks.ts';
import type {RingLink, ImportedNode} from '../cluster/cluster.types.ts';
import {isInAny, withoutPrefixLength} from '../addresses.ts';
import {addressesOfNode, holderOf, nodeWith} from '../cluster/stack.ts';
import type {ImportedCluster} from '../cluster/cluster.ts';
import {formatOverKey} from '../cluster/ways.ts';
import type {ClusterSetting, ConfigSection, MachineFacts} from '../facts.types.ts';
import {countOf} from '../formats/_options.ts';
import {sectionAt, sectionValueOf, subsectionsOf} from '../formats/_sections.ts';
import {
	ANY_FAILURE,
	noteDropped,
	noteSerious,
	type Notes,
} from '../../../model/draft/import-notes.ts';
import {ABOUT_THE_PATH} from '../../../model/network/delays/open-path.ts';
import {ABOUT_THE_VERSION} from '../../../model/network/queries/guessed-version.ts';
import {findNamed, hasNamed} from '../named.ts';
import {ask, cite} from '../notes.ts';
import {oneOf, recordOf, stated} from '../stated.ts';
import {hasPingReply} from './measured.ts';
import {datacenterCfg} from '../formats/datacenter-cfg.ts';
import {guestList} from '../formats/guest-list.ts';
import {haStatus} from '../formats/ha-status.ts';
import {jobsCfg} from '../formats/jobs-cfg.ts';
import {replicationCfg} from '../formats/replication-cfg.ts';
import {storageStatus} from '../formats/storage-status.ts';
import {vzdumpConf} from '../formats/vzdump-conf.ts';

type Corosync = NonNullable<StackSpec['corosync']>;
type LinkSpec = NonNullable<Corosync['links']>[number];

const POLICIES = ['freeze', 'failover', 'migrate'] as const;

export function importStack(cluster: ImportedCluster, notes: Notes): StackSpec {
	const {configuration, facts} = cluster;
	if (configuration === null) {
		return {preset: 'none'};
	}
	const totem = sectionAt(configuration, 'totem');
	const preset = presetOf(configuration, facts);
	const isStatic = hasSetting(facts, 'crs', 'static') && hasStaticScheduler(preset);
	if (totem === undefined)
		ask(
			notes,
			'Which timers and quorum options does corosync have? The file has no `totem` section; the defaults are assumed.',
			{
				weight: 90,
				path: ['stack'],
				failures: ['*'],
				checks: ['quorum-through-every-single-failure'],
			},
		);
	askAboutVersion(preset, facts, notes);
	const name = sectionValueOf(totem, 'cluster_name');
	cite(notes, ['stack', 'corosync', 'totem'], totem?.from);
	return stated({
		preset,
		clusterName: /^[A-Za-z0-9][\w-]{0,62}$/.test(name ?? '') ? name : null,
		haScheduler: isStatic ? 'static' : null,
		haShutdownPolicy: POLICIES.find(policy => hasSetting(facts, 'shutdown_policy', policy)),
		corosync: withoutEmpty({
			totem: totemSpec(totem, {preset, version: versionOf(facts, 'corosync')}),
			links: linkSpecs(cluster, totem, notes),
			quorum: quorumSpec(configuration, cluster),
		}),
	});
}

const hasSetting = (
	{settings}: MachineFacts,
	wanted: ClusterSetting['key'],
	text: string,
): boolean => settings.some(({key, value}) => key === wanted && value === text);

/** The numbers of a package's version, or none if no file has it. */
const versionOf = ({versions}: MachineFacts, name: string): readonly number[] =>
	findNamed(versions, name)?.version.split(/[.-]/).map(Number) ?? [];

const PVE_FROM_6 = ['proxmox-ve-6', 'proxmox-ve-7', 'proxmox-ve-8'] as const;

/** Proxmox VE 6 brought corosync 3 and knet. Without a version, the configuration's own keys tell. */
function presetOf(configuration: ConfigSection, facts: MachineFacts): StackSpec['preset'] {
	const totem = sectionAt(configuration, 'totem');
	const [pve] = versionOf(facts, 'pve-manager');
	if (pve !== undefined) {
		return pve < 6 ? 'proxmox-ve-5' : (PVE_FROM_6[pve - 6] ?? 'proxmox-ve-9');
	}
	// `pvecm create` writes both (PVE/Corosync.pm); nobody else does.
	const isPve =
		(sectionValueOf(totem, 'config_version') !== null &&
			sectionValueOf(totem, 'secauth') === 'on') ||
		showsProxmox(facts);
	const [major] = versionOf(facts, 'corosync');
	const looksOld = isPve ? isProxmox5(totem) : isCorosync2(configuration);
	if (major === undefined ? looksOld : major < 3) return isPve ? 'proxmox-ve-5' : 'corosync-2';
	return isPve ? 'proxmox-ve-9' : 'corosync-3';
}

function isProxmox5(totem: ConfigSection | undefined): boolean {
	return (
		subsectionsOf(totem, 'interface').some(candidate => candidate.entries.has('ringnumber')) &&
		sectionValueOf(totem, 'link_mode') === null &&
		sectionValueOf(totem, 'transport') !== 'knet'
	);
}

/** Old keys outlive an upgrade, and corosync 3 ignores them. So they only suggest corosync 2. */
function askAboutVersion(preset: StackSpec['preset'], facts: MachineFacts, notes: Notes): void {
	const isStated = ['pve-manager', 'corosync'].some(name => hasNamed(facts.versions, name));
	if (isStated || (preset !== 'corosync-2' && preset !== 'proxmox-ve-5')) {
		return;
	}
	const answer =
		preset === 'corosync-2'
			? 'If `corosync -v` shows version 3, set `stack.preset` to `corosync-3`.'
			: 'Add the output of `pveversion --verbose`.';
	ask(
		notes,
		`Which version of corosync runs? The keys in corosync.conf suggest version 2, which is assumed, but they may be left over from an upgrade. ${answer}`,
		{
			weight: 95,
			path: ['stack', 'preset'],
			failures: ['multicast:*'],
			// The version decides the transport and the default token.
			checks: [
				ABOUT_THE_VERSION,
				'multicast-where-needed',
				'multicast-loss',
				'token-vs-stalls',
				'token-vs-tunnel-restart',
				'links-vs-token',
				'switching-vs-token',
			],
		},
	);
}

const PROXMOX_FORMATS = [
	datacenterCfg,
	guestList,
	haStatus,
	jobsCfg,
	replicationCfg,
	storageStatus,
	vzdumpConf,
];

/** Only Proxmox VE has these files. Others may copy its names for bridges, so those count only without Pacemaker's configuration. */
const showsProxmox = ({
	storages,
	haResources,
	guests,
	formats,
	configured,
	running,
	cibs,
}: MachineFacts): boolean =>
	storages.length + haResources.length + guests.length > 0 ||
	PROXMOX_FORMATS.some(({name}) => formats.includes(name)) ||
	(cibs.length === 0 && [...configured, ...running].some(({name}) => /^vmbr\d+$/.test(name)));

/** Recognises corosync 2 by what 3 lacks: redundant rings without knet, members outside the nodelist, multicast by default, unnamed nodes. */
function isCorosync2(configuration: ConfigSection): boolean {
	const totem = sectionAt(configuration, 'totem');
	const transport = sectionValueOf(totem, 'transport');
	const nodes = subsectionsOf(sectionAt(configuration, 'nodelist'), 'node');
	const isUnnamed = nodes.length > 0 && nodes.every(({entries}) => !entries.has('name'));
	const isOldRing = ({entries, sections}: ConfigSection): boolean =>
		sections.length > 0 ||
		(transport === null && entries.has('ringnumber') && entries.has('mcastaddr'));
	return (
		transport !== 'knet' &&
		(/^(active|passive)$/.test(sectionValueOf(totem, 'rrp_mode') ?? '') ||
			(transport !== null && isUnnamed) ||
			subsectionsOf(totem, 'interface').some(isOldRing))
	);
}

const TIMERS = [
	...(['token', 'token_coefficient', 'consensus', 'join', 'merge', 'send_join'] as const),
	...(['token_retransmits_before_loss_const', 'knet_mtu'] as const),
];

const TRANSPORTS = ['udp', 'udpu', 'knet'] as const;
const LINK_MODES = ['active', 'rr'] as const;

function totemSpec(
	totem: ConfigSection | undefined,
	{preset, version}: {preset: StackSpec['preset']; version: readonly number[]},
): NonNullable<Corosync['totem']> {
	return stated({
		...defaultsOf(preset, version),
		transport: oneOf(TRANSPORTS, sectionValueOf(totem, 'transport')),
		...recordOf(TIMERS, key => [key, integerIn(totem, key)]),
		link_mode: oneOf(LINK_MODES, sectionValueOf(totem, 'link_mode')),
		secauth: secauthOf(totem, preset),
	});
}

function integerIn(section: ConfigSection | undefined, key: string): number | null {
	const value = Number(sectionValueOf(section, key) ?? NaN);
	return Number.isInteger(value) ? value : null;
}

/** Returns `secauth` only if it differs from the preset's default: only plain corosync 3 does not encrypt. */
function secauthOf(totem: ConfigSection | undefined, preset: StackSpec['preset']): boolean | null {
	const cipher = sectionValueOf(totem, 'crypto_cipher');
	const written =
		cipher === null ? sectionValueOf(totem, 'secauth') : cipher === 'none' ? 'off' : 'on';
	const isOnByDefault = preset !== 'corosync-3';
	return written === null || (written === 'on') === isOnByDefault ? null : !isOnByDefault;
}

/** Returns corosync's own defaults where the preset has other values. Any key in the file overrides them. */
function defaultsOf(
	preset: StackSpec['preset'],
	[major = 3, minor = 1]: readonly number[],
): NonNullable<Corosync['totem']> {
	return {
		// Only clusters made since February 2026 have 125 ms written; corosync's own is 650 ms.
		...(preset === 'proxmox-ve-9' && {token_coefficient: 650}),
		// corosync 3.1 raised it to 3000 ms (exec/totemconfig.c).
		...(major === 3 && minor === 0 && {token: 1000}),
	};
}

function linkSpecs(
	{members: nodes, links}: ImportedCluster,
	totem: ConfigSection | undefined,
	notes: Notes,
): LinkSpec[] {
	return links.flatMap(({number, addresses}, index): LinkSpec[] => {
		const ways = recordOf(nodes, node => [
			node.name,
			holderOf(node, addresses.get(node.name))?.name,
		]);
		const missing = nodes.filter(({name}) => !Object.hasOwn(ways, name));
		reportLeftOut({number, addresses, isFirst: index === 0}, missing, notes);
		askAboutVpn({number, addresses}, missing.length === 0 ? nodes : [], notes);

		const section = subsectionsOf(totem, 'interface').find(
			candidate =>
				Number(
					sectionValueOf(candidate, 'linknumber') ?? sectionValueOf(candidate, 'ringnumber') ?? 0,
				) === number,
		);
		return missing.length > 0
			? []
			: [
					{
						over: formatOverKey(ways),
						...linkOptions(section, {number, transport: sectionValueOf(totem, 'transport')}),
					},
				];
	});
}

/** The shared range of RFC 6598, from which Tailscale and NetBird give out addresses, and Tailscale's range in IPv6. */
const VPN_RANGES = ['100.64.0.0/10', 'fd7a:115c:a1e0::/48'];

/** Asks whether link 0 runs through a VPN, if it has such addresses and no ping. Nodes on them seem to share a subnet, wherever they are. */
function askAboutVpn(
	{number, addresses}: RingLink,
	nodes: readonly ImportedNode[],
	notes: Notes,
): void {
	const isOfVpn = (address = ''): boolean => isInAny(address, VPN_RANGES);
	const mayBeVpn = nodes.some(({name}) => isOfVpn(addresses.get(name)));
	if (number === 0 && mayBeVpn && !hasPingReply(nodes, isOfVpn)) {
		ask(
			notes,
			'Does link 0 run through a VPN? Its addresses suggest one, but a switch is assumed. ' +
				'Ping from node to node, and give the output to `ringproof ping`.',
			{weight: 80, path: ['stack', 'corosync'], checks: [ABOUT_THE_PATH]},
		);
	}
}

function reportLeftOut(
	{number, addresses, isFirst}: RingLink & {readonly isFirst: boolean},
	missing: readonly ImportedNode[],
	notes: Notes,
): void {
	const isOnLoopback = ({name, facts}: ImportedNode): boolean =>
		facts.loopbacks.some(({value}) => withoutPrefixLength(value) === addresses.get(name));
	for (const {name, from} of missing.filter(node => !isOnLoopback(node))) {
		noteSerious(
			notes,
			`Link ${number}: corosync.conf gives ${name} the address ${addresses.get(name) ?? '(none)'}, which none of its interfaces has.`,
			from,
		);
	}
	if (missing.length > 0) {
		const why = missing.some(isOnLoopback)
			? 'its addresses are on `lo`, and no file shows a direct route to them'
			: 'a design needs its address on every node';
		// Corosync prefers its first link.
		const scope = isFirst ? {...ANY_FAILURE, checks: [ABOUT_THE_PATH] as const} : ANY_FAILURE;
		noteDropped(notes, `Link ${number} is left out: ${why}.`, scope);
	}
}

const LINK_NUMBERS = [
	...(['knet_link_priority', 'knet_ping_interval', 'knet_ping_timeout'] as const),
	...(['knet_pong_count', 'knet_ping_precision', 'mcastport'] as const),
];

function linkOptions(
	section: ConfigSection | undefined,
	{number, transport}: {readonly number: number; readonly transport: string | null},
): Omit<LinkSpec, 'over'> {
	const values = recordOf(LINK_NUMBERS, key => {
		const value = countOf(sectionValueOf(section, key));
		return [key, key === 'mcastport' && value === 5405 + number ? null : value];
	});
	return stated({
		...values,
		mcastaddr: transport === 'udp' ? sectionValueOf(section, 'mcastaddr') : null,
	});
}

const FLAGS = [
	'two_node',
	'wait_for_all',
	'auto_tie_breaker',
	'last_man_standing',
	'allow_downscale',
] as const;

function quorumSpec(
	configuration: ConfigSection,
	cluster: ImportedCluster,
): NonNullable<Corosync['quorum']> {
	const quorum = sectionAt(configuration, 'quorum');
	const window = countOf(sectionValueOf(quorum, 'last_man_standing_window'));
	return stated({
		expected_votes: integerIn(quorum, 'expected_votes'),
		...recordOf(FLAGS, key => [key, flagIn(quorum, key)]),
		auto_tie_breaker_node: nodeChoice(sectionValueOf(quorum, 'auto_tie_breaker_node')),
		last_man_standing_window: window === 10_000 ? null : window,
		device: deviceSpec(sectionAt(quorum, 'device'), cluster),
	});
}

/** `lowest`, `highest`, or nodeids; the default is left out. */
function nodeChoice(text: string | null): 'highest' | number | number[] | null {
	const ids = (text ?? '').split(/\s+/).map(Number);
	const [first = 0] = ids;
	return text === 'highest'
		? text
		: ids.every(id => countOf(id) !== null)
			? ids.length === 1
				? first
				: ids
			: null;
}

function flagIn(section: ConfigSection | undefined, key: string): boolean | null {
	const text = sectionValueOf(section, key);
	return text === null ? null : /^(1|on|yes)$/.test(text);
}

type DeviceSpec = NonNullable<NonNullable<Corosync['quorum']>['device']>;

function deviceSpec(
	device: ConfigSection | undefined,
	{nodes, deviceAddress}: ImportedCluster,
): DeviceSpec | null {
	const net = sectionAt(device, 'net');
	const arbiter = nodeWith(nodes, deviceAddress ?? undefined);
	if (net === undefined || arbiter === undefined) return null;
	const tls = sectionValueOf(net, 'tls');
	const winner = nodeChoice(sectionValueOf(net, 'tie_breaker'));
	return stated<DeviceSpec>({
		votes: countOf(sectionValueOf(device, 'votes')),
		net: stated<DeviceSpec['net']>({
			host: arbiter.name,
			address: addressesOfNode(arbiter).length > 1 ? deviceAddress : null,
			algorithm: oneOf(['ffsplit', 'lms'], sectionValueOf(net, 'algorithm')),
			tls: tls === null ? null : tls !== 'off',
			tie_breaker: Array.isArray(winner) ? null : winner,
			keep_active_partition_tie_breaker: flagIn(net, 'keep_active_partition_tie_breaker'),
		}),
	});
}
