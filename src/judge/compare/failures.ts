/** Finds the failures that cost more than they did, also if a cable or a switch fails with its links up. */
import {memoize} from '../../core/memoize.ts';
import type {Network} from '../../model/network/network.types.ts';
import {NO_OUTCOME} from '../../outcome/disruptions.ts';
import {forecastTable} from '../../outcome/forecast/forecast.ts';
import {losesQuorum} from '../../outcome/quorum.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {partName} from '../../outcome/words/failure-names.ts';
import {STATUS_RANKS, statusCost} from '../checks/_costs.ts';
import type {Cost} from '../checks/check.types.ts';
import {forecastSilentOutcomes} from '../impact/silent/outcomes.ts';
import {listTableSubjects} from '../impact/subjects.ts';
import type {IdentifiedChange, WithNetwork} from './change.types.ts';
import {
	type Difference,
	findWorst,
	type Hit,
	listHits,
	listResetNodes,
	compareDisruptions,
} from './outcomes.ts';
import {
	listNewlyArmed,
	type Pairing,
	pairTables,
	type WithTable,
	listArmedNodes,
} from './pairing.ts';
import {compareSubject, hasMoved, isNewGuest, guestOf} from './subjects.ts';

export type CostlierFailure = {
	readonly row: Row;
	/** The earlier row, unless the part is new or has another name. */
	readonly old: Row | undefined;
	/** The status comes first, if it is worse. */
	readonly costs: readonly (Cost | Difference)[];
	readonly pairing: Pairing;
};

export function findCostlierFailures(before: WithTable, after: WithTable) {
	const pairing = pairTables(before, after);
	return after.consequences.flatMap(row => toChange('failure', compareRow(pairing)(row)));
}

function toChange(
	kind: 'failure' | 'silent',
	facts: Omit<CostlierFailure, 'old'>,
): readonly IdentifiedChange<CostlierFailure>[] {
	const {row, pairing, costs} = facts;
	const old = pairing.rows.get(row.id);
	const status = kind === 'failure' && row.status === 'unclear' ? 'unknown' : 'fail';
	return costs.length === 0 || comesWithWatchdog(facts)
		? []
		: [{...facts, id: `${kind}:${row.id}`, status, old: old?.id === row.id ? old : undefined}];
}

/** Returns what a failure costs more, and the earlier failures of other parts that show its status to be known. */
export const compareRow = memoize((pairing: Pairing) =>
	memoize((row: Row) => {
		const old = pairing.rows.get(row.id);
		// A cold start that fails keeps every guest down, so only its status can differ.
		const hits = row.class === 'cold-start' ? [] : listHits(row.outcome);
		const alike = listKnownRisks(row, hits, pairing);
		// A new guest may suffer a failure that the owner accepts.
		const isForNewGuest =
			row.status === 'accepted' &&
			old?.demand === 'accept' &&
			hits.some(hit => isNewGuest(hit, pairing));
		const isWorse = rankOf(row) > rankOf(old) && alike.length === 0 && !isForNewGuest;
		// A new part whose failure is survived has nothing to be held against.
		const ofNewPart = isWorse
			? [{...row, outcome: NO_OUTCOME}]
			: alike.filter(() => rankOf(row) > 0);
		const earlier = old ? [old] : ofNewPart;
		const rises = hits.flatMap(hit =>
			compareSubject(hit, {
				row,
				pairing,
				earlier: isNewGuest(hit, pairing) ? [...earlier, ...alike] : earlier,
				mayShift: old?.id !== row.id,
			}),
		);
		return {row, pairing, alike, costs: [...(isWorse ? [statusCost(row.status)] : []), ...rises]};
	}),
);

const rankOf = (row: Row | undefined): number => STATUS_RANKS[row?.status ?? 'survived'];

/**
 * Lists the earlier failures of other parts of the same kind that were as bad for the same cause. They count only if guests have come to this part, or
 * if it came with a new node. For example, vm1 stopped with pve1 and now runs on pve2: that it stops with pve2 is the risk that it had.
 */
function listKnownRisks(row: Row, hits: readonly Hit[], pairing: Pairing): readonly Row[] {
	const old = pairing.rows.get(row.id);
	const isComponent = row.class === 'component';
	const mayShare =
		(isComponent && !old && listNewNodes(pairing).length > 0) ||
		hits.some(hit => hasMoved(hit, pairing) || (isComponent && isNewGuest(hit, pairing)));
	return (pairing.kinds.get(partName(row)) ?? []).filter(
		other => mayShare && other !== old && other.cause === row.cause && rankOf(other) >= rankOf(row),
	);
}

export const listNewNodes = memoize(({after, rows}: Pairing): readonly Row[] =>
	after.consequences.filter(({id, part}) => part === 'node' && !rows.has(id)),
);

/**
 * Whether a failure costs more only by the watchdog of one node: that node has got its first HA guest, or guests have come to it from a node without any.
 * That is how HA works, and no regression.
 */
export function comesWithWatchdog({row, pairing, costs}: Omit<CostlierFailure, 'old'>): boolean {
	const [node = '', other] = listResetNodes(row.outcome);
	const hasCome = (cost: Cost | Difference): boolean => {
		const {old, now} = ('topic' in cost ? guestOf(cost, pairing) : undefined) ?? {};
		return now?.server === node && !!old && !listArmedNodes(pairing.before).includes(old.server);
	};
	return (
		costs.length > 0 &&
		other === undefined &&
		row.status !== 'violated' &&
		!losesQuorum(row) &&
		(listNewlyArmed(pairing).includes(node) || costs.every(hasCome))
	);
}

/** Both designs are forecast anew, since a run shows just one part with one seed. What a lost link costs too is left to the table. */
export function findCostlierSilentFailures(before: WithNetwork, after: WithNetwork) {
	const silent = forecastSilentOutcomes(after.network);
	if (silent.size === 0) {
		return [];
	}
	const pairing = pairTables(toSilentTable(before), toSilentTable(after));
	return pairing.after.consequences.flatMap(row => {
		const lostLink = lostLinksOf(after.network).get(row.id) ?? NO_OUTCOME;
		const old = pairing.rows.get(row.id);
		const earlier = old ? [old] : (pairing.kinds.get(partName(row)) ?? []);
		const costs = (silent.has(row.id) ? listHits(row.outcome) : [])
			.filter(
				hit => compareDisruptions(findWorst(lostLink, hit.topic, hit.subject), hit.now).length > 0,
			)
			// Which of a bond's cables carries the traffic is no difference.
			.flatMap(hit => compareSubject(hit, {row, pairing, earlier, mayShift: true}));
		return toChange('silent', {row, pairing, costs});
	});
}

const lostLinksOf = memoize(
	(network: Network) =>
		new Map(forecastTable(network)?.map(({failure, outcome}) => [failure.id, outcome])),
);

const toSilentTable = ({network, result}: WithNetwork): WithTable => ({
	subjects: listTableSubjects(network),
	consequences: result.consequences.flatMap(row => {
		const outcome = forecastSilentOutcomes(network).get(row.id) ?? lostLinksOf(network).get(row.id);
		return outcome ? {...row, outcome, evidence: 'static' as const} : [];
	}),
});
