/** States the idle round trip, and the figure that decides the mark of the latency answer. */
import {FAR_OFF_FACTOR} from '../../../../model/network/delays/budget.ts';
import {mayMissTarget, missesTarget, TARGET_RTT_MS} from '../../../../model/network/two-ms.ts';
import {findCheckFigures} from '../../../checks/_figures.ts';
import {highEndMs} from '../../../checks/latency/_ranges.ts';
import type {Finding} from '../../findings/read.ts';
import {pairRange} from '../../slowest-pair.ts';
import type {AnswerInput, Unworded} from '../answers.types.ts';
import {chooseLatencySubject, hasUnreachablePair} from '../latency.ts';
import type {LatencyAnswer, Range, StorageLatency} from '../schema.ts';
import {isUnformed} from '../state-and-mark.ts';
import {hasShortPing, type LatencyCase, listIdleRemarks, listRemarks} from './latency-remarks.ts';
import {
	CLOSE_SHARE,
	describeLoad,
	findLeadingLoad,
	findSlowestSpare,
	listSlowerFigures,
} from './slower-figures.ts';
import {type StatementOn} from './statement.ts';
import {findDecidingTraffic, quoteFlaw, flawKindOf} from './reasons.ts';
import type {Reason} from '../../../../outcome/words/form-values.ts';
import {type Basis, FORMS, type FormText} from '../../../../outcome/words/forms.ts';
import {maxBy} from 'es-toolkit/array';
import {findById} from '../../../../core/named-items.ts';

type Said = Pick<StatementOn<'latency'>, 'word' | 'cause' | 'remarks'>;

export function stateLatency(
	judged: AnswerInput,
	answer: Unworded<LatencyAnswer>,
): StatementOn<'latency'> {
	const {mark, state, idle} = answer;
	if (idle === null || (state !== 'no' && hasUnreachablePair(judged))) {
		const word = mark === 'fail' ? 'at risk' : 'unknown';
		return {question: 'latency', mark, word, cause: FORMS.reason(explainNoFigure(judged))};
	}
	const subject = chooseLatencySubject(judged, {...answer, idle});
	const latencyCase = {judged, answer: {...answer, idle}, ...subject};
	const said = subject.situation === 'idle' ? stateIdle(latencyCase) : stateSlower(latencyCase);
	const finding = isOfOtherTraffic(answer, subject.finding) ? undefined : subject.finding;
	return {question: 'latency', mark, ...said, finding};
}

/** Whether the figure is that of other traffic than the finding's, which then needs a line of its own. */
function isOfOtherTraffic(answer: Unworded<LatencyAnswer>, finding: Finding | undefined): boolean {
	const traffic = findLeadingLoad(answer)?.traffic;
	return traffic !== undefined && traffic !== findDecidingTraffic(answer, finding);
}

function explainNoFigure(judged: AnswerInput): Reason {
	if (isUnformed(judged)) {
		return 'unformed';
	}
	return judged.migrated?.lacks.includes('findings') === true ? 'not-saved' : 'untimed';
}

/** What kind of figure the slowest pair's own round trip is. */
function findPairBasis(latencyCase: LatencyCase): Basis {
	const bases = (latencyCase.judged.latency?.parts ?? [])
		.filter(({kind}) => kind !== 'short-ping' && kind !== 'run')
		.map(({basis}) => basis);
	const basis = (['stated', 'pinged'] as const).find(
		candidate => bases.length > 0 && bases.every(other => other === candidate),
	);
	const isPartly = hasShortPing(latencyCase) || latencyCase.answer.pinged === 'similar-pair';
	if (basis === undefined || isFarFromReplies(latencyCase)) {
		return 'estimated';
	}
	return isPartly ? `partly ${basis}` : basis;
}

/** Whether the high end of a short ping's range has nothing to do with its replies. */
function isFarFromReplies({judged: {latency}}: LatencyCase): boolean {
	const highMsOf = (kind: string) => latency?.parts.find(part => part.kind === kind)?.highMs ?? 0;
	return highMsOf('ping') > 0 && highMsOf('short-ping') > (FAR_OFF_FACTOR - 1) * highMsOf('ping');
}

/** The same for all pairs. `own` is set if the slowest pair is pinged or stated, and other pairs have a different range. */
function findIdleBasis(latencyCase: LatencyCase): Basis {
	const basis = findPairBasis(latencyCase);
	const {judged, answer} = latencyCase;
	const hasOthers = judged.latency?.own !== undefined && answer.pinged !== 'every-pair';
	return hasOthers && (basis === 'stated' || basis === 'pinged') ? `partly ${basis}` : basis;
}

