import {formatDurationMs} from '../../../core/units.ts';
import {safeOutageMs} from '../../../model/cluster/ha/times.ts';
import type {Network, Overlay} from '../../../model/network/network.types.ts';
import type {Check} from '../check.types.ts';
import {failed, notApplicable, passed, titled} from '../_outcome.ts';
import {overlayBeneath} from '../_reach-causes.ts';
import {isCoveredByAnotherLink} from '../_shared-parts.ts';
import {failoverGaps, gapCaveat, tunnelGaps} from './_gaps.ts';
import {keepersOf, ONE_BOND, sharedBond, COVERED_TITLE} from './_switching.ts';
import {workingLinks} from '../../../model/network/queries/unjoined-pairs.ts';
import {figures} from '../_figures.ts';

const TEXT = {
	noWatchdog: 'No watchdog resets nodes of this design.',
	noFailover: 'The corosync path has no spanning tree, LACP or tunnel.',
	figures: ({title, ms}: Mender, safeMs: number) =>
		`${title} needs up to ${formatDurationMs(ms)} to recover from a silent failure; the watchdog allows an outage of ${formatDurationMs(safeMs)}`,
	otherLink: 'Another corosync link covers the gap.',
	late: 'Healthy nodes can be reset before the network recovers.',
	gist: ({title, ms}: Mender) =>
		`${title} can take ${formatDurationMs(ms)} to recover, and nodes are then reset.`,
	tunnelRemedy: (id: string) => `Shorten the timers of ${id}, or take corosync off that tunnel`,
};

type Mender = {readonly title: string; readonly ms: number; readonly remedy: string};

export const switchingVsWatchdog: Check = {
	id: 'switching-vs-watchdog',
	titles: {
		pass: 'The network fails over before the watchdog fires',
		fail: 'The watchdog fires before the network fails over',
	},
	category: 'recovery',
	source:
		'pve-ha-manager, watchdog-mux: 60 s, less a round of 10 s, a retry after 5 s and the time to re-form; ' +
		'pve-docs, pvecm: LACP slow needs 90 s to fail over, which is more than fencing waits for.',
	gate: false,
	shownBy: ['cable-silent'],
	caveats(network, {status}) {
		if (status !== 'fail' || network.cluster === null) {
			return [];
		}
		const safeMs = safeOutageMs(network.cluster.totem.effectiveTokenMs);
		const tunnels = isCoveredByAnotherLink(network)
			? []
			: tunnelGaps(network, overlay => tunnelMender(overlay).ms).filter(({ms}) => ms > safeMs);
		return [...tunnels, ...failoverGaps(network, safeMs)].map(gap => gapCaveat(gap, true));
	},
	judge({network}) {
		if (network.cluster?.haFencing !== true) {
			return notApplicable(TEXT.noWatchdog);
		}
		const [slowest] = [...menders(network)].sort((a, b) => b.ms - a.ms);
		if (slowest === undefined) {
			return notApplicable(TEXT.noFailover);
		}
		const safeMs = safeOutageMs(network.cluster.totem.effectiveTokenMs);
		const hasOtherLink = isCoveredByAnotherLink(network);
		const bond = hasOtherLink ? sharedBond(network) : undefined;
		const mender = bond === undefined ? slowest : {...bond, ms: bond.silentMs};
		const values = {...figures({mendsMs: mender.ms}), watchdogMs: safeMs};
		const summary = TEXT.figures(mender, safeMs);
		if (hasOtherLink && bond === undefined) {
			const covered = passed('static', `${summary}. ${TEXT.otherLink}`, values);
			return mender.ms <= safeMs ? covered : titled(COVERED_TITLE, covered);
		}
		return mender.ms <= safeMs
			? passed('static', `${summary}.`, values)
			: failed(
					'static',
					{
						reason: `${summary}. ${hasOtherLink ? `${ONE_BOND} ` : ''}${TEXT.late}`,
						gist: TEXT.gist(mender),
						remedy: `${mender.remedy}.`,
					},
					values,
				);
	},
};

function menders(network: Network): readonly Mender[] {
	const rings = workingLinks(network);
	return rings.flatMap(ring => {
		const overlay = overlayBeneath(network, ring);
		const keepers = keepersOf(network, ring);
		return [
			...keepers.map(({title, silentMs: ms, remedy}) => ({title, ms, remedy})),
			...(overlay === undefined ? [] : [tunnelMender(overlay)]),
		];
	});
}

function tunnelMender({id, kind, recovery}: Overlay): Mender {
	return {
		title: `The ${kind} tunnel ${id}`,
		ms: recovery.peerLossNoticedMsMax,
		remedy: TEXT.tunnelRemedy(id),
	};
}
