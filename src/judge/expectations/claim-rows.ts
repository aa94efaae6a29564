/** Builds one row for each claim as the scenario writes it, however many guests it is about, with the figure beside its limit. */
import type {Place} from '../../core/errors.ts';
import {groupBy} from '../../core/group-by.ts';
import {maxOf} from '../../core/lists.ts';
import {formatDurationMs} from '../../core/units.ts';
import type {Claim, Expectation} from '../../engines/interface/expectation.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {oneOrMany} from '../../core/text.ts';
import type {JudgedClaim} from './answer.types.ts';
import {isCountedClaim, isMomentary, type PlacedClaim} from '../../engines/readings/claims.ts';
import {judgedAfterWords, judgedWhileWords} from '../../engines/readings/faults/fault-words.ts';
import {withinWords} from './judge-expectations.ts';
import {cutShortWords} from './kept-answer.ts';
import {missingDanger, missingPart} from '../../engines/readings/missing-parts.ts';
import {assumedWords, whoseUsers} from '../../engines/readings/reach.ts';
import {guestsText, formatNameList, nodesText, lengthText} from '../../engines/readings/words.ts';

export type ClaimRow = {
	/** The moment, such as `step 3`. It is the same for all targets that are taken in turn. */
	readonly moment: string;
	readonly turn: string | null;
	readonly key: string;
	readonly claim: string;
	/** The claim's status. It is `not-applicable` if the design has nothing that the claim is about. */
	readonly status: JudgedClaim['status'] | 'not-applicable';
	readonly found: string;
	/** Set if the claim passes, and no fault could have broken it on this design. `found` says why. */
	readonly cannotFail?: true;
	readonly measured: number | null;
	readonly limit: number | null;
	readonly place: Place | null;
	/** The answer that decided. */
	readonly worst: JudgedClaim | null;
};

export function claimRows(
	network: Network,
	run: ScenarioRun,
	answers: readonly JudgedClaim[],
): readonly ClaimRow[] {
	const byExpectation = groupBy(answers, ({expectation}) => expectation);
	return (run.expectations ?? []).flatMap(expectation => {
		const {moment, turn = null, written = []} = expectation;
		const byKey = groupBy(byExpectation.get(expectation) ?? [], ({asked}) => asked.key);
		return written.toSorted(inFileOrder).map(({key, text, place}): ClaimRow => {
			const group = byKey.get(key) ?? [];
			const [first] = group;
			const within = first ? deadlineWords(first) : '';
			return {
				moment: turn === null ? moment : moment.slice(0, -` for ${turn}`.length),
				turn,
				key,
				claim: text + within,
				place,
				...answerOf(network, run, {key, group, expectation}),
			};
		});
	});
}

/** Of the limits, only a reset that is expected has something to wait for. */
function deadlineWords({asked, expectation}: JudgedClaim): string {
	return asked.kind === 'reset' && asked.nodes.length > 0 && expectation.withinMs !== null
		? `, within ${formatDurationMs(expectation.withinMs)}`
		: withinWords(expectation, asked);
}

type Placeable = Pick<ClaimRow, 'place'>;

const inFileOrder = ({place: a}: Placeable, {place: b}: Placeable): number =>
	(a?.line ?? 0) - (b?.line ?? 0) || (a?.column ?? 0) - (b?.column ?? 0);

type WrittenAnswers = {
	readonly key: string;
	readonly group: readonly JudgedClaim[];
	readonly expectation: Expectation;
};

const ABOUT_NOBODY =
	'it is about nobody: its list is empty, finds no node, or is `others` while faults hit every node';

function answerOf(
	network: Network,
	run: ScenarioRun,
	{key, group, expectation}: WrittenAnswers,
): Pick<ClaimRow, 'status' | 'found' | 'cannotFail' | 'measured' | 'limit' | 'worst'> {
	const status = (['fail', 'unknown', 'pass'] as const).find(wanted =>
		group.some(judged => judged.status === wanted),
	);
	const deciding = group
		.filter(judged => judged.status === status)
		.sort((a, b) => (b.measured ?? Number.MAX_VALUE) - (a.measured ?? Number.MAX_VALUE));
	const [worst] = deciding;
	const noDanger = missingDanger(network, key);
	if (worst === undefined) {
		return {
			...withoutAnswer(network, run, {key, group, expectation}),
			measured: null,
			limit: null,
			worst: null,
		};
	}
	const limit = limitOf(worst.asked, worst.expectation);
	const common = {status: worst.status, measured: worst.measured ?? null, limit, worst};
	if (worst.status === 'unknown') {
		return {...common, found: worst.found, measured: null};
	}
	if (worst.status === 'pass' && noDanger !== null) {
		return {...common, found: `this is always true, because ${noDanger}`, cannotFail: true};
	}
	const caveat =
		worst.cutShortMs === undefined
			? deciding.find(judged => judged.caveat !== undefined)?.caveat
			: cutShortWords(worst.cutShortMs);
	const note = caveat === undefined ? '' : `; ${caveat}`;
	return {...common, found: findingWords(network, run, {worst, deciding, limit}) + note};
}

function withoutAnswer(
	network: Network,
	{test}: ScenarioRun,
	{key, expectation: {claims}}: WrittenAnswers,
): Pick<ClaimRow, 'status' | 'found'> {
	const part = missingPart(network, key);
	if (part !== null && test?.hasToFit === true) {
		return {
			status: 'unknown',
			found: `${part}; to skip it on such designs, write \`needs: {namedParts: true}\``,
		};
	}
	const lacking = part ?? missingDanger(network, key);
	if (lacking !== null) {
		return {status: 'not-applicable', found: lacking};
	}
	return claims.some(claim => claim.key === key)
		? {status: 'not-applicable', found: 'the other engine judges it'}
		: {status: 'unknown', found: ABOUT_NOBODY};
}

