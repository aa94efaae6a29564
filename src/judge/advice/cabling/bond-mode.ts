import {fittingMode} from './_bond-modes.ts';
import type {Change} from '../_change.ts';
import {portsText} from '../_names.ts';
import {repair, unique} from '../_repair.ts';
import {bondsOf} from './_bond.ts';

/** Sets bonds to LACP where their switches act as one, and to active-backup where they do not. */
export const bondMode: Change = {
	id: 'bond-mode',
	propose({spec, network}) {
		const wrong = bondsOf(spec).flatMap(bond => {
			const mode = fittingMode(spec, bond);
			return mode === null ? [] : [{...bond, mode}];
		});
		return unique(wrong.map(({mode}) => mode)).map(mode => {
			const modeBonds = wrong.filter(bond => bond.mode === mode);
			const bonds = portsText(network, modeBonds);
			return repair({
				id: `bond-mode:${mode}`,
				title: `Run ${bonds} ${mode === '802.3ad' ? 'with LACP (802.3ad, fast rate), also on the switches' : 'as active-backup'}.`,
				...(mode === 'active-backup' && {weakens: 'Only one NIC of each bond carries traffic.'}),
				change(draft) {
					for (const {server, nic} of modeBonds) {
						const lacpRate = mode === '802.3ad' ? 'fast' : undefined;
						Object.assign(draft.servers[server]?.interfaces[nic] ?? {}, {mode, lacpRate});
					}
				},
			});
		});
	},
};
