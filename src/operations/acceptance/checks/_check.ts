/** A line of the page, made of its items. */
import {listed} from '../../../core/text.ts';
import {groupBy} from '../../../core/group-by.ts';
import type {AcceptanceCheck, Item, ItemStatus} from '../acceptance.types.ts';
import type {MatchedNode, Nic} from '../match.ts';
import {NOT_READ, type Pair} from '../pairs.ts';
import type {Machine} from '../read/machine.ts';
import type {Gap} from '../../collect/script.ts';

/** What a check shows in place of a figure. */
export const NOT_MEASURED = 'not measured';

export type Measurement = Pick<Item, 'status' | 'measured' | 'remedy' | 'values'>;

export const pass = (measured: string): Measurement => ({status: 'pass', measured});

export const fail = (measured: string, remedy: string): Measurement => ({
	status: 'fail',
	measured,
	remedy,
});

export const unmeasured = (gap: Gap | string): Measurement => ({
	status: 'unmeasured',
	...(typeof gap === 'string' ? {measured: gap} : gap),
});

type Head = Pick<AcceptanceCheck, 'id' | 'title'> &
	Partial<Pick<AcceptanceCheck, 'network' | 'designed' | 'measured'>>;

/** Builds a check, or none if there are no items. Its `designed` and `measured` texts sum up those of the items, unless `head` gives them. */
export function checkOf(head: Head, items: readonly Item[]): readonly AcceptanceCheck[] {
	const measured = items.filter(({status}) => status !== 'unmeasured');
	const check = {
		network: null,
		designed: tally(items.map(item => item.designed)),
		measured: tally(measured.map(item => item.measured)),
		...head,
		...(measured.length === 0 && {measured: NOT_MEASURED}),
		status: worstOf(items),
		items,
	};
	return items.length === 0 ? [] : [check];
}

export const worstOf = (all: readonly {readonly status: ItemStatus}[]): ItemStatus =>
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

export const passing = (items: readonly Item[]): number =>
	items.filter(({status}) => status === 'pass').length;

/** An item that is judged on one node, if that node was read. */
export const nodeItem = (
	{server, machine}: MatchedNode,
	head: {readonly subject?: string; readonly designed: string},
	judge: (machine: Machine) => Measurement,
): Item => ({
	subject: server.id,
	nodes: [server.id],
	...head,
	...(machine === null ? unmeasured(NOT_READ) : judge(machine)),
});

const nicTitle = ({node, name, port}: Nic): string => `${node.server.id} ${name ?? port.name}`;

/** `judge` is asked only about a NIC that was found. */
export function nicItem(
	nic: Nic,
	designed: string,
	judge: (machine: Machine, name: string) => Measurement,
): Item {
	return nodeItem(nic.node, {subject: nicTitle(nic), designed}, machine =>
		nic.name === null ? unmeasured(NOT_FOUND) : judge(machine, nic.name),
	);
}

const NOT_FOUND = {
	measured: 'the NIC was not found',
	remedy:
		'NICs are found by the address above them. Give any other one its real name in the design.',
};

/** `judge` is asked only about a pair that was pinged. */
export const pairItem = (pair: Pair, designed: string, judge: () => Measurement): Item => ({
	subject: `${pair.from.server.id} → ${pair.to} (${pair.address})`,
	nodes: [pair.from.server.id, pair.to],
	designed,
	...(pair.obstacle === null ? judge() : unmeasured(pair.obstacle)),
});

/** The item with the largest value; a failing one before any that passes. */
export function worstItem(items: readonly Item[], value: string): Item | undefined {
	const rank = ({values}: Item): number => values?.[value] ?? Number.MAX_VALUE;
	const sorted = items.toSorted((a, b) => rank(b) - rank(a));
	return (
		sorted.find(({status}) => status === 'fail') ?? sorted.find(({status}) => status === 'pass')
	);
}
