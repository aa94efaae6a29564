/** ceph.conf and `ceph config dump`. Blanks, dashes and underscores in keys mean the same. */
import type {
	CephMonitor,
	CephRules,
	Excerpt,
	Format,
	Sourced,
	SourcedText,
} from '../facts.types.ts';
import {groupIn, hasLines, writtenLines} from './_lines.ts';
import {canonical, hostsIn, isAddress} from '../addresses.ts';

const DUMP_HEADER = /^WHO\s+(MASK\s+)?LEVEL\s+OPTION\s/;

export const cephConfFormat: Format = {
	name: 'ceph.conf',
	command: /^(cat \S*ceph\.conf|ceph config dump\b.*)$/,
	starts: new RegExp(String.raw`^\[global\]$|${DUMP_HEADER.source}`),
	isLike: hasLines(/^\s*((fsid|mon[_ ]host)\s*=|WHO\s+(MASK\s+)?LEVEL\s+OPTION\s)/),
	keys: {
		of: entriesOf,
		used: `mon_(host|addr|initial_members) (public|cluster)_(addr|network) osd_pool_default_(min_)?size osd_crush_chooseleaf_type=[01]
			mon_election_default_strategy=[13] mon_osd_min_down_reporters=[1-9] osd_memory_target=[0-9]+([KMGT]i?)?B?`,
		// By line: defaults; identity; logging; placement groups; the speed of recovery, and of disks; clients.
		irrelevant: `osd_memory_target_autotune=false bluestore_cache_autotune=true mon_osd_(nearfull_ratio=0?.85|backfillfull_ratio=0?.9|full_ratio=0?.95)0{0,9}
			fsid host key keyring keyfile container_image auth_* cephx* ms_(bind_*|*_mode|type|crc_*)
			debug* log_* admin_socket* mon_(allow|warn|clock|data|cluster_log)* osd_op_(complaint|history)* mgr[_/]*
			osd_pool_default_(pg|flags)* mon_(max|target)_pg* mon_pg_warn* osd_crush_(update_on_start|initial_weight) osd_class_update*
			osd_(journal|mclock|max_(backfills|scrubs|pg)|recovery|scrub|deep_scrub|snap_trim|numa|op_(num|queue))*
			bluestore_(block|compression|csum|min_alloc|prefer|rocksdb|slow|throttle|warn)* bluefs* bdev* filestore* journal_*
			rbd_(cache|default|readahead|read_from|concurrent)* rgw_* mds_(standby|join_fs|data)*`,
	},
	read: excerpt => {
		const entries = entriesOf(excerpt);
		return {
			monitors: monitorsIn(entries),
			otherCephServices: entries
				.filter(({section, key}) => section.startsWith('mds.') && key === 'host')
				.map(({value: host, from}) => ({name: 'mds', host, from})),
			settings: entries.flatMap(({key, value, from}) =>
				key === 'public_network' || key === 'cluster_network' ? [{key, value, from}] : [],
			),
			poolDefaults: entries.flatMap(({key, value, from}) => {
				const name = /^osd_pool_default_(size|min_size)$/.exec(key)?.[1];
				return name === undefined ? [] : {name, copies: Number(value), from};
			}),
			cephRules: entries.flatMap(entry => ruleOf(entry) ?? []),
			osdMemory: entries.flatMap(entry => {
				const bytes = osdMemoryOf(entry);
				const isForAll = !entry.isMasked && /^(global|osd|)$/.test(entry.section);
				return bytes === null ? [] : {bytes, isForAll, from: entry.from};
			}),
		};
	},
};

/** One Ceph option. A masked option applies only to one host or one class of disks. */
type Entry = SourcedText & {
	readonly section: string;
	readonly isMasked: boolean;
	readonly key: string;
};

/** A key in base64 ends with `=`, and is no assignment. */
const ASSIGNMENT = /^(?<key>[\w /-]+?)\s*=\s*(?<value>[^\s=#;][^#;]*)/;
const DUMP_ROW =
	/^(?<who>\S+)\s+(?<mask>\S+\s+)?(?:basic|advanced|dev|unknown)\s+(?<key>\S+)\s*(?<value>.*?)(?:\s+\*)?$/;

function entriesOf(excerpt: Excerpt): readonly Entry[] {
	let section = '';
	return writtenLines(excerpt).flatMap(({text, from}) => {
		section = /^\[(.+)\]$/.exec(text)?.[1] ?? section;
		const {who, mask, key, value} = (DUMP_ROW.exec(text) ?? ASSIGNMENT.exec(text))?.groups ?? {};
		if (key === undefined || value === undefined) return [];
		return {
			section: who ?? section,
			isMasked: mask !== undefined,
			key: key.replaceAll(/[ -]/g, '_'),
			value: value.trim(),
			from,
		};
	});
}

function monitorsIn(entries: readonly Entry[]): readonly Sourced<CephMonitor>[] {
	const named = entries
		.filter(({key, section}) => section.startsWith('mon') && /^(public_addr|mon_addr)$/.test(key))
		.map(({section, value, from}) => ({
			name: groupIn(section, /^mon\.(.+)$/),
			address: canonical(hostsIn(value)[0] ?? ''),
			from,
		}));
	const listed = entries
		.filter(({key}) => key === 'mon_host')
		.flatMap(({value, from}) =>
			hostsIn(value).map(host => ({
				name: isAddress(host) ? null : host,
				address: canonical(host),
				from,
			})),
		);
	return [...named, ...listed];
}

/** Reads a setting of placement or elections that the design takes. Ceph writes bucket types and election strategies as numbers. */
function ruleOf({key, value}: Entry): CephRules | null {
	if (key === 'osd_crush_chooseleaf_type' && value === '0') return {failure_domain: 'osd'};
	if (key === 'mon_election_default_strategy' && value === '3')
		return {election_strategy: 'connectivity'};
	return key === 'mon_osd_min_down_reporters' && /^[1-9]$/.test(value)
		? {mon_osd_min_down_reporters: Number(value)}
		: null;
}

/** Reads `osd_memory_target` in bytes. Ceph takes every size prefix as a power of 1024 (common/strtol.cc, strict_iec_cast). */
function osdMemoryOf({key, value}: Entry): number | null {
	const [, digits, prefix = ''] = /^(\d+)(?:([KMGT])i?)?B?$/.exec(value) ?? [];
	if (key !== 'osd_memory_target' || digits === undefined) return null;
	return Number(digits) * 1024 ** ['', 'K', 'M', 'G', 'T'].indexOf(prefix);
}
