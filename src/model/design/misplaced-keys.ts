/** Keys that people try in a first draft, and that belong in another place or form. */
import type {Problem} from '../../core/errors.ts';
import {nearest} from '../../core/nearest.ts';
import type {DocumentPath} from '../../core/places.ts';
import {isMapping} from '../../core/ranges.ts';
import {valueAt} from '../../core/shape-problems.ts';
import type {YamlDocument} from '../../core/yaml.ts';
import {NAMED_STORE_KINDS} from './examples.ts';
import {plainWord, findWordForSynonym} from './usual-words.ts';

/** `place` matches the path of the mapping that holds the key, and `words` the key in lower case without dashes or underscores. */
type Misplaced = readonly [
	place: RegExp,
	words: RegExp,
	advice: string,
	/** Where the value is checked instead, as a path from the mapping that holds the key. */
	destination?: (key: string) => DocumentPath,
];

/**
 * Returns the advice for a misplaced key, and where its value belongs. `shape` is the path of the mapping that holds the key,
 * with `*` for each name.
 */
export function misplacedKey(
	key: string,
	shape: string,
): {readonly advice: string; readonly destination: DocumentPath | undefined} | undefined {
	const found = MISPLACED.find(([place, words]) => place.test(shape) && words.test(plainWord(key)));
	return found && {advice: found[2], destination: found[3]?.(key)};
}

/** A document as it was meant, and the mistakes that were corrected in it. */
type Corrected = {readonly document: YamlDocument; readonly problems: readonly Problem[]};

/** Reads `hosts` as `servers` in a design without servers. The schema misses this mistake, because `hosts` is a valid key too. */
export function withHostsAsServers(document: YamlDocument): Corrected {
	const {hosts, ...rest} = isMapping(document.value) ? document.value : {};
	const hasServers = Object.keys(rest).some(
		key => (findWordForSynonym(key, ['servers']) ?? nearest(key, ['servers'])) !== undefined,
	);
	const place = hosts === undefined || hasServers ? undefined : document.placeOf(['hosts'], 'key');
	if (place === undefined) return {document, problems: []};
	return {
		document: {
			value: {...rest, servers: hosts},
			placeOf: (path, part) =>
				document.placeOf(path[0] === 'servers' ? path.with(0, 'hosts') : path, part),
		},
		problems: [
			{
				code: 'key-out-of-place',
				message: '`hosts` holds the entries of /etc/hosts, not the servers.',
				remedy: 'Write `servers`.',
				word: 'hosts',
				meant: 'servers',
				place,
			},
		],
	};
}

/** Reports each store whose keys are written directly under its kind, and names it `vms` so that it can be checked. */
export function withNamedStores({document, problems}: Corrected): Corrected {
	const root = isMapping(document.value) ? document.value : {};
	const stack = isMapping(root['stack']) ? root['stack'] : {};
	const unnamed = NAMED_STORE_KINDS.filter(kind =>
		['server', 'target', 'nodes'].some(key => {
			const value = valueAt(stack, [kind, key]);
			return typeof value === 'string' || Array.isArray(value);
		}),
	);
	const named = Object.fromEntries(unnamed.map(kind => [kind, {vms: stack[kind]}]));
	const isInside = ([section, kind]: DocumentPath) =>
		section === 'stack' && unnamed.includes(String(kind));
	const found = unnamed.map((kind): Problem => {
		const place = document.placeOf(['stack', kind], 'key');
		return {
			code: 'wrong-form',
			message: `The storage under \`stack.${kind}\` has no name.`,
			remedy: `Put its keys under a name: \`${kind}: {vms: {…}}\`. Its guests then have \`storage: ${kind}:vms\`.`,
			...(place !== undefined && {place}),
		};
	});
	return unnamed.length === 0
		? {document, problems}
		: {
				document: {
					value: {...root, stack: {...stack, ...named}},
					placeOf: (path, part) =>
						document.placeOf(isInside(path) ? path.toSpliced(2, 1) : path, part),
				},
				problems: [...problems, ...found],
			};
}

const TOP = /^$/;
const SERVER = /^servers\.\*$/;
const INTERFACE = /^servers\.\*\.interfaces\.\*$/;
const CABLE = /^cables\.\*$/;
const COROSYNC = /^stack\.corosync$/;

const RESOURCES = 'Write `resources: {cpuCores: 32, memory: 256GiB, disk: 2TB}`.';
const ENDS = 'Write both ends as a list: `ends: [pve1.eno1, sw1]`.';

