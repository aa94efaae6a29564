/** Describes what happens to guests and floating addresses, and to the servers that are reset for their sake. */
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {resetterOf} from '../../model/network/queries/moved-guests.ts';
import type {StorySentence} from './line.types.ts';
import {spanText} from './words.ts';

/** A guest that is on another server within this time was moved while it ran. */
const MOVED_LIVE_MS = 100;

type Stay = {readonly node: string; endedMs: number | null};

export function followGuests(network: Network): (event: HistoryEvent) => readonly StorySentence[] {
	const stays = new Map<string, Stay>();
	const resets = new Set<string>();
	const ofHolder = (event: HistoryEvent & {readonly kind: 'holder'}): readonly StorySentence[] => {
		const [kind, name = ''] = event.of.split(':');
		if (kind !== 'service' && kind !== 'address') {
			return [];
		}
		const before = stays.get(event.of);
		if (!event.held) {
			if (before?.node === event.node) {
				before.endedMs = event.atMs;
			}
			return [];
		}
		stays.set(event.of, {node: event.node, endedMs: null});
		return before === undefined ? [] : [moveSentence(event, {kind, name, before})];
	};
	return event => {
		if (event.kind === 'holder') {
			return ofHolder(event);
		}
		if (event.kind === 'fence') {
			if (event.state === 'reset') {
				resets.add(event.node);
				return [
					{
						text: `${whoResets(network, event.node)}. That way none of its guests can run twice.`,
						tone: 'bad',
						source: 'fencing',
						many: 'nodes are reset, so that none of their guests can run twice.',
					},
				];
			}
			return [
				{
					text: `The others can be sure that ${event.node} stopped: its guests may start elsewhere.`,
					tone: 'plain',
					source: 'fencing',
				},
			];
		}
		if (event.kind === 'device' && event.state === 'running' && resets.delete(event.device)) {
			return [
				{
					text: `${event.device} has booted again.`,
					many: 'nodes have booted again.',
					tone: 'plain',
					source: 'fencing',
				},
			];
		}
		return [];
	};
}

const whoResets = (network: Network, node: string): string =>
	resetterOf(network) === 'fencing'
		? `${node} is fenced: its power goes off and on again`
		: `The watchdog of ${node} resets it`;

function moveSentence(
	{node, atMs}: HistoryEvent & {readonly kind: 'holder'},
	{kind, name, before}: {readonly kind: string; readonly name: string; readonly before: Stay},
): StorySentence {
	const awayMs = atMs - (before.endedMs ?? atMs);
	if (kind === 'address') {
		return {text: `The address ${name} is now at ${node}.`, tone: 'good', source: 'vrrp'};
	}
	const text =
		awayMs < MOVED_LIVE_MS
			? `${name} moves to ${node} without stopping.`
			: `${name} runs again, on ${node}, after ${spanText(awayMs)}.`;
	const many = awayMs < MOVED_LIVE_MS ? 'guests move without stopping.' : 'guests run again.';
	return {text, tone: 'good', source: 'ha', many};
}
