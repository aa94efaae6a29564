/** The failover mechanisms beneath corosync's links, and how long each takes to detect a failure and find another path. */
import {
	HELLOS_MISSED,
	LACP_TIMES,
	SPANNING_TREE_TIMES,
} from '../../../model/cluster/layer2/times.ts';
import {capital} from '../../../core/text.ts';
import {slowerLacpRate} from '../../../model/network/bond-timing.ts';
import type {Ring} from '../../../model/network/cluster.types.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {cableOf, deviceOf, overlayOf, portOf} from '../../../model/network/queries/lookup.ts';
import {mastersOf, treeAt} from '../../../model/network/queries/masters.ts';
import {switchGroups} from '../../../model/network/queries/mlag.ts';
import type {Path, PathStep} from '../../../model/network/queries/path.types.ts';
import {ringPaths} from '../../../model/network/queries/reach.ts';
import {NOTHING_REMOVED} from '../../../model/network/queries/removal.ts';
import {LOOPBACK} from '../../../model/network/routing.types.ts';
import {viewOf} from '../../../model/network/queries/view.ts';
import {bfdDetectionMs} from '../../../model/overlays/_bfd.ts';
import {isOpenVswitchPort} from '../../../model/overlays/index.ts';
import {timeMs} from '../../../model/network/times.ts';
import {workingLinks} from '../../../model/network/queries/unjoined-pairs.ts';
import {cablesOfRings} from '../_network.ts';
import {passed, withOutcomeTitle} from '../_outcome.ts';
import type {CheckOutcome} from '../check.types.ts';
import {overlaysOn} from '../../../model/network/queries/figures.ts';
import {recoveryMsOf} from '../../../engines/readings/recovery.ts';

/** A failover mechanism and the time that it takes. */
export type FailoverMechanism = {
	/** The mechanism's name at the start of a sentence, such as `Spanning tree (RSTP)`. */
	readonly title: string;
	/** The failover time when a cable keeps its link but carries nothing. */
	readonly silentMs: number;
	/** The failover time when both ends see the link go down. */
	readonly carrierMs: number;
	readonly remedy: string;
	/** Whether it is the LACP of one bond, which its title names. */
	readonly isBond?: true;
	/** The ports or the tunnel whose failure it covers. */
	readonly covers: readonly (PortRef | TunnelStep)[];
};

type TunnelStep = Extract<PathStep, {kind: 'tunnel'}>;

type Mechanism = Omit<FailoverMechanism, 'covers'>;

const {helloMs, maxAgeMs, forwardDelayMs} = SPANNING_TREE_TIMES;

const STP: Mechanism = {
	title: 'Spanning tree (STP)',
	silentMs: maxAgeMs + 2 * forwardDelayMs,
	carrierMs: 2 * forwardDelayMs,
	remedy: 'Use RSTP on every bridge and switch of the loop',
};

const RSTP: Mechanism = {
	title: 'Spanning tree (RSTP)',
	silentMs: HELLOS_MISSED * helloMs,
	carrierMs: 0,
	remedy: 'Raise the token timeout, or add a corosync link outside the spanning tree',
};

/** The failover mechanisms beneath a corosync link, the slowest first. */
export function listFailoverMechanisms(network: Network, ring: Ring): readonly FailoverMechanism[] {
	const paths = ringPaths(network, [ring]);
	const ends = paths.flatMap(path => cableEnds(network, path));
	const routing = routingOf(network, ring);
	const trees = [
		...ends.flatMap(end => {
			const tree = treeAt(network, end);
			return tree === null ? [] : {...(tree === 'stp' ? STP : RSTP), covers: [end]};
		}),
		...paths
			.flatMap(({steps}) => steps.filter(step => step.kind === 'tunnel'))
			.flatMap(step => {
				const tree = treeOverTunnel(network, step);
				return tree === null ? [] : {...tree, covers: [step]};
			}),
	];
	// A spanning tree has another path to fail over to only if it blocks a port.
	const hasBlockedPort = viewOf(network, NOTHING_REMOVED).blockedPorts.size > 0;
	return [
		...(hasBlockedPort ? trees : []),
		...(routing === null ? [] : [{...routing, covers: ends}]),
		...ends.flatMap(end => lacpAt(network, end) ?? []),
	].sort((a, b) => b.silentMs - a.silentMs);
}

/** The outcome where corosync never waits for a failover. If that would take too long, the check's own title would be untrue. */
export function passAsCovered(
	summary: string,
	values: CheckOutcome['values'],
	isTooSlow: boolean,
): CheckOutcome {
	const covered = passed(`${summary}. Another corosync link covers the gap.`, values);
	return isTooSlow
		? withOutcomeTitle('Another corosync link covers a slow failover', covered)
		: covered;
}

/**
 * The bonds that carry every corosync link, as when the links are VLANs on one. The default hash puts them all on one
 * of its cables, so no link covers for another while that cable is silent.
 */
export function sharedBonds(network: Network): readonly FailoverMechanism[] {
	const [first = [], ...others] = workingLinks(network).map(ring =>
		listFailoverMechanisms(network, ring),
	);
	return first.filter(
		({title, isBond}) =>
			isBond === true &&
			others.every(failovers => failovers.some(failover => failover.title === title)),
	);
}

