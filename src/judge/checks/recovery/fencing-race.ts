import {formatDurationMs} from '../../../core/units.ts';
import {fenceAgentOf} from '../../../model/network/queries/fencing.ts';
import type {Check} from '../check.types.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import {clusterHasFormed, noFenceLoop} from '../_premises.ts';

export const fencingRace: Check = {
	id: 'fencing-race',
	titles: {
		pass: 'One of two nodes survives when they lose contact',
		fail: 'Two nodes that lose contact fence each other',
	},
	category: 'recovery',
	source:
		'Pacemaker Explained, fencing, pcmk_delay_base: a static delay keeps two nodes from fencing each other at the same time (“fence death match”).',
	gate: false,
	premises: [clusterHasFormed, noFenceLoop],
	costs: 'whole',
	judge({network: {cluster}}) {
		const [a, b] = cluster?.fencing?.devices ?? [];
		const isRace = isFencedByPeer(fenceAgentOf(cluster)) && cluster?.quorum.twoNode === true;
		if (a === undefined || b === undefined || !isRace) {
			return notApplicable('Only two nodes with `two_node` can fence each other at the same time.');
		}
		const leadMs = a.delayMs - b.delayMs;
		const gapMs = Math.abs(leadMs);
		const values = {delayMs: gapMs};
		const reason = `When ${a.member} and ${b.member} lose contact, both have quorum and fence the other at once: both go down.`;
		const survivor = leadMs > 0 ? a.member : b.member;
		return gapMs < LEAD_MS_MIN
			? failed(
					{
						reason,
						remedy: `Set \`pcmk_delay_base: {${a.member}: 10s}\`, with the node whose guests matter more.`,
					},
					values,
				)
			: passed(
					`When the two nodes lose contact, ${survivor} survives: the other waits ${formatDurationMs(gapMs)} before it fences.`,
					values,
				);
	},
};

const isFencedByPeer = (agent: string | null): boolean =>
	agent !== null && agent !== 'fence_watchdog';

/** A BMC takes a second or two from the order to the loss of power; until then the other order may still leave. */
const LEAD_MS_MIN = 2000;
