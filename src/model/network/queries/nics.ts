/** Distinguishes a server's NICs from the interfaces that need no cable. */
import type {Port} from '../network.types.ts';
import {LOOPBACK} from '../routing.types.ts';

/** Whether this port of a server has a carrier only if a cable is plugged into it. */
export const isNic = ({name, over, overlay}: Port): boolean =>
	over === null && overlay === null && name !== LOOPBACK;
