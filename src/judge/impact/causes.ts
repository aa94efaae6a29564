/** Which losses of a failure explain the others. */
import type {Network} from '../../model/network/network.types.ts';
import type {Aspect, Cause, Loss} from './consequence.types.ts';

export type RootLoss = {readonly cause: Cause; readonly loss: Loss};

/** The cause for a loss that names no cause, and follows from no other. */
const DEFAULT_CAUSES: Readonly<Record<Aspect, Cause>> = {
	management: 'partition',
	storage: 'storage-path',
	addresses: 'address',
	guests: 'not-restarted',
	users: 'users',
};

/**
 * Everything that has to be repaired so that `harmful` is gone; those are among `all` losses of one failure. Lost quorum and
 * lost storage explain the guests. The way to the users counts where nothing but paths is lost.
 */
export function rootLosses(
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
	const beneath = all.filter(
		loss =>
			(loss.aspect === 'management' && (guestsNeedQuorum || harmful.includes(loss))) ||
			(loss.aspect === 'storage' && (stores.has(loss.store) || harmful.includes(loss))),
	);
	const roots = (beneath.length > 0 ? beneath : guests).flatMap(causesOf);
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
	return [first, ...(secondCause === undefined ? [] : [secondCause])].map(one => ({
		cause: one,
		loss,
	}));
}

/** What explains the others comes first: data, then quorum, then storage, then what hangs on them. */
const ROOTS_FIRST: readonly Aspect[] = ['management', 'storage', 'addresses', 'guests', 'users'];

/** Groups the deciding losses by aspect. Aspects that lose nothing are left out. */
export function groupDecidingLosses(losses: readonly Loss[]): readonly (readonly Loss[])[] {
	const corrupting = losses.filter(({consequence}) => consequence === 'corrupts');
	const harmful = losses.filter(({consequence}) => consequence !== 'unnoticed');
	return ROOTS_FIRST.map(aspect =>
		(corrupting.length > 0 ? corrupting : harmful).filter(loss => loss.aspect === aspect),
	).filter(own => own.length > 0);
}

/** The cause of `losses`. Those that only follow from others find it among `all` of their failure. */
export function causeOf(losses: readonly Loss[], all: readonly Loss[]): Cause | undefined {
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
