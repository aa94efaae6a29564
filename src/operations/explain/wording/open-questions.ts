/** What the logs cannot show, and the command that fetches it. */
import {intersection, uniq, uniqBy, compact} from 'es-toolkit/array';
import {intersects} from '../../../core/lists.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {Span} from '../../../engines/interface/timeline.ts';
import {formatNameList} from '../../../engines/readings/words.ts';
import type {Absence} from '../timeline/absences.ts';
import type {NodeStop} from '../timeline/node-stops.ts';
import type {Explanation, FirstCause} from '../explanation.types.ts';
import {UNNAMED} from '../reading/host-names.ts';
import type {Observation} from '../reading/observation.types.ts';
import {type ClusterLog, bootsOf, hasSource} from '../reading/cluster-log.ts';
import type {Suspicion} from '../weighing/suspicion.types.ts';
import {describeObservation, capitalizeClause} from './describe.ts';
import type {Source} from '../../../engines/logs/words/index.ts';
import {earliestMs, latestMs, nodesIn} from '../reading/lines.ts';
import {memberNamesOf} from '../reading/nodelist.ts';

/** Formats a time as the logs would show it. It is `null` if the logs have no dates. */
export type LocalTime = ((atMs: number) => string) | null;

type Asked = {
	/** The period and cause of the trouble, or `null` if nothing went wrong. */
	readonly about:
		| (Span & {readonly first: FirstCause | null; readonly isOutsideCorosync?: boolean})
		| null;
	readonly ends: readonly NodeStop[];
	/** Orderly stops that the node’s own log does not follow to their end. */
	readonly uncovered?: readonly Absence[];
	readonly unplaced: readonly Observation[];
	/** The nodes that had started, and had no quorum yet when their logs end. */
	readonly waiting?: readonly string[];
	/** Faults of ports that the cluster did not notice. */
	readonly ports: readonly Suspicion[];
	readonly localTime: LocalTime;
};

const BEFORE_MS = 900_000;
const AFTER_MS = 600_000;

export function openQuestions(
	log: ClusterLog,
	{about, ends, uncovered = [], unplaced, ports, waiting = [], localTime}: Asked,
): Pick<Explanation, 'open' | 'fetch'> {
	const restarted = nodesIn(ends.filter(({how}) => how === 'unknown'));
	const stopped = nodesIn(uncovered);
	const gaps = [
		...gap(
			stopped,
			`These logs do not show whether ${formatNameList(stopped)} started cleanly; that takes a node’s own log from its stop to its return.`,
		),
		...gap(
			waiting,
			`${formatNameList(waiting)} had started, and had no quorum yet when these logs end.`,
		),
		...gapsIn(log, about),
		...gap(
			restarted,
			`${formatNameList(restarted)} restarted; without systemd’s lines it is not known whether on purpose.`,
		),
	];
	const isCauseUnknown = about?.first?.cause === null;
	const open = compact([
		isCauseUnknown && 'These lines show the first sign, not what was behind it.',
		log.localhosts.length > 0 &&
			`Several files say \`localhost\`, so their paths name the nodes: ${formatNameList(log.localhosts)}. If that is wrong, name each file after its node.`,
		...gaps.map(({text}) => text),
		...unnoticedPortLines(ports, log),
		...uniqBy(unplaced, ({kind}) => kind)
			.slice(0, 2)
			.map(
				line =>
					`Not weighed, because its time cannot be compared (${line.quote.file}:${line.quote.line}): ${describeObservation(line, log)}.`,
			),
	]);
	const filtered = memberNamesOf(log.members).filter(node => !hasUnfilteredJournal(log, node));
	// If an unfiltered journal has no lines of a program, fetching it again would not help.
	const wanted = gaps.flatMap(({nodes, isOfProgram}) =>
		nodes.filter(node => isOfProgram !== true || filtered.includes(node)),
	);
	const nodes = uniq(wanted.length === 0 && isCauseUnknown ? filtered : wanted);
	if (nodes.length === 0) {
		return {open};
	}
	const fetch = {
		...fetchOf(nodes, about ?? uncovered.at(-1) ?? null, localTime),
		isUnfiltered: !intersects(nodes, filtered),
	};
	return {open: [...open, `${fetchAdvice(fetch)} on ${fetch.on}: \`${fetch.command}\``], fetch};
}

export const fetchAdvice = ({isUnfiltered}: NonNullable<Explanation['fetch']>): string =>
	isUnfiltered ? 'Fetch a longer stretch of the journal' : 'Fetch the whole journal';

