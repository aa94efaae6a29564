import {uniq} from 'es-toolkit/array';
import {joined} from '../../../core/text.ts';
import {tableFailuresOf} from '../../../outcome/catalogue/failures.ts';
import {isOfFirewalls, servesEachSide} from '../../../outcome/forecast/addresses.ts';
import {removalOfDamage} from '../../../outcome/forecast/damage.ts';
import {inSentence, withoutRepeatedKind} from '../../../outcome/words/failure-names.ts';
import {notApplicable, passed, failed} from '../_outcome.ts';
import {failsFor, WHOLE_CLUSTER} from '../_costs.ts';
import type {Check} from '../check.types.ts';

/** Nobody hears both firewalls, so it is no split brain. But each keeps its own connections, and both may claim the same address upstream. */
export const gatewayPerSide: Check = {
	id: 'gateway-per-side',
	titles: {
		pass: 'No single failure separates the firewalls',
		fail: 'One failure leaves each side with its own gateway',
	},
	category: 'redundancy',
	source:
		'RFC 5798, 6.4.2: a VRRP backup that hears no advertisement takes the address. CARP does the same.',
	gate: false,
	costs: () => failsFor([WHOLE_CLUSTER]),
	judge({network}) {
		const addresses = network.workload.addresses.filter(one => isOfFirewalls(network, one));
		if (addresses.length === 0) {
			return notApplicable('No firewalls share an address.');
		}
		const splits = tableFailuresOf(network).flatMap(failure =>
			addresses
				.filter(address => servesEachSide(network, address, removalOfDamage([failure.damage])))
				.map(({holders}) => ({failure, firewalls: holders.map(({device}) => device)})),
		);
		const [first] = splits;
		if (first === undefined) {
			return passed('No single failure leaves a firewall on each side of a split network.');
		}
		const part = inSentence(withoutRepeatedKind(first.failure));
		return {
			...failed({
				reason: `If ${part} fails, ${joined(first.firewalls)} are each the gateway of their own side. No data is damaged.`,
				remedy: 'Join the firewalls’ networks by a second path that does not fail with the first.',
			}),
			failures: uniq(splits.map(({failure}) => failure.id)),
		};
	},
};
