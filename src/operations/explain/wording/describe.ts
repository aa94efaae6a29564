/** One clause for each kind of log line, such as `pve1 lost pve2 on link 0`. */
import {uniq} from 'es-toolkit/array';
import {formatDurationMs} from '../../../core/units.ts';
import {formatNameList} from '../../../engines/readings/words.ts';
import type {ChainStep, Entry} from '../explanation.types.ts';
import type {Nodelist} from '../reading/nodelist.ts';
import type {Observation} from '../reading/observation.types.ts';
import type {LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import {capital} from '../../../core/text.ts';
import {memoize} from '../../../core/memoize.ts';
import type {ClusterLog} from '../reading/cluster-log.ts';
import {damageClause} from './damage-words.ts';
import {lostStorageClause, pathName} from './storage-names.ts';
import {maxOf, minOf} from '../../../core/lists.ts';

/** `what` is empty if the line has none. `peers` names the other nodes that it is about. */
type Describe = (
	node: string,
	what: string,
	line: Observation & {readonly peers: string},
) => string;

const duration = (lead: string, {ms}: Observation): string =>
	ms === undefined ? '' : lead + formatDurationMs(ms);
const times = ({count}: Observation): string => (count > 1 ? ` (${count} times)` : '');

const NIC_FAULTS: ReadonlyMap<string | undefined, string> = new Map([
	['pcie', 'lost its PCIe link'],
	['usb', 'lost its USB connection'],
	['firmware', 'had a firmware error'],
]);

const osd = (node: string, what: string): string => what || `an OSD on ${node}`;

const cephDaemon = (node: string, what: string): string => what || `a Ceph daemon on ${node}`;
const because = ({detail}: Observation): string => (detail === undefined ? '' : `: ${detail}`);

const ofTunnel =
	(change: string): Describe =>
	(node, what, {peers}) =>
		`the ${what} tunnel of ${node}${peers === '' ? '' : ` to ${peers}`} ${change}`;

const lostStorage: Describe = (node, _what, line) => `${node} ${lostStorageClause(line)}`;

const WORDS: Partial<Record<LogEventKind, Describe>> = {
	'power-out': node => `the power supply of ${node} failed: it ran on battery`,
	'power-back': node => `the power supply of ${node} was back`,
	overheated: node => `${node} overheated and shut down`,
	suspended: node => `${node} went to sleep`,
	'high-load': (node, _what, line) => `${node} was under high load${times(line)}`,
	'disk-full': (node, what) => `the disk of ${node} was full: ${what}`,
	'database-broken': (node, what) => `pmxcfs on ${node} could not use its database: ${what}`,
	'daemon-missing': (node, what) => `${what} on ${node} was not running`,
	'start-failed': (node, what) => `a service on ${node} failed to start (${what})`,
	'bond-failover': (node, what) => `a bond of ${node} failed over to ${what || 'another port'}`,
	'lacp-lost': (node, what) => `the switch did not answer LACP on ${what} of ${node}`,
	'address-lost': (node, what) => `${node} lost its address on ${what}`,
	'network-loop': (node, what, line) =>
		`${node} received its own frames on ${what}${times(line)}: the network had a loop`,
	'table-full': (node, what, line) =>
		`the ${what} table of ${node} was full, and packets were dropped${times(line)}`,
	'packets-rejected': (node, what, line) =>
		`${node} rejected packets from ${what || 'an address'}, which its corosync.conf does not list${times(line)}`,
	'peer-lost': (node, _what, {peers}) => `${node} lost ${peers}`,
	'peer-back': (node, _what, {peers}) => `${node} saw ${peers} again`,
	'waiting-for-all': (node, what) =>
		`${node} waited for all nodes to be seen once (wait_for_all), with ${what} votes`,
	'loop-slow': (node, _what, line) =>
		`the HA manager on ${node} was blocked${duration(' for ', line)}: its loop took too long`,
	'sbd-unhealthy': (node, what) => `sbd on ${node} found ${what} unresponsive or without quorum`,
	'resource-failed': (node, what, {detail, peers}) =>
		`the resource ${what} failed on ${peers || node}${detail?.endsWith(' timeout') === true ? `: its ${detail.replace(' timeout', ' timed out')}` : ''}`,
	'fence-disk-lost': (node, what) => `sbd on ${node} lost its disk ${what}`,
	'fence-reason': (node, what, {peers}) =>
		peers === ''
			? `corosync on ${node} was ${what}`
			: `the cluster decided to fence ${peers}: ${what}`,
	'fence-failed': (node, what, {peers}) => `${node} failed to fence ${peers}: ${what}`,
	'unknown-error': (node, what, line) =>
		`${node} logged an error that Ringproof does not know${times(line)}: ${what}`,
	shutdown: node => `${node} was shut down`,
	'log-closed': node => `${node} began to stop its services`,
	'unclean-boot': node => `${node} found at its boot that it had not been shut down cleanly`,
	'peer-stopped': (_node, _what, {peers}) => `corosync on ${peers} was stopped in an orderly way`,
	'daemon-stopped': (node, what) => `${what} on ${node} was stopped`,
	'network-restarted': (node, what) =>
		what === ''
			? `the network of ${node} was restarted`
			: `${node} was told to disconnect or reconfigure ${what}`,
	'settings-changed': (node, what) =>
		`corosync’s settings were changed on ${node}${what === '' ? '' : ` (version ${what})`}`,
	'settings-refused': (node, what) => `corosync on ${node} refused its settings: ${what}`,
	panic: (node, _what, {detail}) =>
		`the kernel of ${node} ${detail === 'oops' ? 'hit a bug (an oops)' : 'panicked'}`,
	lockup: (node, _what, line) =>
		`a processor of ${node} was stuck${duration(' for ', line)}${times(line)}`,
	'card-hangs': (node, what, line) =>
		`the NIC ${what} of ${node} ${NIC_FAULTS.get(line.detail) ?? 'hung'} and sent nothing${times(line)}`,
	'daemon-died': (node, what, {detail}) =>
		`${what} on ${node} died${detail === undefined ? '' : ` of ${detail}`}`,
	'daemon-away': node => `corosync on ${node} was gone: other daemons lost their connection to it`,
	'port-down': (node, what) => `the network port ${what} of ${node} lost its link`,
	'port-missing': (node, what) =>
		`the network port ${what} of ${node} is configured but does not exist`,
	'no-links': node => `${node} had no link left to a peer`,
	'link-chosen': (node, _what, {link = 0, peers}) => `${node} chose link ${link} to ${peers}`,
	'not-quorate': node => `${node} had no quorum`,
	'clock-skew': (_node, what) => `Ceph found the clock of ${what} out of sync`,
	'reservation-conflict': (node, what) =>
		`the disk ${what} refused ${node}, because another host has reserved it`,
	'no-fence-device': node =>
		`Pacemaker on ${node} had no fence device, and starts no resources without one`,
	'replica-lost': (node, what, {peers}) =>
		`DRBD on ${node} lost its connection to a peer of ${what}${peers === '' ? '' : `, ${peers}`}`,
	'storage-split': damageClause,
	'data-damaged': damageClause,
	'port-up': (node, what) => `the network port ${what} of ${node} has its link again`,
	'tunnel-down': ofTunnel('went down'),
	'tunnel-up': ofTunnel('is up again'),
	'tunnel-stopped': (node, what) => `the ${what} daemon on ${node} was stopped`,
	'tunnel-started': (node, what) => `the ${what} daemon on ${node} started`,
	stall: (node, _what, line) =>
		`corosync on ${node} was not scheduled${duration(' for ', line)}: the node was overloaded or paused`,
	'mtu-differs': (node, _what, {size, link, peers}) =>
		`${size === undefined ? 'large packets' : `packets of ${size} bytes`} from ${node} did not ` +
		`reach ${peers || 'a peer'}${link === undefined ? '' : ` on link ${link}`}: ` +
		'the path MTU was smaller than expected',
	'cannot-send': (node, what) =>
		`corosync on ${node} could not send${what === '' ? '' : ` (${what})`}: its network or a firewall was in the way`,
	'ring-faulty': (node, _what, {link = 0}) => `${node} marked ring ${link} as faulty`,
	'link-down': (node, _what, {link = 0, peers}) => `${node} lost ${peers} on link ${link}`,
	'link-up': (node, _what, {link = 0, peers}) =>
		peers === ''
			? `${node} has ring ${link} again`
			: `${node} hears ${peers} again on link ${link}`,
	'key-differs': (node, _what, line) =>
		`${node} received packets that its key does not match${times(line)}: another key, or another cluster`,
	retransmit: (node, _what, line) => `${node} asked again for lost messages${times(line)}`,
	'token-late': (node, _what, line) => `the token was late at ${node}${duration(', ', line)}`,
	'messages-lost': node => `${node} received no messages any more, though the token arrived`,
	'token-lost': (node, _what, line) =>
		`corosync on ${node} timed out waiting for the token${duration(' after ', line)}`,
	membership: (node, _what, {left = [], joined = [], isChangeUnknown, peers}) =>
		left.length > 0
			? `${node} formed a membership without ${peers}`
			: joined.length > 0
				? `${peers} joined ${node}`
				: `${node} formed ${isChangeUnknown === true ? 'a new membership' : 'the same membership again'}`,
	'went-silent': (node, _what, {peers}) => `${peers} left ${node} without notice`,
	'sync-stuck': node =>
		`${node} formed a membership, but its daemons never finished synchronising, so that nothing could use it`,
	members: (node, _what, {peers}) => `${node} is in one cluster with ${peers}`,
	'device-vote-lost': (node, what, line) =>
		`${node} could not reach the quorum device (QDevice)${what === '' ? '' : `: ${what}`}${times(line)}`,
	'quorum-lost': node => `${node} lost quorum`,
	quorum: node => `${node} has quorum`,
	'monitors-vote': (node, _what, line) =>
		`Ceph’s monitor on ${node} called an election${times(line)}`,
	'monitors-down': (_node, what) => `Ceph reports ${what}`,
	'osd-no-reply': (node, what, line) =>
		`${line.daemon ?? 'an OSD'} got no answer to its heartbeats from ${osd(node, what)}`,
	'osd-marked-down': (node, what) => `Ceph’s monitors marked ${osd(node, what)} down`,
	'osd-refused': (node, what) => `${osd(node, what)} refused connections: its process had ended`,
	'osd-still-running': (node, what) =>
		`${osd(node, what)} was still running when it was marked down`,
	'osd-flapped': (node, what) =>
		`${osd(node, what)} shut itself down, because it had been marked down too often`,
	'osd-up': (node, what) => `${osd(node, what)} was up`,
	'osd-disk-error': (node, what, line) =>
		`the disk of ${osd(node, what)} returned ${line.detail ?? 'an error'}${times(line)}`,
	'osd-disk-slow': (node, what, line) =>
		`${osd(node, what)} ${line.detail === 'thread' ? 'had a stuck worker thread' : 'waited too long for its disk'}${times(line)}`,
	'osd-slow-requests': (node, what) => `requests to ${osd(node, what)} were stuck`,
	'osd-full': (node, what) => `${osd(node, what)} was full`,
	'ceph-died': (node, what, line) =>
		`${cephDaemon(node, what)} ${line.isExit === true ? 'exited' : 'crashed'}${because(line)}`,
	'ceph-stopped': (_node, what) => `${what} was stopped`,
	'ceph-start-failed': (node, what, line) =>
		`${cephDaemon(node, what)} failed to start${because(line)}`,
	'ceph-health': (_node, what, {detail}) => `Ceph reported ${detail ?? ''} (${what})`,
	'monitor-out': (_node, what) => `Ceph’s ${what} dropped out of the monitors’ quorum`,
	'monitor-without-quorum': (_node, what) => `Ceph’s ${what} found no quorum`,
	'monitors-quorum': (_node, what) => `Ceph’s monitors ${what} formed a quorum`,
	'address-moved': (node, what) => `${node} took over the address ${what}`,
	'writes-stuck': (node, _what, line) => `/etc/pve on ${node} could not be written${times(line)}`,
	'lock-lost': node => `the HA manager on ${node} lost its lock`,
	'watchdog-warns': node => `the watchdog of ${node} was about to expire`,
	'watchdog-expired': node => `the watchdog of ${node} expired`,
	'watchdog-left': node => `${node} went down with its watchdog running`,
	'watchdog-closed': node => `${node} released its watchdog`,
	fencing: (node, _what, {peers}) => `${node} decided to fence ${peers}`,
	'was-fenced': node => `${node} was fenced by the others`,
	fenced: (node, _what, {names = []}) => `${node} reported ${names.join(' ')} as fenced`,
	recovered: (_node, what, {names = []}) =>
		`${what} was moved from ${names[0] ?? '?'} to ${names[1] ?? '?'}`,
	'guest-killed': (node, what, {detail}) =>
		detail === 'memory'
			? `${what || 'a VM'} on ${node} was killed for lack of memory`
			: `${what || 'a VM'} on ${node} stopped, because its QEMU process crashed`,
	'guest-fenced': (_node, what) => `the HA manager declared the node of ${what} dead`,
	boot: node => `${node} started`,
	'daemon-started': (node, what) => `${what} on ${node} started`,
	'out-of-memory': (node, what) => `${node} ran out of memory, and the kernel killed ${what}`,
	'task-hangs': (node, what, line) =>
		`${what} on ${node} was blocked in the kernel${duration(' for ', line)} and longer`,
	'disk-error': (node, what, line) =>
		`the disk or LUN ${what} of ${node} reported errors${times(line)}`,
	'hardware-error': (node, _what, line) => `${node} reported a hardware error${times(line)}`,
	'clock-stepped': (node, what, line) =>
		`the clock of ${node} was set ${what}${duration(' by ', line)}`,
	backup: node => `${node} began a backup`,
	migration: node => `${node} began to migrate a guest`,
	'storage-away': lostStorage,
	'storage-back': (node, what) => `${node} could reach the storage ${what}`,
	'path-down': lostStorage,
	'path-given-up': (node, _what, line) =>
		`${node} stopped waiting for ${pathName(line)}${duration(' after ', line)}`,
	'path-up': (node, _what, line) => `${node} had ${pathName(line)} again`,
	'path-closed': (node, _what, line) => `${node} logged out of ${pathName(line)}`,
	'connect-failed': lostStorage,
	'transport-failed': (node, what) => `${node} lost its connection to the disk or LUN ${what}`,
	'thin-pool-full': (node, what) =>
		`the LVM thin pool ${what} of ${node} was full, so writes to its volumes waited or failed`,
	'io-failed': (node, what) => `${node} began to fail the requests to ${what}`,
	'task-done': () => 'a task of Proxmox VE succeeded',
	'task-failed': (_node, what) => `a task of Proxmox VE failed: ${what}`,
	'pacemaker-started': node => `Pacemaker on ${node} started`,
	'pacemaker-stopped': node => `Pacemaker on ${node} was stopped`,
	'ceph-cleared': (_node, what) => (what === '' ? 'Ceph was healthy' : `Ceph cleared ${what}`),
};

/** Describes a log line in one clause, such as `pve1 lost pve2 on link 0`. */
export function describeObservation(observation: Observation, nodelist: Nodelist): string {
	const {kind, node, what = '', nodes = [], joined = [], left = [], names = []} = observation;
	const about = left.length > 0 ? left : joined.length > 0 ? joined : nodes;
	const all = about.length > 0 ? about.map(id => memberNameOf(nodelist, id)) : names;
	const peers = all.length === 0 ? '' : formatNameList(all);
	return (WORDS[kind]?.(node, what, {...observation, peers}) ?? kind)
		.replace(/ {2,}/g, ' ')
		.replace(/[. ]+$/, '');
}

export const memberNameOf = ({members}: Nodelist, id: number): string =>
	members.find(({nodeid}) => nodeid === id)?.name ?? `node-${id}`;

/** Capitalises a clause, unless it begins with a program's name or a name from the logs. */
export function capitalizeClause(log: ClusterLog, clause: string): string {
	const [word = ''] = /^[^\s,:’]*/.exec(clause) ?? [];
	const isName =
		!/^[a-z]+$/.test(word) ||
		PROGRAMS.includes(word) ||
		log.members.some(({name}) => name === word) ||
		loggedNames(log.observations).has(word);
	return isName ? clause : capital(clause);
}

const PROGRAMS = ['corosync', 'pmxcfs', 'sbd'];

const loggedNames = memoize(
	(observations: readonly Observation[]) =>
		new Set(
			observations.flatMap(({node, names = [], what = ''}) => [node, ...names, what.split(':')[0]]),
		),
);

/** One log line as a sentence. */
export const sentenceOf = (log: ClusterLog, observation: Observation): string =>
	`${capitalizeClause(log, describeObservation(observation, log))}.`;

/** Builds a step of the chain of events, with a log line's time and quote. */
export const stepAt = ({atMs, quote}: Omit<ChainStep, 'text'>, text: string): ChainStep => ({
	atMs,
	text,
	quote,
});

export const stepOf = (log: ClusterLog, line: Observation): ChainStep =>
	stepAt(line, sentenceOf(log, line));

const ENTRIES_MAX = 2000;

export const describeLogEntries = (
	log: ClusterLog,
	lines: readonly Observation[],
): readonly Entry[] =>
	lines.slice(0, ENTRIES_MAX).map(line => {
		const {atMs, node, kind, quote} = line;
		return {atMs, node, kind, quote, text: describeObservation(line, log)};
	});

/** Formats a duration or a range of them. It is empty for logs without times, which show only the order of events. */
export function lasting({isTimed}: ClusterLog, ...valuesMs: readonly number[]): string {
	const ends = [minOf(valuesMs), maxOf(valuesMs)].map(formatDurationMs);
	return isTimed ? ` for ${uniq(ends).join(' to ')}` : '';
}
