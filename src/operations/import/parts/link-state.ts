/** Reports links that are up but degraded, because LACP was not negotiated or the speed fell back. */
import {listed} from '../../../core/text.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {noteSerious, type Notes} from '../../../model/draft/import-notes.ts';
import {isAddressed} from '../formats/_interface.ts';

export function reportLinkState({name: node, facts, interfaces}: ImportedNode, notes: Notes): void {
	for (const {bond, hasPartner, idle, from} of facts.lacp) {
		if (!hasPartner) {
			noteSerious(
				notes,
				`${node}: \`${bond}\` has no LACP partner, so it uses one port at most. Configure a LAG with LACP on its switch ports.`,
				from,
			);
		} else if (idle.length > 0) {
			noteSerious(
				notes,
				`${node}: LACP has not aggregated ${listed(idle)} into \`${bond}\`, so no traffic goes there. ` +
					'Put all its switch ports in one LAG; two switches need MLAG or stacking for that.',
				from,
			);
		}
	}
	const {speeds} = facts;
	const isUsed = (nic: string): boolean =>
		interfaces.some(
			iface =>
				iface.ports.includes(nic) || iface.of === nic || (iface.name === nic && isAddressed(iface)),
		);
	for (const {nic, megabits, from} of speeds.filter(
		speed => speed.isHalfDuplex && isUsed(speed.nic),
	)) {
		noteSerious(
			notes,
			`${node}: \`${nic}\` runs at ${megabits} Mbit/s half duplex. Check its cable, and autonegotiation at both ends.`,
			from,
		);
	}
	// The speed is part of a port's LACP key (Linux, bond_3ad.c).
	for (const {name, ports} of interfaces.filter(({mode}) => mode === '802.3ad')) {
		const portSpeeds = speeds.filter(speed => ports.includes(speed.nic));
		if (new Set(portSpeeds.map(speed => speed.megabits)).size > 1) {
			const speedTexts = portSpeeds.map(speed => `${speed.nic} at ${speed.megabits} Mbit/s`);
			noteSerious(
				notes,
				`${node}: \`${name}\` has ${listed(speedTexts)}. LACP aggregates only ports of one speed.`,
				portSpeeds[0]?.from,
			);
		}
	}
}
