/** Finds where a state that has passed stops being true. */
import type {Network} from '../../../model/network/network.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import type {Claim} from '../../interface/expectation.types.ts';
import {stepIdOf} from '../faults/fault-words.ts';
import {followSituation} from '../situation.ts';
import {HARM_MS} from '../thresholds.ts';
import type {Case} from './answer.types.ts';
import {contradiction, type MomentaryClaim} from './claims.ts';
import {mayChange} from './momentary-answers.ts';
import {faultsInForce} from './watched-time.ts';

export type Break = {readonly atMs: number; readonly against: string};

/**
 * Finds when each claim first stops being true among the later events, for longer than a hand-over takes, and the last reason.
 * `trueSinceMs` says when each came true. An outage that came about under a fault, such as `quorate: others`, may end with that fault.
 * If the fault comes and goes, the claim is asked again at the last moment of each appearance.
 */
export function firstBreaks(
	trueSinceMs: ReadonlyMap<MomentaryClaim, number>,
	{network, events, later}: Pick<Case, 'network' | 'events' | 'later'>,
): ReadonlyMap<MomentaryClaim, Break> {
	const breaks = new Map<MomentaryClaim, Break>();
	const situation = followSituation(network);
	let now = situation.read(events);
	const watched = new Set(trueSinceMs.keys());
	const outages = [...trueSinceMs].filter(([claim]) => describesOutage(network, claim));
	const outagesOf = new Map(
		faultsInForce(events).map(fault => [
			stepIdOf(fault),
			outages.flatMap(([claim, sinceMs]) => (fault.atMs <= sinceMs ? claim : [])),
		]),
	);
	const endedWith = new Map<MomentaryClaim, string>();
	const seeEnd = (fault: string, atMs: number): void => {
		for (const claim of outagesOf.get(fault) ?? []) {
			const against = endedWith.get(claim) === fault ? contradiction(network, claim, now) : null;
			if (against !== null && !breaks.has(claim)) {
				breaks.set(claim, {atMs, against});
			}
			if (watched.delete(claim)) {
				endedWith.set(claim, fault);
			}
		}
	};
	for (const event of later) {
		if (event.kind === 'fault' && event.action === 'heal') {
			seeEnd(stepIdOf(event), event.atMs);
		}
		now = situation.see(event);
		for (const claim of [...watched].filter(one => mayChange(one, event))) {
			const known = breaks.get(claim);
			const against = contradiction(network, claim, now);
			if (against !== null) {
				breaks.set(claim, {atMs: known?.atMs ?? event.atMs, against});
			} else if (known !== undefined && event.atMs - known.atMs < HARM_MS.outage) {
				breaks.delete(claim);
			}
		}
	}
	return breaks;
}

/** Whether a claim names nodes that are left, so that the end of a fault can make it false. */
export function describesOutage(network: Network, claim: Claim): boolean {
	return claim.kind === 'quorate'
		? claim.nodes.length < memberIds(network).length
		: 'at' in claim && claim.at !== 'any';
}
