import {formatDurationMs} from '../../../core/units.ts';
import {safeOutageMs} from '../../../model/cluster/ha/times.ts';
import type {Overlay, Network} from '../../../model/network/network.types.ts';
import type {Check} from '../check.types.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import {tunnelsOfLinks} from '../_reach-causes.ts';
import {isCoveredByAnotherLink} from '../_shared-parts.ts';
import {listGapCosts, failoverGaps, gapCaveat, tunnelGaps} from './_gaps.ts';
import {listFailoverMechanisms, passAsCovered} from './_failover-mechanisms.ts';
import {
	switchesText,
	type UncoveredFailover,
	listUncoveredFailovers,
	whyUncovered,
} from './_uncovered.ts';
import {workingLinks} from '../../../model/network/queries/unjoined-pairs.ts';
import {figures} from '../_figures.ts';
import {NO_WATCHDOG} from '../_nothing-to-check.ts';
import {maxBy} from 'es-toolkit/array';

const TEXT = {
	figures: ({title, silentMs}: Recovery, safeMs: number) =>
		`${title} needs ${silentMs === 0 ? 'no time' : `up to ${formatDurationMs(silentMs)}`} to recover from a silent failure; ` +
		`the watchdog allows an outage of ${formatDurationMs(safeMs)}`,
	late: 'Healthy nodes can be reset before the network recovers.',
	oneSwitch: 'The bond has no other switch, so nodes are then reset at any LACP rate.',
	gist: ({title, silentMs, switches, hasOneSwitch}: Recovery) =>
		`${title} ${hasOneSwitch === true ? 'has no other switch to fail over to' : `can take ${formatDurationMs(silentMs)} to recover`}` +
		`${switches === undefined ? '' : ` if ${switchesText(switches)} hangs`}, and nodes are then reset.`,
};

type Recovery = Pick<
	UncoveredFailover,
	'title' | 'silentMs' | 'remedy' | 'switches' | 'hasOneSwitch'
>;

export const switchingVsWatchdog: Check = {
	id: 'switching-vs-watchdog',
	titles: {
		pass: 'The network fails over before the watchdog fires',
		fail: 'A slow network failover can reset healthy nodes',
	},
	category: 'recovery',
	source:
		'pve-ha-manager, watchdog-mux: 60 s, less a round of 10 s, a retry after 5 s and the time to re-form; ' +
		'pve-docs, pvecm: LACP slow needs 90 s to fail over, which is more than fencing waits for.',
	gate: false,
	figures: {mendsMs: 'estimate'},
	costs: network => listGapCosts(listGaps(network)),
	caveats: (network, {status}) =>
		status === 'fail' ? listGaps(network).map(gap => gapCaveat(gap, true)) : [],
	judge({network}) {
		if (network.cluster?.haFencing !== true) {
			return NO_WATCHDOG;
		}
		const links = workingLinks(network);
		const tunnels = tunnelsOfLinks(network).map(tunnelRecovery);
		const slowest = slowestOf([
			...links.flatMap(ring => listFailoverMechanisms(network, ring)),
			...tunnels,
		]);
		if (slowest === undefined) {
			return notApplicable('The corosync path has no spanning tree, LACP or tunnel.');
		}
		const safeMs = safeOutageMs(network.cluster.totem.effectiveTokenMs);
		const uncovered = slowestOf([
			...listUncoveredFailovers(network),
			...(isCoveredByAnotherLink(network) ? [] : tunnels),
		]);
		const recovery = uncovered ?? slowest;
		const values = {...figures({mendsMs: recovery.silentMs}), watchdogMs: safeMs};
		const summary = TEXT.figures(recovery, safeMs);
		if (uncovered === undefined) {
			return passAsCovered(summary, values, recovery.silentMs > safeMs);
		}
		return recovery.silentMs <= safeMs
			? passed(`${summary}.`, values)
			: failed(
					{
						reason: `${summary}. ${whyUncovered(network, recovery)}${recovery.hasOneSwitch === true ? TEXT.oneSwitch : TEXT.late}`,
						gist: TEXT.gist(recovery),
						remedy: `${recovery.remedy}${recovery.hasOneSwitch === true ? ', and cable the bond to two switches' : ''}.`,
					},
					values,
				);
	},
};

const slowestOf = (recoveries: readonly Recovery[]): Recovery | undefined =>
	maxBy(recoveries, ({silentMs}) => silentMs);

function tunnelRecovery({id, kind, recovery}: Overlay): Recovery {
	return {
		title: `The ${kind} tunnel ${id}`,
		silentMs: recovery.peerLossNoticedMsMax,
		remedy: `Shorten the timers of ${id}, or take corosync off that tunnel`,
	};
}

function listGaps(network: Network) {
	if (network.cluster === null) {
		return [];
	}
	const safeMs = safeOutageMs(network.cluster.totem.effectiveTokenMs);
	const tunnels = isCoveredByAnotherLink(network)
		? []
		: tunnelGaps(network, overlay => tunnelRecovery(overlay).silentMs).filter(
				({ms}) => ms > safeMs,
			);
	return [...tunnels, ...failoverGaps(network, safeMs)];
}
