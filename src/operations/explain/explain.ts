/** Works out from the logs what happened. It explains the worst outage and lists the others. */
import {lasting} from './wording/describe.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {formatNameList} from '../../engines/readings/words.ts';
import {type Absence, findAbsences, isCovered} from './timeline/absences.ts';
import type {Clocks} from './reading/clocks.ts';
import {findNodeStops} from './timeline/node-stops.ts';
import {
	type Explanation,
	EXPLANATION_SCHEMA_VERSION,
	type Period,
	type PlannedPeriod,
} from './explanation.types.ts';
import {buildRunFromLogs} from './timeline/as-run.ts';
import type {MergedLog} from './reading/observation.types.ts';
import {type LocalTime, openQuestions} from './wording/open-questions.ts';
import {type Outage, groupIntoOutages} from './timeline/outages.ts';
import {type ClusterLog, SHUTDOWN_MS, hasSource} from './reading/cluster-log.ts';
import {plannedCephStops} from './wording/ceph-story.ts';
import {type MainStory, mainStory} from './wording/main-story.ts';
import {buildNodeTimelines} from './timeline/node-timelines.ts';
import {isUnderstood} from './reading/programs.ts';
import type {ReconstructedCluster} from './timeline/onset.ts';
import type {Suspicion} from './weighing/suspicion.types.ts';
import {findSuspicions} from './weighing/suspicions.ts';
import {unnoticedPortsIn} from './weighing/no-effect.ts';
import {earliestMs, latestMs, nodesIn} from './reading/lines.ts';

export function explainClusterLog(
	log: ClusterLog,
	{merged, clocks}: {readonly merged: MergedLog; readonly clocks: Clocks},
): {readonly explanation: Explanation; readonly run: ScenarioRun} {
	const {bootSpans} = log;
	const ends = findNodeStops(log);
	const timelines = buildNodeTimelines(log, ends);
	const absences = findAbsences(log, timelines);
	const state = {log, ends, timelines, absences};
	const covered = {
		fromMs: earliestMs(bootSpans),
		toMs: latestMs(bootSpans),
	};
	const [worst, ...others] = groupIntoOutages(state);
	const suspicions = findSuspicions(state);
	const main = mainStory(state, worst, suspicions);
	const {story, isOutage, otherIncidents, warnings} = main;
	const zoneMinutes = zoneAt(merged, story?.first?.atMs ?? story?.fromMs ?? covered.fromMs);
	const stops = absences.filter(({isPlanned}) => isPlanned);
	const questions = openQuestions(log, {
		about: story && {...story, isOutsideCorosync: main.isOutsideCorosync},
		ends,
		localTime: localTimeOf(merged),
		unplaced: merged.unplaced,
		ports: unblamedPorts(main, suspicions, log),
		...(worst === undefined && unfinishedStarts(state)),
	});
	const explained = story && {...story, open: questions.open};
	const explanation: Explanation = {
		schemaVersion: EXPLANATION_SCHEMA_VERSION,
		logs: {
			...covered,
			lineCount: merged.lineCount,
			since: merged.since ?? 'first-line',
			unplacedFiles: merged.unplacedFiles,
			programs: merged.programs,
			zoneMinutes,
			members: log.members.map(({name, nodeid, hasLog}) => ({
				name,
				nodeid,
				hasLog,
				clockAheadMs: clocks.aheadMs.get(name) ?? 0,
			})),
		},
		outage: isOutage ? explained : null,
		unrest: isOutage ? null : explained,
		warnings,
		isAllClear: isAllClear(main, questions.open, merged),
		cause: null,
		otherOutages: [...others.map(outage => summarizeOutage(outage, log)), ...otherIncidents],
		planned: [
			...stops.map(stop => planned(stop, log)),
			...plannedCephStops(log),
			...plannedPacemakerStops(log),
		],
		...questions,
	};
	return {explanation, run: buildRunFromLogs(state, explanation.outage, covered)};
}

const isAllClear = (
	{story, warnings}: MainStory,
	open: readonly string[],
	{programs}: MergedLog,
): boolean =>
	story === null && warnings.length === 0 && open.length === 0 && programs.every(isUnderstood);

/** The ports that went down without effect. They are left out once a first cause is known, because they would distract. */
const unblamedPorts = (
	{story}: MainStory,
	suspicions: readonly Suspicion[],
	log: ClusterLog,
): readonly Suspicion[] =>
	(story?.first ?? null) === null ? unnoticedPortsIn(suspicions, log) : [];

/** Finds the stops and starts that the logs do not follow until the node is back. */
const unfinishedStarts = ({log, absences, timelines}: ReconstructedCluster) => ({
	uncovered: absences.filter(stop => stop.isPlanned && !isCovered(stop, log)),
	waiting: [...timelines]
		.filter(([, states]) => states.at(-1)?.status === 'starting')
		.map(([node]) => node),
});

/** Returns the time zone offset at a given time, so that times are shown as that day's lines have them. */
const zoneAt = ({zoneMinutes, clockChanges}: MergedLog, atMs: number): number =>
	clockChanges.reduce(
		(sum, change) => sum + (atMs >= change.atMs ? change.minutes : 0),
		zoneMinutes ?? 0,
	);

const localTimeOf = (merged: MergedLog): LocalTime =>
	merged.since === 'epoch'
		? atMs =>
				new Date(atMs + zoneAt(merged, atMs) * 60_000).toISOString().slice(0, 16).replace('T', ' ')
		: null;

function summarizeOutage({losses, nobodyMs, fromMs, toMs, ends}: Outage, log: ClusterLog): Period {
	const nodes = nodesIn(losses);
	const how = ends.some(end => end.how !== 'shutdown') ? 'down' : 'out of the cluster';
	const until = losses.every(({isBack}) => isBack)
		? lasting(log, toMs - fromMs)
		: ', not seen to return';
	const text =
		nodes.length === 0
			? 'two parts had quorum at the same time'
			: nobodyMs > 0
				? `no quorum${lasting(log, nobodyMs)}`
				: `${formatNameList(nodes)} ${how}${until}`;
	return {fromMs, toMs, text};
}

/** The planned stops of Pacemaker on nodes without corosync lines. On other nodes, those lines show the stop. */
function plannedPacemakerStops(log: ClusterLog): readonly PlannedPeriod[] {
	const stops = log
		.ofKind('pacemaker-stopped')
		.filter(({node}) => !hasSource(log, node, 'corosync'));
	return stops
		.filter(
			({node, atMs}, index) =>
				!stops
					.slice(0, index)
					.some(earlier => earlier.node === node && atMs - earlier.atMs <= SHUTDOWN_MS),
		)
		.map(({node, atMs}) => ({
			fromMs: atMs,
			toMs: atMs,
			certainty: 'likely',
			text: `Pacemaker on ${node} was stopped on purpose`,
		}));
}

function planned(stop: Absence, log: ClusterLog): PlannedPeriod {
	const {node, fromMs, toMs, isBack, endsWithStart = false} = stop;
	const away = `, and away${lasting(log, toMs - fromMs)}`;
	const end = isBack ? away : '; the logs do not show it return';
	return {
		fromMs,
		toMs,
		certainty: isCovered(stop, log) ? 'sure' : 'likely',
		text: `${node} was stopped on purpose${endsWithStart ? `${away} until a start that failed` : end}`,
	};
}
