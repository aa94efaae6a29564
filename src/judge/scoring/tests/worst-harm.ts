/** The order of the harm in tests, so that a headline never names a milder one than its details. */
import type {HarmKind} from './schema.ts';

type Ranked = {readonly kind: HarmKind; readonly size?: number | undefined};

const SEVERITY: Readonly<Record<HarmKind, number>> = {
	data: 10,
	containers: 9,
	guests: 8,
	users: 7,
	storage: 6,
	addresses: 5,
	quorum: 4,
	reset: 3,
	config: 2,
	latency: 1,
};

const severityOf = (harm: Ranked | undefined): number => (harm ? SEVERITY[harm.kind] : 0);

/** Sorts the more severe kind first, and within a kind the larger harm. No harm at all comes last. */
export const worseHarmFirst = (a: Ranked | undefined, b: Ranked | undefined): number =>
	severityOf(b) - severityOf(a) || (b?.size ?? 0) - (a?.size ?? 0);

export const worstHarm = <Harm extends Ranked>(all: readonly Harm[]): Harm | undefined =>
	all.toSorted(worseHarmFirst)[0];
