import test from 'ava';
import type {LatencyAnswer, Range} from '../../src/judge/scoring/answers/schema.ts';
import {latencyBars} from '../../src/report/drawing/latency-bars.ts';

const ANSWER: LatencyAnswer = {
	state: 'yes',
	mark: 'pass',
	text: '',
	findings: [],
	belowTarget: 'yes',
	limitMs: null,
	idle: null,
	afterFailure: null,
	loaded: null,
	links: [],
};

const range = (typicalMs: number, highMs: number | null): Range => ({
	lowMs: 0.1,
	typicalMs,
	highMs,
});

/** Reads each bar's typical figure and its end back in milliseconds, by the place of the 2 ms line. */
function drawn(figures: Partial<LatencyAnswer>) {
	const {markup = ''} = latencyBars({...ANSWER, ...figures}) ?? {};
	const target = Number(/<line x1="([\d.]+)%/.exec(markup)?.[1]);
	const msOf = (percent = ''): number => Number(((2 * Number(percent)) / target).toPrecision(2));
	const bars = markup.matchAll(
		/<span>([^<]+)<\/span> <svg.*?"pale".*?([\d.]+)%.*?([\d.]+)%(.*?)<line/g,
	);
	return [...bars].map(([, label, high, typical, rest]) => [
		label,
		msOf(typical),
		rest?.includes('onward') === true ? 'goes on' : msOf(high),
	]);
}

test('there is a bar for idle and one for loaded, and each ends where its range does', t => {
	t.deepEqual(drawn({idle: range(0.5, 1.3), loaded: {...range(2.5, 13), cause: 'a backup runs'}}), [
		['Idle', 0.5, 1.3],
		['Under load', 2.5, 13],
	]);
});

test('a slow detour and a slow fallback link get bars of their own', t => {
	const link = {
		link: 1,
		over: 'vmbr0',
		use: 'spare',
		isFallback: true,
		idle: range(1.5, 8),
		loaded: null,
	} as const;
	const afterFailure = {...range(3, 4), failure: 'line1'};
	t.deepEqual(drawn({idle: range(0.5, 1), loaded: null, afterFailure, links: [link]}), [
		['Idle', 0.5, 1],
		['After a failure', 3, 4],
		['Fallback link', 1.5, 8],
	]);
});

test('a range without an end is solid up to its low end and goes on, and an answer without figures has no bars', t => {
	t.deepEqual(drawn({idle: range(1, null), loaded: null}), [['Idle', 0.1, 'goes on']]);
	t.is(latencyBars(ANSWER), null);
});

test('a loaded fallback link has no bar', t => {
	const [idle, loaded] = [range(0.5, 1), {...range(3, 22), cause: 'a backup runs'}];
	const links = [{link: 1, over: 'vmbr0', use: 'spare', isFallback: true, idle, loaded}] as const;
	t.deepEqual(drawn({idle, links}), [['Idle', 0.5, 1]]);
});
