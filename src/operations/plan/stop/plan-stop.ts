/** Plans a stop, and answers whether it is safe now. */
import {compact} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import {formatGiB} from '../../../model/workload/capacity.ts';
import {overflowsInAnyOrder} from '../../../model/workload/other-orders.ts';
import {haManagerOf} from '../../../model/network/queries/moved-guests.ts';
import {capital, oneOrMany} from '../../../core/text.ts';
import {nameInId} from '../../../model/network/failure-ids.ts';
import {isServer, formatPartNames} from '../parts.ts';
import type {Plan, Section} from '../plan.types.ts';
import {sentence} from '../render/words.ts';
import type {PlanStart} from '../state/start.ts';
import {frameOf, healthStep} from '../expected.ts';
import {assessStop, type StopAssessment} from './assess.ts';
import {withMigrationCondition} from '../migrations.ts';
import {listPlannedMigrations} from './guest-doubts.ts';
import {findObjection} from './judge.ts';
import {liveObjection, staleVotes} from './objections.ts';
import {furtherFailures, oneMoreLines} from './one-more.ts';
import {stopSteps} from './stop-steps.ts';
import {unreadThatMatters} from './unread.ts';
import {listStopAssumptions, costLines, keptText, lostLines, restartedGuestsOf} from './words.ts';
import {usersBasisOf} from '../../../judge/impact/users-summary.ts';
import type {Failure} from '../../../outcome/catalogue/failure.types.ts';
import {describeHarm} from '../../../outcome/words/harm.ts';
import {isHarm, isQuorumOrStorageLoss} from './losses.ts';
import {guestsOf} from '../../procedures/servers.ts';
import {planSection, slugOf, forecastOnly} from '../draft.ts';

export function planStop(start: PlanStart, parts: readonly Failure[]): Plan {
	const assessment = assessStop(start, parts);
	const {answer, reason, sections, unforeseen = null} = verdictOn(assessment);
	const isNetwork = !parts.every(isServer);
	const plan = forecastOnly(start, {
		name: slugOf(`stop-${parts.map(nameInId).join('-')}`, 60),
		title: `Stop ${formatPartNames(parts)}`,
		answer,
		reason: reason ?? keptText([assessment]),
		sections: [
			...sections,
			lostSection(start),
			planSection('cost', 'Cost of this stop alone', costLines(assessment, unforeseen)),
			...(unforeseen === null ? [oneMoreSection(assessment, 'One more failure meanwhile')] : []),
		],
		steps: [healthStep(start, {isNetwork}), ...stopSteps(assessment, {isReboot: false})],
		assumptions: listStopAssumptions(start, [assessment]),
		scenario: frameOf(start, {hasRestarts: restartedGuestsOf(assessment).length > 0}),
	});
	return withMigrationCondition(plan, start, listPlannedMigrations(assessment));
}

export type StopAnswer = Pick<Plan, 'answer' | 'sections'> & {
	/** The reason for the answer, or `null` for a yes. */
	readonly reason: string | null;
	/** The reason for a no that only the cluster's state shows. The forecast of the stop is too mild then. */
	readonly unforeseen?: string;
};

export function verdictOn(assessment: StopAssessment): StopAnswer {
	const foreseen = findObjection(assessment);
	const objection =
		foreseen === null ? liveObjection(assessment) : staleVotes(assessment, foreseen);
	if (objection !== null) {
		const {reason, first, advice = []} = objection;
		return {
			answer: 'no',
			...(foreseen === null && {unforeseen: reason}),
			reason: first === null ? reason : `${reason}. ${capital(first)}`,
			sections: [
				planSection(
					'remedy',
					'Remedy',
					compact([first !== null && `${capital(first)}.`, ...advice]),
				),
			],
		};
	}
	const doubts = [
		...unreadThatMatters(assessment),
		...guesses(assessment),
		...orderDoubts(assessment),
	];
	const [reason = null] = doubts;
	return {
		answer: reason === null ? 'yes' : 'cannot-tell',
		reason,
		sections: [
			planSection(
				'unknown',
				'Not known',
				doubts.map(text => sentence(assessment.start.design, text)),
			),
		],
	};
}

/** Without VMIDs the order in which the guests leave is a guess, and another one may overfill a node. */
function orderDoubts({start, halted, surviving}: StopAssessment): readonly string[] {
	const isOnline = (node: DeviceId): boolean =>
		surviving.quorate?.has(node) === true && !start.maintenance.has(node);
	const [overflow] = overflowsInAnyOrder(start.network, halted, isOnline);
	return overflow === undefined
		? []
		: [
				`${overflow.node} may lack ${formatGiB(overflow.lackingBytes)} of memory if the guests leave in another order than assumed` +
					(haManagerOf(start.design) === 'pacemaker' ? '' : '; give each its `vmid`'),
			];
}

/** A server's guests move away first, and a power feed takes nothing with it while every device has another. */
const mayCutUsersOff = (part: Failure): boolean =>
	!isServer(part) && (part.dead.size > 0 || [...(part.damage.cables ?? [])].length > 0);

/**
 * Lists the guesses that prevent a yes: what an import guessed or dropped, and harm that depends on where the users
 * are assumed to be.
 */
function guesses({network, losses, halted, failure, parts}: StopAssessment): readonly string[] {
	const users = describeHarm(
		network,
		losses.filter(loss => isHarm(loss) && loss.isAssumed === true),
	);
	const open = network.unconfirmed.filter(({confirmed, worstCase}) => !confirmed && !worstCase);
	const isCephOpen =
		network.workload.ceph?.osdHosts.length === 0 && halted.length > 0 && failure.dead.size > 1;
	const isUsersWayOpen =
		guestsOf(network).length > 0 &&
		usersBasisOf(network).basis === 'unknown' &&
		parts.some(mayCutUsersOff);
	return compact([
		isCephOpen &&
			'the design does not say where Ceph’s OSDs are, so nobody knows how many copies would remain; add `stack.ceph.osds`',
		isUsersWayOpen && 'the design does not say which network the guests are on; give them `users`',
		users !== null &&
			`the design does not say where users are, and by its likeliest reading ${users}`,
		open.length > 0 &&
			`the import left ${open.length === 1 ? 'an open question' : `${open.length} open questions`}; ` +
				`confirm ${oneOrMany(open, 'it', 'them')} under \`unconfirmed\` in the design`,
	]);
}

export const lostSection = (start: PlanStart): Section =>
	planSection('lost', 'Lost already', lostLines(start));

/** Lists what one more failure would cost. The list is empty if quorum or storage is already lost. */
export function oneMoreSection(assessment: StopAssessment, title: string): Section {
	const isLost = assessment.allLosses.some(isQuorumOrStorageLoss);
	return planSection(
		'one-more-failure',
		title,
		isLost ? [] : oneMoreLines(assessment, furtherFailures(assessment)),
	);
}
