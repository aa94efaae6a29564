/** Gives the cluster the time that an expectation allows, and marks the moment at which it is judged. */
import type {DeviceId} from '../../core/ids.ts';
import type {Claim, Expectation} from '../interface/expectation.types.ts';
import type {HistoryEvent} from '../interface/history.types.ts';
import type {ProbeResult} from '../interface/probe.types.ts';
import {contradiction, isMomentary} from '../outcome/expectations/claims.ts';
import {isObservable} from '../outcome/expectations/judge-expectations.ts';
import {RAN_ON} from '../outcome/expectations/momentary-answers.ts';
import {followSituation} from '../outcome/situation.ts';
import {awaitCommands} from './commands/await-commands.ts';
import {catchUp, survey} from './config/cluster-files.ts';
import type {ScenarioLab} from './lab.ts';
import type {Patience} from './patience.ts';
import {plannedProbes} from './planned-probes.ts';

type Waiting = {
	/** When the last step changed something. */
	readonly sinceMs: number;
	readonly patience: Patience;
};

/** The defaults of a `probe: rtt` step. */
const ROUND_TRIPS = {kind: 'rtt', path: 'rings', count: 200, intervalMs: 5} as const;

export async function awaitExpected(
	lab: ScenarioLab,
	planned: Expectation,
	waiting: Waiting,
): Promise<readonly ProbeResult[]> {
	const expectation = {
		...planned,
		claims: planned.claims.flatMap(claim => withOthers(lab, claim) ?? []),
	};
	lab.reached.set(planned, expectation);
	const {moment, withinMs, claims} = expectation;
	const commands = claims.filter(claim => claim.kind === 'command');
	if (withinMs === null && commands.some(({way}) => way === 'until-met')) {
		await lab.waitForQuiet(waiting.patience, waiting.patience.settleLimitMs);
	}
	// The history shows afterwards when the cluster was in which state, but not what a command would have answered.
	await awaitCommands(lab, expectation, waiting.sinceMs);
	if (commands.length > 0 && commands.length === claims.length) {
		lab.engine.record({kind: 'expectation', moment, sinceMs: waiting.sinceMs});
		return [];
	}
	return awaitCluster(lab, expectation, waiting);
}

/** Takes the nodes that an active fault hits out of `others`. Returns `null` if that leaves the claim about no node. */
function withOthers(lab: ScenarioLab, {unlessHit, ...claim}: Claim): Claim | null {
	const isLeft = (node: DeviceId): boolean =>
		unlessHit?.includes(node) !== true || !lab.isHit(node);
	if (unlessHit === undefined) {
		return claim;
	}
	if (claim.kind === 'quorate') {
		return claim.nodes.some(isLeft) ? {...claim, nodes: claim.nodes.filter(isLeft)} : null;
	}
	if ('at' in claim && typeof claim.at !== 'string') {
		return claim.at.some(isLeft) ? {...claim, at: claim.at.filter(isLeft)} : null;
	}
	return claim;
}

/**
 * Waits until the cluster has settled, so that a passing state is not taken for the answer. It goes on waiting while
 * something expected is missing and time remains. After a missed limit it also goes on, to measure how long the
 * recovery really takes.
 */
async function awaitCluster(
	lab: ScenarioLab,
	expectation: Expectation,
	{sinceMs, patience}: Waiting,
): Promise<readonly ProbeResult[]> {
	const {engine} = lab;
	const {moment, withinMs} = expectation;
	if (withinMs === null) {
		await lab.awaitBoots();
		await awaitReturn(lab, expectation);
	}
	const untilMs = withinMs === null ? engine.nowMs() + patience.settleLimitMs : sinceMs + withinMs;
	const expected = {title: 'what the scenario expects', holds: whetherAllHold(lab, expectation)};
	const leftMs = (): number => untilMs - engine.nowMs();
	// Ceph is quiet while it waits for a lost OSD, and that pause would pass for lost storage.
	const awaitsWrites = withinMs === null && expectation.claims.some(claim => 'at' in claim);
	while (leftMs() > 0) {
		await lab.waitForQuiet(
			{...patience, awaitsWrites, outlastsRetransmits: withinMs === null},
			leftMs(),
		);
		if (withinMs === null || expected.holds(engine.history())) {
			break;
		}
		// What is left of the limit may be less than the clock can advance.
		if ((await lab.waitFor(expected, Math.max(0, leftMs()))) === 'limit') {
			break;
		}
	}
	const unended = lab.temporary().map(({fault}) => fault.id);
	engine.record({kind: 'expectation', moment, sinceMs, ...(unended.length > 0 && {unended})});
	const isLate = withinMs !== null && !expected.holds(engine.history());
	const results = await gatherEvidence(lab, expectation);
	if (isLate) {
		const outcome = await lab.waitFor(expected, lab.temporaryMs() + patience.settleLimitMs);
		engine.record({kind: 'waited', condition: RAN_ON, outcome});
	}
	return results;
}

/** Records the round trips and configurations that an expectation needs. The history has them only on request. */
async function gatherEvidence(
	lab: ScenarioLab,
	{claims}: Expectation,
): Promise<readonly ProbeResult[]> {
	const {engine} = lab;
	const results: ProbeResult[] = [];
	if (claims.some(({kind}) => kind === 'round-trip')) {
		for (const probe of plannedProbes(ROUND_TRIPS, lab.network)) {
			results.push(await lab.probe(probe.kind === 'rtt' ? {...probe, isJudged: true} : probe));
		}
	}
	if (lab.files !== null && claims.some(({kind}) => kind === 'config' || kind === 'links')) {
		await catchUp(lab.files);
		engine.record(await survey(lab.files));
	}
	return results;
}

/** Waits for restarting nodes that are expected to be quorate, however long their restart takes. */
async function awaitReturn(lab: ScenarioLab, {claims}: Expectation): Promise<void> {
	const wanted = new Set(claims.flatMap(claim => (claim.kind === 'quorate' ? claim.nodes : [])));
	const restarts = lab
		.temporary()
		.filter(({fault}) =>
			fault.effects.some(
				effect =>
					(effect.kind === 'device' ||
						(effect.kind === 'daemon' && effect.daemon === 'corosync')) &&
					wanted.has(effect.device),
			),
		);
	if (restarts.length > 0) {
		await lab.pass(Math.max(0, ...restarts.map(({leftMs}) => leftMs)));
	}
}

function whetherAllHold(
	{network, movesGuests, unwatched}: ScenarioLab,
	{claims}: Expectation,
): (history: readonly HistoryEvent[]) => boolean {
	const asked = claims
		.filter(isMomentary)
		.filter(claim => isObservable(network, claim, movesGuests))
		.filter(claim => claim.kind !== 'storage' || !unwatched.includes(claim.name));
	const situation = followSituation(network);
	return history => {
		const now = situation.read(history);
		return asked.every(claim => contradiction(network, claim, now) === null);
	};
}
