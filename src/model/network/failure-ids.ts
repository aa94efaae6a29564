/** The only module that parses failure ids. Their format is public, and a stored row has no other data on its failure. */
import type {Network} from './network.types.ts';

export const FAILURE_KINDS = [
	'server',
	'arbiter',
	'switch',
	'provider',
	'cable',
	'uplink',
	'one-way',
	'site',
	'shared-risk',
	'overlay-server',
	'tunnel',
	'daemon',
	'multicast',
] as const;

export type FailureKind = (typeof FAILURE_KINDS)[number];

/** The first word of an id. A cold start and a combination are rows of the table, but no entries of the catalogue. */
export type IdKind = FailureKind | 'cold-start' | 'together';

/** Whether a failure's id is of one of these kinds. */
export const isOfKind = (id: string, ...kinds: readonly IdKind[]): boolean =>
	kinds.some(kind => id.startsWith(`${kind}:`));

/** Whether the id is that of a whole stack of switches. */
export const isOfStack = ({failureDomains}: Network, id: string): boolean =>
	failureDomains.some(domain => domain.risk === 'stack' && domain.id === id);

/** Whether the id is that of one switch, which an earlier `import` wrote as several with a shared risk. */
export const isOfSplitSwitch = (id: string): boolean => id.startsWith('shared-risk:device-');

/** Returns the first word of a failure's id, such as `server` or `cable`. */
export const failureKind = ({id}: {readonly id: string}): IdKind =>
	id.slice(0, id.indexOf(':')) as IdKind;

/** Returns the id without its kind, such as `pve1` for `server:pve1`. */
export const nameInId = ({id}: {readonly id: string}): string => id.slice(id.indexOf(':') + 1);

/** Splits `daemon:pve1/corosync` into the name `pve1` and the detail `corosync`. An id such as `server:pve1` has no detail. */
export function partInId(failure: {readonly id: string}) {
	const [name = '', detail] = nameInId(failure).split('/');
	return {name, detail};
}

/** Names the daemon of a daemon's failure: `corosync`, or `the daemon of vpn` for an overlay. */
export function daemonInId(failure: {readonly id: string}): string {
	const [program = '', overlay] = (partInId(failure).detail ?? '').split(':');
	return overlay === undefined ? program : `the daemon of ${overlay}`;
}

/**
 * Returns the entry of `requirements.accept` that covers a failure: the cable of a one-way cut, the server of a daemon or a
 * cold start, the overlay of a tunnel, or else the failure's own id.
 */
export function coveringFailureId(id: string): string {
	const {name: part, detail: within} = partInId({id});
	const kind = failureKind({id});
	if (kind === 'daemon' || kind === 'cold-start') {
		return `server:${part}`;
	}
	return kind === 'tunnel' || within === 'aToB' || within === 'bToA' ? `${kind}:${part}` : id;
}

/** The failures that `requirements.accept` can name. `tunnel:OVERLAY` stands for each single tunnel of that overlay. */
export const listAcceptableFailureIds = ({
	failureDomains,
	overlays,
}: Pick<Network, 'failureDomains' | 'overlays'>): readonly string[] => [
	...failureDomains.map(({id}) => id),
	...overlays.map(({id}) => `tunnel:${id}`),
];

/** The ids of the failures that a combination consists of. A single failure has only its own. */
export const idsCombinedIn = (failure: {readonly id: string}): readonly string[] =>
	failureKind(failure) === 'together' ? nameInId(failure).split('+') : [failure.id];

/** Returns a check's key under `requirements.accept`. */
export const entryOfCheck = (id: string): string => `check:${id}`;
