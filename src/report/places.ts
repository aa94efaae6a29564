/** The lines of the design that a finding is about. Read from the design as it was saved, so that they are those of the run. */
import {uniq} from 'es-toolkit/array';
import type {Category} from '../judge/checks/check.types.ts';
import type {Place} from '../core/errors.ts';
import type {DocumentPath} from '../core/places.ts';
import {expandRanges} from '../core/ranges.ts';
import {readYaml} from '../core/yaml.ts';
import type {Finding} from '../judge/scoring/findings/read.ts';
import type {CheckResult} from '../judge/scoring/result.types.ts';
import type {Requirement} from '../model/network/network.types.ts';
import {parseRequirement} from '../model/network/requirement-line.ts';
import type {ReportInput} from './report.types.ts';
import {valueAt} from '../core/shape-problems.ts';
import type {CheckId} from '../model/network/check-id.types.ts';

type Places = {
	readonly place: Place;
	/** Further parts that the finding names. */
	readonly related: readonly Place[];
};

/** How many related places are listed. More would hide the first one. */
const RELATED_MAX = 20;

/** Returns a function that locates a finding in the design file, falling back to the first line. */
export function placesIn({result, designText}: ReportInput): (finding: Finding) => Places {
	const {value, placeOf} = expandRanges(readYaml(designText, result.design.file));
	const named = namedThings(value);
	const start: Place = {file: result.design.file, line: 1, column: 1};
	return ({failures, checks: [id]}) => {
		const check = result.checks.find(candidate => candidate.id === id);
		const parts = failures.map(failure => named.get(failure)).filter(path => path !== undefined);
		const paths =
			parts.length > 0 || check === undefined
				? parts
				: [...thingsIn(check, named), ...requirementsIn(check, value)];
		const section = check && placeOf(SECTIONS_OF[check.category], 'key');
		// The parts of a range, such as `node1..3`, are all written in one place, and SARIF forbids a place twice.
		const places = paths.flatMap(path => placeOf(path, 'key') ?? []);
		const distinct = new Map(
			places.map(location => [`${location.line}:${location.column}`, location]),
		);
		const [place = section ?? start, ...related] = distinct.values();
		return {place, related: related.slice(0, RELATED_MAX)};
	};
}

/** The part of a design that a category is about, where a check names nothing narrower. */
const SECTIONS_OF: Readonly<Record<Category, DocumentPath>> = {
	latency: ['requirements'],
	quorum: ['stack', 'corosync', 'quorum'],
	'split-brain': ['stack', 'corosync', 'quorum'],
	redundancy: ['stack', 'corosync', 'links'],
	reachability: ['stack', 'corosync', 'links'],
	storage: ['storage'],
	recovery: ['stack', 'corosync', 'totem'],
	configuration: ['stack', 'corosync'],
};

/** The first word of a failure domain's id, and where the design keeps such things. */
const KEPT_IN: Readonly<Record<string, string>> = {
	server: 'servers',
	switch: 'switches',
	router: 'providers',
	provider: 'providers',
	cable: 'cables',
	uplink: 'uplinks',
	site: 'sites',
	overlay: 'overlays',
	'overlay-server': 'overlays',
	'shared-risk': 'sharedRisks',
};

/** Every name of the design, alone (`vpn`) and with its kind (`overlay-server:vpn`), and where it is written. */
function namedThings(design: unknown): ReadonlyMap<string, DocumentPath> {
	const things = new Map<string, DocumentPath>();
	for (const [kind, section] of Object.entries(KEPT_IN)) {
		for (const name of Object.keys(valueAt(design, [section]) ?? {})) {
			things.set(`${kind}:${name}`, [section, name]);
			if (!things.has(name)) {
				things.set(name, [section, name]);
			}
		}
	}
	return things;
}

/** Returns the paths of the parts that a check's values name, in their order. */
function thingsIn(
	check: CheckResult,
	named: ReadonlyMap<string, DocumentPath>,
): readonly DocumentPath[] {
	const words = Object.values(check.values).flatMap(value =>
		typeof value === 'string' ? value.split(/[,;]\s*| – | and /) : [],
	);
	return uniq(words).flatMap(word => {
		const path = named.get(word.trim());
		return path === undefined ? [] : [path];
	});
}

/** The metric that each check compares with a limit. */
const METRICS_OF: Readonly<Partial<Record<CheckId, Requirement['metric']>>> = {
	'ring-latency': 'rtt',
	'ring-under-load': 'rtt',
	'figures-after-failure': 'rtt',
	'ring-jitter': 'jitter',
	'packet-loss': 'loss',
	'multicast-loss': 'multicast-loss',
	'outage-after-fault': 'outage',
	'service-away-after-fault': 'service-away',
	'storage-latency': 'storage-rtt',
};

/** The design's own limits for the check. */
function requirementsIn({id}: CheckResult, design: unknown): readonly DocumentPath[] {
	const lines = Object.values(valueAt(design, ['requirements', 'lines']) ?? {});
	return lines.flatMap((line, index) => {
		const parsed = parseRequirement(String(line));
		return 'metric' in parsed && parsed.metric === METRICS_OF[id]
			? [['requirements', 'lines', index]]
			: [];
	});
}
