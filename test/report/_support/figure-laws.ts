/** What has to hold for every result, so that its report has one set of figures. Each law returns its breaches. */
import type {Design} from '../../../src/app/design/design.ts';
import {sum} from '../../../src/core/lists.ts';
import {formatRoundTrips} from '../../../src/core/quantity-text.ts';
import {formatDurationMs} from '../../../src/core/units.ts';
import {findCheckFigures, readCheckFigures} from '../../../src/judge/checks/_figures.ts';
import {readOutcomeFlags} from '../../../src/judge/checks/_flags.ts';
import {highEndMs} from '../../../src/judge/checks/latency/_ranges.ts';
import {losesQuorum} from '../../../src/judge/impact/consequence.ts';
import {readEffect} from '../../../src/judge/impact/effect.ts';
import type {GuestGroup, GuestGroups} from '../../../src/judge/impact/effect.types.ts';
import {statedMs} from '../../../src/judge/impact/words/interruption.ts';
import type {LatencyAnswer, Range} from '../../../src/judge/scoring/answers/schema.ts';
import {listOpenFindings} from '../../../src/judge/scoring/findings/read.ts';
import type {Result} from '../../../src/judge/scoring/result.types.ts';
import {failureKind, coveringFailureId} from '../../../src/model/network/failure-ids.ts';
import {withRttGate} from '../../../src/model/network/rtt-gate.ts';
import {mayMissTarget} from '../../../src/model/network/two-ms.ts';
import {crossingText} from '../../../src/report/drawing/latency-bars.ts';
import {failureTable} from '../../../src/report/summary/failure-table.ts';
import {latencyFacts} from '../../../src/report/summary/latency-facts.ts';
import {isHardware, shortTable} from '../../../src/report/summary/short-table.ts';
import {isUnformed} from '../../../src/judge/scoring/answers/state-and-mark.ts';

const breaches = (laws: Record<string, boolean>): string[] =>
	Object.keys(laws).filter(law => laws[law] !== true);

export function latencyBreaches(result: Result): string[] {
	const {latency: answer} = result.answers;
	return answer?.idle
		? [...rangeBreaches(result, answer, answer.idle), ...loadBreaches(result, answer)]
		: [];
}

function rangeBreaches(result: Result, answer: LatencyAnswer, idle: Range): string[] {
	const fallbacks = answer.links.flatMap(link => (link.isFallback ? (link.idle ?? []) : []));
	const worse = [answer.loaded, answer.afterFailure].filter(range => range !== null);
	const failure = latencyFacts(result, answer).find(({label}) => label === 'One failure')?.text;
	return breaches({
		'a typical figure lies within its range': [idle, ...worse, ...fallbacks].every(
			range => range.lowMs <= range.typicalMs && range.typicalMs <= highEndMs(range),
		),
		'load and failures make no round trip shorter': worse.every(
			range => range.typicalMs >= idle.typicalMs && highEndMs(range) >= highEndMs(idle),
		),
		'a slower fallback link counts as what a failure leaves':
			fallbacks.every(range => range.typicalMs <= 1.1 * idle.typicalMs) ||
			failure?.includes('fallback link') === true,
	});
}

function loadBreaches({checks}: Result, answer: LatencyAnswer): string[] {
	const {loaded, limitMs, mark} = answer;
	const check = checks.find(({id}) => id === 'ring-under-load');
	if (loaded === null || check === undefined) {
		return [];
	}
	const [, stated] = /trips between \S+ and \S+ typically reach (\S+ ms)/.exec(check.reason) ?? [];
	const isSameLoad = stated !== undefined && check.values['cause'] === loaded.cause;
	const isBeyondLimit = loaded.typicalMs >= Math.max(2, limitMs ?? Infinity) && mark !== 'fail';
	return breaches({
		'the check under load has the answer’s figure':
			!isSameLoad || stated === formatRoundTrips(loaded.typicalMs),
		'no check has a load beyond the answer’s range':
			(readCheckFigures(check).rttMsMax ?? 0) <= highEndMs(loaded),
		'page 1 names the traffic whose figure it gives':
			!isBeyondLimit || String(crossingText(answer)).includes(loaded.cause ?? ''),
		'page 1 says why a load beyond the limit does not block':
			!isBeyondLimit || String(crossingText(answer)).includes('does not fail the design'),
	});
}

/** The checks that warn of a cable or tunnel whose failure the cluster survives in the end. */
const SLOW_RECOVERY = new Set([
	'switching-vs-watchdog',
	'switching-vs-token',
	'token-vs-tunnel-restart',
	'links-vs-token',
]);

