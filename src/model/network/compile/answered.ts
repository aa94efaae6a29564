/**
 * Drops the questions of `init` that the design has answered since. A design stores a question as its sentence only, also in
 * every release so far, so the sentence identifies it. A test holds this table against the drafts.
 */
import {maxOf, unorderedPairs} from '../../../core/lists.ts';
import {matchesAny} from '../../../core/patterns.ts';
import {parseRateBps, parseSizeBytes} from '../../../core/units.ts';
import type {DesignSpec} from '../../design/design.types.ts';
import {budgetOf} from '../delays/budget.ts';
import {hopsOf} from '../delays/crossings.ts';
import type {Network, Server} from '../network.types.ts';
import {cableOf, serversOf} from '../queries/lookup.ts';
import type {Path} from '../queries/path.types.ts';
import {ringPath} from '../queries/reach.ts';
import {PLACEHOLDER_RANGE} from '../placeholders.ts';
import {overlaps} from '../subnet.ts';
import type {StorageArray} from '../workload.types.ts';
import type {Compilation} from './compilation.ts';
import {compileGuesses} from './guesses.ts';

/** `assumed` is the figure that the question names. */
type Asked = {readonly network: Network; readonly spec: DesignSpec; readonly assumed: string};

const SIZE_QUESTIONS = {
	guestCount: /^How many guests are there\? One on each node/,
	guestSize: /^How large is a guest\? (\S+) of memory/,
	nodeMemory: /^How much memory does a node have\? (\S+) is assumed/,
	nodeCores: /^How many cores does a node have\? (\d+) are assumed/,
	nodeDisk: /^How much disk space does a node have\? (\S+) is assumed/,
	arrayCapacity: /^How large is the array[^?]*\? (\S+) is assumed/,
};

/** The guesses for which another common answer can make a draft not ready, each with its name in a report. */
const WEIGHTY_GUESSES: readonly (readonly [question: RegExp, text: string])[] = [
	[/^How many controllers does the array have\? Two/, 'an array with two controllers'],
	[/^Is there a small machine for the QDevice\?/, 'a small machine for the QDevice'],
	[/^Is the private network on its own NIC\?/, 'a second NIC for the hoster’s private network'],
	[/^What joins the two sites\? A fibre/, 'a fibre of their own between the sites'],
	[/^How many network ports does a node have\? ([3-9]|\d\d) /, 'the number of ports in a node'],
	[/^Do backups cross the network\? None/, 'no backups over the network'],
];

/** Names those guesses of `init` that can decide the verdict, and that nobody has changed or confirmed since. */
export const weightyGuesses = ({assumptions}: Network): readonly string[] =>
	WEIGHTY_GUESSES.flatMap(([question, text]) =>
		assumptions.some(assumption => question.test(assumption)) ? text : [],
	);

