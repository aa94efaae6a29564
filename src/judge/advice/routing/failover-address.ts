import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {
	FAILOVER_IP_MOVES_IN,
	FAILOVER_IP_MOVES_MS,
} from '../../../model/design/presets/providers.ts';
import {bridgeForGuests, guestBridgeName} from '../../../model/edit/guest-bridge.ts';
import {deviceOfEnd, entryOf, nicOf} from '../../../model/edit/spec.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {sharesNodeAddress} from '../../../model/network/queries/guest-address.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {joinsProviders} from '../../../model/network/queries/peering.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import type {RepairKind, DesignAsWritten, Repair} from '../_change.ts';
import {eachOf, formatNamesBriefly} from '../_repair.ts';
import {findGuestsWithTiedAddress} from './_stranded.ts';
import {listEntries} from '../_sections.ts';

/** Gives guests addresses that work on any of the rented servers. A public subnet comes first, since no address has to be moved after a restart. */
export const failoverAddress: RepairKind = design => {
	const guests = findGuestsWithTiedAddress(design.network);
	const moved =
		spansScalewayZones(design) || spansHosters(design.network)
			? []
			: failoverIps(design.network, guests);
	return guests.length === 0
		? []
		: [
				...publicSubnets(
					design,
					guests.map(({name}) => name),
				),
				...moved,
			];
};

/** Whether the nodes are in several Scaleway zones. A flexible IP moves only within one (scaleway.com/en/developers/api/elastic-metal-flexible-ip). */
const spansScalewayZones = ({spec, network}: DesignAsWritten): boolean =>
	Object.values(spec.providers ?? {}).some(({preset}) => preset === 'scaleway-elastic-metal') &&
	uniq(memberIds(network).map(node => spec.servers[node]?.site)).length > 1;

/** A failover IP stays with the hoster that sold it. */
const spansHosters = (network: Network): boolean =>
	joinsProviders(
		network,
		network.cables.filter(({a}) => memberIds(network).includes(a.device)),
	);

/** Proposes a public subnet in each private network that can carry one, such as Hetzner's vSwitch, if all nodes are on it with the same interface. */
function publicSubnets({spec, network}: DesignAsWritten, guests: readonly string[]) {
	const uplinks = Object.values(spec.uplinks ?? {});
	const switched = network.devices.flatMap(device =>
		device.kind === 'switch' && device.carriesPublicSubnets === true ? device.id : [],
	);
	return switched.flatMap((provider): Repair | readonly Repair[] => {
		const ports = memberIds(network).map(node => {
			const from = uplinks.find(
				uplink => uplink.to === provider && deviceOfEnd(uplink.from) === node,
			)?.from;
			const nic = from === undefined ? undefined : nicOf(from);
			const interfaces = listEntries(spec.servers[node]?.interfaces);
			return interfaces.find(([, above]) => above.ports?.includes(nic ?? '') === true)?.[0] ?? nic;
		});
		const [port, ...others] = uniq(ports);
		if (port === undefined || others.length > 0) {
			return [];
		}
		const bridge = guestBridgeName(spec, port);
		const place = bridge === port ? port : `a new bridge ${bridge} on ${port}`;
		return {
			id: `failover-address:subnet-in-${provider}`,
			title:
				`Have the hoster route a public subnet into the private network ${provider}, as a vSwitch or vRack allows. ` +
				`Attach ${formatNamesBriefly(guests)} to ${place}, with addresses from it, which work on every node.`,

			change(draft) {
				bridgeForGuests(draft, port);
				for (const name of guests) {
					Object.assign(entryOf(draft.services, name), {users: provider, network: bridge});
				}
			},
		};
	});
}

/**
 * Proposes failover IPs. Guests that share an address need only one, but then have to restart on the same node. An IP for each guest is the
 * second choice, in case no single node has room for them all.
 */
function failoverIps(network: Network, guests: readonly Guest[]): readonly Repair[] {
	const guestsByAddress = groupBy(guests, guest =>
		sharesNodeAddress(network, guest) ? hostsInOrder(guest).join(' ') : guest.name,
	);
	const forEach = buildMovingAddressRepair(guests, {
		id: 'failover-address',
		title:
			`Order a failover IP for ${eachOf(guests.map(({name}) => name))}, ` +
			'and let a script move the address by the provider’s API when its guest starts.',
		together: [],
	});
	return guestsByAddress.size === guests.length
		? [forEach]
		: [sharedIps(guests, [...guestsByAddress.values()]), forEach];
}

/** The guest's own node, and then those that can restart it, the preferred ones first. */
const hostsInOrder = ({server, tiers, replication}: Guest): readonly string[] =>
	uniq([server, ...tiers.flat().filter(node => replication?.devices.includes(node) !== false)]);

function sharedIps(
	guests: readonly Guest[],
	guestsByAddress: readonly (readonly Guest[])[],
): Repair {
	const nodes = uniq(guests.map(({server}) => server));
	const together = guestsByAddress
		.filter(({length}) => length > 1)
		.flat()
		.filter(({server, tiers}) => tiers.some(tier => tier.filter(id => id !== server).length > 1));
	const whose =
		guestsByAddress.length === nodes.length
			? `the guests of ${eachOf(nodes)}`
			: 'each group of guests that restart together';
	const rule =
		together.length > 0 ? ' Rank the nodes in HA, so that they restart on the same one.' : '';
	return buildMovingAddressRepair(guests, {
		id: 'failover-address:shared',
		title:
			`Order one failover IP for ${whose}, and let a script move it with them by the provider’s API. ` +
			`Set up their subnet and port forwards on every node.${rule}`,
		together,
	});
}

type Order = Pick<Repair, 'id' | 'title'> & {
	/** The guests that share an address, and that HA would spread over several nodes. */
	readonly together: readonly Guest[];
};

const buildMovingAddressRepair = (
	guests: readonly Guest[],
	{together, ...words}: Order,
): Repair => ({
	...words,
	weakens: `Moving an address adds about ${formatDurationMs(FAILOVER_IP_MOVES_MS)} to the restart, and depends on your script.`,
	change(draft) {
		for (const {name} of guests) {
			entryOf(draft.services, name).addressMovesIn = FAILOVER_IP_MOVES_IN;
		}
		for (const guest of together) {
			const order = hostsInOrder(guest);
			entryOf(draft.services, guest.name).group = Object.fromEntries(
				order.map((node, index) => [node, order.length - index]),
			);
		}
	},
});
