/** What the pings between the nodes show: their round trips, and packet sizes that get lost. */
import {listed} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {
	noteMinor,
	formatOrigin,
	noteSerious,
	type Notes,
} from '../../../model/draft/import-notes.ts';
import {COLLECTED_PINGS_MAX, measurementsOf, putPings} from '../../pings/entries.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {holderOf, nodeWith} from '../cluster/stack.ts';
import type {ReportedPing, Sourced} from '../facts.types.ts';
import {type Valid, validDesign} from '../valid.ts';

/** Returns the design with an entry of `pings` for each pair of nodes and path. */
export function withImportedPings(
	valid: Valid,
	nodes: readonly ImportedNode[],
	notes: Notes,
): Valid {
	const sent = nodes.flatMap(({name, facts}) =>
		facts.pings.map(({run, from}) => ({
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

/** The pings to another machine's address in a network that got a reply. */
export const answeredPings = (
	nodes: readonly ImportedNode[],
	isInside: (address: string) => boolean,
): readonly Sourced<ReportedPing>[] =>
	nodes.flatMap(node =>
		node.facts.pings.filter(
			({to, received}) => received > 0 && isInside(to) && holderOf(node, to) === undefined,
		),
	);

/** Returns whether a node got a reply from another. `isInside` selects the addresses of one network. */
export const hasPingReply = (
	nodes: readonly ImportedNode[],
	isInside: (address: string) => boolean,
): boolean => answeredPings(nodes, isInside).some(({to}) => nodeWith(nodes, to) !== undefined);

/** Reports paths that pass small packets but lose large ones. The cluster then forms, but storage or large messages hang. */
export function reportLostSizes(nodes: readonly ImportedNode[], notes: Notes): void {
	const lost = nodes.flatMap(({name, facts: {pings}}) =>
		pings
			.filter(
				large =>
					large.received === 0 &&
					pings.some(
						({to, packetBytes, received}) =>
							to === large.to && packetBytes < large.packetBytes && received > 0,
					),
			)
			.map(ping => ({...ping, name})),
	);
	const [first] = lost;
	if (first !== undefined) {
		const ways = lost.map(({name, to}) => `${name} to ${nodeWith(nodes, to)?.name ?? to} (${to})`);
		noteSerious(
			notes,
			`Packets of ${first.packetBytes} bytes do not arrive from ${listed(ways)}, ` +
				'though the interfaces allow them. Set the MTU to what the network passes.',
			first.from,
		);
	}
}
