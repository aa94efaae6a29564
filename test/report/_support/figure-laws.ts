/** What has to hold for every result, so that its report has one set of figures. Each law returns its breaches. */
import type {Design} from '../../../src/app/design/design.ts';
import {formatRoundTrips} from '../../../src/core/quantity-text.ts';
import {formatDurationMs} from '../../../src/core/units.ts';
import {findCheckFigures, readCheckFigures} from '../../../src/judge/checks/_figures.ts';
import {highEndMs} from '../../../src/judge/checks/latency/_ranges.ts';
import type {LatencyAnswer, Range} from '../../../src/judge/scoring/answers/schema.ts';
import {listOpenFindings} from '../../../src/judge/scoring/findings/read.ts';
import type {Result} from '../../../src/judge/scoring/result.types.ts';
import {failureKind, coveringFailureId} from '../../../src/model/network/failure-ids.ts';
import {withRttGate} from '../../../src/model/network/rtt-gate.ts';
import {mayMissTarget} from '../../../src/model/network/two-ms.ts';
import {slowerFallback} from '../../../src/report/summary/latency-facts.ts';
import {shortTable} from '../../../src/report/summary/short-table.ts';
import {isUnformed} from '../../../src/judge/scoring/answers/state-and-mark.ts';
import {listLeadingStatements} from '../../../src/report/summary/answers.ts';
import {isHardware} from '../../../src/report/summary/line-names.ts';
import {listWholeTable} from './whole-table.ts';
import {losesQuorum} from '../../../src/outcome/quorum.ts';
import {countNodesOut} from '../../../src/outcome/weights.ts';
import {staysFull} from '../../../src/judge/checks/_outcome.ts';

const breaches = (laws: Record<string, boolean>): string[] =>
	Object.keys(laws).filter(law => laws[law] !== true);

export function latencyBreaches(result: Result): string[] {
	const {latency: answer} = result.answers;
	return answer?.idle
		? [...rangeBreaches(answer, answer.idle), ...loadBreaches(result, answer)]
		: [];
}

function rangeBreaches(answer: LatencyAnswer, idle: Range): string[] {
	const fallbacks = answer.links.flatMap(link => (link.isFallback ? (link.idle ?? []) : []));
	const worse = [answer.loaded, answer.afterFailure].filter(range => range !== null);
	return breaches({
		'a typical figure lies within its range': [idle, ...worse, ...fallbacks].every(
			range => range.lowMs <= range.typicalMs && range.typicalMs <= highEndMs(range),
		),
		'load and failures make no round trip shorter': worse.every(
			range => range.typicalMs >= idle.typicalMs && highEndMs(range) >= highEndMs(idle),
		),
		'a slower fallback link counts as what a failure leaves':
			fallbacks.every(range => range.typicalMs <= 1.1 * idle.typicalMs) ||
			slowerFallback(answer) !== undefined,
	});
}

function loadBreaches({checks}: Result, answer: LatencyAnswer): string[] {
	const {loaded, mark, text} = answer;
	const check = checks.find(({id}) => id === 'ring-under-load');
	if (loaded === null || check === undefined) {
		return [];
	}
	const [, stated] = /trips between \S+ and \S+ typically reach (\S+ ms)/.exec(check.reason) ?? [];
	const isSameLoad = stated !== undefined && check.values['cause'] === loaded.cause;
	return breaches({
		'the check under load has the answer’s figure':
			!isSameLoad || stated === formatRoundTrips(loaded.typicalMs),
		'no check has a load beyond the answer’s range':
			(readCheckFigures(check).rttMsMax ?? 0) <= highEndMs(loaded),
		'an answer has a figure beyond 2 ms if the typical load does':
			loaded.typicalMs <= 2 ||
			mark === 'unknown' ||
			[...text.matchAll(/([\d.]+) ms(?! idle)/g)].some(([, ms]) => Number(ms) > 2) ||
			text.startsWith('Latency is not below'),
		'a load that is allowed has a sentence on why':
			mark !== 'accepted' || loaded.typicalMs <= 2 || /\)\. [A-Z].*\.$/.test(text),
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
	const ticked = listWholeTable(result).flatMap(line => (line.tone === 'pass' ? line.rows : []));
	const isBroken = listLeadingStatements(result).some(statement => statement.isBroken);
	const open = listOpenFindings(result);
	const named = new Set([
		...(answers.quorum?.exceptions ?? []),
		...open.flatMap(({failures}) => failures),
	]);
	const {outsideLines} = shortTable(result);
	const onScreen = [...lines, ...outsideLines.filter(({isSilent}) => !isSilent)];
	const shown = new Set(onScreen.flatMap(line => line.rows.map(({id}) => id)));
	const lost = rows.filter(row => losesQuorum(row) && row.class !== 'cold-start');
	const isShown = (id: string): boolean =>
		shown.has(id) ||
		(shown.has(coveringFailureId(id)) && lost.some(row => row.id === coveringFailureId(id)));
	const paths = rows.filter(row => ['cable', 'uplink', 'tunnel'].includes(failureKind(row)));
	const {tunnelMs = 0} = findCheckFigures(result.checks, 'token-vs-tunnel-restart');
	const tunnels = lines.filter(line =>
		line.rows.some(
			row => failureKind(row) === 'tunnel' && !named.has(row.id) && countNodesOut(row) === 0,
		),
	);
	return breaches({
		'no failure is ticked that an answer or a finding names': ticked.every(
			({id, title}) => !named.has(id) && title !== slowDetourOf(answers.latency),
		),
		'every failure that costs quorum has a line':
			lines.length === 0 || lost.every(({id}) => isShown(id)),
		'every part has a line': isBroken || rows.filter(isHardware).every(({id}) => shown.has(id)),
		'a warning of slow recovery leaves a cable or tunnel without a tick':
			open.every(({checks}) => !checks.some(id => SLOW_RECOVERY.has(id))) ||
			paths.length === 0 ||
			paths.some(row => !ticked.includes(row)),
		'a cluster that does not form has no table': !isUnformed(result) || lines.length === 0,
		'a tunnel that has a detour shows its time to recover in a cluster that forms':
			isUnformed(result) ||
			tunnelMs === 0 ||
			tunnels.length === 0 ||
			tunnels.some(({cells}) => cells.join().includes(formatDurationMs(tunnelMs))),
	});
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
	const resets = ({checks}: Result) => checks.some(staysFull);
	const tellsOfResets = ({checks}: Result) =>
		checks.some(
			({category, reason}) => category === 'latency' && reason.includes('watchdogs reset'),
		);
	const failed = (result: Result) =>
		listOpenFindings(result)
			.flatMap(({checks}) => checks)
			.filter(id => result.checks.some(check => check.id === id && check.status === 'fail'));
	const tickedIn = (result: Result) =>
		listWholeTable(result).flatMap(({tone, rows}) =>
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
