import type {Network} from '../../../model/network/network.types.ts';
import {type FirewallPair, firewallPairs} from '../../../model/network/queries/firewall-pairs.ts';
import {portOf} from '../../../model/network/queries/lookup.ts';
import {rankedHolders} from '../../../model/network/queries/address-holders.ts';
import type {FloatingAddress} from '../../../model/network/workload.types.ts';
import type {Check, CheckOutcome} from '../check.types.ts';
import {cableFailuresAt} from '../_caveats.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import {listed} from '../../../core/text.ts';
import {failsFor} from '../_costs.ts';
import {FORMS} from '../../../outcome/words/forms.ts';

const TEXT = {
	silent: (names: string, address: string) =>
		`If a line dies behind its modem, the link stays up and its firewall keeps ${address}: users are cut off, although ${names} each have a line.`,
};

export const firewallsTakeOver: Check = {
	id: 'firewalls-take-over',
	titles: {
		pass: 'The second firewall is set up to take over user traffic',
		fail: 'The second firewall may not take over user traffic',
	},
	category: 'redundancy',
	source:
		'keepalived.conf(5): track_interface follows only the interface’s state. ' +
		'OPNsense, Configure CARP: a pair also shares an outside address, and uses it for NAT.',
	gate: false,
	costs: network =>
		failsFor(
			firewallPairs(network)
				.filter(pair => findFlaw(network, pair) !== null)
				.map(({inside}) => inside.name),
		),
	caveats: (network, {status}) =>
		firewallPairs(network)
			.filter(pair => status === 'fail' && !pair.sharesOneLine && findFlaw(network, pair) !== null)
			.map(({inside, outside}) => ({
				failures: outside
					.filter(({device}) => device === rankedHolders(inside)[0]?.device)
					.flatMap(end => cableFailuresAt(network, end)),
				cells: {users: FORMS.cellWarning('silent-cut')},
			})),
	judge({network}) {
		const pairs = firewallPairs(network);
		return pairs.length === 0
			? notApplicable('No guest relies on a pair of firewalls.')
			: (pairs.map(pair => findFlaw(network, pair)).find(flaw => flaw !== null) ??
					passed(
						'Firewalls on one line share an outside address, and those on their own lines ping them, unless the loss of the line is accepted.',
					));
	},
};

function findFlaw(network: Network, pair: FirewallPair): CheckOutcome | null {
	const {inside, outside, sharesOneLine, outsideAddress} = pair;
	const names = listed(outside.map(({device}) => device));
	const port = outside[0]?.port ?? '';
	if (sharesOneLine) {
		return outsideAddress === undefined
			? failed({
					reason: `${names} share one line but no outside address, so users who know the address of one are lost with it.`,
					remedy: `Add a second entry under \`addresses\` with \`over: ${port}\` and the same priorities, and let each entry \`track\` the other’s interface.`,
				})
			: findSplitAddresses(inside, outsideAddress);
	}
	return inside.holders.every(({probe}) => probe !== null) || isLineAccepted(network, pair)
		? null
		: failed({
				reason: TEXT.silent(names, inside.address),
				remedy: `Have keepalived ping the line: set \`track: ${port}\` and \`probe: true\` under \`addresses.${inside.name}\`.`,
			});
}

/**
 * Checks whether the outside address can end up on a different firewall from the gateway address. The impact table covers the
 * opposite case, in which guests are behind a dead uplink.
 */
function findSplitAddresses(
	inside: FloatingAddress,
	outside: FloatingAddress,
): CheckOutcome | null {
	const [[gateway], [other]] = [rankedHolders(inside), rankedHolders(outside)];
	if (gateway === undefined || gateway.device !== other?.device) {
		return failed({
			reason: `${inside.address} and ${outside.address} prefer different firewalls, so users come in through one and are answered through the other.`,
			remedy: 'Give both entries under `addresses` the same priorities.',
		});
	}
	return other.tracked.includes(gateway.port)
		? null
		: failed({
				reason: `If ${gateway.port} of ${gateway.device} loses its link, ${gateway.device} keeps ${outside.address}, and users cannot reach the guests.`,
				remedy: `Use keepalived, and set \`track: ${gateway.port}\` under \`addresses.${outside.name}\`.`,
			});
}

/** Whether the design accepts the loss of the uplink in use. That also covers a failure in which its link stays up. */
function isLineAccepted(network: Network, {inside, outside}: FirewallPair): boolean {
	const {accepted} = network.requirements.survival;
	return outside
		.filter(({device}) => device === rankedHolders(inside)[0]?.device)
		.some(end => Object.hasOwn(accepted, `uplink:${portOf(network, end).cable ?? ''}`));
}
