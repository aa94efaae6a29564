/** Reads what a failure costs in the terms of a silent one, and compares two such costs. */
import type {Network} from '../../../model/network/network.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import type {Row} from '../consequence.types.ts';
import type {Forecast} from '../cost.ts';
import {readEffect} from '../effect.ts';
import type {GuestGroup} from '../effect.types.ts';
import type {SilentCost} from './silent.types.ts';

export type Harm = Pick<
	SilentCost,
	'quorum' | 'nodesCutOff' | 'guests' | 'stopsStorage' | 'evidence'
>;

const sizeOf = (group: GuestGroup | null): number => group?.count ?? 0;

export function readHarm(row: Row, nodesCutOff: number): Harm {
	const {guests, storage} = readEffect(row);
	return {
		quorum: readQuorum(row),
		nodesCutOff,
		guests: {
			stopped: sizeOf(guests.stopped),
			unreachable: sizeOf(guests.unreachable),
			restarted: sizeOf(guests.restarted),
		},
		// A row is survived if only nodes lose the store whose guests do not use it.
		stopsStorage:
			(storage?.state === 'down' || storage?.state === 'damaged') && row.status !== 'survived',
		evidence: row.evidence,
	};
}

function readQuorum(row: Row): Harm['quorum'] {
	const {state = 'holds', resetsNodes = false} = readEffect(row).quorum ?? {};
	if (state === 'lost' && row.cause === 'unstable' && !resetsNodes) {
		return 'unstable';
	}
	return state === 'awaits-fence' ? 'lost' : state;
}

export const countCutOff = (network: Network, {standing: {quorate}}: Forecast): number =>
	memberIds(network).filter(node => quorate?.has(node) === false).length;

const QUORUM_RANKS = {holds: 0, unstable: 1, lost: 2, split: 3} as const;

/** How many guests stop, how many are lost until somebody acts, and how many are lost at all. */
const countGuests = ({guests: {stopped, unreachable, restarted}}: Harm): readonly number[] => [
	stopped,
	stopped + unreachable,
	stopped + unreachable + restarted,
];

export function listWorse(harm: Harm, usual: Harm): SilentCost['worseFor'] {
	const usualCounts = countGuests(usual);
	return [
		...(QUORUM_RANKS[harm.quorum] > QUORUM_RANKS[usual.quorum] ? (['quorum'] as const) : []),
		...(harm.nodesCutOff > usual.nodesCutOff ? (['nodes'] as const) : []),
		...(countGuests(harm).some((count, index) => count > (usualCounts[index] ?? 0))
			? (['guests'] as const)
			: []),
		...(harm.stopsStorage && !usual.stopsStorage ? (['storage'] as const) : []),
	];
}

/** Orders harm, the worst first. */
export function compareHarm(a: Harm, b: Harm): number {
	const weigh = (harm: Harm): readonly number[] => {
		const [stopped = 0, lasting = 0, all = 0] = countGuests(harm);
		return [
			QUORUM_RANKS[harm.quorum],
			lasting,
			stopped,
			all,
			Number(harm.stopsStorage),
			harm.nodesCutOff,
		];
	};
	const weights = weigh(b);
	return (
		weigh(a)
			.map((weight, index) => (weights[index] ?? 0) - weight)
			.find(Boolean) ?? 0
	);
}
