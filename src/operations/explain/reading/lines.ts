/** Picks lines and periods out of lists. */
import {uniq} from 'es-toolkit/array';
import {sumBy} from 'es-toolkit/math';
import type {Span} from '../../../engines/interface/timeline.ts';
import {groupBy} from '../../../core/group-by.ts';
import {maxOf, minOf} from '../../../core/lists.ts';
import type {LogEvent, LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import type {Observation} from './observation.types.ts';

type OfKind = {readonly kind: LogEventKind};
type OfNode = {readonly node: string};

/** Returns a test for lines of any of these kinds. */
export const isKind =
	(...kinds: readonly LogEventKind[]) =>
	({kind}: OfKind): boolean =>
		kinds.includes(kind);

export const onlyKind = <Line extends OfKind>(
	lines: readonly Line[],
	...kinds: readonly LogEventKind[]
): Line[] => lines.filter(isKind(...kinds));

export const hasKind = (lines: readonly OfKind[], ...kinds: readonly LogEventKind[]): boolean =>
	lines.some(isKind(...kinds));

export const onlyOfNode = <Item extends OfNode>(items: readonly Item[], name: string): Item[] =>
	items.filter(({node}) => node === name);

export const groupByNode = <Item extends OfNode>(items: readonly Item[]) =>
	groupBy(items, ({node}) => node);

export const nodeGroupsOf = <Item extends OfNode>(items: readonly Item[]) => [
	...groupByNode(items).values(),
];

/** The nodes of these lines or periods, in the order in which they first appear. */
export const nodesIn = (items: readonly OfNode[]): string[] => uniq(items.map(({node}) => node));

export const sortedNodesIn = (items: readonly OfNode[]): readonly string[] => nodesIn(items).sort();

/** The other nodes that these lines name. */
export const namesIn = (lines: readonly Pick<LogEvent, 'names'>[]): string[] =>
	uniq(lines.flatMap(({names = []}) => names));

type Timed = {readonly atMs: number};

export const byTime = (a: Timed, b: Timed): number => a.atMs - b.atMs;

export const byStart = (a: Span, b: Span): number => a.fromMs - b.fromMs;

/** How many lines these observations stand for. */
export const lineCountOf = (lines: readonly Observation[]): number =>
	sumBy(lines, ({count}) => count);

export const earliestMs = (spans: readonly Span[]): number =>
	minOf(spans.map(({fromMs}) => fromMs));

export const latestMs = (spans: readonly Span[]): number => maxOf(spans.map(({toMs}) => toMs));

/** Groups periods that are in the order of their starts. Each keeps its group open for further ones until `openUntilMs`. */
export function groupNearby<Item extends Span>(
	spans: readonly Item[],
	openUntilMs: (span: Item) => number,
): readonly (readonly Item[])[] {
	const groups: Item[][] = [];
	let untilMs = -Infinity;
	for (const span of spans) {
		if (span.fromMs > untilMs) groups.push([]);
		groups.at(-1)?.push(span);
		untilMs = Math.max(untilMs, openUntilMs(span));
	}
	return groups;
}