/** Returns the routing protocol that reroutes a corosync link through other nodes, if there is one. */
function routingOf({routing}: Network, {addresses}: Ring): Mechanism | null {
	const isRouted = addresses.some(({port}) => port === LOOPBACK);
	if (!routing || routing.protocol === 'static' || !isRouted) {
		return null;
	}
	const isOspf = routing.protocol === 'ospf';
	return {
		title: `Routing (${isOspf ? 'OSPF' : 'OpenFabric'})`,
		silentMs: routing.deadMs,
		carrierMs: 0,
		remedy: `Set \`helloInterval: 1s\` and \`${isOspf ? 'deadInterval: 3s' : 'helloMultiplier: 3'}\` in \`stack.routing\``,
	};
}

/** Returns the spanning tree that covers a tunnel between two bridges. It detects a failure by BFD or by a timeout. */
function treeOverTunnel(network: Network, step: TunnelStep): Mechanism | null {
	const overlay = overlayOf(network, step.overlay);
	const {id, members, bfd} = overlay;
	const trees = members
		.filter(({device}) => device === step.from || device === step.to)
		.map(end => treeAt(network, end));
	if (trees.includes(null)) {
		return null;
	}
	const isRapid = !trees.includes('stp');
	if (isRapid && bfd !== null) {
		return {
			title: `Spanning tree (RSTP) with BFD on ${id}`,
			silentMs: bfdDetectionMs(bfd),
			carrierMs: 0,
			remedy: `Lower minRx and minTx of BFD on ${id}`,
		};
	}
	return isRapid && isOpenVswitchPort(overlay)
		? {...RSTP, remedy: `Enable BFD on ${id}`}
		: isRapid
			? RSTP
			: STP;
}

/** Returns the longest delay between a NIC's link coming up and its carrying corosync's frames. */
export function readyAfterMs(network: Network, ring: Ring): number {
	const delays = ringPaths(network, [ring])
		.flatMap(path => cableEnds(network, path))
		.map(end => portDelayMs(network, end));
	return Math.max(0, ...delays);
}

/** Whether a link carries frames as soon as a long outage ends. LACP then speaks only every 30 s, and a tunnel's daemon has backed off. */
export const returnsWithItsCables = (network: Network, ring: Ring): boolean =>
	ringPaths(network, [ring]).every(
		path =>
			overlaysOn(network, path).every(overlay => recoveryMsOf(overlay) === 0) &&
			cableEnds(network, path).every(end => lacpAt(network, end) === null),
	);

/** Returns how long an MLAG switch that boots without its peer keeps corosync's ports down, or 0 if the link uses no such port. */
export function aloneReadyAfterMs(network: Network, ring: Ring): number {
	const cables = new Set(cablesOfRings(network, [ring]));
	const timers = switchGroups(network)
		.filter(({aggregates}) =>
			aggregates.some(aggregate => aggregate.cables.some(id => cables.has(id))),
		)
		.flatMap(({members}) => members.map(id => deviceOf(network, id)))
		.map(device => (device.kind === 'switch' ? (device.union?.reloadTimerMs ?? 0) : 0));
	return Math.max(0, ...timers);
}

/**
 * Both ends of every cable on the path. Cables beneath tunnels are left out, because the tunnel does not see a
 * failover there.
 */
function cableEnds(network: Network, {steps}: Path): readonly PortRef[] {
	return steps.flatMap(step => {
		if (step.kind !== 'cable') {
			return [];
		}
		const {a, b} = cableOf(network, step.cable);
		return [a, b];
	});
}

function lacpAt(network: Network, end: PortRef): FailoverMechanism | null {
	const bond = mastersOf(network, end).find(({over}) => over?.kind === 'bond');
	const rate = bond?.over?.kind === 'bond' ? slowerLacpRate(bond.over) : null;
	if (bond === undefined || rate === null) {
		return null;
	}
	// When the primary hangs, the bond first has to notice that, and then renegotiates with the secondary.
	const renegotiationMs = switchGroups(network).some(
		({lacpIdFallback, aggregates}) =>
			lacpIdFallback &&
			aggregates.some(({cables}) => cables.some(id => id === portOf(network, end).cable)),
	)
		? LACP_TIMES.aggregateWaitMs
		: 0;
	const periodMs = rate === 'fast' ? LACP_TIMES.fastMs : LACP_TIMES.slowMs;
	return {
		title: `${capital(rate)} LACP on ${bond.name} of ${end.device}`,
		silentMs: LACP_TIMES.missed * periodMs + renegotiationMs,
		carrierMs: renegotiationMs,
		isBond: true,
		covers: [{device: end.device, port: bond.name}],
		remedy:
			rate === 'slow'
				? 'Set `lacpRate: fast` at both ends'
				: 'Raise the token timeout, or add a second corosync link',
	};
}

function portDelayMs(network: Network, end: PortRef): number {
	const {kind} = deviceOf(network, end.device);
	const tree = kind === 'switch' ? treeAt(network, end) : null;
	const treeMs = {stp: 2 * forwardDelayMs, rstp: timeMs(network, 'edge-port'), none: 0}[
		tree ?? 'none'
	];
	const waits = lacpAt(network, end) === null ? 0 : LACP_TIMES.aggregateWaitMs;
	return Math.max(treeMs, waits);
}