const ANSWERED: readonly (readonly [question: RegExp, isAnswered: (asked: Asked) => boolean])[] = [
	[/^Where are the (?:two )?sites\?/, ({network}) => holdsOnOneLink(network, hasKnownDistance)],
	[
		/^Where are the nodes\? One data centre/,
		({network}) => holdsOnOneLink(network, isPlacedOrPinged),
	],
	[
		/^How fast is the network for (?:guests and storage|Ceph)\? (\S+) is assumed/,
		({network, assumed}) => fastestNicBps(network) !== parseRateBps(assumed),
	],
	[
		/^How many network ports does a node have\? (\d+) /,
		({network, assumed}) => nodesOf(network).every(node => nicsOf(node).length !== Number(assumed)),
	],
	[
		/^Is the switch managed\? An unmanaged/,
		({spec}) => Object.values(spec.switches ?? {}).every(({kind}) => kind !== 'unmanaged'),
	],
	[
		/^How long are the cables between the rooms\? (\S+) is assumed/,
		({spec, assumed}) => (spec.cables?.['line1']?.length ?? assumed) !== assumed,
	],
	[
		/^How many disks does each node give to Ceph\? Two/,
		({network}) => network.workload.ceph?.osdHosts.every(({osds}) => osds !== 2) === true,
	],
	[/^What joins the two sites\? A fibre/, ({spec}) => spec.cables?.['line1'] === undefined],
	[
		/^Does plain Ethernet reach every node/,
		({network}) => Object.values(network.delays.cables).some(({medium}) => medium !== 'ethernet'),
	],
	[
		/^How many controllers does the array have\? Two/,
		({spec}) =>
			Object.values(spec.arrays ?? {}).some(
				({controllers}) => Object.keys(controllers).length !== 2,
			),
	],
	[
		/^May the loss of a whole room or site stop the cluster\? That is assumed/,
		({network, spec}) =>
			spec.requirements?.survive?.site !== undefined ||
			network.requirements.survival.survive.site !== 'accept',
	],
	[
		/^Do users come through a firewall or router\? None/,
		({network}) => network.devices.some(device => device.kind === 'server' && device.isFirewall),
	],
	[
		/^Do all users come in at one switch\?/,
		({network: {workload}, spec: {switches = {}}}) =>
			!workload.services.some(
				({users}) => users?.at.length === 1 && Object.hasOwn(switches, users.at.join()),
			),
	],
	[
		/^Do several devices share a UPS or a power feed\? None/,
		({network}) => network.power.length > 0,
	],
	[
		/^(?:Which public addresses and gateways do the servers have|Does each node have a public address)\?/,
		({network}) =>
			!network.segments.some(({subnets}) =>
				subnets.some(subnet => overlaps(subnet, PLACEHOLDER_RANGE)),
			),
	],
	[
		/^Are the 5 ms that Proxmox VE allows enough\?/,
		({spec: {requirements}}) =>
			requirements?.profile !== 'pve-current' || requirements.maxRtt !== undefined,
	],
	[/^Do backups cross the network\? None/, ({network}) => network.traffic.backup !== null],
	[
		/^Will you set a bandwidth limit of (.*)\?/,
		({spec: {traffic = {}}, assumed}) =>
			[...assumed.matchAll(/\((\S+)\) for/g)].some(([, rate]) =>
				[traffic.migration, traffic.replication, traffic.backup].every(job => job?.limit !== rate),
			),
	],
	[
		/^(?:Which VPN joins|How fast are) the two sites.* 1Gbit\b/,
		({spec}) => Object.values(spec.uplinks ?? {}).every(({rate}) => rate !== '1Gbit'),
	],
	[
		/^Which VLAN does the vSwitch have\? (\d+)/,
		({spec, assumed}) =>
			Object.values(spec.servers).every(({interfaces}) =>
				Object.values(interfaces).every(({tag}) => tag !== Number(assumed)),
			),
	],
	[
		/^Will a script move each guest’s failover IP.* and (\S+) for it/,
		({spec, assumed}) =>
			Object.values(spec.services ?? {}).every(({addressMovesIn}) => addressMovesIn !== assumed),
	],
	[
		/^(?:Is the private network on its own NIC|Does your server model have a NIC for the vRack)\?/,
		({spec}) => Object.values(spec.providers ?? {}).every(({preset}) => preset !== 'ovh-vrack'),
	],
	[
		/^Does the hoster offer a private network\? None/,
		({spec}) => Object.keys(spec.providers ?? {}).length > 1,
	],
	[/^How do the nodes reach the array\? iSCSI/, ({spec}) => spec.stack.iscsi === undefined],
	[/^Is there a third machine that could/, ({network}) => Boolean(network.cluster?.qdevice)],
	[
		SIZE_QUESTIONS.arrayCapacity,
		({spec, assumed}) =>
			Object.values(spec.arrays ?? {}).every(
				({capacity = ''}) => parseSizeBytes(capacity) !== parseSizeBytes(assumed),
			),
	],
	[
		SIZE_QUESTIONS.guestCount,
		({network}) => network.workload.services.length !== nodesOf(network).length,
	],
	[
		SIZE_QUESTIONS.guestSize,
		({network, assumed}) =>
			network.workload.services.some(({memoryBytes}) => memoryBytes !== parseSizeBytes(assumed)),
	],
	[
		SIZE_QUESTIONS.nodeMemory,
		({network, assumed}) =>
			nodesOf(network).every(({resources}) => resources?.memoryBytes !== parseSizeBytes(assumed)),
	],
	[
		SIZE_QUESTIONS.nodeCores,
		({network, assumed}) =>
			nodesOf(network).every(({resources}) => resources?.cpuCores !== Number(assumed)),
	],
	[
		SIZE_QUESTIONS.nodeDisk,
		({network, assumed}) =>
			nodesOf(network).every(({resources}) => resources?.diskBytes !== parseSizeBytes(assumed)),
	],
];

