/** Reads the monitors, managers, OSDs and placement groups, and what blocks Ceph, from `ceph status` or `pveceph status`. */
import {uniq} from 'es-toolkit/array';
import type {CephService, Excerpt, Format, Origin, Sourced} from '../facts.types.ts';
import type {CephState} from '../state.types.ts';
import {factsIn, hasLines, sentencesFor, sourceLinesOf, writtenLines} from './_lines.ts';

/** Matches a line such as `mon: 3 daemons, quorum a,b (age 6w), out of quorum: c`. */
const MONITORS = /^\s*mon: \d+ daemons?, quorum ([^\s(]+)(?:.*out of quorum: (\S+))?/;

export const cephStatus: Format = {
	name: 'ceph status',
	command: /^(ceph (-s|status)|pveceph status)$/,
	isLike: hasLines(MONITORS),
	keys: null,
	read: excerpt => ({
		state: cephHealthIn(excerpt),
		dropped: sentencesFor(
			excerpt,
			/^flags .*\b(nodown|noup)\b/,
			flag =>
				`Ceph has the flag \`${flag}\`, which blocks writes when an OSD fails or returns. The design assumes that it is unset.`,
		),
		otherCephServices: otherServices(excerpt),
		workingCeph: workingOsds(excerpt),
		monitors: sourceLinesOf(excerpt).flatMap(({text, from}) => {
			const [, inside = '', outside = ''] = MONITORS.exec(text) ?? [];
			return [...inside.split(','), ...outside.split(',')]
				.filter(Boolean)
				.map(name => ({name, address: null, from}));
		}),
	}),
};

/** `mds: 1/1 daemons up, 2 standby`, `rgw: 2 daemons active (2 hosts, 1 zones)`, or `mds: cephfs:1 {0=pve1=up:active} 1 up:standby`. */
const OTHER_SERVICE =
	/^\s*(?!mon:|mgr:|osd:)([a-z][\w.-]*):\s+(.*(?:daemons?|portals?|gateways?|up:).*)/;

/** A spare is a standby, or a daemon on a second host. Without `hosts`, two daemons are taken to be on two. */
const SPARE = /standby|\(([2-9]|\d\d+) hosts|^([2-9]|\d\d+) \w+ active(?! \(1 hosts)/;

function otherServices(excerpt: Excerpt): readonly Sourced<CephService>[] {
	const lines = sourceLinesOf(excerpt);
	const first = lines.findIndex(({text}) => MONITORS.test(text));
	const end = lines.findIndex(({text}, index) => index > first && /^\s*(data|pgs):/.test(text));
	return factsIn(
		lines.slice(first + 1, end === -1 ? undefined : end),
		OTHER_SERVICE,
		(name, state) => ({name, hasSpare: SPARE.test(state)}),
	);
}

const ALL_UP = /^\s*osd: (\d+) osds: \1 up\b/;
const WAITS =
	/slow|block|stuck|inactive|peering|activating|stale|unknown|\bdown\b|laggy|heartbeat/i;

/** Returns the place of the `osd:` line if Ceph holds data, every OSD is up and nothing waits. */
function workingOsds(excerpt: Excerpt): readonly Origin[] {
	const {lines} = excerpt;
	const isWorking = hasLines(/^\s*objects:\s+[1-9]/)(lines) && !hasLines(WAITS)(lines);
	return isWorking ? sentencesFor(excerpt, ALL_UP).map(({from}) => from) : [];
}

const PLACEMENT_GROUPS = /^(?:pgs:\s+)?(\d+)\s+([a-z_]+(?:\+[a-z_]+)*)$/;

function cephHealthIn(excerpt: Excerpt): readonly Sourced<CephState>[] {
	const lines = writtenLines(excerpt);
	const texts = lines.map(({text}) => text);
	const monitors = lines.find(({text}) => /^mon: \d+ daemons?, quorum/.test(text));
	if (monitors === undefined) {
		return [];
	}
	const first = texts.findIndex(text => text.startsWith('pgs:'));
	// Without a manager, the figures are those of its last report.
	const isStale = first === -1 || hasLines(/no active mgr|^mgr: no daemons active/)(texts);
	const groups = factsIn(isStale ? [] : lines.slice(first), PLACEMENT_GROUPS, (count, state) => ({
		text: `${count} ${state}`,
	}));
	return [
		{
			kind: 'ceph',
			monitorsOut: /out of quorum: (.+)$/.exec(monitors.text)?.[1]?.split(/,\s*/) ?? [],
			placementGroups: groups.map(({text}) => text),
			managers: managersIn(texts),
			blocks: blocksIn(texts),
			hasError: hasLines(/HEALTH_ERR/)(texts),
			warnings: warningsIn(texts),
			from: monitors.from,
		},
	];
}

/** The health checks stand between `health:` and `services:`. A muted one stands there too, even under `HEALTH_OK`. */
function warningsIn(texts: readonly string[]): readonly string[] {
	const first = texts.findIndex(text => text.startsWith('health:'));
	const end = texts.findIndex((text, index) => index > first && /^(services|mon):/.test(text));
	const checks = first === -1 ? [] : texts.slice(first + 1, Math.max(end, first));
	return checks.length === 0 && texts[first]?.includes('HEALTH_WARN') === true
		? ['HEALTH_WARN']
		: checks;
}

/** `mgr: pve2(active, since 6w), standbys: pve3, pve1`. */
function managersIn(texts: readonly string[]): readonly string[] {
	const line = texts.find(text => text.startsWith('mgr: ')) ?? '';
	const [, active, standbys] = /^mgr: (\S+?)\(active.*?\)(?:, standbys: (.+))?$/.exec(line) ?? [];
	return active === undefined ? [] : [active, ...(standbys?.split(/,\s*/) ?? [])];
}

/** Lists what stops writes or recovery. With `nodown`, writes wait for a stopped OSD; with `noup` and `norecover`, its copies stay missing. */
function blocksIn(texts: readonly string[]): readonly string[] {
	const flags = texts
		.filter(text => /^flags |flag\(s\) set/.test(text))
		.flatMap(text => text.match(/\b(pause|nodown|noup|norecover|full)(?=(rd|wr)?\b)/g) ?? []);
	return [
		...texts.flatMap(text => /\d+ (full osd\(s\)|pool\(s\) full)/.exec(text)?.[0] ?? []),
		...uniq(flags).map(flag => `the flag \`${flag}\``),
	];
}
