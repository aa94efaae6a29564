/** Takes the measurements that some claims need. The history has round trips and configurations only on request. */
import type {Claim, Expectation} from '../interface/expectation.types.ts';
import type {Happening, HistoryEvent} from '../interface/history.types.ts';
import type {Probe, ProbeResult} from '../interface/probe.types.ts';
import {lostLink} from '../readings/measurements/config-answers.ts';
import {copyToRejoinedNodes, nodesLackingVotes, survey} from './config/cluster-files.ts';
import {clusterIn} from './config/config-file.ts';
import type {ScenarioLab} from './lab.ts';
import {plannedProbes} from './planned-probes.ts';
import {isSettling} from '../interface/events.ts';
import {effectsOfAll} from '../interface/effect-lists.ts';
import {hasKind} from '../../core/of-kind.ts';
import {isMeasured, judgeMeasuredClaim} from '../readings/measurements/measured-claims.ts';

/** The defaults of a `probe: rtt` step. */
const ROUND_TRIPS = {kind: 'rtt', path: 'rings', count: 200, intervalMs: 5} as const;

const judgedProbes = ({network}: ScenarioLab): readonly Probe[] =>
	plannedProbes(ROUND_TRIPS, network).map(probe =>
		probe.kind === 'rtt' ? {...probe, isJudged: true} : probe,
	);

const probesFor = (lab: ScenarioLab, claims: readonly Claim[]): readonly Probe[] =>
	hasKind(claims, 'round-trip') ? judgedProbes(lab) : [];

/** A probe waits this long for its last answers. */
const LAST_ANSWERS_MS = 1000;

const PROBE_MS = ROUND_TRIPS.count * ROUND_TRIPS.intervalMs + LAST_ANSWERS_MS;

export const measuringMs = (lab: ScenarioLab, claims: readonly Claim[]): number =>
	probesFor(lab, claims).length * PROBE_MS;

async function surveyFor(
	{files}: ScenarioLab,
	claims: readonly Claim[],
): Promise<readonly Happening[]> {
	if (files === null || !claims.some(({kind}) => kind === 'config' || kind === 'links')) {
		return [];
	}
	await copyToRejoinedNodes(files);
	return [await survey(files)];
}

/**
 * No daemon logs that the QDevice's vote is gone or back. So this asks for it while `links` is watched, and records a survey if it is
 * missing. If a later deadline depends on the vote, it asks all the time.
 */
export function voteObserver(
	lab: ScenarioLab,
	claims: readonly Claim[],
): (() => Promise<void>) | null {
	const {engine, files} = lab;
	const hasQdevice = files !== null && clusterIn(files.shared).qdevice !== null;
	const isWatched = hasKind(claims, 'links');
	// `lackedVoteMs` is set only in a run that has a deadline for `links`.
	if (!hasQdevice || (!isWatched && lab.lackedVoteMs === undefined)) {
		return null;
	}
	return async () => {
		if ((await nodesLackingVotes(files)).length === 0) {
			return;
		}
		lab.lackedVoteMs = lab.lackedVoteMs === undefined ? undefined : engine.nowMs();
		const last = engine
			.history()
			.findLast(({kind}) => kind === 'configs' || kind === 'expectation');
		if (isWatched && (last === undefined || lostLink(last) === null)) {
			engine.record(await survey(files));
		}
	};
}

/** Measures and records. */
export async function measureClaims(
	lab: ScenarioLab,
	claims: readonly Claim[],
): Promise<readonly ProbeResult[]> {
	const results = await runProbes(probesFor(lab, claims), lab);
	(await surveyFor(lab, claims)).forEach(event => lab.engine.record(event));
	return results;
}

/** Only a lab records the results, and its engine does not. */
export async function runProbes(
	probes: readonly Probe[],
	prober: Pick<ScenarioLab, 'probe'>,
): Promise<readonly ProbeResult[]> {
	const results: ProbeResult[] = [];
	for (const probe of probes) {
		results.push(await prober.probe(probe));
	}
	return results;
}

/**
 * A round trip has to keep holding, and only a probe shows it. So this measures again for the watched expectations, once
 * the cluster has settled. It does not if that would delay a fault's own times, or last beyond `untilMs`.
 */
