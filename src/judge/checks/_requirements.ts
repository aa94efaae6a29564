/** Requirement lines, as the checks compare them with figures. */
import {formatDurationMs} from '../../core/units.ts';
import {percent} from './_words.ts';
import type {Network, Requirement} from '../../model/network/network.types.ts';

export function requirementsFor(
	network: Network,
	metric: Requirement['metric'],
): readonly Requirement[] {
	return network.requirements.lines.filter(line => line.metric === metric);
}

/** Of several limits on a metric with one statistic, the lowest decides. */
export const lowestLimit = (
	network: Network,
	metric: Requirement['metric'],
): Requirement | undefined =>
	requirementsFor(network, metric).toSorted((a, b) => a.value - b.value)[0];

export function isMet({relation, value}: Requirement, figure: number): boolean {
	switch (relation) {
		case '<':
			return figure < value;
		case '<=':
			return figure <= value;
		case '>':
			return figure > value;
		case '>=':
			return figure >= value;
	}
}

const RELATION_WORDS = {'<': 'below', '<=': 'at most', '>': 'above', '>=': 'at least'} as const;

/** `below 5 ms`, `at most 0.1 %`. The sentence around it says of what. */
export function limitText({relation, statistic, value}: Requirement): string {
	const quantity = statistic === 'ratio' ? percent : formatDurationMs;
	return `${RELATION_WORDS[relation]} ${quantity(value)}`;
}
