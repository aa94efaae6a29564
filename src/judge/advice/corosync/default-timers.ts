import {type RepairKind, corosyncOf} from '../_change.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {setKeys} from '../_sections.ts';

/** Removes tuned timers, because corosync's defaults suit a local network and fit each other. */
export const defaultTimers: RepairKind = (design, {cause}) => {
	const totem = corosyncOf(design).totem ?? {};
	const suspects =
		cause === 'consensus-vs-token'
			? ['consensus', 'join']
			: ['token', 'token_coefficient', 'consensus'];
	// Proxmox VE itself writes a `token_coefficient` of 125 for new clusters, so that value does not count as tuned.
	const isTuned = (key: string): boolean =>
		Object.hasOwn(totem, key) && (key !== 'token_coefficient' || totem.token_coefficient !== 125);
	const keys = suspects.filter(isTuned);
	const kept = Object.entries(totem).filter(([key]) => !keys.includes(key));
	return keys.length === 0
		? []
		: [
				{
					id: 'default-timers',
					title: `Remove ${formatNamesBriefly(keys.map(key => `\`${key}\``))} from the totem section of corosync.conf, so that the defaults apply.`,
					namedOptions: keys,
					change: ({stack}) =>
						setKeys(stack.corosync, {
							totem: kept.length === 0 ? undefined : Object.fromEntries(kept),
						}),
				},
			];
};