export async function repeatRoundTrips(
	lab: ScenarioLab,
	watched: readonly Expectation[],
	untilMs = Infinity,
): Promise<void> {
	const due = watched.filter(
		expectation => expectation.isAboutActiveFaults === true && isOutdated(lab, expectation),
	);
	if (due.length > 0) {
		await probeInSpareTime(lab, {
			untilMs,
			probeMs: PROBE_MS,
			repeats: due.map(({moment}) => moment),
		});
	}
}

/** A live lab probes in slow motion, and a fault should not last longer for that. It is a guess. */
const LIVE_PROBE_MS = 20_000;

/** Times the round trips once in each state that has a delay, a loss or a load, if the test waits for long enough anyway. */
export async function timeImpairedPaths(
	lab: ScenarioLab,
	watched: readonly Expectation[],
	untilMs = Infinity,
): Promise<void> {
	const isWatched = watched.some(({claims}) => hasKind(claims, 'round-trip'));
	if (lab.timesRoundTrips === true && !isWatched && hasUntimedImpairment(lab)) {
		const probeMs = lab.engine.kind === 'docker' ? LIVE_PROBE_MS : PROBE_MS;
		await probeInSpareTime(lab, {untilMs, probeMs, repeats: []});
	}
}

function hasUntimedImpairment({engine, activeFaults}: ScenarioLab): boolean {
	const last = engine
		.history()
		.findLast(event =>
			event.kind === 'probe' ? event.repeats !== undefined : event.kind === 'fault',
		);
	const effects = effectsOfAll(activeFaults());
	return last?.kind === 'fault' && (hasKind(effects, 'impair') || hasKind(effects, 'load'));
}

type SpareTime = {
	readonly untilMs: number;
	readonly probeMs: number;
	readonly repeats: readonly string[];
};

async function probeInSpareTime(
	lab: ScenarioLab,
	{untilMs, probeMs, repeats}: SpareTime,
): Promise<void> {
	const {engine} = lab;
	const temporary = lab.temporary();
	const spareMs = Math.min(
		Math.min(untilMs, lab.lastMomentMs(temporary.map(({fault}) => fault.id))) - engine.nowMs(),
		...temporary.flatMap(({pauseMs}) => (pauseMs > 0 ? pauseMs : [])),
	);
	const probes = judgedProbes(lab);
	for (const probe of probes.length * probeMs <= spareMs ? probes : []) {
		engine.record({kind: 'probe', result: await engine.probe(probe), repeats});
	}
}

/** Whether round trips were last measured before the cluster had settled, or under other faults than those that are left. */
function isOutdated(lab: ScenarioLab, {moment, claims}: Expectation): boolean {
	if (claims.every(({kind}) => kind !== 'round-trip')) {
		return false;
	}
	const history = lab.engine.history();
	const measured = history.findLastIndex(event =>
		event.kind === 'probe'
			? event.repeats?.includes(moment) === true
			: event.kind === 'expectation' && event.moment === moment,
	);
	const lastFault = history.findLastIndex(({kind}) => kind === 'fault');
	const before = history
		.slice(0, measured)
		.findLast(event => event.kind === 'fault' || isSettling(event));
	return before?.kind === 'fault' || (lastFault > measured && lab.isBroken());
}

/**
 * Whether a measurement now would miss a claim. It only tells when to measure: the one that is judged is taken afresh, so that no
 * lucky sample passes.
 */
export async function wouldMiss(lab: ScenarioLab, claims: readonly Claim[]): Promise<boolean> {
	const {engine, network} = lab;
	const measured = claims.filter(isMeasured);
	const results = await runProbes(probesFor(lab, measured), engine);
	const happenings: readonly Happening[] = [
		...results.map(result => ({kind: 'probe', result}) as const),
		...(await surveyFor(lab, measured)),
	];
	const later = happenings.map((happening): HistoryEvent => ({
		...happening,
		seq: 0,
		atMs: engine.nowMs(),
	}));
	return measured.some(
		claim =>
			judgeMeasuredClaim(claim, {network, events: engine.history(), later}).status === 'fail',
	);
}
