/** The latency answer is never milder than the figures that its result stores. */
import {highEndMs} from '../../../../src/judge/checks/latency/_ranges.ts';
import {hasUnreachablePair} from '../../../../src/judge/scoring/answers/latency.ts';
import type {LatencyAnswer, Range} from '../../../../src/judge/scoring/answers/schema.ts';
import type {Result} from '../../../../src/judge/scoring/result.types.ts';

/** The text has three significant digits. */
const ROUNDING = 1.006;

/** The words that name each kind of planned traffic, by the words of its check. */
const PLANNED = [
	[/^the backup/, /if backups fill/],
	[/^live migration/, /if a migration fills/],
	[/^ZFS replication/, /if replication fills/],
] as const;

/** Lists the laws that the answer's text breaks. It reads the figures from the text, as a reader does. */
export function hiddenRoundTrips(result: Result): string[] {
	const {latency} = result.answers;
	if (!latency?.idle || hasUnreachablePair(result)) {
		return [];
	}
	const laws = {
		...lawsOfFigures(latency, latency.idle),
		...lawsOfLoads(result, latency, latency.idle),
	};
	return Object.entries(laws).flatMap(([law, holds]) => (holds ? [] : `${law}: ${latency.text}`));
}

function readFiguresMs(text: string): number[] {
	const figures = text
		.replace(/^[^:]*:/, '')
		.replaceAll(/(limit (is|of)|allows|asks for|tolerates about|less than) [\d.]+\sms/g, '');
	return [...figures.matchAll(/([\d.]+)\s(ms|s)\b( or more)?/g)].map(([, amount, unit, more]) =>
		more === undefined ? Number(amount) * (unit === 's' ? 1000 : 1) : Infinity,
	);
}

function lawsOfFigures({loaded, afterFailure, links, limitMs, text}: LatencyAnswer, idle: Range) {
	const shownMs = Math.max(...readFiguresMs(text));
	const spares = links.flatMap(link => (link.isFallback ? (link.idle ?? []) : []));
	const ranges = [idle, loaded, afterFailure, ...spares].filter(range => range !== null);
	const storedMs = Math.max(...ranges.map(highEndMs));
	const isShownFrom = (ms: number): boolean =>
		storedMs < Math.max(2, ms) || shownMs * ROUNDING >= ms;
	return {
		'no figure from 2 ms on is a tenth above all that are shown': isShownFrom(0.9 * storedMs),
		'a figure from 2 ms on is shown if one is stored': isShownFrom(2),
		'a figure over the limit is shown if one is stored': isShownFrom(limitMs ?? 2),
		'nothing beside “within the limit” is over it':
			shownMs <= Number(/within the limit of ([\d.]+)/.exec(text)?.[1] ?? Infinity),
	};
}

function findPlannedCause({checks}: Result) {
	const values = checks.find(({id}) => id === 'ring-under-load')?.values ?? {};
	return values['onlyUndeclared'] === true ? undefined : values['cause'];
}

function lawsOfLoads(result: Result, {loaded, decidingLoad, text}: LatencyAnswer, idle: Range) {
	const planned = findPlannedCause(result);
	const words = PLANNED.filter(([cause]) => cause.test(String(planned))).map(([, said]) => said);
	const isDisplaced = decidingLoad?.excuse === 'undeclared' && / fills? the link/.test(text);
	const isLoadSlow = loaded !== null && 0.9 * highEndMs(loaded) > highEndMs(idle);
	return {
		'a slower round trip under load is shown whatever the mark':
			!isLoadSlow || /fills? the link|at most|traffic can take it/.test(text),
		'a planned load is not denied': planned === undefined || !text.includes('plans no such load'),
		'a planned load is named before an undeclared one':
			!isDisplaced ||
			words.every(said => said.test(text) || /if (Ceph|storage traffic) fills/.test(text)),
	};
}
