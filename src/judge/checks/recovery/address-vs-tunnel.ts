import {folded, joined} from '../../../core/text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {DEAD_RATIO} from '../../../model/cluster/vrrp/vrrp.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {
	broadcastRelays,
	type BroadcastRelays,
} from '../../../model/network/queries/broadcast-relays.ts';
import type {FloatingAddress} from '../../../model/network/workload.types.ts';
import type {Check} from '../check.types.ts';
import {silencingFailures} from '../_caveats.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import {costOf} from '../_costs.ts';
import {FORMS} from '../../../outcome/words/forms.ts';

const TEXT = {
	gist: ({address, relays, silentMs}: Exposure) =>
		`If ${joined(folded(relays.map(({device}) => device)), 'or')} fails, two servers may hold ${address.address} for up to ${formatDurationMs(silentMs)}.`,
	remedy: ({address, overlay}: Exposure) =>
		`Set PingInterval and PingTimeout of ${overlay.id} to 1 s${address.intervalMs < 1000 ? `, and advertise ${address.address} once a second` : ''}.`,
};

type Exposure = BroadcastRelays & {
	readonly address: FloatingAddress;
	/** How long the advertisements can be lost. */
	readonly silentMs: number;
};

export const addressVsTunnel: Check = {
	id: 'address-vs-tunnel',
	titles: {
		pass: 'Tunnels recover before a standby takes the address',
		fail: 'A standby may take the address while its holder runs',
	},
	category: 'recovery',
	source:
		'tinc 1.0, net_packet.c: broadcasts follow one spanning tree. RFC 5798, 6.1: a backup waits three intervals, as CARP does.',
	gate: false,
	costs: network =>
		exposuresOf(network)
			.filter(isTooLong)
			.map(({address, silentMs}) => costOf(address.name, 'estimate', silentMs)),
	caveats: network =>
		exposuresOf(network)
			.filter(isTooLong)
			.map(exposure => ({
				failures: exposure.relays.flatMap(port => silencingFailures(network, port)),
				cells: {addresses: FORMS.twoHolders({ms: exposure.silentMs})},
			})),
	judge({network}) {
		const exposures = exposuresOf(network);
		if (exposures.length === 0) {
			return notApplicable('No address is advertised by multicast through a tinc mesh.');
		}
		const late = exposures.find(isTooLong);
		if (late === undefined) {
			return passed('tinc notices a silent member before a standby takes the address.');
		}
		const gist = TEXT.gist(late);
		return failed(
			{
				reason: `${gist} The tinc mesh ${late.overlay.id} may send the advertisements through a third member until its pings time out.`,
				gist,
				remedy: TEXT.remedy(late),
				failures: exposures
					.filter(isTooLong)
					.flatMap(({relays}) => relays.flatMap(port => silencingFailures(network, port))),
			},
			{overlay: late.overlay.id, silentMs: late.silentMs},
		);
	},
};

const exposuresOf = (network: Network): readonly Exposure[] =>
	network.workload.addresses
		.filter(({unicast}) => !unicast)
		.flatMap(address =>
			broadcastRelays(network, address.holders).map(found => ({
				...found,
				address,
				silentMs: found.overlay.recovery.peerLossNoticedMsMax,
			})),
		);

const isTooLong = ({address, silentMs}: Exposure): boolean =>
	silentMs > DEAD_RATIO * address.intervalMs;
