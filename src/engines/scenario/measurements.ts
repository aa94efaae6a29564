/** Takes the measurements that some claims need. The history has round trips and configurations only on request. */
import type {Claim} from '../interface/expectation.types.ts';
import type {Happening, HistoryEvent} from '../interface/history.types.ts';
import type {Probe, ProbeResult} from '../interface/probe.types.ts';
import {lostLink} from '../outcome/expectations/config-answers.ts';
import {isMeasured, measuredAnswer} from '../outcome/expectations/measured-answers.ts';
import {catchUp, nodesLackingVotes, survey} from './config/cluster-files.ts';
import {clusterIn} from './config/config-file.ts';
import type {ScenarioLab} from './lab.ts';
import {plannedProbes} from './planned-probes.ts';

/** The defaults of a `probe: rtt` step. */
const ROUND_TRIPS = {kind: 'rtt', path: 'rings', count: 200, intervalMs: 5} as const;

const probesFor = ({network}: ScenarioLab, claims: readonly Claim[]): readonly Probe[] =>
	claims.some(({kind}) => kind === 'round-trip')
		? plannedProbes(ROUND_TRIPS, network).map(probe =>
				probe.kind === 'rtt' ? {...probe, isJudged: true} : probe,
			)
		: [];

/** A probe waits this long for its last answers. */
const LAST_ANSWERS_MS = 1000;

export const measuringMs = (lab: ScenarioLab, claims: readonly Claim[]): number =>
	probesFor(lab, claims).length * (ROUND_TRIPS.count * ROUND_TRIPS.intervalMs + LAST_ANSWERS_MS);

async function surveyFor(
	{files}: ScenarioLab,
	claims: readonly Claim[],
): Promise<readonly Happening[]> {
	if (files === null || !claims.some(({kind}) => kind === 'config' || kind === 'links')) {
		return [];
	}
	await catchUp(files);
	return [await survey(files)];
}

/** No daemon logs that the QDevice's vote is gone. So this asks for it while `links` is watched, and records a survey if it is missing. */
export function voteObserver(
	{engine, files}: ScenarioLab,
	claims: readonly Claim[],
): (() => Promise<void>) | null {
	const hasQdevice = files !== null && clusterIn(files.shared).qdevice !== null;
	if (!hasQdevice || claims.every(({kind}) => kind !== 'links')) {
		return null;
	}
	return async () => {
		const last = engine
			.history()
			.findLast(({kind}) => kind === 'configs' || kind === 'expectation');
		const isKnown = last !== undefined && lostLink(last) !== null;
		if (!isKnown && (await nodesLackingVotes(files)).length > 0) {
			engine.record(await survey(files));
		}
	};
}

/** Measures and records. */
export async function measure(
	lab: ScenarioLab,
	claims: readonly Claim[],
): Promise<readonly ProbeResult[]> {
	const results: ProbeResult[] = [];
	for (const probe of probesFor(lab, claims)) {
		results.push(await lab.probe(probe));
	}
	(await surveyFor(lab, claims)).forEach(event => lab.engine.record(event));
	return results;
}

/**
 * Whether a measurement now would miss a claim. It only tells when to measure: the one that is judged is taken afresh, so that no
 * lucky sample passes.
 */
export async function wouldMiss(lab: ScenarioLab, claims: readonly Claim[]): Promise<boolean> {
	const {engine, network} = lab;
	const measured = claims.filter(isMeasured);
	const happenings: Happening[] = [];
	for (const probe of probesFor(lab, measured)) {
		happenings.push({kind: 'probe', result: await engine.probe(probe)});
	}
	happenings.push(...(await surveyFor(lab, measured)));
	const later = happenings.map((one): HistoryEvent => ({...one, seq: 0, atMs: engine.nowMs()}));
	return measured.some(
		claim => measuredAnswer(claim, {network, events: engine.history(), later}).status === 'fail',
	);
}