/** The word for a range that decides the answer. */
function chooseWord({answer, situation}: LatencyCase, range: Range): Said['word'] {
	const {mark, idle, limitMs} = answer;
	if (missesTarget(idle)) {
		return 'not below 2 ms';
	}
	if (mark === 'unknown' || mark === 'pass') {
		return mark === 'pass' ? 'below 2 ms' : 'unknown';
	}
	if (mayMissTarget(range) && situation !== 'other') {
		return 'can exceed 2 ms';
	}
	return highEndMs(range) >= (limitMs ?? Infinity) ? 'over the limit' : 'at risk';
}

/** A range of slow replies begins above this multiple of the usual one. */
const TAIL_FACTORS = {pinged: 1.02, otherwise: 1.1};

function stateIdle(latencyCase: LatencyCase): Said {
	const {answer} = latencyCase;
	const word = chooseWord(latencyCase, answer.idle);
	const remarks = [
		...listIdleRemarks(latencyCase),
		...listRemarks(latencyCase, answer.idle, findIdleBasis(latencyCase)),
	];
	if (
		word === 'unknown' &&
		highEndMs(answer.idle) < Math.min(TARGET_RTT_MS, answer.limitMs ?? Infinity)
	) {
		return stateUnconfirmed(latencyCase);
	}
	return {word, cause: describeSlowestPair(latencyCase), remarks};
}

function stateUnconfirmed(latencyCase: LatencyCase): Said {
	const {checks} = latencyCase.judged;
	const {hostWasBusy} = findCheckFigures(checks, 'ring-latency');
	const isSkewed = findById(checks, 'ring-latency')?.awaits === 'trusted-run';
	const reason = hostWasBusy === true || isSkewed ? 'busy-host' : 'unconfirmed';
	const idle = {...latencyCase.answer.idle, basis: findIdleBasis(latencyCase)};
	const slower = listSlowerFigures(latencyCase.answer, idle, idle.basis).map(({text}) => text);
	return {
		word: 'unknown',
		cause: FORMS.idleAlone({...idle, when: 'idle'}),
		remarks: [FORMS.warning({text: FORMS.reason(reason)}), ...slower],
	};
}

function describeSlowestPair(latencyCase: LatencyCase): FormText {
	const {judged, answer} = latencyCase;
	const basis = findPairBasis(latencyCase);
	if (judged.latency === undefined) {
		return FORMS.idleAlone({...answer.idle, basis, when: 'idle'});
	}
	const pair = {...judged.latency, ...pairRange(judged.latency), basis};
	const usualMs = judged.latency.own?.usualMs ?? answer.idle.usualMs ?? Infinity;
	if (hasShortPing(latencyCase)) {
		// Its replies give only a lower bound, and an estimate is no reply.
		return pair.lowMs > usualMs && !isFarFromReplies(latencyCase)
			? FORMS.slowReplies({...pair, highMs: null, usualMs})
			: FORMS.idleOfPair(pair);
	}
	return pair.lowMs > TAIL_FACTORS[basis.endsWith('pinged') ? 'pinged' : 'otherwise'] * usualMs
		? FORMS.slowReplies({...pair, usualMs})
		: FORMS.idleOfPair(pair);
}

/** States an answer that something other than the idle round trip decides, or nothing. */
function stateSlower(latencyCase: LatencyCase): Said {
	const {idle: range, limitMs} = latencyCase.answer;
	const basis = findIdleBasis(latencyCase);
	// An idle range is given whole if it comes close to the target or the limit, and otherwise by its usual figure.
	const isClose = highEndMs(range) >= CLOSE_SHARE * Math.min(TARGET_RTT_MS, limitMs ?? Infinity);
	const usualMs = range.usualMs ?? range.typicalMs;
	const idle = {...(isClose ? range : {lowMs: usualMs, highMs: usualMs}), basis};
	const slower = findSlower(latencyCase);
	if (slower === undefined) {
		const {judged, finding, situation, answer} = latencyCase;
		const when = situation === 'none' && answer.loaded !== null ? 'idle or under load' : 'idle';
		const flaw =
			finding === undefined ? [] : [FORMS.warning({text: quoteFlaw(judged, finding, answer)})];
		return {
			word: chooseWord(latencyCase, range),
			cause: FORMS.idleAlone({
				...range,
				basis,
				when,
				isOfMainLink: when !== 'idle' && hasSlowerSpare(answer, range),
			}),
			remarks: [...flaw, ...listRemarks(latencyCase, range, basis)],
		};
	}
	// Only a ping is a measurement, and it measures neither load nor a detour.
	const isSameBasis = basis === 'stated' && slower.isIdle;
	return {
		word: chooseWord(latencyCase, slower.deciding ?? slower.range),
		cause: slower.form({idle, slower: {...slower.range, basis: isSameBasis ? basis : 'estimated'}}),
		remarks: listRemarks(latencyCase, slower.range, basis),
	};
}

