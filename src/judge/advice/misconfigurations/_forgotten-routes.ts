/** Adds the static route, or the gateway's address, without which a needed connection ends at a router. */
import {uniq, uniqBy} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import {asName, joined, oneOrMany} from '../../../core/text.ts';
import {applySetting} from '../../../model/edit/spec.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {forwards, virtualGateways} from '../../../model/network/queries/address-holders.ts';
import {courseOf} from '../../../model/network/queries/legs.ts';
import {deviceOf, lookupOf, portOf, segmentAt} from '../../../model/network/queries/lookup.ts';
import type {PathQuestion} from '../../../model/network/queries/path.types.ts';
import {routeOf} from '../../../model/network/queries/routes.ts';
import {isInSubnet, subnetOf} from '../../../model/network/subnet.ts';
import {listBrokenRoutes, senderAddress} from '../../checks/_broken-routes.ts';
import type {DesignAsWritten, Repair} from '../_change.ts';
import {changeKey} from '../_repair.ts';
import {REPAIRS} from '../_repair-names.ts';

/** Proposes all missing routes as one repair, since a route is of no use without the route back. */
export function proposeForgottenRoutes({network}: DesignAsWritten): readonly Repair[] {
	const all = listBrokenRoutes(network)
		.flatMap(question => findMissingRoute(network, question) ?? [])
		.flatMap(question => routeFor(network, question) ?? []);
	const routes = uniqBy(all, ({at, subnet}) => `${at} ${subnet}`);
	if (routes.length === 0) {
		return [];
	}
	const words = routes.map(({at, subnet, hop}) => `to ${subnet} via ${hop} on ${asName(at)}`);
	return [
		{
			id: `${REPAIRS.correctSlip}:route:${uniq(routes.map(({at}) => at)).join('+')}`,
			title: `Add the missing ${oneOrMany(routes, 'route', 'routes')} ${joined(words)}.`,
			change: draft =>
				routes.forEach(({at, subnet, hop}) =>
					applySetting(draft, {path: ['servers', at, 'routes', subnet], value: hop}),
				),
		},
	];
}

/** If no server has the address that a sender uses as its gateway, proposes to give it to a router on the sender's network. */
export function proposeForgottenGateways({network}: DesignAsWritten): readonly Repair[] {
	const all = listBrokenRoutes(network).flatMap(({from, address}) => {
		const {port, gateway = null} = routeOf(network, from, address) ?? {};
		const addressNearGateway = port?.addresses.find(
			candidate => gateway !== null && isInSubnet(gateway, subnetOf(candidate)),
		);
		const isTaken =
			lookupOf(network).serverPorts.has(gateway ?? '') ||
			virtualGateways(network).has(gateway ?? '');
		if (port === undefined || addressNearGateway === undefined || isTaken) {
			return [];
		}
		const value = `${gateway}/${addressNearGateway.prefixLength}`;
		return (segmentAt(network, {device: from, port: port.name})?.ports ?? [])
			.filter(({device}) => device !== from && forwards(network, device))
			.map(end => ({
				id: `${REPAIRS.correctSlip}:gateway:${end.device}.${end.port}`,
				title: `Give ${asName(end.port)} of ${asName(end.device)} the address ${value}, which ${asName(from)} has as its gateway.`,
				change: changeKey(['servers', end.device, 'interfaces', end.port, 'address'], value),
			}));
	});
	return uniqBy(all, ({id}) => id);
}

/** Returns the server on the way that lacks a route, and the address that it lacks it for. */
function findMissingRoute(
	network: Network,
	{from, address}: PathQuestion,
): PathQuestion | undefined {
	const {legs, drop} = courseOf(network, {from, address});
	if (drop !== null) {
		const wanted =
			drop.why === 'sender-not-allowed' ? senderAddress(network, {from, address}) : address;
		return {from: drop.at, address: wanted ?? address};
	}
	const last = legs.at(-1);
	return typeof last?.route.gateway === 'string' ? {from: last.from, address} : undefined;
}

/** Returns the route that `from` needs for an address. Its next hop is a neighbour that forwards and knows the way, if possible at the site of either end. */
function routeFor(network: Network, {from, address}: PathQuestion) {
	const {serverPorts} = lookupOf(network);
	const target = serverPorts.get(address);
	const written =
		target && portOf(network, target).addresses.find(candidate => candidate.address === address);
	if (target === undefined || written === undefined) {
		return undefined;
	}
	const siteOf = (device: DeviceId) => deviceOf(network, device).site;
	const hops = [...serverPorts].filter(
		([hop, {device}]) =>
			device !== from &&
			routeOf(network, from, hop)?.gateway === null &&
			forwardsOnward(network, {from: device, address}, from),
	);
	const [hop] =
		hops.find(([, {device}]) => [from, target.device].map(siteOf).includes(siteOf(device))) ??
		hops[0] ??
		[];
	// If the subnet spans several sites, each has its own router, so the route is for the single address.
	const isStretched = [...serverPorts].some(
		([other, {device}]) =>
			isInSubnet(other, subnetOf(written)) && siteOf(device) !== siteOf(target.device),
	);
	const subnet = isStretched ? `${address}/${written.family === 4 ? 32 : 128}` : subnetOf(written);
	return hop === undefined ? undefined : {at: from, subnet, hop};
}

/** Whether a server passes packets on to an address, without handing them back to `sender` or to a provider. */
function forwardsOnward(network: Network, question: PathQuestion, sender: DeviceId): boolean {
	if (!forwards(network, question.from)) {
		return false;
	}
	const {legs, drop} = courseOf(network, question);
	return (
		drop === null &&
		legs.every(({route, target}) => route.gateway === null && target.device !== sender)
	);
}
