import {knetTimers} from '../../../model/cluster/knet/timers.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {cableOf} from '../../../model/network/queries/lookup.ts';
import {linksInUse} from '../../../model/workload/traffic/round-trips.ts';
import type {Check} from '../check.types.ts';
import {figures, readCheckFigures} from '../_figures.ts';
import {gapCaveat} from './_gaps.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import {costOf} from '../_costs.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import {cablesOfRings} from '../_network.ts';
import {maxBy} from 'es-toolkit/array';

/** The interval at which kronosnet checks its links (threads_common.h). It may notice a failure this much later. */
const TICK_MS = 200;

export const linksVsToken: Check = {
	id: 'links-vs-token',
	titles: {
		pass: 'A dead corosync link is noticed before the token is lost',
		fail: 'Corosync link failover is slower than the token timeout',
	},
	category: 'recovery',
	source:
		'kronosnet, threads_heartbeat.c: a link is down after its ping timeout; exec/totemconfig.c: half the token unless it is set.',
	gate: false,
	costs: ({cluster}) =>
		cluster === null
			? []
			: listNoticeTimes(cluster)
					.filter(({noticedMs}) => noticedMs >= cluster.totem.effectiveTokenMs)
					.map(({linkNumber, noticedMs}) => costOf(`link ${linkNumber}`, 'estimate', noticedMs)),
	caveats(network, {status, values}) {
		const {noticedMs = 0} = readCheckFigures({values});
		const cables = status === 'fail' ? cablesOfRings(network, linksInUse(network)) : [];
		const ends = cables.map(id => cableOf(network, id));
		const failures = ends.flatMap(({kind, id, a, b}) => [
			`${kind}:${id}`,
			...[a, b].map(({device}) => `switch:${device}`),
		]);
		return [gapCaveat({failures, ms: noticedMs, isSilent: false})];
	},
	judge({network: {cluster}}) {
		if (
			cluster?.transport !== 'knet' ||
			cluster.rings.length < 2 ||
			cluster.linkMode === 'active'
		) {
			return notApplicable('There is no second link that would take over.');
		}
		const {effectiveTokenMs} = cluster.totem;
		const slowest = maxBy(listNoticeTimes(cluster), ({noticedMs}) => noticedMs);
		const noticedMs = slowest?.noticedMs ?? 0;
		const values = {...figures({noticedMs}), tokenMs: effectiveTokenMs};
		const token = formatDurationMs(effectiveTokenMs);
		return noticedMs < effectiveTokenMs
			? passed(
					`A dead link is noticed after ${formatDurationMs(noticedMs)}; the token lasts ${token}.`,
					values,
				)
			: failed(
					{
						reason:
							`Link ${slowest?.linkNumber ?? 0} is found dead after ${formatDurationMs(noticedMs)}, ` +
							`but corosync declares nodes dead after ${token}: the second link takes over too late.`,
						remedy:
							`Remove \`knet_ping_timeout\` from the interface sections of corosync.conf; ` +
							`${formatDurationMs(Math.trunc(effectiveTokenMs / 2))} is corosync’s default.`,
					},
					values,
				);
	},
};

const listNoticeTimes = ({rings, totem}: Cluster) =>
	rings.map(({linkNumber, heartbeat}) => ({
		linkNumber,
		noticedMs: knetTimers(heartbeat, totem.effectiveTokenMs).pingTimeoutMs + TICK_MS,
	}));
