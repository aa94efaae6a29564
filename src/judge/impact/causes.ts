/** Finds the root causes among the losses of one failure. If a switch costs quorum and guests stop because of that, the lost quorum is the root. */
import type {Network} from '../../model/network/network.types.ts';
import type {ImpactAspect, Cause, Loss} from './consequence.types.ts';

export type RootLoss = {readonly cause: Cause; readonly loss: Loss};

/** The cause for a loss that names no cause, and follows from no other. */
const DEFAULT_CAUSES: Readonly<Record<ImpactAspect, Cause>> = {
	management: 'partition',
	storage: 'storage-path',
	addresses: 'address',
	guests: 'not-restarted',
	users: 'users',
};

/**
 * Lists what has to be repaired to remove the `harmful` losses, which are some of `all` losses of one failure. Lost quorum and lost
 * storage explain the guests' losses. The users' path counts too, unless something other than a network path is to blame.
 */
export function findRootLosses(
	network: Network,
	harmful: readonly Loss[],
	all: readonly Loss[],
): readonly RootLoss[] {
	const guests = harmful.filter(({aspect}) => aspect === 'guests');
	const names = new Set(guests.map(({subject}) => subject));
	const stores = new Set<string | undefined>(
		network.workload.services.filter(({name}) => names.has(name)).map(({storage}) => storage),
	);
	const guestsNeedQuorum = guests.length > 0 && network.cluster?.haFencing !== false;
	const underlying = all.filter(
		loss =>
			(loss.aspect === 'management' && (guestsNeedQuorum || harmful.includes(loss))) ||
			(loss.aspect === 'storage' && (stores.has(loss.store) || harmful.includes(loss))),
	);
	const roots = (underlying.length > 0 ? underlying : guests).flatMap(causesOf);
	const unreached = roots.every(({cause}) => PATH_CAUSES.includes(cause))
		? harmful.filter(({aspect}) => aspect === 'users' || aspect === 'addresses')
		: [];
	return [...roots, ...unreached.flatMap(causesOf)];
}

const PATH_CAUSES: readonly Cause[] = [
	'partition',
	'split-brain',
	'qdevice-path',
	'storage-side',
	'storage-path',
];

function causesOf(loss: Loss): readonly RootLoss[] {
	const {aspect, consequence, cause, secondCause} = loss;
	const first = cause ?? (consequence === 'interrupted' ? 'slow' : DEFAULT_CAUSES[aspect]);
	return [first, ...(secondCause === undefined ? [] : [secondCause])].map(rootCause => ({
		cause: rootCause,
		loss,
	}));
}

/** An aspect comes before those that depend on it: quorum, then storage, then what needs them. */
const ROOTS_FIRST: readonly ImpactAspect[] = [
	'management',
	'storage',
	'addresses',
	'guests',
	'users',
];

/** Groups the losses that damage data, or else all noticed ones, by aspect. Aspects that lose nothing are left out. */
export function groupDecidingLosses(losses: readonly Loss[]): readonly (readonly Loss[])[] {
	const corrupting = losses.filter(({consequence}) => consequence === 'corrupts');
	const harmful = losses.filter(({consequence}) => consequence !== 'unnoticed');
	return ROOTS_FIRST.map(aspect =>
		(corrupting.length > 0 ? corrupting : harmful).filter(loss => loss.aspect === aspect),
	).filter(aspectLosses => aspectLosses.length > 0);
}

/** Returns the root cause of `losses`. If they name none, because they only follow from others, it is taken from `all` losses of their failure. */
export function findRootCause(losses: readonly Loss[], all: readonly Loss[]): Cause | undefined {
	const [root = []] = groupDecidingLosses(losses);
	const [first] = root;
	if (first === undefined) {
		return undefined;
	}
	if (root.every(({consequence}) => consequence === 'interrupted')) {
		return 'slow';
	}
	const lasting = groupDecidingLosses(
		all.filter(({consequence}) => consequence !== 'interrupted'),
	).flat();
	return (
		[...root, ...lasting].find(({cause}) => cause !== undefined)?.cause ??
		DEFAULT_CAUSES[first.aspect]
	);
}