type Slower = {
	readonly range: Range;
	/** The range that the mark rests on, if that is another. */
	readonly deciding?: Range | undefined;
	readonly form: typeof FORMS.onSpareLink;
	readonly isIdle: boolean;
};

/** The range that the situation is about, with its form. It is `undefined` if none is slower than the idle one. */
function findSlower(latencyCase: LatencyCase): Slower | undefined {
	const {answer, situation} = latencyCase;
	const {idle, loaded, afterFailure} = answer;
	const part = afterFailure?.failure ?? null;
	if (situation === 'failure' && afterFailure !== null && part !== null) {
		return {range: afterFailure, form: facts => FORMS.afterFailure({...facts, part}), isIdle: true};
	}
	if (situation === 'none') {
		const range = maxBy([idle, loaded ?? idle, afterFailure ?? idle], highEndMs);
		const isSlower = highEndMs(range) > highEndMs(idle);
		const form: Slower['form'] = facts =>
			FORMS.idleAndWorst({...facts, isOfMainLink: hasSlowerSpare(answer, range)});
		return isSlower ? {range, form, isIdle: range !== loaded} : undefined;
	}
	return situation === 'load' ? findLoad(latencyCase) : findSpare(latencyCase);
}

/** Load on a spare link does not decide the answer, so a bound that it exceeds has to say which link it is for. */
const hasSlowerSpare = ({links}: LatencyCase['answer'], bound: Range): boolean =>
	links.some(
		({isFallback, loaded}) => isFallback && loaded !== null && highEndMs(loaded) > highEndMs(bound),
	);

function findLoad({judged, answer, finding}: LatencyCase): Slower | undefined {
	const range = findLeadingLoad(answer);
	if (range === undefined || flawKindOf(judged, finding) === 'one-segment') {
		return undefined;
	}
	const form: Slower['form'] = facts => FORMS.underLoad({...facts, ...describeLoad(range)});
	return {range, deciding: answer.decidingLoad, form, isIdle: false};
}

function findSpare({answer, situation}: LatencyCase): Slower | undefined {
	const isIdle = situation === 'fallback';
	const range = findSlowestSpare(answer, isIdle ? 'idle' : 'loaded');
	const load = {traffic: 'bulk', link: 'the spare link', isAfterFailure: false} as const;
	const form: Slower['form'] = facts => FORMS.underLoad({...facts, ...load});
	return range === undefined || !situation.endsWith('fallback')
		? undefined
		: {range, form: isIdle ? FORMS.onSpareLink : form, isIdle};
}

const STORAGE_WORDS = {
	yes: 'below 2 ms',
	partly: 'below 2 ms',
	unknown: 'unknown',
	no: 'not below 2 ms',
} as const;

/** States the round trip that the storage's writes wait for, in a cluster without corosync. */
export function stateStorageLatency(
	answer: Unworded<StorageLatency> & {readonly text?: string},
): StatementOn<'latency'> {
	const {state, mark, idle, text = ''} = answer;
	const base = {question: 'latency', mark, word: STORAGE_WORDS[state]} as const;
	if (idle === undefined) {
		// Only a migrated result has its figures in the text alone.
		return {...base, word: 'as saved', cause: FORMS.quoted({text})};
	}
	if (idle === null) {
		return state === 'unknown'
			? {...base, cause: FORMS.reason('no-storage-path')}
			: {...base, word: 'no limit', cause: FORMS.reason('nothing-waits')};
	}
	return {...base, ...stateStorageRange(answer, idle)};
}

function stateStorageRange(
	{state, mark}: Pick<StorageLatency, 'state' | 'mark'>,
	idle: NonNullable<StorageLatency['idle']>,
): Partial<Said> {
	const whose = idle.isOwnersLimit ? 'Your limit is' : 'The storage’s limit is';
	const limit = FORMS.limit({whose, limitMs: idle.limitMs});
	const mayExceed = state === 'partly' && mayMissTarget(idle);
	const isFine = state === 'partly' && mark === 'accepted' && !mayExceed;
	return {
		...(mayExceed && {word: 'can exceed 2 ms'}),
		...(!missesTarget(idle) && (mark === 'fail' || mark === 'risk') && {word: 'over the limit'}),
		cause: FORMS.idleOfPair(idle),
		remarks: [isFine ? FORMS.remark('idle-only') : limit],
	};
}
