import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {guestUplinks} from '../../../model/network/queries/guest-uplinks.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {guestFates} from '../../../model/workload/placement.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import type {Check} from '../check.types.ts';
import {costOf, about} from '../_costs.ts';
import {maxBy} from 'es-toolkit/array';

const TEXT = {
	count: ({node, lost, macs, provider, macsMax}: PortLoad) =>
		`${lost === null ? node : `If ${lost} fails, ${node}`} needs ${macs} MAC addresses in ${provider}, its own included. ` +
		`The hoster allows ${macsMax} for each port.`,
};

/** The number of MAC addresses that one port of a node uses in a provider's network after the node `lost` has failed. With `null`, all nodes are up. */
type PortLoad = {
	readonly node: DeviceId;
	readonly lost: DeviceId | null;
	readonly provider: DeviceId;
	readonly macs: number;
	readonly macsMax: number;
};

export const macAddressesFit: Check = {
	id: 'mac-addresses-fit',
	titles: {
		pass: 'The hoster accepts the MAC addresses of all guests',
		fail: 'Guests need more MAC addresses than the hoster allows',
	},
	category: 'configuration',
	source: 'Hetzner docs, vSwitch: each switch port is limited to 32 MAC addresses.',
	gate: true,
	costs: network =>
		[null, ...memberIds(network)]
			.flatMap(lost => loadsWithout(network, lost))
			.filter(({macs, macsMax}) => macs > macsMax)
			.map(({node, provider, macs, macsMax}) =>
				costOf(about`${node} at ${provider}`, 'size', macs / macsMax),
			),
	judge({network}) {
		const hasLimit = network.devices.some(
			device => device.kind === 'switch' && device.macsPerPortMax !== undefined,
		);
		const cases = hasLimit ? [null, ...memberIds(network)] : [];
		const fullest = maxBy(
			cases.flatMap(lost => loadsWithout(network, lost)),
			load => load.macs - load.macsMax,
		);
		if (fullest === undefined) {
			return notApplicable('No guest is bridged to a network that limits MAC addresses.');
		}
		const {macs, macsMax} = fullest;
		return macs > macsMax
			? failed(
					{
						reason: TEXT.count(fullest),
						remedy:
							'Bridge fewer guests to the hoster’s network: put the others behind a router or into a VXLAN, or add a node.',
					},
					{macs, macsMax},
				)
			: passed(TEXT.count(fullest), {macs, macsMax});
	},
};

/** Counts one MAC address for each guest on a port, and one for the node itself. A guest without a fate keeps running on its own node. */
function loadsWithout(network: Network, lost: DeviceId | null): readonly PortLoad[] {
	const isUp = (server: DeviceId): boolean => server !== lost;
	const fates = guestFates(network, {
		isUp,
		isQuorate: isUp,
		isFenced: () => true,
		canUse: () => true,
	});
	const senders = network.workload.services.flatMap(guest => {
		const fate = fates.get(guest);
		const moved =
			fate?.kind === 'failover' && fate.target.kind === 'node' ? fate.target.node : null;
		const node = fate === undefined ? guest.server : moved;
		return (node === null ? [] : guestUplinks(network, guest, node)).flatMap(
			({provider, port, nic}) =>
				provider.kind === 'switch' && provider.macsPerPortMax !== undefined
					? {node: port.device, nic, provider: provider.id, macsMax: provider.macsPerPortMax}
					: [],
		);
	});
	return [...groupBy(senders, ({node, nic}) => `${node} ${nic}`).values()].map(portSenders => ({
		...portSenders[0],
		lost,
		macs: portSenders.length + 1,
	}));
}
