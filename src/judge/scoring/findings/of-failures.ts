/** Turns the harmful rows of the impact table into one finding for each state and cause. */
import {sum} from 'es-toolkit/math';
import {groupBy} from '../../../core/group-by.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {CheckId} from '../../../model/network/check-ids.ts';
import type {CheckInput} from '../../checks/check.types.ts';
import {failureKind} from '../../../model/network/failure-ids.ts';
import {rowPoints} from '../risk.ts';
import type {FindingDraft} from './draft.ts';
import type {Finding} from './schema.ts';
import {partsText} from '../../../outcome/words/failure-names.ts';
import {describeHowToAccept} from '../../../outcome/words/remedies.ts';
import {groupRowsIntoFindings} from '../../impact/findings.ts';
import {isOnlySite, judgeRiskState, type RiskState} from '../../impact/risk-state.ts';
import {losesQuorum} from '../../../outcome/quorum.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {isSinglePoint, losesService, usersOutageOf} from '../../../outcome/rows.ts';
import {listFates} from '../../../outcome/fates.ts';
import {needsRepair} from '../../../outcome/severity.ts';
import {idsOf} from '../../../outcome/disruptions.ts';
import {toIds} from '../../../core/named-items.ts';
import {RUN_AGAIN} from '../../checks/_words.ts';

/** The id of the gate that reports the violations in the impact table. */
export const REQUIRED_FAILURES_CHECK = 'required-failures-survived' satisfies CheckId;
const SINGLE_POINTS = 'single-points-of-failure' satisfies CheckId;

export function failureDrafts({network}: CheckInput, all: readonly Row[]): readonly FindingDraft[] {
	const countsAsSinglePoint = (row: Row): boolean =>
		isSinglePoint(row) && !isOnlySite(network, row);
	const harmful = all.flatMap(row => {
		const riskState =
			judgeRiskState(network, row) ??
			// An example is a cable whose loss resets a node, but whose guests are back in time.
			(rowPoints(network, row) > 0 ? ({state: 'note'} as const) : null);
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
	const drafts = [...groups.values()].flatMap(group =>
		groupRowsIntoFindings(
			group.map(({row}) => row),
			all,
		).map(({cause, rows, text}): FindingDraft => ({
			id: `failures:${group[0].riskState.state}:${cause}`,
			title: partsText(rows, all),
			text,
			...describeAcceptance(network, group[0].riskState, rows),
			checks: [
				...(group[0].riskState.state === 'blocks' ? [REQUIRED_FAILURES_CHECK] : []),
				...(network.cluster !== null && rows.some(countsAsSinglePoint) ? [SINGLE_POINTS] : []),
			],
			failures: toIds(rows),
			...(rows[0].cause !== undefined && {cause}),
			questions: questionsOf(network, rows),
			evidence: rows[0].evidence,
			riskPoints: sum(rows.map(row => rowPoints(network, row))),
		})),
	);
	return [...groupBy(drafts, ({id}) => id).values()].flatMap(same =>
		same.map((draft, index) => (index === 0 ? draft : {...draft, id: `${draft.id}:${index + 1}`})),
	);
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

/** Returns a finding's state, and how the owner has accepted it or can do so. */
function describeAcceptance(
	network: Network,
	riskState: RiskState,
	rows: readonly [Row, ...Row[]],
): Pick<Finding, 'state' | 'unanswered' | 'remedy' | 'acceptance' | 'accepted'> {
	const [{status}] = rows;
	const {state} = riskState;
	if (riskState.state === 'accepted') {
		return {state, remedy: null, accepted: {by: riskState.by, because: riskState.because}};
	}
	if (state === 'note') {
		return {state, remedy: null};
	}
	if (status === 'unclear') {
		return {state, unanswered: true, remedy: RUN_AGAIN};
	}
	const acceptance =
		riskState.state === 'to-decide' && riskState.isGuess
			? `To accept it, confirm the guessed purpose: write \`requirements.purpose: ${network.requirements.survival.purpose}\`.`
			: describeHowToAccept(network, rows);
	return {
		state,
		remedy: null,
		...(acceptance !== null && {acceptance}),
	};
}

/** Whether a node's loss blocks, but takes only guests without HA, which the stated purpose allows to stay down with it. */
function blocksForQuorumAlone({requirements}: Network, row: Row): boolean {
	const lost = listFates(row).filter(needsRepair);
	return (
		row.status === 'violated' &&
		row.part === 'node' &&
		row.demand !== 'restart' &&
		requirements.survival.candidates === undefined &&
		losesQuorum(row) &&
		lost.length > 0 &&
		lost.every(({cause}) => cause.kind === 'local-disk')
	);
}

function questionsOf(network: Network, rows: readonly Row[]): Finding['questions'] {
	const hitsUsers = (row: Row): boolean => {
		const losesGuests = usersOutageOf(row) !== null && !blocksForQuorumAlone(network, row);
		return losesGuests || (losesService(row, 'addresses') && row.status === 'violated');
	};
	return [
		...(rows.some(losesQuorum) ? (['quorum'] as const) : []),
		...(rows.some(hitsUsers) ? (['users'] as const) : []),
	];
}
