/** The addresses that `init`, `import` or a repair made up, where a hoster or an existing network decides the real ones. */
import type {DeviceId} from '../../core/ids.ts';
import {memoize} from '../../core/memoize.ts';
import {listed} from '../../core/text.ts';
import {
	DRAFT_LAN,
	EXAMPLES,
	FRESH_SUBNETS,
	LAN_QUESTION,
	PLACEHOLDER_RANGE,
	routedPlaceholder,
} from '../../model/network/placeholders.ts';
import type {Network, PortRef} from '../../model/network/network.types.ts';
import {plugsBelow} from '../../model/network/queries/guest-network.ts';
import {deviceOf} from '../../model/network/queries/lookup.ts';
import {isInSubnet} from '../../model/network/subnet.ts';
import {serversWithoutHbas} from '../procedures/servers.ts';
import {sentences} from '../procedures/blocks.ts';

type MadeUpAddress = {
	readonly server: DeviceId;
	readonly address: string;
	/** The design's key that takes the real one. */
	readonly key: string;
};

export const madeUpAddresses = memoize((network: Network): readonly MadeUpAddress[] => {
	const {assumptions, workload} = network;
	const subnets = [
		PLACEHOLDER_RANGE,
		...(assumptions.includes(LAN_QUESTION) ? [DRAFT_LAN] : []),
		...(assumptions.some(text => text.endsWith(EXAMPLES.mark))
			? EXAMPLES.nets.map(net => `${net}.0/24`)
			: []),
	];
	const isMadeUp = (address: string, port: PortRef): boolean =>
		subnets.some(subnet => isInSubnet(address, subnet)) ||
		(FRESH_SUBNETS.some(subnet => routedPlaceholder(subnet) === address) &&
			isPublic(network, port));
	return serversWithoutHbas(network).flatMap(({id, ports}) => {
		const array = workload.arrays.find(
			candidate => candidate.isDeclared && candidate.controllers.includes(id),
		);
		const section = array === undefined ? 'servers' : `arrays.${array.name}.controllers`;
		return ports.flatMap(({name, addresses, gateway, overlay}) => {
			const key = overlay === null ? `${section}.${id}.interfaces.${name}` : `overlays.${overlay}`;
			const address = [...addresses.map(held => held.address), gateway]
				.filter(candidate => candidate !== null)
				.find(candidate => isMadeUp(candidate, {device: id, port: name}));
			return address === undefined ? [] : {server: id, address, key};
		});
	});
});

const isPublic = (network: Network, port: PortRef): boolean =>
	plugsBelow(network, port)
		.map(({to}) => deviceOf(network, to.device))
		.some(device => device.kind === 'router' && device.scope !== 'private');

const NAMED_MAX = 6;

/** Names the made-up addresses and says where the real ones go, or returns `null` if there are none. */
export function madeUpAddressesText(network: Network): string | null {
	const all = madeUpAddresses(network);
	const [first] = all;
	if (first === undefined) {
		return null;
	}
	const names = all.map(({server, address}) => `${address} (${server})`);
	const mayBeRight = all.some(({address}) => isInSubnet(address, DRAFT_LAN));
	return sentences(
		`Made-up addresses: ${listed(names, NAMED_MAX)}.`,
		`Enter the real \`address\` and \`gateway\` in the design, at \`${first.key}\`${all.length > 1 ? ' and so on' : ''}, and export again.`,
		mayBeRight &&
			`If those in ${DRAFT_LAN} are right, delete their question under \`assumptions\`.`,
	);
}
