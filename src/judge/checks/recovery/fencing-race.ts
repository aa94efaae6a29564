import {range, sum} from 'es-toolkit/math';
import {formatDurationMs} from '../../../core/units.ts';
import {fenceAgentOf, fenceDelayOf} from '../../../model/network/queries/fencing.ts';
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
	judge({network}) {
		const {cluster} = network;
		const [a, b] = cluster?.fencing?.devices ?? [];
		const isRace = isFencedByPeer(fenceAgentOf(cluster)) && cluster?.quorum.twoNode === true;
		if (a === undefined || b === undefined || !isRace) {
			return notApplicable('Only two nodes with `two_node` can fence each other at the same time.');
		}
		const [ofA, ofB] = [fenceDelayOf(network, a.member), fenceDelayOf(network, b.member)];
		const gapMs = Math.max(0, ofA.minMs - ofB.maxMs, ofB.minMs - ofA.maxMs);
		const values = {delayMs: gapMs};
		const when = describeTies(Math.round(1 / tieRatio(ofA, ofB)));
		const reason = `When ${a.member} and ${b.member} lose contact, both have quorum and fence the other${when} both go down.`;
		const survivor = ofA.minMs > ofB.minMs ? a.member : b.member;
		const inPlace = [a, b].some(one => 'delayMsMax' in one) ? ' in place of `pcmk_delay_max`' : '';
		return gapMs < LEAD_MS_MIN
			? failed(
					{
						reason,
						remedy: `Set \`pcmk_delay_base: {${a.member}: 10s}\`${inPlace}, with the node whose guests matter more.`,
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

const describeTies = (races: number): string =>
	races > 1
		? `. In about one of ${races} cases their random delays are too close, and`
		: ' at once:';

type Delay = ReturnType<typeof fenceDelayOf>;

/** The share of the races in which neither node leads by enough. Pacemaker draws whole seconds. */
function tieRatio(one: Delay, other: Delay): number {
	const drawsOf = ({minMs, maxMs}: Delay): number => Math.floor((maxMs - minMs) / 1000) + 1;
	const ties = range(-LEAD_MS_MIN + 1000, LEAD_MS_MIN, 1000).map(leadMs =>
		Math.max(
			0,
			drawsOf({
				minMs: Math.max(one.minMs, other.minMs + leadMs),
				maxMs: Math.min(one.maxMs, other.maxMs + leadMs),
			}),
		),
	);
	return Math.max(1, sum(ties)) / (drawsOf(one) * drawsOf(other));
}
