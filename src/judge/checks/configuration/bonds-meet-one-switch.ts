import type {Network} from '../../../model/network/network.types.ts';
import {switchGroups, type SwitchGroup} from '../../../model/network/queries/mlag.ts';
import {
	type Aggregate,
	aggregatesOf,
	isManaged,
	isScattered,
	scatteredBonds,
	spreadBondsOf,
} from '../../../model/network/queries/scattered-bonds.ts';
import type {Check, CheckOutcome, Cost} from '../check.types.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import {listed, counted, joined} from '../../../core/text.ts';
import {failsFor} from '../_costs.ts';
import {FORMS} from '../../../outcome/words/forms.ts';

const TEXT = {
	lacp: (bond: string, switches: readonly string[]) =>
		`The LACP bond ${bond} ends at ${switches.join(' and ')}, which are neither a stack nor an MLAG pair: ` +
		'only the NICs into one of them are used. Which one is random, ' +
		'so nodes may need the link between the switches where the results assume that they do not.',
	fixed: (bond: string, switches: readonly string[]) =>
		`The bond ${bond} sends one hardware address to both ${switches.join(' and ')}, which are neither a stack nor an MLAG pair: answers go to either at random.`,
	unmanaged: (bond: string, switches: readonly string[]) =>
		`The bond ${bond} asks for an aggregate on ${switches.join(' and ')}, which is unmanaged and cannot make one.`,
	more: (count: number) =>
		count === 0 ? '' : ` The same goes for ${counted(count, 'other bond')}.`,
};

export const bondsMeetOneSwitch: Check = {
	id: 'bonds-meet-one-switch',
	titles: {
		pass: 'Every LACP bond ends at one logical switch',
		fail: 'A bond is spread over independent switches',
	},
	category: 'configuration',
	source:
		'IEEE 802.1AX-2014, 6.3.2: links are aggregated between one pair of systems; Linux, Documentation/networking/bonding.rst, 11.2 and 12.',
	gate: false,
	costs: listCosts,
	caveats: network => [
		{
			failures: splittablePairs(network).flatMap(({peerCables}) =>
				peerCables.map(id => `cable:${id}`),
			),
			cells: {users: FORMS.cellWarning('both-active')},
		},
	],
	judge({network}) {
		const bonds = network.devices.flatMap(device => aggregatesOf(network, device));
		const [spread] = network.devices.flatMap(device => spreadBondsOf(network, device));
		const outcome =
			bonds.length === 0
				? notApplicable('No bond needs an aggregate on the switch.')
				: judgeAggregates(network, bonds);
		return spread === undefined || outcome.status === 'fail'
			? outcome
			: failed({
					reason:
						`The bond ${spread.id} balances over ${spread.switches.join(' and ')}. ` +
						'It loses packets when these are cut off from each other, while the results assume that it uses one NIC.',
					remedy: 'Use `mode: active-backup`.',
				});
	},
};

function judgeAggregates(network: Network, bonds: readonly Aggregate[]): CheckOutcome {
	const scattered = bonds.filter(isScattered);
	// A static LAG, which has no `lacpRate`, loses replies. That is worse than an LACP bond that uses half its NICs.
	const worst = scattered.find(({over}) => over.lacpRate === null) ?? scattered[0];
	const values = {aggregates: bonds.length, scattered: listed(scattered.map(({id}) => id))};
	const unjoined = switchGroups(network).find(lacksPeerLink);
	if (worst === undefined && unjoined !== undefined) {
		return failed(
			{
				reason: `No cable joins ${unjoined.members.join(' and ')}, so they cannot act as one switch: a node that loses a NIC is cut off from the other.`,
				remedy:
					'Add the peer link or the stacking cables under `cables`: two of them, with one `lag`.',
			},
			values,
		);
	}
	const [splittable] = splittablePairs(network);
	if (worst === undefined && splittable !== undefined) {
		return failed(
			{
				reason:
					`${joined(splittable.members)} have no keepalive, so if ${listed(splittable.peerCables)} fails, both stay active. ` +
					'What bonds do then depends on the vendor; a pair that splits into two LACP ids is not modelled.',
				remedy: 'Give the switches a keepalive path (`keepalive: true`), or a second peer cable.',
				title: 'One cable can split a pair of switches',
			},
			values,
		);
	}
	if (worst === undefined) {
		return passed(
			`Each of the ${bonds.length} aggregates ends at one switch, or at switches that act as one.`,
			values,
		);
	}
	const isStaticLag = worst.over.lacpRate === null;
	const switches = worst.far.map(({id}) => id);
	const text = !worst.far.every(isManaged) ? TEXT.unmanaged : isStaticLag ? TEXT.fixed : TEXT.lacp;
	const reason = text(worst.id, switches);
	const more = TEXT.more(scattered.length - 1);
	return failed(
		{
			reason: reason + more,
			remedy:
				'Use `mode: active-backup`, plug the bond into one switch, or set `mlag` or `stack` on the switches if they act as one.',
			gate: isStaticLag,
		},
		values,
	);
}

/** The pairs that one failed cable leaves with two active switches. */
const splittablePairs = (network: Network): readonly SwitchGroup[] =>
	switchGroups(network).filter(
		({keepalive, peerCables, aggregates}) =>
			!keepalive && peerCables.length === 1 && aggregates.length > 0,
	);

const lacksPeerLink = ({peerCables, aggregates}: SwitchGroup): boolean =>
	peerCables.length === 0 && aggregates.length > 0;

function listCosts(network: Network): readonly Cost[] {
	const switches = switchGroups(network)
		.filter(lacksPeerLink)
		.flatMap(({members}) => members);
	return failsFor([...scatteredBonds(network).map(({id}) => id), ...switches]);
}
