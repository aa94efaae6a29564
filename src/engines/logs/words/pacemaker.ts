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

const peerName = captured('peer-name', {nodes: 1, name: 2});

export const PACEMAKER: readonly Rule[] = [
	{
		pattern:
			/(fence_\w+)(?:_\w+)?\[\d+\] (?:stderr:|error output) \[ (?:[\d:, -]+)?(?:ERROR: |(?=Failed|Unable|Connection))(.{1,200}?) ?\]/,
		read: errorOfAgent,
	},
	// What a resource agent wrote to its standard error.
	{
		pattern:
			/(?<!\S)(\S+)_(?:stop|start|monitor(?!_0\b)|promote|demote)_\d+(?:\[\d+\] error output|:\d+:stderr) \[ (?:ocf-exit-reason:|[Ee]rror: |ERROR: )?(.{1,200}?) ?\]/,
		read: errorOfAgent,
	},
	// The controller repeats why the agent gave up.
	{
		pattern: /([\w.:-]+)_[a-z]+_\d+\S* .{0,20}ocf-exit-reason:(.{1,200}?)(?:\\n| ?\]|$)/,
		read: errorOfAgent,
	},
	{
		pattern: /Too many failures (?:\(\d+\) )?to fence ([\w.-]+)/,
		read: ([node = '']) => ({
			kind: 'fence-failed',
			names: [node],
			what: 'too many failures',
			detail: 'gave-up',
		}),
	},
	{
		pattern:
			/Shutting down (?:and staying down after fatal error|cluster because \S+ had fatal failure)|can no longer be respawned/,
		kind: 'daemon-died',
		fields: {what: 'Pacemaker', detail: 'a fatal error'},
	},
	{pattern: /[Nn]ode (\S+) will be fenced(?::| because| to)? ?(.*)/, read: fencing},
	{pattern: /\* Fence \(\w+\) (\S+)(?: '(.*)')?/, read: fencing},
	{pattern: /Scheduling [Nn]ode (\S+) for (?:STONITH|fencing)/, read: fencing},
	{
		pattern:
			/Requesting (?:peer )?fencing \(\w+\) (?:of|targeting)(?: node)? ([\w.-]+)|Executing \w+ fencing operation \(\d+\) on ([\w.-]+)/,
		read: names => fencing([names.join('')]),
	},
	{
		pattern: /Client (stonith_admin)\S* wants to fence \(\w+\) '?([\w.-]+)/,
		read: ([client, node = '']) => fencing([node, `${client} requested it`]),
	},
	{
		pattern:
			/Peer (\S+) was terminated \(\w+\) by |Operation '\w+' .*(?:targeting|for host) '?([^\s']+)'? .*returned:? 0 \(OK\)|Operation '?(?:reboot|off)'? (?:of|targeting) (\S+) (?:by|on) \S+ for \S+: OK/,
		read: aboutName('fenced'),
	},
	{
		pattern:
			/Peer (\S+) was not terminated \(\w+\) by [^:]*: ([^|(]*)|Operation '?(?:reboot|off)'? (?:of|targeting) (\S+) (?:by|on) .*?: (?:Error occurred \((?=\w))?(No such device|No fence device|No route to host|Timer expired|Generic Pacemaker error|Error)/,
		read: groups =>
			captured('fence-failed', {name: [1, 3], what: [2, 4]})(groups.map(text => text.trim())),
	},
	{
		pattern:
			/Unexpected result \(.*\) was recorded for (?:stop|monitor|start|probe|promote|demote) of (\S+) on (\S+)|Result of (?:stop|monitor|start) operation for (\S+) on (\S+): (?:Timed Out|[Ee]rror|[Nn]ot (?:installed|configured)|[Ii]nvalid param|[1-6] \()|Preventing (\S+) from re-?starting on ([^\s:]+)|Processing failed (?:op )?(?:stop|monitor|start|probe|promote|demote) (?:of|for) (\S+) on ([^\s:]+)/,
		read: (groups, message) => {
			const [what = '', node = ''] = groups.filter(Boolean);
			return {kind: 'resource-failed', names: [node], what, ...operationIn(message)};
		},
	},
	// This is logged on the node that ran the resource. A probe (`monitor_0`) fails wherever it is not installed.
	{
		pattern:
			/(?<!\S)(\S+)_(?:stop|start|monitor(?!_0\b)|promote|demote)_\d+(?:\[\d+\] timed out|:\d+ - timed out| process \(PID \d+\) timed out|: Timed Out|(?: \(|: .*)call=\d+, rc=[1-6],)/,
		read: ([what = ''], message) => ({kind: 'resource-failed', what, ...operationIn(message)}),
	},
	// The scheduler logs these even without any resource, so every new cluster does (unpack_resources).
	{
		pattern: anyOfPatterns(
			/Resource start-up disabled since no STONITH resources/,
			/Either configure some or disable STONITH/,
			/Clusters with shared data need STONITH/,
		),
		kind: 'no-fence-device',
	},
	{pattern: /Purged \d+ peers? with id=(\d+) and\/or uname=([\w.-]+)/, read: peerName},
	{pattern: /Node (\d+)\/([\w.-]+) was not seen/, read: peerName},
	{
		pattern: /Node ([\w.-]+)(?:\[(\d+)\] -)? state is now (lost|member)(?:.*nodeid=(\d+))?/,
		read: ([name = '', early = '', state, late = '']) => [
			peerName([early || late, name]),
			{kind: state === 'lost' ? 'peer-lost' : 'peer-back', names: [name]},
		],
	},
	// Just after its start, Pacemaker knows its peers only by their ids.
	{
		pattern: /Node \(null\)(?:\[(\d+)\] -)? state is now (lost|member)(?:.*nodeid=(\d+))?/,
		read: ([early = '', state, late = '']) => ({
			kind: state === 'lost' ? 'peer-lost' : 'peer-back',
			nodes: ids(early || late),
		}),
	},
	{pattern: /Shutting down Pacemaker|(?<!\w )Shutdown complete/, kind: 'pacemaker-stopped'},
	{
		pattern: anyOfPatterns(
			/Creating shutdown request for ([\w.-]+)/,
			/Setting shutdown\[([\w.-]+)\][^:]*: \S+ -> [1-9]/,
			/Scheduling [Nn]ode ([\w.-]+) for shutdown/,
			/Scheduling shutdown of node ([\w.-]+)/,
			/do_shutdown of (?:peer )?([\w.-]+) (?:\(op \d+\) )?is (?:complete|in progress)/,
		),
		read: aboutName('peer-stopped'),
	},
	{
		pattern: /Starting Pacemaker|Connecting to (?:\w+ )?cluster (?:infrastructure|layer)/,
		kind: 'pacemaker-started',
	},
	{pattern: /[Ww]e were (?:allegedly |alegedly )?just fenced/, kind: 'was-fenced'},
	{pattern: /[Qq]uorum (?:still )?lost/, kind: 'quorum-lost'},
	{pattern: /[Qq]uorum (?:re)?(?:acquired|gained)/, kind: 'quorum'},
	{pattern: /High CPU load detected: \d/, kind: 'high-load'},
	{
		pattern: /Connection to (?:the )?CPG API failed|Lost connection to (?:cluster layer|Corosync)/,
		kind: 'daemon-away',
		fields: ABOUT_COROSYNC,
	},
	{
		pattern:
			/(pacemaker-\w+)\[\d+\] terminated with signal|[Cc]hild process (\w+) terminated with signal/,
		kind: 'daemon-died',
	},
	NO_SPACE,
];

/** The errors of resource agents, which follow the resource's name. Each agent words the reason for a failure differently. */
export const AGENTS: readonly Rule[] = [{pattern: /^(\S+) ERROR: (.{1,200})/, read: errorOfAgent}];

export const SBD: readonly Rule[] = [
	{pattern: /(Cannot open watchdog device.*)/, read: failedStart('sbd')},
	{
		pattern: /Servant (cluster|pcmk) is outdated|(cluster|pcmk) health check: UNHEALTHY/,
		read: watchers => ({
			kind: 'sbd-unhealthy',
			what: watchers.includes('pcmk') ? 'Pacemaker' : 'corosync',
		}),
	},
	{pattern: /No liveness for (\d+) ?s exceeds/, read: captured('watchdog-warns', {seconds: 1})},
	{
		pattern:
			/Majority of devices lost|Servant (\/\S+) is outdated|Latency: \d+ ?s? exceeded .* on disk (\S+)|Opening device (\S+) failed|Failed to open (\/dev\/\S*\w)|(?:mbox|header) read failed/,
		kind: 'fence-disk-lost',
	},
	{
		pattern:
			/Received command (?:reset|off|crashdump) from|requested a (?:reset|shutoff|crashdump)/,
		kind: 'was-fenced',
	},
	{pattern: /Lost connection to corosync/, kind: 'daemon-away', fields: ABOUT_COROSYNC},
	{pattern: /(?:Rebooting|resetting) system|sbd is self-fencing/, kind: 'watchdog-expired'},
];
