/** Summarizes the outages of guests, addresses and storage during a scenario's steps. */
import {joined} from '../../../core/text.ts';
import {maxOf, minOf} from '../../../core/lists.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import type {Span} from '../../interface/timeline.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {clip} from '../../interface/spans.ts';
import {downSpans, downtimeOf, outageWithin} from './downtime.ts';
import {guestsText} from '../words.ts';
import {HARM_MS} from '../thresholds.ts';

type Outage = ReturnType<typeof outageWithin> & {readonly name: string};

/**
 * Returns a short phrase each for what ran twice, what was down when the steps had ended, what had come back by then,
 * and what only stalled.
 */
export function outagesOf(network: Network, run: ScenarioRun, steps: Span): readonly string[] {
	const {guests, addresses, stores} = downtimeOf(network, run);
	const noticed = (name: string, spans: readonly Span[]): readonly Outage[] => {
		const outage = outageWithin(spans, steps);
		return outage.longestMs < HARM_MS.outage ? [] : [{name, ...outage}];
	};
	const stopped = [
		...guests.flatMap(guest => noticed(guest.name, downSpans(network, run, guest))),
		...addresses.flatMap(({name, away}) => noticed(name, away)),
	];
	const stoppedNames = new Set(stopped.map(({name}) => name));
	const stalled = [
		...stores.flatMap(({name, away}) => noticed(name, away)),
		...guests.flatMap(({name, hung}) => (stoppedNames.has(name) ? [] : noticed(name, hung))),
	];
	const guestNames = new Set(guests.map(({name}) => name));
	const who = (subjects: readonly {readonly name: string}[]): string => {
		const names = subjects.map(({name}) => name);
		const own = names.filter(name => guestNames.has(name));
		const others = names.filter(name => !guestNames.has(name));
		return joined([...others, ...(own.length > 3 ? [guestsText(network, own)] : own)]);
	};
	const twice = [...guests, ...addresses].filter(subject => clip(subject.twice, steps).length > 0);
	const down = [...stalled, ...stopped].filter(({isOpen}) => isOpen);
	const back = stopped.filter(({isOpen}) => !isOpen);
	const resumed = stalled.filter(({isOpen}) => !isOpen);
	return [
		...(twice.length === 0 ? [] : [`${who(twice)} on several servers at once`]),
		...peakWords(network, run, steps),
		...(down.length === 0 ? [] : [`${who(down)} ${untilWords(run)}`]),
		...(back.length === 0 ? [] : [`${who(back)} back after ${lengthText(back)}`]),
		...(resumed.length === 0 ? [] : [`${who(resumed)} stalled for ${lengthText(resumed)}`]),
	];
}

/** Says how many guests were down at once, if only some of them were back by the end. */
export function peakWords(network: Network, run: ScenarioRun, steps: Span): readonly string[] {
	const {guests} = downtimeOf(network, run);
	const spans = guests.flatMap(({away}) => clip(away, steps));
	const changes = spans
		.flatMap(({fromMs, toMs}) => [
			{atMs: fromMs, by: 1},
			{atMs: toMs, by: -1},
		])
		.sort((a, b) => a.atMs - b.atMs || a.by - b.by);
	let down = 0;
	const peak = maxOf(
		changes.map(({by}) => (down += by)),
		0,
	);
	const left = spans.filter(({toMs}) => toMs === steps.toMs).length;
	const who = peak === guests.length ? `all ${peak}` : `${peak} of ${guests.length}`;
	return left > 0 && peak > left ? [`${who} guests down at once`] : [];
}

const untilWords = ({endedEarly}: ScenarioRun): string =>
	endedEarly === true ? 'not back yet when the steps ended' : 'down until the repair';

/** Formats the longest outage, with "up to" if others were much shorter. */
export function lengthText(outages: readonly {readonly longestMs: number}[]): string {
	const lengths = outages.map(({longestMs}) => longestMs);
	const longestMs = maxOf(lengths);
	return `${minOf(lengths) < SIMILAR_LENGTH_RATIO * longestMs ? 'up to ' : ''}${formatDurationMs(longestMs)}`;
}

/** The share of the longest outage from which another counts as equally long. */
const SIMILAR_LENGTH_RATIO = 0.8;
