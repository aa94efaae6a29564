/** A node's bridge lacks its port, or its VLAN lacks the uplink into the hoster's network. */
import {asName} from '../../../core/text.ts';
import {writeLine} from '../../../model/edit/cables.ts';
import {copyOf} from '../../../model/edit/spec.ts';
import {deadEndAt} from '../../../model/network/queries/dead-ends.ts';
import {plugsBelow} from '../../../model/network/queries/guest-network.ts';
import {lookupOf, namesBelow} from '../../../model/network/queries/lookup.ts';
import {
	type EndpointAspect,
	type Endpoint,
	type Fix,
	endpointInterfaceOf,
	describeEndpointPorts,
} from './_endpoint.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {findInterface} from '../_sections.ts';

/** The empty value marks an endpoint as broken. The fix copies the missing part from `model`, the same attachment on a server that is taken to be correct. */
export const deadEndAspect: EndpointAspect = {
	id: 'dead-end',
	valueOf: ({design, end}) => (deadEndAt(design.network, end) === undefined ? 'linked' : ''),
	fix(endpoint, model) {
		const {spec, network} = endpoint.design;
		const port = deadEndAt(network, endpoint.end)?.last.port;
		if (port === undefined) {
			return undefined;
		}
		const fixOf =
			endpointInterfaceOf(spec, endpoint, port).kind === 'vlan' ? withUplink : withPorts;
		return fixOf(endpoint, port, model);
	},
};

function withUplink(endpoint: Endpoint, vlan: string, model: Endpoint): Fix | undefined {
	const {spec, network} = endpoint.design;
	const like = spec.uplinks?.[plugsBelow(network, model.end)[0]?.cable.id ?? ''];
	if (like === undefined) {
		return undefined;
	}
	const {from: _, to, ...settings} = like;
	return {
		words: `Add ${describeEndpointPorts(endpoint, [vlan])} to the network ${asName(to)}`,
		ports: [vlan],
		change: draft =>
			void writeLine(draft, {ends: [`${endpoint.server}.${vlan}`, to], settings: copyOf(settings)}),
	};
}

function withPorts(endpoint: Endpoint, bridge: string, model: Endpoint): Fix | undefined {
	const {design, server} = endpoint;
	const ports = namesBelow(model.layers.find(({over}) => over?.kind === 'bridge')?.over);
	const isFree = (port: string): boolean => {
		const written = findInterface(design.spec, server, port);
		const isTaken = lookupOf(design.network).masters.has(`${server}.${port}`);
		return written !== undefined && written.address === undefined && !isTaken;
	};
	return ports.length > 0 && ports.every(isFree)
		? {
				words: `Add ${formatNamesBriefly(ports)} to ${describeEndpointPorts(endpoint, [bridge])}`,
				ports: [bridge],
				change: draft => void (endpointInterfaceOf(draft, endpoint, bridge).ports = [...ports]),
			}
		: undefined;
}
