/** Looks up the design's limits, such as `rtt: p99 < 5ms`, compares figures with them, and formats them. */
import {formatDurationMs} from '../../core/units.ts';
import {percent} from './_words.ts';
import type {Network, Requirement} from '../../model/network/network.types.ts';
import {minBy} from 'es-toolkit/array';

export function requirementsFor(
	network: Network,
	metric: Requirement['metric'],
): readonly Requirement[] {
	return network.requirements.lines.filter(line => line.metric === metric);
}

/** Returns the lowest of the limits on a metric. It ignores their statistics, so it is the strictest only if they all have the same. */
export const lowestLimit = (
	network: Network,
	metric: Requirement['metric'],
): Requirement | undefined => minBy(requirementsFor(network, metric), ({value}) => value);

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

/** Formats a limit without its metric, such as `below 5 ms` or `at most 0.1 %`. */
export function formatRequirementLimit({relation, statistic, value}: Requirement): string {
	const quantity = statistic === 'ratio' ? percent : formatDurationMs;
	return `${RELATION_WORDS[relation]} ${quantity(value)}`;
}
