/** Turns the scenario of a published incident into what the studio plays. */
import {parse} from 'yaml';
import {parseDurationMs} from '../../src/core/units.ts';
import type {Click, ClickedFault} from '../../src/studio/play/clicks.ts';

/** How long the visitor sees the healthy cluster first, at ten times its speed. */
const CALM_MS = 20_000;

type WrittenStep = Readonly<Record<string, unknown>>;

/** The steps of a scenario as clicks with their times; waiting for anything but time is left to the visitor. */
export function clicksOfScenario(text: string): readonly Click[] {
	const {steps} = parse(text) as {readonly steps: readonly WrittenStep[]};
	const clicks: Click[] = [];
	let atMs = CALM_MS;
	for (const step of steps) {
		if (typeof step['wait'] === 'string' && clicks.length > 0) {
			atMs += parseDurationMs(step['wait']) ?? 0;
		} else if (typeof step['heal'] === 'string') {
			clicks.push({atMs, step: {heal: step['heal']}});
		} else if (typeof step['fault'] === 'string') {
			const id = typeof step['id'] === 'string' ? step['id'] : `i${clicks.length + 1}`;
			clicks.push({atMs, step: {...step, id} as unknown as ClickedFault});
		}
	}
	return clicks;
}
