/** Finds where two designs do not answer the same need. One that carries less, or is asked less, is easily safer and cheaper. */
import {partition} from 'es-toolkit/array';
import {sumBy} from 'es-toolkit/math';
import {counted} from '../../core/text.ts';
import {
	FAILURE_CLASSES,
	type FailureClass,
	SURVIVALS,
} from '../../model/design/presets/purposes.ts';
import type {Network, Requirement} from '../../model/network/network.types.ts';
import {deviceOf, memberIds} from '../../model/network/queries/lookup.ts';
import {isOwnersLimit} from '../../model/network/rtt-gate.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import {formatGiB} from '../../model/workload/capacity.ts';
import type {ComparedPair} from './comparison.types.ts';
import {otherSide} from './differing-findings.ts';

type Measure = {
	readonly of: (guest: Guest) => number;
	readonly format?: (total: number) => string;
	readonly words: (total: number) => string;
	/** What stands for a total of 0. */
	readonly zero: string;
};

/** Something that one design does beyond the other. */
export type Need = {
	/** Worded to follow the design's name. */
	readonly text: string;
	/** Whether it is only a little more. It is named, but decides nothing. */
	readonly isSlight?: boolean;
};

/** A total that is larger by up to a tenth is the same job. Two quotes can differ by that through their units alone: 1 TiB is 1.1 TB. */
const MARGIN = 1.1;

const size = (of: Measure['of'], format: (total: number) => string, noun: string): Measure => ({
	of,
	format,
	words: total => `gives its guests ${format(total)}${noun}`,
	zero: 'no stated size',
});

/** The most telling first. */
const WORKLOAD: readonly Measure[] = [
	{of: () => 1, words: total => `runs ${counted(total, 'guest')}`, zero: 'none'},
	{
		of: ({highlyAvailable}) => Number(highlyAvailable),
		words: total => `has ${counted(total, 'guest')} under HA`,
		zero: 'none',
	},
	size(({memoryBytes}) => memoryBytes, formatGiB, ' of RAM'),
	size(({diskBytes}) => diskBytes, formatGiB, ' of disk'),
	size(
		({cpuCores}) => cpuCores,
		total => counted(total, 'core'),
		'',
	),
];

const FAILURES: Readonly<Record<FailureClass, string>> = {
	component: 'if a node or cable fails',
	shared: 'if a switch or another shared part fails',
	site: 'if a site fails',
	provider: 'if a provider fails',
	array: 'if a storage array fails',
	'cold-start': 'in a cold start',
};

/** What a design does beyond the other. It is empty if the other does all of its job. */
export function listGreaterNeeds({unaccepted}: ComparedPair, side: 0 | 1): readonly Need[] {
	const [own, other] = [unaccepted[side].network, unaccepted[otherSide(side)].network];
	const [slight, clear] = partition(compareWorkload(own, other), ({isSlight}) => isSlight);
	const built = [...clear.slice(0, 1).map(({text}) => text), ...describeSites(own, other)];
	// A goal often follows from the guests or the sites, which say it more plainly.
	const texts = built.length > 0 ? built : describeDemands(own, other).slice(0, 1);
	return texts.length > 0 ? texts.map(text => ({text})) : slight.slice(0, 1);
}

const compareWorkload = (own: Network, other: Network): readonly Required<Need>[] =>
	WORKLOAD.flatMap(({of, format = String, words, zero}) => {
		const [total, others] = [sumBy(own.workload.services, of), sumBy(other.workload.services, of)];
		const text = `${words(total)} instead of ${others === 0 ? zero : format(others)}`;
		return total > others && format(total) !== format(others)
			? {text, isSlight: total <= MARGIN * others}
			: [];
	});

const countSites = (network: Network): number =>
	Math.max(1, new Set(memberIds(network).flatMap(id => deviceOf(network, id).site ?? [])).size);

function describeSites(own: Network, other: Network): readonly string[] {
	const [sites, others] = [countSites(own), countSites(other)];
	return sites > others ? [`spans ${sites} sites instead of ${others}`] : [];
}

/** Limits on round trips are left out, since findings on latency count for neither design where those differ. */
function describeDemands({requirements: own}: Network, {requirements: other}: Network) {
	const stricter = FAILURE_CLASSES.filter(
		kind =>
			SURVIVALS.indexOf(own.survival.survive[kind]) <
			SURVIVALS.indexOf(other.survival.survive[kind]),
	);
	const lines = own.lines
		.filter(line => line.metric !== 'rtt' && isOwnersLimit(line))
		.filter(line => !other.lines.some(candidate => isAsStrict(candidate, line)));
	return [
		...stricter.map(kind => `is held to a stricter goal ${FAILURES[kind]}`),
		...lines.map(({text}) => `is held to “${text}”`),
	];
}

const isAsStrict = (
	line: Requirement,
	{metric, statistic, relation, value}: Requirement,
): boolean =>
	line.metric === metric &&
	line.statistic === statistic &&
	(relation.startsWith('<') ? line.value <= value : line.value >= value);
