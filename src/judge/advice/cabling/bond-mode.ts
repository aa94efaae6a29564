import {groupBy} from '../../../core/group-by.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {findBetterBondMode, makeActiveBackup, ONE_NIC_CARRIES} from './_bond-modes.ts';
import type {Repair, RepairKind} from '../_change.ts';
import {portsText} from '../_names.ts';
import {listWrittenBonds, type WrittenBonds} from './_bond.ts';
import {findInterface} from '../_sections.ts';

/** Sets bonds to LACP where their switches act as one, and to active-backup where they do not. */
export const bondModeRepair: RepairKind = ({spec, network}) =>
	[...groupBy(listWrittenBonds(spec), bond => findBetterBondMode(spec, bond))].flatMap(
		([mode, bonds]) => (mode === null ? [] : setBondMode(network, bonds, mode)),
	);

export function setBondMode(
	network: Network,
	bonds: WrittenBonds,
	mode: NonNullable<ReturnType<typeof findBetterBondMode>>,
): Repair {
	return {
		id: `bond-mode:${mode}`,
		title: `Run ${portsText(network, bonds)} ${mode === 'active-backup' ? 'as active-backup' : `with LACP (${mode}, fast rate), also on the switches`}.`,
		...(mode === 'active-backup' && {weakens: ONE_NIC_CARRIES}),
		change(draft) {
			for (const {server, nic} of bonds) {
				const bond = findInterface(draft, server, nic) ?? {};
				if (mode === 'active-backup') {
					makeActiveBackup(bond);
				} else {
					Object.assign(bond, {mode, lacpRate: 'fast'});
				}
			}
		},
	};
}
