/** The tests with which the table of causes says that one flaw follows from another, or explains it. */
import {type CauseKind, type Flaw, checkOf, hasCause, isFatalFlaw, isKnown} from './flaw.ts';
import {type Figures, readCheckFigures} from '../../checks/_figures.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {RootCause} from '../../../outcome/causes.ts';
import {UNTESTED} from './read.ts';
import {hasId} from '../../../core/named-items.ts';
import {intersects} from '../../../core/lists.ts';
import {isOfKind} from '../../../model/network/failure-ids.ts';
import {isSubset} from 'es-toolkit/array';
import {losesQuorum} from '../../../outcome/quorum.ts';
import {reformMsOf} from '../../../engines/readings/recovery.ts';
import type {CheckId} from '../../../model/network/check-id.types.ts';

export type Surroundings = {readonly network: Network; readonly flaws: readonly Flaw[]};

/** A kind of cause, or a test of the `other` flaw. */
export type Relation = CauseKind | ((other: Flaw, own: Flaw, around: Surroundings) => boolean);

type Test = Exclude<Relation, CauseKind>;

const listedFailures = (found: Flaw): readonly string[] => checkOf(found)?.failures ?? [];

const figuresOf = (found: Flaw | undefined): Figures =>
	readCheckFigures({values: found?.checks[0]?.values ?? {}});

/** The rows that name the check as the one that reports them. */
export const itsRows: Test = (other, own) => other.rows.length > 0 && hasId(other.checks, own.id);

const hasRootIn = ({rootCause}: Flaw, causes: readonly RootCause[]): boolean =>
	rootCause !== undefined && causes.includes(rootCause);

/** Accepting a failure accepts the missing redundancy, but not a wrong setting with the same effect. */
function mayTakeRisk(rows: Flaw, own: Flaw): boolean {
	const isAboutParts = ['redundancy', 'quorum'].includes(checkOf(own)?.category ?? '');
	return (
		own.state !== 'blocks' &&
		!own.isOpen &&
		(rows.state === 'accepted' ? isAboutParts : rows.state !== 'note')
	);
}

/** A check that finds in the design what the impact table shows. If it blocks, it says more than those rows do, and otherwise less. */
export const findsRoot = (
	...causes: readonly RootCause[]
): Record<'follows' | 'explains', readonly Test[]> => ({
	follows: [(other, own) => mayTakeRisk(other, own) && hasRootIn(other, causes)],
	explains: [
		(other, own) => isFatalFlaw(own) && other.state === 'blocks' && hasRootIn(other, causes),
	],
});

/** The rows in whose runs the check saw its flaw. */
export const rowsThatShowIt: Test = (other, own) =>
	mayTakeRisk(other, own) &&
	intersects(
		other.rows.map(({id}) => id),
		listedFailures(own),
	);

/** Accepted rows that cover every failure of the check. */
export const rowsThatAcceptIt: Test = (other, own) =>
	!own.isOpen &&
	other.state === 'accepted' &&
	listedFailures(own).length > 0 &&
	isSubset(
		other.rows.map(({id}) => id),
		listedFailures(own),
	);

/** The rows that lose quorum because of a weak spot, such as a switch that both corosync links share. */
export const rowsOfWeakSpot = (other: Flaw, own: Flaw): boolean =>
	!own.isOpen &&
	isKnown(other) &&
	other.rows.some(losesQuorum) &&
	intersects(
		other.rows.slice(0, 1).map(({id}) => id),
		listedFailures(own),
	);

/** Another flaw that asks for the same ping, or the same key of the design. */
export const sameRequest: Test = (other, own) =>
	other.id !== UNTESTED &&
	(other.request?.question ?? other.remedy) === (own.request?.question ?? own.remedy);

/** Makes a test apply only between flaws that are certain. The one that explains may be a note. */
const symptom =
	(test: Test): Test =>
	(other, own, around) =>
		checkOf(own)?.status === 'fail' && isKnown(other) && test(other, own, around);

export const rowsWith = (
	causes: readonly RootCause[],
	test: (failures: readonly string[], own: readonly string[]) => boolean = () => true,
): Test =>
	symptom(
		(other, own) =>
			hasRootIn(other, causes) &&
			test(
				other.rows.map(({id}) => id),
				listedFailures(own),
			),
	);

const OUTAGE = 'outage-after-fault';
const RESETS = 'resets-leave-a-cluster';

export const known = (...kinds: readonly CauseKind[]): Test =>
	symptom(other => kinds.some(kind => hasCause(other, kind)));

export const outageOrReset = known(OUTAGE, RESETS);

/** The cluster does not form, and that check names this kind of cause. */
export const unformedBy = (cause: string): Test =>
	symptom(other => hasCause(other, 'cluster-forms') && figuresOf(other).cause === cause);

/** Memberships do not last, although every node has a path to every other. */
export const UNSTABLE_MEMBERSHIP = [
	unformedBy('unknown'),
	known(OUTAGE, RESETS, 'comes-together-again'),
];

/** An outage is corosync's own doing up to this multiple of its token and consensus timeouts. */
const OWN_TIMERS_FACTOR = 1.5;

/** A wait explains an outage if it makes up this share of it. The rest is the time that corosync needs to re-form. */
const SHARE_MIN = 0.5;

/** A time without quorum that fits a wait beneath corosync. */
const outageOf = (waitMsOf: (own: Flaw, flaws: readonly Flaw[]) => number): Test =>
	symptom((other, own, {network, flaws}) => {
		const outageMs = hasCause(other, OUTAGE) ? (figuresOf(other).longestMs ?? 0) : 0;
		return (
			outageMs > OWN_TIMERS_FACTOR * reformMsOf(network.cluster) &&
			waitMsOf(own, flaws) >= SHARE_MIN * outageMs
		);
	});

export const outageOfDiscovery = outageOf(own => figuresOf(own).discoveryMs ?? 0);

/** LACP, spanning tree, routing or a tunnel finds another path too late. */
export const SLOW_FAILOVER = [
	outageOf((_, flaws) => {
		const of = (id: CheckId): Figures =>
			figuresOf(flaws.find(found => hasCause(found, id) && !found.isOpen));
		return Math.max(
			of('switching-vs-watchdog').mendsMs ?? 0,
			of('switching-vs-token').silentMs ?? 0,
			of('token-vs-tunnel-restart').tunnelMs ?? 0,
		);
	}),
	rowsWith(['slow'], failures => failures.every(id => isOfKind(id, 'cable', 'switch'))),
];
