/**
 * The log messages of corosync 1 to 3 and of kronosnet, as in exec/totemsrp.c, totemudp.c, totemrrp.c, vsf_quorum.c,
 * votequorum.c, cmap.c, main.c and libknet/links.c, threads_heartbeat.c, threads_rx.c, threads_pmtud.c.
 *
 * A change is logged in several lines:
 *
 *   [QUORUM] Sync members[2]: 1 2                       who is in it, from version 3 on
 *   [TOTEM ] A new membership (1.d) was formed. …       its ring id, both numbers hexadecimal
 *   [QUORUM] This node is within the primary component… only when the answer changed
 *   [QUORUM] Members[2]: 1 2                            votequorum has counted
 *   [MAIN  ] Completed service synchronization, …       until then nobody can use it
 */
import {ids, type Rule, type LogEvent} from './sign.types.ts';
import {NO_SPACE, aboutName, captured, ABOUT_COROSYNC} from './shared-signs.ts';

/** Exit codes with one meaning (exec/util.h). */
const EXITS: Partial<Record<string, string>> = {
	'7': 'its logging could not be set up',
	'8': 'corosync.conf or the key could not be read',
	'16': 'its state directory is missing',
	'17': 'it could not lock its pid file',
	'18': 'another corosync is already running',
	'20': 'a service such as votequorum did not load',
	'21': 'its ring id could not be stored',
};

/** kronosnet never goes below 576 bytes less its headers; a smaller number is the rest of a shortened line. */
const KNET_MTU_MIN = 300;

/** Before its first token, corosync reports the node's uptime as the delay. */
const TOKEN_LATE_MS_MAX = 3_600_000;

export function corosyncExit(status: string): readonly LogEvent[] {
	const meaning = EXITS[status];
	const died: LogEvent = {kind: 'daemon-died', what: 'corosync'};
	return meaning === undefined
		? [died]
		: [
				{
					kind: 'start-failed',
					what: `corosync: status ${status}, ${meaning}`,
					...(status === '18' && {detail: 'second-instance'}),
				},
				died,
			];
}

const mtuDiffers = captured('mtu-differs', {nodes: 1, link: 2});

