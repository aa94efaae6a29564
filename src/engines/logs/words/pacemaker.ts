/**
 * The log messages of Pacemaker 1.0 to 3 (daemons/fenced, daemons/controld, lib/pengine/unpack.c, lib/cluster/membership.c) and
 * sbd (src/sbd-inquisitor.c, sbd-md.c, sbd-common.c).
 */
import {anyOfPatterns, ids, type Rule, type LogEvent, type ReadSigns} from './sign.types.ts';
import {NO_SPACE, aboutName, failedStart, captured, ABOUT_COROSYNC} from './shared-signs.ts';

/** Reasons that only repeat what corosync reported. */
const WAS_LOST = /no longer part of the cluster|un-?expectedly down/;

function fencing([node = '', text = '']: readonly string[]): readonly LogEvent[] {
	const names = [node];
	const reason = text.trim();
	const resource = /^(\S+) failed there/.exec(reason)?.[1];
	const decided: LogEvent = {kind: 'fencing', names, what: 'Pacemaker'};
	if (resource !== undefined || reason.includes('resource failure')) {
		return [{kind: 'resource-failed', names, what: resource ?? 'a resource'}, decided];
	}
	if (WAS_LOST.test(reason)) {
		return [{kind: 'peer-lost', names}, decided];
	}
	return reason === '' || reason === 'node is unclean'
		? [decided]
		: [{kind: 'fence-reason', names, what: reason}, decided];
}

/** Which operation on a resource failed, and whether by its timeout: `stop`, `stop timeout`. */
function operationIn(message: string): {readonly detail?: string} {
	const name =
		/(?:_|for |Result of |operation |failed (?:op )?)(stop|start|monitor|promote|demote|probe)(?:_\d| of | operation | for | failed )/.exec(
			message,
		)?.[1];
	return name === undefined ? {} : {detail: /timed out/i.test(message) ? `${name} timeout` : name};
}

const errorOfAgent: ReadSigns = ([agent = '', error = '']) => ({
	kind: 'unknown-error',
	what: `${agent}: ${error}`,
});

const peerName = captured('peer-name', 'nodes', 'name');

