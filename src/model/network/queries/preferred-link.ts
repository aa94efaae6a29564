import type {Ring} from '../cluster.types.ts';

/** Returns the link that passive kronosnet uses: that with the highest priority, and then the lowest number (knet, host.c). */
export const preferredLinkOf = (rings: readonly Ring[]): Ring | undefined =>
	rings.toSorted(
		(a, b) => b.knetLinkPriority - a.knetLinkPriority || a.linkNumber - b.linkNumber,
	)[0];