export const COROSYNC: readonly Rule[] = [
	{
		pattern: /\b(?:link|rx): host: (\d+) link: (\d+) is up/,
		read: captured('link-up', {nodes: 1, link: 2}),
	},
	{
		pattern: /\b(?:link|rx): host: (\d+) link: (\d+) is down/,
		read: captured('link-down', {nodes: 1, link: 2}),
	},
	// This is often the only line to show that there is a second link, or a peer that never answers.
	{
		pattern: /host: (\d+) \(passive\) best link: (\d)/,
		read: groups => ({
			...captured('link-chosen', {nodes: 1, link: 2})(groups),
			what: groups.join(' '),
		}),
	},
	{pattern: /host: \d+ has no active links/, kind: 'no-links'},
	// Version 3.1 logs the timeouts in milliseconds, and earlier versions do not.
	{
		pattern:
			/A processor failed, forming new configuration\.?(?:: token timed out \((\d+) ?ms\)(?:, waiting (\d+) ?ms)?)?/,
		read: captured('token-lost', {ms: 1, consensusMs: 2}),
	},
	{pattern: /The token was lost in the (?:OPERATIONAL|COMMIT|RECOVERY) state/, kind: 'token-lost'},
	{
		pattern: /Token has not been received in (\d+) ?ms/,
		read: ([late]) => ({
			kind: 'token-late',
			...(Number(late) <= TOKEN_LATE_MS_MAX && {ms: Number(late)}),
		}),
	},
	// The ring id is `(1.1a4)` in version 3 and `(10.0.0.1:120)` before. Early versions name neither it nor the nodes that joined or left.
	{
		pattern:
			/(joined or left the membership and a )?new membership (?:\(([^)]+)\) )?was formed\.?(.*)$/,
		read: ([early, ring = '', rest = '']) => ({
			kind: 'membership',
			...(ring !== '' && {ring}),
			...(early === '' && {
				joined: ids(/joined:([\d ]+)/.exec(rest)?.[1]),
				left: ids(/left:([\d ]+)/.exec(rest)?.[1]),
			}),
		}),
	},
	// This line follows a membership and names the nodes that left without notice. Some posted excerpts contain nothing else.
	{
		pattern: /Failed to receive the leave message\. failed:([ \d]+)/,
		read: captured('went-silent', {nodes: 1}),
	},
	{pattern: /Sync left\[\d+\]:([ \d]+)$/, read: captured('ring-left', {nodes: 1})},
	// Pacemaker’s plugin of corosync 1.
	{pattern: /pcmk_peer_update: lost: (\S+) \d+/, read: aboutName('peer-lost')},
	{
		pattern: /Waiting for all cluster members\. Current votes: (\d+) expected_votes: (\d+)/,
		read: ([votes, all]) => ({kind: 'waiting-for-all', what: `${votes} of ${all}`}),
	},
	{
		pattern: /This node is within the (non-)?primary component/,
		read: ([non = '']) => ({kind: non === '' ? 'quorum' : 'quorum-lost'}),
	},
	{pattern: /Completed service synchronization, ready to provide service/, kind: 'synced'},
	{
		pattern: /Retransmit List:([ \da-f]*)/,
		read: ([list = '']) => ({
			kind: 'retransmit',
			count: Math.max(1, list.split(' ').filter(Boolean).length),
		}),
	},
	// What an orderly stop tells the others, from version 3 on (exec/cfg.c).
	{pattern: /Node (\d+) was shut down by sysadmin/, read: captured('peer-stopped', {nodes: 1})},
	{pattern: /FAILED TO RECEIVE/, kind: 'messages-lost'},
	{
		pattern:
			/(?:Corosync main process was not scheduled|Process pause detected)(?:.*? for (\d+(?:\.\d+)?) ?ms)?/,
		read: captured('stall', {ms: 1}),
	},
	// Redundant rings of version 2, before kronosnet.
	{
		pattern: /Marking (?:ringid|seqid \d+ ringid) (\d+) interface (\S+) FAULTY/,
		read: captured('ring-faulty', {link: 1, what: 2}),
	},
	{pattern: /Automatically recovered ring (\d+)/, read: captured('link-up', {link: 1})},
	{pattern: /The network interface \S+ is now up/, kind: 'address-back'},
	// The second line of kronosnet's warning about the MTU.
	{
		pattern: /This can be caused by this node interface MTU too big/,
		kind: 'mtu-differs',
		fields: {detail: 'probe'},
	},
	{
		pattern: /The network interface is down|One of your ip addresses are now bound to localhost/,
		kind: 'address-lost',
		fields: {what: 'corosync’s interface'},
	},
	{
		pattern:
			/Totem is unable to form a cluster because of an operating system or network fault|send(?:msg|to)\b.*(Operation not permitted|Network is unreachable|No buffer space available)/,
		kind: 'cannot-send',
	},
	{pattern: /Packet rejected(?: from (\S+):\d+)?/, kind: 'packets-rejected'},
	{
		pattern: /Aborting PMTUD process|Invalid MTU detected for host: (\d+) link: (\d+)/,
		read: mtuDiffers,
	},
	// Every link's MTU starts at the smallest size and grows, so only a decrease matters.
	{
		pattern: /PMTUD link change for host: (\d+) link: (\d+) from (\d+) to (\d+)/,
		read: ([host = '', link = '', from, to]) =>
			Number(to) < Number(from) && Number(to) >= KNET_MTU_MIN
				? {...mtuDiffers([host, link]), size: Number(from), detail: 'shrunk'}
				: null,
	},
	{
		pattern:
			/possible MTU misconfiguration detected\. kernel is reporting MTU: (\d+) bytes for host (\d+) link (\d+)/,
		read: ([mtu, ...ends]) => ({...mtuDiffers(ends), size: Number(mtu), detail: 'probe'}),
	},
	{
		pattern:
			/(Received config version \(\d+\) is different .*?version \(\d+\))|pars(?:e error in config|er error): (.*)$|((?:configuration error: |Configuration is not valid|Can't read file |Could not open \S*authkey|Could only read \d+ (?:bits )?of|Cannot configure new interface definitions|[Nn]ew config has different (?:address|knet transport)|Nodeid \d+.* appears twice|Crypto configuration is not valid|Knet requires an explicit nodeid|No (?:valid name found for local host|interfaces defined|multicast (?:address|port) specified)|Nodelist is|Not all bind address|Can't find (?:local|this) node|failed to parse node address).*)$/,
		read: reasons => ({
			kind: 'settings-refused',
			what: reasons.join('').replace(/[.!]*$|(?<=!)'$/g, ''),
		}),
	},
	{
		pattern:
			/(Another Corosync instance is already running|Can't initialize TOTEM layer|Unable to bind (?:listener socket|the socket)[^:]*: .*|knet_handle_new failed(?!, trying).*|Cannot chdir to state directory.*)/,
		read: ([reason = '']) => ({
			kind: 'start-failed',
			what: `corosync: ${reason}`,
			...(reason.startsWith('Another') && {detail: 'second-instance'}),
		}),
	},
	NO_SPACE,
	{
		pattern: /Killed by node \d+ ?: ?(.*)|cman killed by node \d+ because (.*)/,
		read: reasons => ({kind: 'fence-reason', what: `told to exit by a peer: ${reasons.join('')}`}),
	},
	{
		pattern: /Config reload requested by node (\d+)/,
		read: captured('settings-changed', {nodes: 1}),
	},
	{
		pattern:
			/(?:Received message (?:has invalid digest|is too short|not encrypted)|Digest does not match|Invalid packet data|wrong auth key|packet too short|crypto: (?:Received )?(?:Incorrect packet size|Packet is too short)|Unable to decrypt(?:\/auth)? packet|Message received from \S+ has unsupported version|failed basic sanity checks|has bad magic number|using the same crypto configuration)/i,
		kind: 'key-differs',
	},
	{
		pattern:
			/Node was shut down by a signal|Unloading all Corosync service engines|Corosync Cluster Engine exiting normally/,
		kind: 'daemon-stopped',
		fields: ABOUT_COROSYNC,
	},
	{
		pattern: /Corosync Cluster Engine exiting with status (-?\d+)/,
		read: ([status = '']) => corosyncExit(status),
	},
	{
		pattern: /Corosync Cluster Engine.*(?:started and ready|starting up)/,
		kind: 'daemon-started',
		fields: ABOUT_COROSYNC,
	},
];

/** The log messages of corosync-qdevice 2.4 and 3 (qdevices/qdevice-net-*.c, qdevice-model-net.c, qdevice-votequorum.c, qdevice-cmap.c). */
export const QDEVICE_LOG_RULES: readonly Rule[] = [
	{
		pattern: /Can't dispatch (?:votequorum|cmap) messages/,
		kind: 'daemon-away',
		fields: ABOUT_COROSYNC,
	},
	{
		pattern: /Failed to initialize the (?:votequorum|cmap) API/,
		kind: 'daemon-missing',
		fields: ABOUT_COROSYNC,
	},
	{
		pattern:
			/Server didn't send echo reply message on time|Can't connect to qnetd|(?:^|error +)Connect timeout|Server closed connection|POLL_ERR \(\d+\) on main socket|Unhandled error when (?:reading from|sending message to) server/,
		kind: 'device-vote-lost',
	},
	{
		pattern:
			/(Server certificate (?:is expired|verification failure)|Incompatible tls configuration|Can't (?:init nss|open NSS DB directory|read quorum\.device\.\S+ cmap key)|Configured (?:algorithm|tie-breaker) differs in cluster)/,
		kind: 'device-vote-lost',
	},
];
