/** Shell lines that edit a copy of corosync.conf. They expect one key a line, as pvecm, pcs and `ringproof export` write it. */
import {isSameJson} from '../../../core/merge-patch.ts';
import {shellLine} from '../../../core/shell-line.ts';
import type {Cluster, ClusterMember, Qdevice, Ring} from '../../../model/network/cluster.types.ts';
import {hasHaManager} from '../../../model/network/queries/moved-guests.ts';
import {clusterIn, type ConfigFile} from '../../../engines/scenario/config/config-file.ts';
import {ringNumbered} from './order.ts';
import {addressOnRing, memberDevicesOf} from './scope.ts';
import {changedKeys, type Keys, linkKeys, quorumKeys, totemKeys} from './written-edit.ts';

export const COPY = '/root/corosync.conf.new';

/**
 * Returns the lines for one edit. They are safe to paste twice: each addition is removed first, and only a changed
 * copy gets a new version.
 */
export function editLines(
	before: ConfigFile,
	after: ConfigFile,
	source: string,
): readonly string[] {
	const [was, is] = [clusterIn(before), clusterIn(after)];
	return [
		// A file without a version gets its first.
		...(hasHaManager(was.preset)
			? []
			: [`grep -q config_version: ${COPY} || ${append('^totem {', ['  config_version: 1'])}`]),
		...was.rings.filter(({linkNumber}) => !ringNumbered(after, linkNumber)).flatMap(removeLink),
		...is.rings.flatMap(ring => setLink(ringNumbered(before, ring.linkNumber), ring)),
		...setNodes(was, is),
		...setKeys('totem', {
			// `ringproof export` writes the computed consensus into the file, where it would not follow a new token.
			...(!isSameJson(before.totem, after.totem) && {consensus: after.totem.consensusMs}),
			...changedKeys(totemKeys(before), totemKeys(after)),
		}),
		...setKeys('quorum', changedKeys(quorumKeys(before), quorumKeys(after))),
		...(isSameJson(was.qdevice, is.qdevice) ? [] : setQdevice(was.qdevice, is.qdevice)),
		`cmp -s ${source} ${COPY} || ${perl(String.raw`s/config_version:\s*\K(\d+)/$1+1/e`)}`,
	];
}

const sed = (script: string): string => shellLine(['sed', '-i', script, COPY]);

/** A command for edits that span several lines. */
const perl = (script: string): string => shellLine(['perl', '-0pi', '-e', script, COPY]);

const append = (pattern: string, lines: readonly string[]): string =>
	sed(`/${pattern}/a\\${lines.join('\\n')}`);

export const keyLines = (keys: Keys, indent: string): readonly string[] =>
	Object.entries(keys).flatMap(([key, value]) =>
		value === null || value === false ? [] : `${indent}${key}: ${value === true ? 1 : value}`,
	);

const sectionLines = (name: string, inner: readonly string[]): readonly string[] => [
	`  ${name} {`,
	...inner,
	'  }',
];

function setKeys(section: string, keys: Keys): readonly string[] {
	const lines = keyLines(keys, '  ');
	return [
		...Object.keys(keys).map(key => sed(String.raw`/^\s*${key}:/d`)),
		...(lines.length === 0 ? [] : [append(`^${section} {`, lines)]),
	];
}

const removeInterface = (number: number): string =>
	perl(String.raw`s/\s*interface \{[^}]*linknumber: ${number}\b[^}]*\}//`);

function removeLink({linkNumber}: Ring): readonly string[] {
	return [sed(String.raw`/^\s*ring${linkNumber}_addr:/d`), removeInterface(linkNumber)];
}

/** The keys of a link's section that differ from corosync's defaults. */
export const interfaceKeys = (ring: Ring): Keys => ({
	linknumber: ring.linkNumber,
	mcastport: ring.udpPort === 5405 + ring.linkNumber ? null : ring.udpPort,
	...changedKeys(linkKeys(undefined), linkKeys(ring)),
});

/** Adds a link, or rewrites its section if one of its keys changes. */
function setLink(before: Ring | undefined, ring: Ring): readonly string[] {
	const {linkNumber, addresses} = ring;
	const keys = interfaceKeys(ring);
	const section = append('^totem {', sectionLines('interface', keyLines(keys, '    ')));
	if (before !== undefined) {
		return isSameJson(linkKeys(before), linkKeys(ring))
			? []
			: [removeInterface(linkNumber), section];
	}
	return [
		...removeLink(ring),
		...addresses.map(({device, address}) =>
			append(String.raw`^\s*name: ${device}$`, [`    ring${linkNumber}_addr: ${address}`]),
		),
		section,
	];
}

function setNodes(before: Cluster, after: Cluster): readonly string[] {
	const onlyIn = (side: Cluster, other: Cluster) =>
		side.members.filter(({device}) => !memberDevicesOf(other).includes(device));
	return [
		...[...onlyIn(before, after), ...onlyIn(after, before)].map(({device}) =>
			perl(String.raw`s/\s*node \{[^}]*name: ${device}\s[^}]*\}//`),
		),
		...onlyIn(after, before).map(member =>
			append('^nodelist {', sectionLines('node', keyLines(nodeKeys(member, after.rings), '    '))),
		),
		...after.members
			.filter(({device, votes}) =>
				before.members.some(old => old.device === device && old.votes !== votes),
			)
			.map(({device, votes}) =>
				perl(String.raw`s/node \{(?=[^}]*name: ${device}\s)[^}]*quorum_votes: \K\d+/${votes}/`),
			),
	];
}

export const netKeys = (qdevice: Qdevice, hadDevice: boolean): Keys => ({
	host: qdevice.address,
	algorithm: qdevice.algorithm,
	tie_breaker: qdevice.tieBreaker,
	keep_active_partition_tie_breaker: qdevice.keepActivePartitionTieBreaker ? 'on' : 'off',
	tls: hadDevice || qdevice.tls ? 'on' : 'off',
});

/** Adds, replaces or removes the QDevice's section. An existing section keeps TLS. */
function setQdevice(before: Qdevice | null, after: Qdevice | null): readonly string[] {
	const removal = [perl(String.raw`s/\s*device \{[^{]*net \{[^}]*\}[^}]*\}//`)];
	if (after === null) {
		return removal;
	}
	const net = netKeys(after, before !== null);
	const inner = [
		...keyLines({model: 'net', votes: after.votes}, '    '),
		'    net {',
		...keyLines(net, '      '),
		'    }',
	];
	return [...removal, append('^quorum {', sectionLines('device', inner))];
}

export const nodeKeys = ({device, nodeid, votes}: ClusterMember, rings: readonly Ring[]): Keys => ({
	name: device,
	nodeid,
	quorum_votes: votes,
	...Object.fromEntries(
		rings.map(ring => [`ring${ring.linkNumber}_addr`, addressOnRing(ring, device) ?? null]),
	),
});