export function tableBreaches(result: Result): string[] {
	const {consequences: rows, answers} = result;
	const {lines} = shortTable(result);
	const ticked = [...lines, ...failureTable(result).lines].flatMap(line =>
		line.tone === 'pass' ? line.rows : [],
	);
	const open = listOpenFindings(result);
	const named = new Set([
		...(answers.quorum?.exceptions ?? []),
		...open.flatMap(({failures}) => failures),
	]);
	const shown = new Set(lines.flatMap(line => line.rows.map(({id}) => id)));
	const lost = rows.filter(row => losesQuorum(row) && row.class !== 'cold-start');
	const isShown = (id: string): boolean =>
		shown.has(id) ||
		(shown.has(coveringFailureId(id)) && lost.some(row => row.id === coveringFailureId(id)));
	const paths = rows.filter(row => ['cable', 'uplink', 'tunnel'].includes(failureKind(row)));
	const {tunnelMs = 0} = findCheckFigures(result.checks, 'token-vs-tunnel-restart');
	const tunnels = lines.filter(line =>
		line.rows.some(row => failureKind(row) === 'tunnel' && !named.has(row.id)),
	);
	return breaches({
		'no failure is ticked that an answer or a finding names': ticked.every(
			({id, title}) => !named.has(id) && title !== slowDetourOf(answers.latency),
		),
		'every failure that costs quorum has a line': lost.every(({id}) => isShown(id)),
		'no failure that is left out is worse than every line': !leavesOutWorse(result, shown),
		'a warning of slow recovery leaves a cable or tunnel without a tick':
			open.every(({checks}) => !checks.some(id => SLOW_RECOVERY.has(id))) ||
			paths.length === 0 ||
			paths.some(row => !ticked.includes(row)),
		'quorum holds in no line if the cluster does not form':
			!isUnformed(result) ||
			lines.every(({tone, cells}) => tone !== 'pass' && !cells.includes('holds')),
		'a tunnel’s line shows its time to recover in a cluster that forms':
			isUnformed(result) ||
			tunnelMs === 0 ||
			tunnels.length === 0 ||
			tunnels.some(({cells}) => cells.join().includes(formatDurationMs(tunnelMs))),
	});
}

/** Whether a part without a line hits guests in a way, in a number or for a time that no part with a line does. */
function leavesOutWorse(result: Result, shown: ReadonlySet<string>): boolean {
	const rows = failureTable(result).lines.flatMap(line => line.rows);
	const stated = rows.filter(({id}) => shown.has(id)).map(row => readEffect(row).guests);
	const leftOut = rows.filter(row => isHardware(row) && !shown.has(row.id));
	const isAsBad = (other: GuestGroup | null, group: GuestGroup, othersHit: number): boolean =>
		other !== null && other.count + othersHit >= group.count && statedMs(other) >= statedMs(group);
	return leftOut.some(row =>
		(['stopped', 'unreachable', 'restarted', 'paused'] as const).some((kind, index, kinds) => {
			const group = readEffect(row).guests[kind];
			// A guest is only in the worst group that fits it.
			const countWorse = (guests: GuestGroups): number =>
				sum(kinds.slice(0, index).map(worse => guests[worse]?.count ?? 0));
			return (
				group !== null && !stated.some(guests => isAsBad(guests[kind], group, countWorse(guests)))
			);
		}),
	);
}

/** The failure that alone may take round trips beyond 2 ms. */
const slowDetourOf = (answer: LatencyAnswer | undefined): string | null =>
	answer?.idle &&
	answer.afterFailure &&
	!mayMissTarget(answer.idle) &&
	mayMissTarget(answer.afterFailure)
		? answer.afterFailure.failure
		: null;

export const withStricterLimit = (design: Design): Design => ({
	...design,
	network: withRttGate(design.network, 2),
});

const MARKS = ['pass', 'accepted', 'risk', 'unknown', 'fail'];

export function stricterBreaches(usual: Result, strict: Result): string[] {
	const isNoBetter = (question: 'quorum' | 'guests'): boolean =>
		MARKS.indexOf(strict.answers[question]?.mark ?? '') >=
		MARKS.indexOf(usual.answers[question]?.mark ?? '');
	const resets = ({checks}: Result) =>
		checks.some(check => readOutcomeFlags(check).resetsNodes === true);
	const tellsOfResets = ({checks}: Result) =>
		checks.some(
			({category, reason}) => category === 'latency' && reason.includes('watchdogs reset'),
		);
	const failed = (result: Result) =>
		listOpenFindings(result)
			.flatMap(({checks}) => checks)
			.filter(id => result.checks.some(check => check.id === id && check.status === 'fail'));
	const tickedIn = (result: Result) =>
		failureTable(result).lines.flatMap(({tone, rows}) =>
			tone === 'pass' ? rows.map(({id}) => id) : [],
		);
	const [stillFailed, ticked] = [new Set(failed(strict)), new Set(tickedIn(usual))];
	return breaches({
		'the answer on quorum is no better': isNoBetter('quorum'),
		'the answer on guests is no better': isNoBetter('guests'),
		'load still resets nodes': !resets(usual) || resets(strict),
		'the warning of resets stays': !tellsOfResets(usual) || tellsOfResets(strict),
		'every failed check is still open': failed(usual).every(id => stillFailed.has(id)),
		'no further failure is ticked': tickedIn(strict).every(id => ticked.has(id)),
	});
}
