/** A line of the page, made of its items. */
import {listed} from '../../../core/text.ts';
import {groupBy} from '../../../core/group-by.ts';
import type {AcceptanceCheck, AcceptanceItem, ItemStatus} from '../acceptance.types.ts';
import type {MatchedNode, MatchedNic} from '../match.ts';
import {NOT_READ, type PingPair} from '../pairs.ts';
import type {Machine} from '../read/machine.ts';
import type {MeasurementGap} from '../../collect/script.ts';

/** What a check shows in place of a figure. */
export const NOT_MEASURED = 'not measured';

export type ItemMeasurement = Pick<AcceptanceItem, 'status' | 'measured' | 'remedy' | 'values'>;

export const passedItem = (measured: string): ItemMeasurement => ({status: 'pass', measured});

export const failedItem = (measured: string, remedy: string): ItemMeasurement => ({
	status: 'fail',
	measured,
	remedy,
});

export const unmeasuredItem = (gap: MeasurementGap | string): ItemMeasurement => ({
	status: 'unmeasured',
	...(typeof gap === 'string' ? {measured: gap} : gap),
});

type Head = Pick<AcceptanceCheck, 'id' | 'title'> &
	Partial<Pick<AcceptanceCheck, 'network' | 'designed' | 'measured'>> & {
		/** The key in the items' `values` by which the worst is found, whose texts the check then shows. */
		readonly worstBy?: string;
	};

/** Builds a check, or none if there are no items. Its `designed` and `measured` texts sum up those of the items, unless `head` gives them. */
export function buildAcceptanceCheck(
	{worstBy, ...head}: Head,
	items: readonly AcceptanceItem[],
): readonly AcceptanceCheck[] {
	const measured = items.filter(({status}) => status !== 'unmeasured');
	const worst = worstBy === undefined ? undefined : (worstItem(items, worstBy) ?? items[0]);
	const check = {
		network: null,
		designed: worst?.designed ?? tally(items.map(item => item.designed)),
		measured: worst?.measured ?? tally(measured.map(item => item.measured)),
		...head,
		...(measured.length === 0 && {measured: NOT_MEASURED}),
		status: worstItemStatus(items),
		items,
	};
	return items.length === 0 ? [] : [check];
}

export const worstItemStatus = (all: readonly {readonly status: ItemStatus}[]): ItemStatus =>
	(['fail', 'unmeasured'] as const).find(worst => all.some(({status}) => status === worst)) ??
	'pass';

/** Counts equal texts, as in `32 × 1 Gbit/s and 2 × 100 Mbit/s`. */
function tally(texts: readonly string[]): string {
	const groups = [...groupBy(texts, text => text)];
	const counted = groups.map(([text, same]) =>
		groups.length === 1 ? text : `${same.length} × ${text}`,
	);
	return listed(counted, 4);
}

export const countPassing = (items: readonly AcceptanceItem[]): number =>
	items.filter(({status}) => status === 'pass').length;

/** An item that is judged on one node, if that node was read. */
export const nodeItem = (
	{server, machine}: MatchedNode,
	head: {readonly subject?: string; readonly designed: string},
	judge: (machine: Machine) => ItemMeasurement,
): AcceptanceItem => ({
	subject: server.id,
	nodes: [server.id],
	...head,
	...(machine === null ? unmeasuredItem(NOT_READ) : judge(machine)),
});

const nicTitle = ({node, name, port}: MatchedNic): string =>
	`${node.server.id} ${name ?? port.name}`;

/** `judge` is asked only about a NIC that was found. */
export function nicItem(
	nic: MatchedNic,
	designed: string,
	judge: (machine: Machine, name: string) => ItemMeasurement,
): AcceptanceItem {
	return nodeItem(nic.node, {subject: nicTitle(nic), designed}, machine =>
		nic.name === null ? unmeasuredItem(NOT_FOUND) : judge(machine, nic.name),
	);
}

const NOT_FOUND = {
	measured: 'the NIC was not found',
	remedy:
		'NICs are found by the address above them. Give any other one its real name in the design.',
};

/** `judge` is asked only about a pair that was pinged. */
export const pairItem = (
	pair: PingPair,
	designed: string,
	judge: () => ItemMeasurement,
): AcceptanceItem => ({
	subject: `${pair.from.server.id} → ${pair.to} (${pair.address})`,
	nodes: [pair.from.server.id, pair.to],
	designed,
	...(pair.obstacle === null ? judge() : unmeasuredItem(pair.obstacle)),
});

/** The item with the largest value; a failing one before any that passes. */
function worstItem(items: readonly AcceptanceItem[], value: string): AcceptanceItem | undefined {
	const rank = ({values}: AcceptanceItem): number => values?.[value] ?? Number.MAX_VALUE;
	const sorted = items.toSorted((a, b) => rank(b) - rank(a));
	return (
		sorted.find(({status}) => status === 'fail') ?? sorted.find(({status}) => status === 'pass')
	);
}
