/** A limit that a run keeps is confirmed only if it leaves room for the times that the run has assumed, or has not counted at all. */
import {formatDurationMs} from '../../../core/units.ts';
import {fastestMs, TIME_ASSUMPTIONS, slowestMs, timeMs} from '../../../model/network/times.ts';
import type {Claim} from '../../../engines/interface/expectation.types.ts';
import {runTimeline} from '../../../engines/interface/timeline.ts';
import type {Case, ClaimAnswer} from '../answer.types.ts';
import {
	hasWaitedFor,
	type LimitedOutage,
	SAME_MOMENT_MS,
	SUBJECTS,
	timeCondition,
} from './assumed-times.ts';
import {askForTimes} from '../../../engines/readings/words.ts';
import {unknownAnswer} from '../../../engines/readings/measurements/answers.ts';
import {touching, overlapsSpan} from '../../../engines/interface/spans.ts';
import {listUnstatedBoots} from '../../../engines/readings/unstated-boots.ts';
import {disruptionsOf, inState, spanOf} from '../../../outcome/disruptions.ts';
import {listQuorumLosses} from '../../../outcome/history/downtimes.ts';
import {readDisruptions} from '../../../outcome/history/read.ts';

type Judged = Pick<Case, 'network' | 'run'> & {readonly claim?: Claim};

/** `booting` are the outages whose limit needs room for the boot of their guest. */
export function unlessSlowerWouldMiss(
	answer: ClaimAnswer,
	judged: Judged,
	{outages, booting}: Readonly<Record<'outages' | 'booting', readonly LimitedOutage[]>>,
): ClaimAnswer {
	if (answer.status !== 'pass') {
		return answer;
	}
	const condition = timeCondition(judged.network, judged.run, outages);
	const doubt = condition
		? `which confirms the limit ${condition.text}; ${askForTimes(condition.key)}`
		: (findUncountedBoot(judged, outages) ?? findGuestBoot(judged, booting));
	return doubt === null ? answer : unknownAnswer(`${answer.found}, ${doubt}`);
}

/** Hardly any guest starts its system and its services sooner. It is a guess. */
const GUEST_BOOT_MS_MIN = 5000;

/** Unless the design states how long a guest boots, a run counts no time for it. One that was only frozen with its node goes on without a boot. */
function findGuestBoot({network, run}: Judged, outages: readonly LimitedOutage[]): string | null {
	const uncountedMs = Math.min(
		GUEST_BOOT_MS_MIN,
		slowestMs(network, 'guest-boot') - timeMs(network, 'guest-boot'),
	);
	const isTooTight = ({guest, span, spareMs}: LimitedOutage): boolean =>
		spareMs < uncountedMs &&
		inState(disruptionsOf(readDisruptions(network, run), 'guests', guest ?? ''), 'down').some(
			stop => overlapsSpan([spanOf(stop)], span),
		);
	return outages.some(isTooTight)
		? `and the limit leaves no time for a guest to boot; ${askForTimes(TIME_ASSUMPTIONS['guest-boot'].key)}`
		: null;
}

/**
 * After a power cut, a run counts no time for a boot unless the design states one. A limit has to leave room for a typical boot all
 * the same. Nobody waits for a node that rejoins a quorate cluster, so its deadline needs room only for the fastest boot.
 */
function findUncountedBoot(
	{network, run, claim}: Judged,
	outages: readonly LimitedOutage[],
): string | null {
	const timeline = runTimeline(network, run);
	const isRejoin = (atMs: number): boolean =>
		claim?.kind === 'quorate' && !listQuorumLosses(network, run).map(spanOf).some(touching(atMs));
	// The length of a restart includes its boot.
	const boots = timeline.faults
		.filter(({fault, healed}) => healed && !fault.endsWith('-restart'))
		.flatMap(({effects, toMs}) =>
			listUnstatedBoots(network, effects).map(time => ({
				time,
				endMs: toMs + 2 * SAME_MOMENT_MS,
				takesMs: isRejoin(toMs) ? fastestMs(network, time) : TIME_ASSUMPTIONS[time].typical,
			})),
		);
	const boot = boots.find(candidate =>
		outages.some(
			outage =>
				outage.spareMs < candidate.takesMs && hasWaitedFor(candidate, outage, {network, run}),
		),
	);
	return boot === undefined
		? null
		: `but that leaves out the ${formatDurationMs(boot.takesMs)} in which ${SUBJECTS[boot.time]}; ` +
				`allow for it, or ${askForTimes(TIME_ASSUMPTIONS[boot.time].key)}`;
}
