/** The failovers that corosync has to wait for, because no other link carries it meanwhile. */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import {asName, joined} from '../../../core/text.ts';
import type {Ring} from '../../../model/network/cluster.types.ts';
import type {Cable, Network} from '../../../model/network/network.types.ts';
import {plugsBelow} from '../../../model/network/queries/guest-network.ts';
import {cableOf, deviceOf} from '../../../model/network/queries/lookup.ts';
import {mastersOf} from '../../../model/network/queries/masters.ts';
import {workingLinks} from '../../../model/network/queries/unjoined-pairs.ts';
import {isCoveredByAnotherLink} from '../_shared-parts.ts';
import {
	type FailoverMechanism,
	listFailoverMechanisms,
	sharedBonds,
} from './_failover-mechanisms.ts';
import {cablesOfRings} from '../_network.ts';

export type UncoveredFailover = FailoverMechanism & {
	/** Set if another corosync link avoids the bond's cables, but crosses these switches at their ends. The failover then matters only if one hangs. */
	readonly switches?: readonly DeviceId[];
	/** All of the bond's cables end at that switch, so it has nowhere to fail over to. */
	readonly hasOneSwitch?: boolean;
};

/** Lists these failovers, the slowest first. Among equally slow ones, those that a silent cable triggers come before those that need a hung switch. */
export function listUncoveredFailovers(network: Network): readonly UncoveredFailover[] {
	if (isCoveredByAnotherLink(network)) {
		return sharedBonds(network);
	}
	const links = workingLinks(network);
	const needsSwitch = ({switches, hasOneSwitch}: UncoveredFailover): number =>
		Number(switches !== undefined) + Number(hasOneSwitch === true);
	return links
		.flatMap(ring => {
			const others = links.filter(link => link !== ring).map(link => partsOf(network, link));
			return listFailoverMechanisms(network, ring).flatMap(
				failover => findUncoveredPart(network, failover, others) ?? [],
			);
		})
		.sort((a, b) => b.silentMs - a.silentMs || needsSwitch(a) - needsSwitch(b));
}

/** Names the switches of which one has to hang, as in `switch core1 or core2`. */
export const switchesText = (switches: readonly DeviceId[]): string =>
	`switch ${joined(switches.map(asName), 'or')}`;

/** Says why corosync's other links do not help. It is empty if there is no independent link, which other findings report. */
export function whyUncovered(
	network: Network,
	{switches}: Pick<UncoveredFailover, 'switches'>,
): string {
	if (switches !== undefined) {
		return `Another corosync link covers for that bond’s cables, but not if ${switchesText(switches)} hangs with its ports up. `;
	}
	return isCoveredByAnotherLink(network) ? 'Every corosync link runs over that bond. ' : '';
}

type LinkParts = {readonly cables: ReadonlySet<Cable>; readonly devices: ReadonlySet<DeviceId>};

/** What a link's packets may cross. A bond may put them on any of its cables. */
function partsOf(network: Network, ring: Ring): LinkParts {
	const onPaths = cablesOfRings(network, [ring]).map(id => cableOf(network, id));
	const bonded = onPaths
		.flatMap(({a, b}) => [a, b])
		.flatMap(end =>
			mastersOf(network, end)
				.filter(({over}) => over?.kind === 'bond')
				.flatMap(({name}) => plugsBelow(network, {device: end.device, port: name})),
		);
	const cables = [...onPaths, ...bonded.map(({cable}) => cable)];
	return {
		cables: new Set(cables),
		devices: new Set(cables.flatMap(({a, b}) => [a.device, b.device])),
	};
}

/** Returns `null` for a bond if some other link avoids each of its cables and switches, since corosync then never waits for its LACP. */
function findUncoveredPart(
	network: Network,
	failover: FailoverMechanism,
	others: readonly LinkParts[],
): UncoveredFailover | null {
	const plugs = failover.covers.flatMap(part =>
		'overlay' in part ? [] : plugsBelow(network, part),
	);
	if (
		failover.isBond !== true ||
		plugs.some(({cable}) => others.every(({cables}) => cables.has(cable)))
	) {
		return failover;
	}
	const farEnds = uniq(plugs.map(({to}) => to.device));
	const switches = farEnds.filter(
		id => deviceOf(network, id).kind === 'switch' && others.every(({devices}) => devices.has(id)),
	);
	return switches.length === 0 ? null : {...failover, switches, hasOneSwitch: farEnds.length === 1};
}
