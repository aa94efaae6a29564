import {findBetterBondMode} from './_bond-modes.ts';
import type {RepairKind} from '../_change.ts';
import {portsText} from '../_names.ts';
import {defineRepair, unique} from '../_repair.ts';
import {listWrittenBonds} from './_bond.ts';

/** Sets bonds to LACP where their switches act as one, and to active-backup where they do not. */
export const bondModeRepair: RepairKind = {
	id: 'bond-mode',
	propose({spec, network}) {
		const wrong = listWrittenBonds(spec).flatMap(bond => {
			const mode = findBetterBondMode(spec, bond);
			return mode === null ? [] : [{...bond, mode}];
		});
		return unique(wrong.map(({mode}) => mode)).map(mode => {
			const modeBonds = wrong.filter(bond => bond.mode === mode);
			const bonds = portsText(network, modeBonds);
			return defineRepair({
				id: `bond-mode:${mode}`,
				title: `Run ${bonds} ${mode === 'active-backup' ? 'as active-backup' : `with LACP (${mode}, fast rate), also on the switches`}.`,
				...(mode === 'active-backup' && {weakens: 'Only one NIC of each bond carries traffic.'}),
				change(draft) {
					for (const {server, nic} of modeBonds) {
						const lacpRate = mode === 'active-backup' ? undefined : 'fast';
						Object.assign(draft.servers[server]?.interfaces[nic] ?? {}, {mode, lacpRate});
					}
				},
			});
		});
	},
};
