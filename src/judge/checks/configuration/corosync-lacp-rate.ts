import {uniq} from 'es-toolkit/array';
import {listed} from '../../../core/text.ts';
import {slowerLacpRate} from '../../../model/network/bond-timing.ts';
import {workingLinks} from '../../../model/network/queries/unjoined-pairs.ts';
import {asNote, isProxmox, NOT_PROXMOX} from '../_vendor-rules.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import type {Check} from '../check.types.ts';
import {bondsUnder, endsOfLinks} from '../_network.ts';

export const corosyncLacpRate: Check = {
	id: 'corosync-lacp-rate',
	titles: {
		pass: 'Corosync’s LACP bonds use the fast rate',
		fail: 'Corosync runs over slow LACP',
	},
	category: 'configuration',
	source:
		'pve-docs, pvecm, Corosync Over Bonds: the fast LACP rate on node and switch, whenever a bond carries corosync.',
	gate: false,
	costs: 'whole',
	judge({network}) {
		if (!isProxmox(network)) {
			return NOT_PROXMOX;
		}
		const bonds = bondsUnder(network, endsOfLinks(workingLinks(network))).filter(
			({lacpRate}) => lacpRate !== null,
		);
		if (bonds.length === 0) {
			return notApplicable('No corosync link runs over LACP.');
		}
		const slow = uniq(bonds.filter(bond => slowerLacpRate(bond) === 'slow').map(({name}) => name));
		const values = {slowBonds: slow.length};
		return slow.length === 0
			? passed('Every LACP bond under corosync has the fast rate at both ends.', values)
			: asNote(
					failed(
						{
							reason: `LACP is slow on ${listed(slow)}, so a dead link can go unnoticed for 90 s. Proxmox VE asks for the fast rate under every corosync link.`,
							gist: 'With slow LACP, a dead link can go unnoticed for 90 s.',
							remedy:
								'Set `bond-lacp-rate fast` on the nodes, and the fast rate on their switch ports.',
						},
						values,
					),
				);
	},
};
