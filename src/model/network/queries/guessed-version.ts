import type {Network} from '../network.types.ts';

/** An entry of `unconfirmed` that names this check is about the version of corosync. */
export const ABOUT_THE_VERSION = 'release-supported';

/** No advice may rest on a guessed version: corosync 3 does not start with encryption and the `udpu` that helps corosync 2. */
export const isVersionGuessed = ({unconfirmed}: Network): boolean =>
	unconfirmed.some(({confirmed, checks}) => !confirmed && checks.includes(ABOUT_THE_VERSION));