export const PACEMAKER: readonly Rule[] = [
	[
		/(fence_\w+)(?:_\w+)?\[\d+\] (?:stderr:|error output) \[ (?:[\d:, -]+)?(?:ERROR: |(?=Failed|Unable|Connection))(.{1,200}?) ?\]/,
		errorOfAgent,
	],
	// What a resource agent wrote to its standard error.
	[
		/(?<!\S)(\S+)_(?:stop|start|monitor(?!_0\b)|promote|demote)_\d+(?:\[\d+\] error output|:\d+:stderr) \[ (?:ocf-exit-reason:|[Ee]rror: |ERROR: )?(.{1,200}?) ?\]/,
		errorOfAgent,
	],
	// The controller repeats why the agent gave up.
	[/([\w.:-]+)_[a-z]+_\d+\S* .{0,20}ocf-exit-reason:(.{1,200}?)(?:\\n| ?\]|$)/, errorOfAgent],
	[
		/Too many failures (?:\(\d+\) )?to fence ([\w.-]+)/,
		([node = '']) => ({
			kind: 'fence-failed',
			names: [node],
			what: 'too many failures',
			detail: 'gave-up',
		}),
	],
	[
		/Shutting down (?:and staying down after fatal error|cluster because \S+ had fatal failure)|can no longer be respawned/,
		'daemon-died',
		{what: 'Pacemaker', detail: 'a fatal error'},
	],
	[/[Nn]ode (\S+) will be fenced(?::| because| to)? ?(.*)/, fencing],
	[/\* Fence \(\w+\) (\S+)(?: '(.*)')?/, fencing],
	[/Scheduling [Nn]ode (\S+) for (?:STONITH|fencing)/, fencing],
	[
		/Requesting (?:peer )?fencing \(\w+\) (?:of|targeting)(?: node)? ([\w.-]+)|Executing \w+ fencing operation \(\d+\) on ([\w.-]+)/,
		names => fencing([names.join('')]),
	],
	[
		/Client (stonith_admin)\S* wants to fence \(\w+\) '?([\w.-]+)/,
		([client, node = '']) => fencing([node, `${client} requested it`]),
	],
	[
		/Peer (\S+) was terminated \(\w+\) by |Operation '\w+' .*(?:targeting|for host) '?([^\s']+)'? .*returned:? 0 \(OK\)|Operation '?(?:reboot|off)'? (?:of|targeting) (\S+) (?:by|on) \S+ for \S+: OK/,
		aboutName('fenced'),
	],
	[
		/Peer (\S+) was not terminated \(\w+\) by [^:]*: ([^|(]*)|Operation '?(?:reboot|off)'? (?:of|targeting) (\S+) (?:by|on) .*?: (?:Error occurred \((?=\w))?(No such device|No fence device|No route to host|Timer expired|Generic Pacemaker error|Error)/,
		groups =>
			captured('fence-failed', 'name', 'what', 'name', 'what')(groups.map(text => text.trim())),
	],
	[
		/Unexpected result \(.*\) was recorded for (?:stop|monitor|start|probe|promote|demote) of (\S+) on (\S+)|Result of (?:stop|monitor|start) operation for (\S+) on (\S+): (?:Timed Out|[Ee]rror|[Nn]ot (?:installed|configured)|[Ii]nvalid param|[1-6] \()|Preventing (\S+) from re-?starting on ([^\s:]+)|Processing failed (?:op )?(?:stop|monitor|start|probe|promote|demote) (?:of|for) (\S+) on ([^\s:]+)/,
		(groups, message) => {
			const [what = '', node = ''] = groups.filter(Boolean);
			return {kind: 'resource-failed', names: [node], what, ...operationIn(message)};
		},
	],
	// This is logged on the node that ran the resource. A probe (`monitor_0`) fails wherever it is not installed.
	[
		/(?<!\S)(\S+)_(?:stop|start|monitor(?!_0\b)|promote|demote)_\d+(?:\[\d+\] timed out|:\d+ - timed out| process \(PID \d+\) timed out|: Timed Out|(?: \(|: .*)call=\d+, rc=[1-6],)/,
		([what = ''], message) => ({kind: 'resource-failed', what, ...operationIn(message)}),
	],
	// The scheduler logs these even without any resource, so every new cluster does (unpack_resources).
	[
		anyOfPatterns(
			/Resource start-up disabled since no STONITH resources/,
			/Either configure some or disable STONITH/,
			/Clusters with shared data need STONITH/,
		),
		'no-fence-device',
	],
	[/Purged \d+ peers? with id=(\d+) and\/or uname=([\w.-]+)/, peerName],
	[/Node (\d+)\/([\w.-]+) was not seen/, peerName],
	[
		/Node ([\w.-]+)(?:\[(\d+)\] -)? state is now (lost|member)(?:.*nodeid=(\d+))?/,
		([name = '', early = '', state, late = '']) => [
			peerName([early || late, name]),
			{kind: state === 'lost' ? 'peer-lost' : 'peer-back', names: [name]},
		],
	],
	// Just after its start, Pacemaker knows its peers only by their ids.
	[
		/Node \(null\)(?:\[(\d+)\] -)? state is now (lost|member)(?:.*nodeid=(\d+))?/,
		([early = '', state, late = '']) => ({
			kind: state === 'lost' ? 'peer-lost' : 'peer-back',
			nodes: ids(early || late),
		}),
	],
	[/Shutting down Pacemaker|(?<!\w )Shutdown complete/, 'pacemaker-stopped'],
	[
		anyOfPatterns(
			/Creating shutdown request for ([\w.-]+)/,
			/Setting shutdown\[([\w.-]+)\][^:]*: \S+ -> [1-9]/,
			/Scheduling [Nn]ode ([\w.-]+) for shutdown/,
			/Scheduling shutdown of node ([\w.-]+)/,
			/do_shutdown of (?:peer )?([\w.-]+) (?:\(op \d+\) )?is (?:complete|in progress)/,
		),
		aboutName('peer-stopped'),
	],
	[
		/Starting Pacemaker|Connecting to (?:\w+ )?cluster (?:infrastructure|layer)/,
		'pacemaker-started',
	],
	[/[Ww]e were (?:allegedly |alegedly )?just fenced/, 'was-fenced'],
	[/[Qq]uorum (?:still )?lost/, 'quorum-lost'],
	[/[Qq]uorum (?:re)?(?:acquired|gained)/, 'quorum'],
	[/High CPU load detected: \d/, 'high-load'],
	[
		/Connection to (?:the )?CPG API failed|Lost connection to (?:cluster layer|Corosync)/,
		'daemon-away',
		ABOUT_COROSYNC,
	],
	[
		/(pacemaker-\w+)\[\d+\] terminated with signal|[Cc]hild process (\w+) terminated with signal/,
		'daemon-died',
	],
	NO_SPACE,
];

/** The errors of resource agents, which follow the resource's name. Each agent words the reason for a failure differently. */
export const AGENTS: readonly Rule[] = [[/^(\S+) ERROR: (.{1,200})/, errorOfAgent]];

export const SBD: readonly Rule[] = [
	[/(Cannot open watchdog device.*)/, failedStart('sbd')],
	[
		/Servant (cluster|pcmk) is outdated|(cluster|pcmk) health check: UNHEALTHY/,
		watchers => ({
			kind: 'sbd-unhealthy',
			what: watchers.includes('pcmk') ? 'Pacemaker' : 'corosync',
		}),
	],
	[/No liveness for (\d+) ?s exceeds/, captured('watchdog-warns', 'seconds')],
	[
		/Majority of devices lost|Servant (\/\S+) is outdated|Latency: \d+ ?s? exceeded .* on disk (\S+)|Opening device (\S+) failed|Failed to open (\/dev\/\S*\w)|(?:mbox|header) read failed/,
		'fence-disk-lost',
	],
	[
		/Received command (?:reset|off|crashdump) from|requested a (?:reset|shutoff|crashdump)/,
		'was-fenced',
	],
	[/Lost connection to corosync/, 'daemon-away', ABOUT_COROSYNC],
	[/(?:Rebooting|resetting) system|sbd is self-fencing/, 'watchdog-expired'],
];