const MISPLACED: readonly Misplaced[] = [
	[SERVER, /^(v?cpus?|(cpu)?cores)$/, RESOURCES, () => ['resources', 'cpuCores']],
	[SERVER, /^(ram|mem(ory)?)$/, RESOURCES, () => ['resources', 'memory']],
	[SERVER, /^disks?$/, RESOURCES],
	[
		SERVER,
		/^(ip|address|gateway|bonds?|bridges?|vlans?)$/,
		'That belongs to an entry under `interfaces`, such as `vmbr0: {kind: bridge, ports: [eno1], address: 10.0.0.1/24}`.',
	],
	[SERVER, /^osds?$/, 'Write `osds: {pve1: 4}` under `stack.ceph`.'],
	[INTERFACE, /^lacp$/, 'Write `mode: 802.3ad` in an interface with `kind: bond`.'],
	[
		INTERFACE,
		/^(netmask|mask|prefix|subnet)$/,
		'Write the prefix length behind the address: `address: 10.0.0.1/24`.',
	],
	[
		INTERFACE,
		/^(switch|connectedto|to|cable)$/,
		'A connection is an entry under `cables`: `pve1-lan: {ends: [pve1.eno1, sw1]}`.',
	],
	[
		/^(servers\.\*\.interfaces|switches)\.\*$/,
		/^(speed|rate|bandwidth)$/,
		'The speed belongs to the cable: `rate: 10Gbit`.',
	],
	[
		/^switches\.\*$/,
		/^(ports|lacp)$/,
		'Leave it out. A switch has as many ports as cables end at it, and answers the LACP of a bond.',
	],
	[
		/^services\.\*\.replication$/,
		/^(over|network|interface)$/,
		'All guests replicate over one network. Name it at the top level: `traffic: {replication: {over: eno2}}`.',
	],
	[/^switches\.\*$/, /^(un)?managed$/, 'Write `kind: managed` or `kind: unmanaged`.'],
	[/^uplinks\.\*$/, /^ends$/, 'Name the device and the provider: `from: fw1.wan, to: internet`.'],
	[
		/^uplinks\.\*$/,
		/^(length|distance)$/,
		'A line into a provider’s network has no length. Give each site its `place` instead.',
	],
	[
		/^sites\.\*$/,
		/^([A-Z].*|country|state|lat(itude)?|lon(gitude)?|lng)$/,
		'Write the whole place as one text in quotes, such as `place: "Paris, FR"` or `place: "48.85, 2.35"`.',
	],
	[
		/^requirements$/,
		/^acceptregressions$/,
		'Move it to the top level of the design, without indentation.',
	],
	[CABLE, /^(from|a)$/, ENDS, () => ['ends', 0]],
	[CABLE, /^(to|b)$/, ENDS, () => ['ends', 1]],
	[
		/^(stack|stack\.corosync|stack\.corosync\.quorum|)$/,
		/^(qdevice|qnetd|witness|arbiter)$/,
		'A QDevice is a server with `role: arbiter`, which `stack.corosync` names: `quorum: {device: {net: {host: qdevice}}}`.',
	],
	[
		COROSYNC,
		/^((link|ring)\d|over|interface|network)$/,
		'Write the links as a list: `links: [{over: eno1}, {over: eno2}]`.',
	],
	[
		COROSYNC,
		/^(token|tokencoefficient|consensus|transport|linkmode)$/,
		'Move it under `totem`, as in corosync.conf: `totem: {token: 3000}`.',
		key => ['totem', key],
	],
	[
		COROSYNC,
		/^(twonode|waitforall|lastmanstanding|autotiebreaker)$/,
		'Move it under `quorum`, as in corosync.conf: `quorum: {two_node: true}`.',
		key => ['quorum', key],
	],
	[
		/^stack\.ceph$/,
		/^(public)?network$/,
		'Write `over` with the name of the interface, such as `over: bond0`.',
		() => ['over'],
	],
	[/^(stack|)$/, /^ha$/, 'Write `highlyAvailable: true` at each guest under `services`.'],
	[
		TOP,
		/^(ceph|corosync|nfs|iscsi|drbd|gluster|fencing|preset)$/,
		'Move it under `stack`.',
		key => ['stack', key],
	],
	[
		/^(stack|)$/,
		/^storages?$/,
		'Shared storage stands under `stack`, by its kind: `ceph`, `nfs`, `iscsi` and others.',
	],
	[
		TOP,
		/^(backups?|migration)$/,
		'Move it under `traffic`: `traffic: {backup: {to: nas}}`.',
		key => ['traffic', key.replace(/s$/, '')],
	],
	[
		TOP,
		/^purpose$/,
		'Move it under `requirements`: `requirements: {purpose: company-ha}`.',
		() => ['requirements', 'purpose'],
	],
];
