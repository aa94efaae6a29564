import {uniq} from 'es-toolkit/array';
import type {BondMode} from '../../../model/network/layer2.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {workingLinks} from '../../../model/network/queries/unjoined-pairs.ts';
import type {Check} from '../check.types.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import {listed} from '../../../core/text.ts';
import {cableFailuresAt} from '../_caveats.ts';
import {failsFor} from '../_costs.ts';
import {FORMS} from '../../../outcome/words/forms.ts';
import {bondsUnder, endsOfLinks} from '../_network.ts';

const DISCOURAGED: readonly BondMode[] = [
	'balance-rr',
	'balance-xor',
	'balance-tlb',
	'balance-alb',
];

export const corosyncBondMode: Check = {
	id: 'corosync-bond-mode',
	titles: {
		pass: 'Bonds under corosync use a suitable mode',
		fail: 'Corosync runs over a load-balancing bond without LACP',
	},
	category: 'configuration',
	source:
		'pve-docs, pvecm, Corosync Over Bonds: balance-rr, balance-xor, balance-tlb and balance-alb are advised against for any corosync link.',
	gate: false,
	costs: network => failsFor(listDiscouragedBonds(network).map(({name}) => name)),
	caveats(network, outcome) {
		const failures = (
			outcome.flaw === 'bond-beneath-every-link' ? listDiscouragedBonds(network) : []
		).flatMap(({port}) => cableFailuresAt(network, port));
		return [{failures, cells: {quorum: FORMS.cellWarning('silent-loss')}, cutsOffNodes: true}];
	},
	judge({network}) {
		const links = workingLinks(network).map(({addresses}) => bondsUnder(network, addresses));
		if (links.flat().length === 0) {
			return notApplicable('No corosync link runs over a bond.');
		}
		const risky = links.map(bonds => bonds.filter(({mode}) => DISCOURAGED.includes(mode)));
		const names = uniq(risky.flat().map(({name}) => name));
		if (names.length === 0) {
			return passed('No bond under corosync has a mode that Proxmox VE advises against.', {
				bonds: 0,
			});
		}
		const modes = listed(uniq(risky.flat().map(({mode}) => mode)));
		const isEveryLink = risky.every(bonds => bonds.length > 0);
		const end = isEveryLink
			? ', and with no other link the whole cluster can lose quorum and fence itself.'
			: '.';
		const reason =
			`The mode of ${listed(names)} is ${modes}. If a NIC stops sending but keeps its link, nodes reach different subsets of each other there` +
			end;
		return failed(
			{
				reason,
				remedy:
					'Give corosync a dedicated NIC, or use `mode: active-backup`, or `802.3ad` with `lacpRate: fast`.',
				...(isEveryLink && {flaw: 'bond-beneath-every-link'}),
			},
			{bonds: names.length},
		);
	},
};

const listDiscouragedBonds = (network: Network) =>
	bondsUnder(network, endsOfLinks(workingLinks(network))).filter(({mode}) =>
		DISCOURAGED.includes(mode),
	);