/** Removes the answered questions from `assumptions`. Under `unconfirmed` they are marked as confirmed, so that the others keep their positions. */
export function withoutAnsweredQuestions(compilation: Compilation, network: Network): Network {
	const {spec} = compilation;
	const isAnswered = (text: string): boolean =>
		ANSWERED.some(([question, holds]) => {
			const [match, assumed = ''] = question.exec(text) ?? [];
			return match !== undefined && holds({network, spec, assumed});
		});
	const answered = new Set([
		...network.assumptions.filter(isAnswered),
		...pingedGuesses(spec, network),
	]);
	if (answered.size === 0) {
		return network;
	}
	const settled = <Entry extends {readonly text: string}>(entry: Entry): Entry =>
		answered.has(entry.text) ? {...entry, confirmed: true} : entry;
	const unconfirmed = (spec.unconfirmed ?? []).map(settled);
	return {
		...network,
		assumptions: network.assumptions.filter(text => !answered.has(text)),
		unconfirmed: network.unconfirmed.map(settled),
		guesses: compileGuesses({...compilation, spec: {...spec, unconfirmed}}, network),
	};
}

/** Whether `init` made this size up, and nobody has changed or confirmed it since. */
export const isMadeUp = ({assumptions}: Network, size: keyof typeof SIZE_QUESTIONS): boolean =>
	assumptions.some(text => SIZE_QUESTIONS[size].test(text));

/** Returns the figure, or `null` if it is the one that `init` made up. */
function unlessMadeUp(
	{assumptions}: Network,
	size: keyof typeof SIZE_QUESTIONS,
	figure: number | null,
): number | null {
	const read = size === 'nodeCores' ? Number : parseSizeBytes;
	const assumed = assumptions.flatMap(text => SIZE_QUESTIONS[size].exec(text)?.[1] ?? []);
	return assumed.some(text => read(text) === figure) ? null : figure;
}

/** The sizes of a server that somebody has given. */
export function givenResources(network: Network, {role, resources}: Server) {
	const given = (size: keyof typeof SIZE_QUESTIONS, figure: number | null = null) =>
		role === 'member' ? unlessMadeUp(network, size, figure) : figure;
	return {
		cpuCores: given('nodeCores', resources?.cpuCores),
		memoryBytes: given('nodeMemory', resources?.memoryBytes),
		diskBytes: given('nodeDisk', resources?.diskBytes),
	};
}

export const givenCapacityBytes = (
	network: Network,
	{capacityBytes}: StorageArray,
): number | null => unlessMadeUp(network, 'arrayCapacity', capacityBytes);

/** Lists the entries about the delays of lines that pings have crossed since. */
function pingedGuesses({unconfirmed = []}: DesignSpec, {delays, guesses}: Network): string[] {
	const pinged = new Set<string>(delays.pings.flatMap(({cables}) => cables));
	return unconfirmed.flatMap(({assumption, cables = ['*'], text}) => {
		const lines =
			assumption === 'line-delay' ? guesses['line-delay'].filter(id => matchesAny(cables, id)) : [];
		return lines.length > 0 && lines.every(id => pinged.has(id)) ? [text] : [];
	});
}

const nodesOf = (network: Network): readonly Server[] =>
	serversOf(network).filter(({role}) => role === 'member');

const nicsOf = ({ports}: Server): Server['ports'] =>
	ports.filter(({cable, fabricAddress}) => cable !== null && fabricAddress === undefined);

function fastestNicBps(network: Network): number {
	const nics = nodesOf(network).flatMap(nicsOf);
	return maxOf(
		nics.flatMap(({cable}) => (cable && cableOf(network, cable).impairment.aToB.rateBps) ?? []),
	);
}

/** Whether `holds` is true of all pairs of nodes on some corosync link. One link shows where the nodes are; any other has its own finding. */
function holdsOnOneLink(
	network: Network,
	holds: (network: Network, path: Path) => boolean,
): boolean {
	return (network.cluster?.rings ?? []).some(({addresses}) =>
		unorderedPairs(addresses).every(([from, to]) => {
			const path = ringPath(network, {from, to});
			return path !== null && holds(network, path);
		}),
	);
}

const hasKnownDistance = (network: Network, path: Path): boolean =>
	budgetOf(network, path).parts.every(
		({kind, basis}) => basis !== 'unknown' || kind === 'short-ping',
	);

function isPlacedOrPinged(network: Network, path: Path): boolean {
	const hops = hopsOf(network, path);
	const haveSites = [hops[0]?.from, hops.at(-1)?.to].every(end => typeof end?.site === 'string');
	return budgetOf(network, path).pings.length > 0 || (haveSites && hasKnownDistance(network, path));
}