type Finding = {
	readonly worst: JudgedClaim;
	readonly deciding: readonly JudgedClaim[];
	readonly limit: number | null;
};

function findingWords(
	network: Network,
	run: ScenarioRun,
	{worst, deciding, limit}: Finding,
): string {
	const reachedGuests = deciding.flatMap(({asked}) => (asked.kind === 'users' ? asked.name : []));
	const limitText =
		limit === null || worst.hasHeld === true ? '' : `, limit ${limitWords(worst.asked, limit)}`;
	// The time of judging needs no remark if a limit sets it, or if the claim has already failed permanently.
	const isClear = isMomentary(worst.asked)
		? limit !== null
		: worst.status === 'fail' || worst.asked.kind === 'command';
	const when =
		isClear || worst.mark === null
			? ''
			: judgedWhileWords(network, run, {...worst.mark, heldUntilMs: worst.heldUntilMs});
	const isOfMoment =
		!isCountedClaim(worst.asked) && worst.asked.kind !== 'round-trip' && worst.hasHeld !== true;
	const after = isOfMoment && worst.mark !== null ? judgedAfterWords(network, run, worst.mark) : '';
	const remarks = when + after + assumedWords(network, reachedGuests);
	return foundWords(network, worst, deciding) + limitText + remarks;
}

export function limitOf(claim: Claim, {withinMs}: Expectation): number | null {
	if (isMomentary(claim) || claim.kind === 'command') {
		return withinMs;
	}
	if ('durationMsMax' in claim) {
		return claim.durationMsMax;
	}
	return 'countMax' in claim ? claim.countMax : 'rttMsMax' in claim ? claim.rttMsMax : null;
}

function limitWords({kind}: Claim, limit: number): string {
	if (kind === 'round-trip') {
		return `${limit} ms`;
	}
	return kind === 'memberships' ? String(limit) : formatDurationMs(limit);
}

function foundWords(network: Network, worst: JudgedClaim, all: readonly JudgedClaim[]): string {
	const {asked, measured, found} = worst;
	if ('at' in asked) {
		return placedWords(network, {asked, worst}, all);
	}
	if (measured === undefined) {
		return found + watchedWords(worst);
	}
	if (asked.kind === 'quorate') {
		const who = asked.nodes.length === 0 ? 'no node' : nodesText(network, asked.nodes);
		return `${who} had quorum ${measured === 0 ? alwaysWords(all) : `after ${formatDurationMs(measured)}`}`;
	}
	return found;
}

/** The words for each kind of subject when it is up, and when it is down. */
const STATES: Readonly<Record<PlacedClaim['kind'], readonly [well: string, gone: string]>> = {
	service: ['running', 'down'],
	address: ['held', 'held by nobody'],
	storage: ['usable', 'unusable'],
	users: ['reachable', 'unreachable'],
};

function placedWords(
	network: Network,
	{asked, worst}: {readonly asked: PlacedClaim; readonly worst: JudgedClaim},
	all: readonly JudgedClaim[],
): string {
	const who = (some: readonly JudgedClaim[]): string => {
		const names = some.flatMap(judged => ('name' in judged.asked ? judged.asked.name : []));
		return asked.kind === 'address' || asked.kind === 'storage'
			? formatNameList(names)
			: guestsText(network, names);
	};
	const were = (some: readonly JudgedClaim[], state: string): string =>
		`${who(some)} ${oneOrMany(some, 'was', 'were')} ${state}`;
	const [upWord, downWord] = STATES[asked.kind];
	if (worst.measured === 0) {
		return `${were(all, asked.at === 'none' ? downWord : upWord)} ${alwaysWords(all)}`;
	}
	if (worst.measured !== undefined) {
		// In a pass, those that came back much sooner had another reason, such as a stall of their storage.
		const fromMs = worst.status === 'fail' ? 0 : maxOf(all.map(({measured = 0}) => measured)) / 2;
		const slow = all.filter(({measured = 0}) => measured >= fromMs);
		return `${who(slow)} took ${lengthText(slow.map(({measured = 0}) => ({longestMs: measured})))}`;
	}
	if (worst.hasHeld === true) {
		return worst.found;
	}
	const never = all.filter(({measured}) => measured === undefined);
	if (never.every(({isDown}) => isDown === true)) {
		return were(never, 'down') + watchedWords(worst);
	}
	if (asked.kind === 'users' && worst.lacksMemory !== true) {
		return (
			were(never, asked.at === 'none' ? upWord : downWord) + forWhom(never) + watchedWords(worst)
		);
	}
	const others = new Set(never.map(({found}) => found)).size - 1;
	return worst.found + (others === 0 ? '' : ` (and ${others} more like it)`) + watchedWords(worst);
}

function forWhom(answers: readonly JudgedClaim[]): string {
	const who = whoseUsers(answers.map(({someUsers = null}) => someUsers));
	return who === null ? '' : ` for ${who}`;
}

const alwaysWords = (answers: readonly JudgedClaim[]): string =>
	answers.some(({wasInterrupted}) => wasInterrupted === true)
		? 'from the last change on'
		: 'all the time';

function watchedWords({watchedMs, expectation: {withinMs}}: JudgedClaim): string {
	return watchedMs === undefined || withinMs === null || watchedMs + 1 < withinMs
		? ''
		: ` even after ${formatDurationMs(watchedMs)}`;
}
