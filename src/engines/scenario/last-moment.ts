/**
 * What an expectation waits for before it is judged: boots and restarts, and the faults that are about to end. A fault's last moment is
 * the time at which it is due to end or to pause. A fault with `for: 10s` is kept in force at that time until the expectation is judged.
 */
import type {DeviceId} from '../../core/ids.ts';
import type {Claim, Expectation} from '../interface/expectation.types.ts';
import {describesOutage} from '../readings/claims.ts';
import type {Temporary} from './agenda.ts';
import type {ScenarioLab} from './lab.ts';
import {hasKind, ofKind} from '../../core/of-kind.ts';

/** The ids of the faults that end by themselves, and that this expectation is about. A restart that it waits for is none of them. */
export function temporaryFaultsOf(lab: ScenarioLab, {claims}: Expectation): readonly string[] {
	return lab
		.temporary()
		.filter(temporary => !temporary.isBoot && !isAwaitedRestart(lab, temporary, claims))
		.map(({fault}) => fault.id);
}

/**
 * Whether an expectation without `within` waits for the end of this fault or boot. It waits for the restart of a node that it needs.
 * With `ignoresEnds`, it waits for any fault of a node that `quorate` names.
 */
export function isAwaited(
	lab: ScenarioLab,
	temporary: Temporary,
	{ignoresEnds, claims}: Expectation,
): boolean {
	return ignoresEnds === true
		? hitsNeededNode(lab, temporary, ofKind(claims, 'quorate'))
		: isAwaitedRestart(lab, temporary, claims);
}

const isAwaitedRestart = (
	lab: ScenarioLab,
	temporary: Temporary,
	claims: readonly Claim[],
): boolean => temporary.fault.fault.endsWith('-restart') && hitsNeededNode(lab, temporary, claims);

function hitsNeededNode(
	{members}: ScenarioLab,
	{fault}: Temporary,
	claims: readonly Claim[],
): boolean {
	const needs = (claim: Claim, node: DeviceId): boolean =>
		claim.kind === 'quorate'
			? claim.nodes.includes(node)
			: claim.kind === 'links' || (claim.kind === 'config' && claim.isApplied);
	return fault.effects.some(
		effect =>
			(effect.kind === 'device' || (effect.kind === 'daemon' && effect.daemon === 'corosync')) &&
			members.includes(effect.device) &&
			claims.some(claim => needs(claim, effect.device)),
	);
}

/**
 * Returns the faults that must not end before the expectation is judged. A deadline may lie beyond their end, so with `within` that
 * holds only for claims which their end would make false, and for round trips during a flap.
 */
export function faultsToKeep(lab: ScenarioLab, expectation: Expectation): readonly string[] {
	const {isAboutActiveFaults, ignoresEnds, withinMs, claims} = expectation;
	// A step `run` does not prolong a fault, but it sees the one at whose last moment it comes.
	if (claims.some(claim => claim.kind === 'command' && claim.way === 'once')) {
		return lab.overdue();
	}
	const measuresDuringFlap =
		hasKind(claims, 'round-trip') && lab.activeFaults().some(({rhythm}) => rhythm !== undefined);
	const keeps =
		withinMs === null ||
		measuresDuringFlap ||
		claims.some(claim => describesOutage(lab.network, claim));
	return isAboutActiveFaults === true && ignoresEnds !== true && keeps
		? temporaryFaultsOf(lab, expectation)
		: [];
}

/** Removes `within` from an expectation after a ramp. It is about the ramp's last value, whose time is already up, so it cannot wait. */
export function withDeadline(lab: ScenarioLab, expectation: Expectation): Expectation {
	const {isAboutActiveFaults, claims} = expectation;
	const isUnderRamp = lab.activeFaults().some(({ramp}) => ramp !== undefined);
	const isOfJob = claims.some(claim => claim.kind === 'command' && claim.way === 'job');
	return isAboutActiveFaults === true && isUnderRamp && !isOfJob
		? {...expectation, withinMs: null}
		: expectation;
}

/** Lets time pass, but not beyond the last moment of these faults. */
export async function passUnder(
	lab: ScenarioLab,
	kept: readonly string[],
	durationMs: number,
): Promise<void> {
	await lab.pass(Math.max(0, Math.min(durationMs, lab.lastMomentMs(kept) - lab.engine.nowMs())));
}

/** Waits until none of these faults is in a pause. An expectation about a flapping cable is about the time when it is down. */
export async function untilInForce(lab: ScenarioLab, kept: readonly string[]): Promise<void> {
	const pausesMs = lab
		.temporary()
		.flatMap(({fault, pauseMs}) => (kept.includes(fault.id) ? pauseMs : []));
	const pauseMs = Math.max(0, ...pausesMs);
	if (pauseMs > 0) {
		await passUnder(lab, kept, Math.ceil(pauseMs));
	}
}

/** Goes on to the last moment of these faults, and lets the first of them pause or end. */
export async function passLastMoment(lab: ScenarioLab, kept: readonly string[]): Promise<void> {
	await passUnder(lab, kept, Infinity);
	await lab.release();
	lab.keep(kept);
}
