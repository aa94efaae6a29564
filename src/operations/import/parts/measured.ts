/** What the pings between the nodes show: their round trips, and packet sizes that get lost. */
import {listed} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {
	noteMinor,
	formatOrigin,
	noteSerious,
	type Notes,
} from '../../../model/draft/import-notes.ts';
import {parseAddress} from '../../../model/network/subnet.ts';
import {COLLECTED_PINGS_MAX, measurementsOf, putPings} from '../../pings/entries.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {type Valid, validDesign} from '../valid.ts';

/** Returns the design with an entry of `pings` for each pair of nodes and path. */
export function withImportedPings(
	valid: Valid,
	nodes: readonly ImportedNode[],
	notes: Notes,
): Valid {
	const sent = nodes.flatMap(({name, facts}) =>
		(facts?.pings ?? []).map(({value: {run}, from}) => ({
			from: name,
			run,
			source: formatOrigin(from),
		})),
	);
	const {measurements, leftOut} = measurementsOf(valid.network, sent);
	if (measurements.length === 0) return valid;
	if (leftOut > 0) {
		noteMinor(
			notes,
			`The design has the ${COLLECTED_PINGS_MAX} worst pings. The ${leftOut} better ones are left out.`,
		);
	}
	const spec: DesignSpec = {...valid.spec};
	putPings(spec, valid.network, measurements);
	const pinged = validDesign(spec, notes);
	return 'spec' in pinged ? pinged : valid;
}

/** Returns whether a node got a reply from another. `isInside` selects the addresses of one network. */
export const hasPingReply = (
	nodes: readonly ImportedNode[],
	isInside: (address: string) => boolean,
): boolean =>
	nodes.some(({name, facts}) =>
		(facts?.pings ?? []).some(
			({value: {to, received}}) =>
				received > 0 && isInside(to) && (ownerOf(nodes, to) ?? name) !== name,
		),
	);

const ownerOf = (nodes: readonly ImportedNode[], address: string): string | null =>
	nodes.find(({interfaces}) =>
		interfaces.some(({addresses}) =>
			addresses.some(text => parseAddress(text)?.address === address),
		),
	)?.name ?? null;

/** Reports paths that pass small packets but lose large ones. The cluster then forms, but storage or large messages hang. */
export function reportLostSizes(nodes: readonly ImportedNode[], notes: Notes): void {
	const lost = nodes.flatMap(({name, facts}) =>
		(facts?.pings ?? [])
			.filter(({value: {received, to, packetBytes}}) => {
				const isSilent = !(facts?.pings ?? []).some(
					({value}) => value.to === to && value.packetBytes < packetBytes && value.received > 0,
				);
				return received === 0 && !isSilent;
			})
			.map(({value: {to, packetBytes}, from}) => ({name, to, packetBytes, from})),
	);
	const [first] = lost;
	if (first !== undefined) {
		const ways = lost.map(({name, to}) => `${name} to ${ownerOf(nodes, to) ?? to} (${to})`);
		noteSerious(
			notes,
			`Packets of ${first.packetBytes} bytes do not arrive from ${listed(ways)}, ` +
				'though the interfaces allow them. Set the MTU to what the network passes.',
			first.from,
		);
	}
}
