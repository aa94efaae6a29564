/** The harmful rows of the impact table are one flaw for each state and cause. */
import {CONFIRM, RUN_AGAIN} from '../../checks/_words.ts';
import type {Facts, Rule} from './rule.types.ts';
import {type Flaw, flaw} from '../findings/flaw.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {type RiskState, isOnlySite, judgeRiskState} from '../../impact/risk-state.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {type RowFinding, groupRowsIntoFindings} from '../../impact/findings.ts';
import {askBefore, findGuessBehind, guessedParts} from '../unconfirmed.ts';
import {failureKind} from '../../../model/network/failure-ids.ts';
import {findById} from '../../../core/named-items.ts';
import {groupBy} from '../../../core/group-by.ts';
import {idsOf} from '../../../outcome/disruptions.ts';
import {isSinglePoint} from '../../../outcome/rows.ts';
import {partsText} from '../../../outcome/words/failure-names.ts';
import {weightOfRow} from '../findings/weights.ts';
import type {CheckId} from '../../../model/network/check-id.types.ts';

/** The id of the gate that reports the violations in the impact table. */
export const REQUIRED_FAILURES_CHECK = 'required-failures-survived' satisfies CheckId;

export const failureTable: Rule = {
	id: 'failures',
	titles: {pass: 'No failure does harm that the owner has not accepted'},
	category: 'redundancy',
	source: 'The design’s requirements, applied to the table of failures.',
	gate: true,
	find: findFailures,
};

function findFailures(facts: Facts): readonly Flaw[] {
	const {network, consequences: all} = facts;
	const harmful = all.flatMap(row => {
		const riskState =
			judgeRiskState(network, row) ??
			// An example is a cable whose loss resets a node, but whose guests are back in time.
			(weightOfRow(network, row) > 0 ? ({state: 'note'} as const) : null);
		// If the purpose is a guess, a node that its users cannot reach raises the same question as a dead one. Dropping the cause puts both in one
		// finding.
		const isOneNode =
			riskState?.state === 'to-decide' &&
			riskState.isGuess &&
			row.cause === 'users' &&
			row.class === 'component';
		return riskState === null ? [] : {row: isOneNode ? {...row, cause: undefined} : row, riskState};
	});
	const groups = groupBy(harmful, ({row, riskState}) =>
		JSON.stringify([riskState, row.status === 'unclear', repairFamilyOf(network, row)]),
	);
	const flaws = [...groups.values()].flatMap(group =>
		groupRowsIntoFindings(
			group.map(({row}) => row),
			all,
		).map(found => toFlaw(facts, group[0].riskState, found)),
	);
	return [...groupBy(flaws, ({id}) => id).values()].flatMap(same =>
		same.map((found, index) =>
			index === 0 ? found : {...found, id: `${found.id}:${index + 1}` as const},
		),
	);
}

function toFlaw(facts: Facts, riskState: RiskState, {cause, rows, text}: RowFinding): Flaw {
	const {network, checks, consequences} = facts;
	const [worst] = rows;
	const hasSinglePoint =
		network.cluster !== null && rows.some(row => isSinglePoint(row) && !isOnlySite(network, row));
	const reporting = [
		riskState.state === 'blocks' && REQUIRED_FAILURES_CHECK,
		hasSinglePoint && 'single-points-of-failure',
	];
	return flaw({
		id: `failures:${riskState.state}:${cause}`,
		cause: 'harmful-failures',
		state: riskState.state,
		title: partsText(rows, consequences),
		reason: text,
		checks: reporting.flatMap(id => checks.find(check => check.id === id) ?? []),
		rows,
		...(worst.cause !== undefined && {rootCause: cause}),
		evidence: worst.evidence,
		...describeState(facts, riskState, {rows, text}),
	});
}

function describeState(
	{network, checks}: Facts,
	riskState: RiskState,
	{rows, text}: Pick<RowFinding, 'rows' | 'text'>,
): Partial<Flaw> {
	if (riskState.state === 'accepted') {
		return {accepted: {by: riskState.by, because: riskState.because}};
	}
	if (rows[0].status === 'unclear') {
		return {cause: 'unclear-failures', isOpen: true, remedy: RUN_AGAIN};
	}
	const guess = riskState.state === 'note' ? undefined : askAboutGuess(network, rows, text);
	if (riskState.state === 'blocks') {
		// Only the check knows that rare timing makes them a risk, or that an import's guess makes them an open question.
		const {gate = true, status = 'fail'} = findById(checks, REQUIRED_FAILURES_CHECK) ?? {};
		return {
			cause: 'violations',
			state: gate ? 'blocks' : 'to-decide',
			isOpen: status === 'unknown',
			...guess,
		};
	}
	const {purpose} = network.requirements.survival;
	const isOfGuessedPurpose = riskState.state === 'to-decide' && riskState.isGuess;
	return (
		guess ??
		(isOfGuessedPurpose
			? {
					acceptance: `It is also accepted if you confirm the guessed purpose: write \`requirements.purpose: ${purpose}\`.`,
				}
			: {})
	);
}

/** Rows that the guesses of an import may explain are a question, so that no repair is bought for them. */
function askAboutGuess(network: Network, rows: readonly Row[], text: string) {
	const entry = findGuessBehind(guessedParts(network), rows);
	return entry && {isOpen: true, reason: askBefore(text, entry).reason, remedy: CONFIRM};
}

/**
 * Users lose their path to a guest for causes that need different repairs: its address stays with a dead node, the provider or a site is
 * gone, or a part of the owner's network has no spare. So these failures do not share a finding. Likewise, no further vote
 * helps against a failure that leaves no node running.
 */
function repairFamilyOf({cluster}: Network, row: Row): string | null {
	if (row.cause === 'votes') {
		const off = idsOf(row.outcome.disruptions.filter(({state}) => state === 'off'));
		return cluster?.members.every(({device}) => off.includes(device)) === true ? 'all-nodes' : null;
	}
	if (row.cause !== 'users') {
		return null;
	}
	const kind = failureKind(row);
	if (row.part === 'node' || kind === 'daemon' || row.class === 'cold-start') {
		return 'node';
	}
	return kind === 'provider' || kind === 'site' ? kind : 'network';
}
