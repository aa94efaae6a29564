/** Real Ceph can wait longer than the simulated one when a cable fails again before Ceph has recovered. */
import {memoize} from '../../../core/memoize.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {CEPH_POOL} from '../../../model/network/queries/ceph-pool.ts';
import type {Claim} from '../../interface/expectation.types.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import type {Case, ClaimAnswer} from '../expectations/answer.types.ts';
import {storesBehind} from './left-out-stores.ts';

/** In three live labs whose cable was down for 4 s of every 8, writes waited up to 29 s longer than in the worst of five seeds. */
const LONGER_MS = 30_000;

/** A cable that is cut twice within this time flaps. It is a chosen limit. */
const FLAP_MS = 60_000;

const DOUBT = `real Ceph has stalled up to ${formatDurationMs(LONGER_MS)} longer than the simulated one while a cable flapped`;

export function unlessCephFlaps(answer: ClaimAnswer, claim: Claim, context: Case): ClaimAnswer {
	const {network, run, mark, expectation} = context;
	if (
		answer.status !== 'pass' ||
		run.evidence === 'measured' ||
		('at' in claim && claim.at === 'none') ||
		!storesBehind(network, claim, answer).includes('ceph') ||
		flapsSinceMs(run) > mark.atMs
	) {
		return answer;
	}
	const limitMs = 'durationMsMax' in claim ? claim.durationMsMax : expectation.withinMs;
	return (answer.measured ?? 0) + LONGER_MS > (limitMs ?? Infinity)
		? {status: 'unknown', found: `${answer.found}, but ${DOUBT}`}
		: {caveat: DOUBT, ...answer};
}

/** The first cut of a flapping cable during which Ceph was blocked. It is infinite if there was none. */
const flapsSinceMs = memoize(({events}: ScenarioRun): number => {
	const blocks = events.filter(
		event =>
			event.kind === 'storage' &&
			['ceph', CEPH_POOL].includes(event.store) &&
			event.state !== 'available',
	);
	const cutsMs = new Map<string, number>();
	for (const event of events) {
		const effects = event.kind === 'fault' && event.action === 'start' ? event.effects : [];
		for (const {cable} of effects.filter(effect => effect.kind === 'cut')) {
			const beforeMs = cutsMs.get(cable) ?? -Infinity;
			const isSoon = (atMs: number): boolean => beforeMs <= atMs && atMs <= beforeMs + FLAP_MS;
			if (event.atMs > beforeMs && isSoon(event.atMs) && blocks.some(({atMs}) => isSoon(atMs))) {
				return beforeMs;
			}
			cutsMs.set(cable, event.atMs);
		}
	}
	return Infinity;
});
