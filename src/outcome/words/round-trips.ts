/** Words for the round trips of an outcome. */
import type {Network} from '../../model/network/network.types.ts';
import type {RoundTrips} from '../outcome.types.ts';
import {counted} from '../../core/text.ts';
import {formatRoundTrips} from '../../core/quantity-text.ts';
import {linkText} from '../../engines/readings/measurements/round-trip-answer.ts';
import {maxBy} from 'es-toolkit/array';
import {maxOf, minOf} from '../../core/lists.ts';
import {pathEnds} from '../../engines/interface/probe-ends.ts';
import {testTimeText} from '../../engines/readings/faults/fault-words.ts';

/** Tells the worst of them, such as `10.4 ms from pve1 to the others; the limit is 2 ms`. */
export function describeRoundTrips(network: Network, all: readonly RoundTrips[]): string {
	const slow = all.filter(({slowPairs}) => slowPairs.length > 0);
	const worst = maxBy((slow.length > 0 ? slow : all).toReversed(), ({rttMs}) => rttMs);
	if (worst === undefined) {
		return 'none: no two nodes reach each other';
	}
	const {rttMs, limitMs, lossRatio, nodes, path, evidence} = worst;
	const figure = formatRoundTrips(rttMs, all.some(({lacksQueues}) => lacksQueues) ? null : rttMs);
	const tag = evidence === 'static' ? ' (forecast)' : '';
	if (slow.length === 0) {
		const isPartial = nodes.length < pathEnds(network, path).length;
		return `${figure}${isPartial ? ' between the others' : ''}${tag}`;
	}
	const link = (network.cluster?.rings.length ?? 0) > 1 ? linkText(worst) : '';
	const where = describePairs(worst) + link + describeTime(slow);
	const loss = lossRatio === undefined ? '' : `, and ${Math.round(100 * lossRatio)} % are lost`;
	return rttMs < limitMs
		? `${figure}${loss} ${where}${tag}`
		: `${figure} ${where}${loss}${tag}; the limit is ${formatRoundTrips(limitMs)}`;
}

function describePairs({slowPairs, nodes}: RoundTrips): string {
	const [first = [], ...others] = slowPairs;
	const common = first.find(node => others.every(pair => pair.includes(node)));
	if (others.length > 0 && 2 * slowPairs.length === nodes.length * (nodes.length - 1)) {
		return 'between all nodes';
	}
	if (others.length > 0 && common !== undefined && slowPairs.length === nodes.length - 1) {
		return `from ${common} to the others`;
	}
	const more = others.length === 0 ? '' : ` and ${counted(others.length, 'more pair')}`;
	return `between ${first.join(' and ')}${more === '' ? '' : `,${more}`}`;
}

/** What lasts from the first fault on needs no times. */
function describeTime(slow: readonly RoundTrips[]): string {
	const fromMs = minOf(slow.map(entry => entry.fromMs));
	const toMs = maxOf(slow.map(entry => entry.toMs ?? Infinity));
	const from = fromMs < 1000 ? '' : ` from ${testTimeText(fromMs)}`;
	const until = toMs === Infinity ? '' : ` until ${testTimeText(toMs)}`;
	return from + until === '' ? '' : `,${from}${until}`;
}