/** A journal counts as unfiltered if it has lines of the kernel, of the system's services and of the cluster. */
function hasUnfilteredJournal(log: ClusterLog, node: string): boolean {
	const has = (source: Source): boolean => hasSource(log, node, source);
	return has('kernel') && has('services') && (has('corosync') || has('cluster'));
}

const PORTS_MAX = 3;

function unnoticedPortLines(ports: readonly Suspicion[], log: ClusterLog): readonly string[] {
	return uniqBy(ports, ({node, what}) => `${node} ${what}`)
		.slice(0, PORTS_MAX)
		.map(({text, fromMs, toMs, quote}) => {
			const length =
				log.isTimed && Number.isFinite(toMs) && toMs > fromMs
					? `, ${formatDurationMs(toMs - fromMs)}`
					: '';
			return `${capitalizeClause(log, text())} (${quote.file}:${quote.line}${length}). No line shows that the cluster noticed, or what else uses that port.`;
		});
}

type Gap = {
	readonly nodes: readonly string[];
	readonly text: string;
	/** Whether a program's lines are missing, and not a node or a period. */
	readonly isOfProgram?: boolean;
};

const gap = (nodes: readonly string[], text: string): readonly Gap[] =>
	nodes.length === 0 ? [] : [{nodes, text}];

/** corosync's lines say nothing about storage or guests. */
const needsCorosync = (about: Asked['about']): boolean => about?.isOutsideCorosync !== true;

const beginningOf = ({first, fromMs}: NonNullable<Asked['about']>): number => first?.atMs ?? fromMs;

function gapsIn(log: ClusterLog, about: Asked['about']): readonly Gap[] {
	const {members, bootSpans, isTimed} = log;
	const logged = memberNamesOf(members.filter(({hasLog}) => hasLog));

	const lacking = (source: 'corosync' | 'kernel'): readonly string[] =>
		logged.filter(name => !hasSource(log, name, source));
	const withoutLog = memberNamesOf(members.filter(({hasLog}) => !hasLog));
	const noCorosync =
		needsCorosync(about) && lacking('corosync').length === logged.length ? logged : [];
	if (about === null) {
		const hasCluster = bootSpans.some(({sources}) => sources.has('cluster') || sources.has('ha'));
		const coveredMs = latestMs(bootSpans) - earliestMs(bootSpans);
		return [
			...gap(
				hasCluster ? [] : noCorosync,
				'No line is from corosync or another cluster daemon, so the state of the cluster is unknown.',
			),
			...gap(coveredMs < AFTER_MS ? logged : [], 'These lines cover only a few minutes or less.'),
			...gap(withoutLog, `There is no log of ${formatNameList(withoutLog)}.`),
		];
	}
	const suspects = about.first?.nodes ?? [];
	const missing = intersection(suspects, withoutLog);
	const isConcerned = (node: string): boolean => suspects.length === 0 || suspects.includes(node);
	const firstMs = beginningOf(about);
	const noKernel = about.first?.certainty === 'sure' ? [] : lacking('kernel').filter(isConcerned);
	const late = logged.filter(
		name =>
			isConcerned(name) && (!isTimed || (bootsOf(log, name)[0]?.fromMs ?? 0) > firstMs - 5000),
	);
	return [
		...gap(noCorosync, 'No line is from corosync, so these logs do not show who was a member.').map(
			openQuestion => ({...openQuestion, isOfProgram: true}),
		),
		...(missing.length > 0
			? gap(
					missing,
					`The log of ${formatNameList(missing)} would help most; it is not among the files.`,
				)
			: gap(
					withoutLog,
					`There is no log of ${formatNameList(withoutLog)}; what is said of them is what the others saw.`,
				)),
		...gap(
			late,
			`The log of ${formatNameList(late)} does not cover the time before the first sign.`,
		),
		...gap(
			noKernel,
			`There is no kernel line of ${formatNameList(noKernel)}, which would show a NIC, memory or disk fault.`,
		),
	];
}

const NAMED_NODES_MAX = 2;

/** Builds the command that fetches the logs. It uses a time range, which covers several boots, whereas `-k` and `-b` show only one. */
function fetchOf(
	nodes: readonly string[],
	about: Span | null,
	localTime: LocalTime,
): Omit<NonNullable<Explanation['fetch']>, 'isUnfiltered'> {
	const range =
		about === null || localTime === null
			? '--since "2 days ago"'
			: `--since "${localTime(about.fromMs - BEFORE_MS)}" --until "${localTime(Math.min(about.toMs, about.fromMs + 3_600_000) + AFTER_MS)}"`;
	const on =
		nodes.length <= NAMED_NODES_MAX && !nodes.includes(UNNAMED)
			? formatNameList(nodes)
			: 'each node';
	return {on, command: `journalctl ${range} -o short-iso > $(hostname).log`};
}
