/** Recovers the figures of the answers from a result of 0.2.0, which has them only in its checks' `values`. */
import {sum} from 'es-toolkit/math';
import {type AssumptionId, ASSUMPTIONS} from '../model/network/assumptions.ts';
import type {
	AnswerFacts,
	AnswerInput,
	AnswerRoundTrips,
} from '../judge/scoring/answers/answers.types.ts';
import type {LinkFigures, Range} from '../judge/scoring/answers/schema.ts';
import {countGuestsWith} from '../outcome/fates.ts';
import {isWithoutHa} from '../outcome/rows.ts';
import type {CheckId} from '../model/network/check-id.types.ts';

export function factsOfOlderResult(result: AnswerInput): AnswerFacts {
	const stopped = result.consequences
		.filter(isWithoutHa)
		.map(row => countGuestsWith(row, 'stopped'));
	return {trips: roundTripsOf(result), guestsWithoutHa: sum(stopped)};
}

const valuesOf = ({checks}: AnswerInput, id: CheckId) =>
	checks.find(check => check.id === id)?.values ?? {};

function figureOf(result: AnswerInput, check: CheckId, name: string): number | null {
	const value = valuesOf(result, check)[name];
	return typeof value === 'number' ? value : null;
}

function roundTripsOf(result: AnswerInput): AnswerRoundTrips | null {
	const {latency} = result;
	const idle = latency
		? {lowMs: latency.lowMs, typicalMs: latency.typicalMs, highMs: latency.highMs}
		: null;
	return (
		idle && {
			idle,
			afterFailure: afterFailureOf(result, idle),
			loaded: loadedOf(result, idle),
			links: fallbackOf(result, idle),
		}
	);
}

function afterFailureOf(result: AnswerInput, idle: Range): AnswerRoundTrips['afterFailure'] {
	const {ringFailure} = valuesOf(result, 'figures-after-failure');
	const ms = figureOf(result, 'figures-after-failure', 'ringRttMsMax') ?? 0;
	const bound = result.latency?.highMsAfterFailure ?? null;
	return {
		lowMs: idle.lowMs + Math.max(0, ms - idle.typicalMs),
		typicalMs: Math.max(ms, idle.typicalMs),
		highMs: bound === null || idle.highMs === null ? null : Math.max(bound, ms, idle.highMs),
		failure: ms > idle.typicalMs && typeof ringFailure === 'string' ? ringFailure : null,
	};
}

function loadedOf(result: AnswerInput, idle: Range): AnswerRoundTrips['loaded'] {
	const values = valuesOf(result, 'ring-under-load');
	if (!('rttMsMax' in values)) {
		return null;
	}
	const figure = (name: string): number => figureOf(result, 'ring-under-load', name) ?? 0;
	const ms = Math.max(...['rttMsMax', 'undeclaredRttMsMax', 'p99Ms'].map(figure));
	// How many times its typical size a queue may have, if that size was guessed.
	const factorOf = (id: AssumptionId): number =>
		result.assumed.some(assumption => assumption.id === id)
			? ASSUMPTIONS[id].range[1] / ASSUMPTIONS[id].typical
			: 1;
	const factor = Math.max(factorOf('server-queue'), factorOf('switch-buffer'));
	return {
		...underLoad(idle, ms, factor),
		cause: typeof values['cause'] === 'string' ? values['cause'] : null,
	};
}

function underLoad(idle: Range, ms: number, factor: number): Range {
	const queuedMs = Math.max(0, ms - idle.typicalMs);
	return {
		lowMs: idle.lowMs + queuedMs,
		typicalMs: idle.typicalMs + queuedMs,
		highMs: idle.highMs === null ? null : idle.highMs + queuedMs * factor,
	};
}

/** These results did not record whether the fallback link's buffers were guessed, so its range has no upper end. */
function fallbackOf(result: AnswerInput, idle: Range): readonly LinkFigures[] {
	const ms = figureOf(result, 'ring-under-load', 'fallbackRttMsMax');
	const {fallbackLink: link, fallbackCause} = valuesOf(result, 'ring-under-load');
	if (ms === null || typeof link !== 'number') {
		return [];
	}
	const loaded = {...underLoad(idle, ms, 1), highMs: null, cause: String(fallbackCause)};
	return [{link, over: '', use: 'spare', isFallback: true, idle: null, loaded}];
}
