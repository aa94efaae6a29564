/** The replay's slider and buttons. */
import type {ReplayData, ScenarioData} from '../replay-data.ts';
import {find} from './find.ts';
import {drawMoment, looksAt, showTimeline} from './stage.ts';

/** No scenario plays longer. */
const PLAY_MS_MAX = 12_000;
const SLIDER_STEPS = 400;

type Player = {
	readonly section: HTMLElement;
	readonly data: ReplayData;
	readonly choice: HTMLSelectElement;
	readonly slider: HTMLInputElement;
	readonly status: HTMLElement;
	readonly playButton: HTMLElement;
	scenario: ScenarioData;
	cursor: Element | null;
	/** The index of the moment that is drawn. */
	shown: number;
	/** The slider rounds to its steps; this is the time itself. */
	atMs: number;
	/** The requested animation frame; 0: it does not play. */
	frame: number;
};

export function addPlayer(section: HTMLElement): void {
	const data = JSON.parse(section.dataset['replay'] ?? '') as ReplayData;
	const [scenario] = data.scenarios;
	if (scenario === undefined) {
		return;
	}
	const player: Player = {
		section,
		data,
		choice: find(section, 'select') as HTMLSelectElement,
		slider: find(section, 'input[type=range]') as HTMLInputElement,
		status: find(section, '.now'),
		playButton: find(section, '[data-do=play]'),
		scenario,
		cursor: null,
		shown: -1,
		atMs: 0,
		frame: 0,
	};
	listen(player);
	find(section, '.player').hidden = false;
	choose(player, data.first);
}

function listen(player: Player): void {
	const {section, data, choice, slider, playButton} = player;
	choice.addEventListener('change', () => choose(player, Number(choice.value)));
	slider.addEventListener('input', () => {
		stop(player);
		show(player, Number(slider.value));
	});
	playButton.addEventListener('click', () => (player.frame === 0 ? play(player) : stop(player)));
	find(section, '[data-do=back]').addEventListener('click', () => step(player, -1));
	find(section, '[data-do=next]').addEventListener('click', () => step(player, 1));
	for (const [index, {anchor}] of data.scenarios.entries()) {
		for (const link of document.querySelectorAll<HTMLElement>(`.to-replay[data-of="${anchor}"]`)) {
			link.hidden = false;
			link.addEventListener('click', () => choose(player, index));
		}
	}
}

function choose(player: Player, index: number): void {
	const {section, data, choice, slider} = player;
	const scenario = data.scenarios[index] ?? player.scenario;
	stop(player);
	choice.value = String(index);
	slider.max = String(scenario.ms);
	slider.step = String(Math.max(1, Math.round(scenario.ms / SLIDER_STEPS)));
	player.scenario = scenario;
	player.shown = -1;
	player.cursor = showTimeline(section, scenario);
	show(player, scenario.at);
}

/** The last moment that began at or before the time. */
const momentAt = ({scenario}: Player, atMs: number): number =>
	scenario.moments.findLastIndex(([beginMs]) => beginMs <= atMs);

const beginOf = ({scenario}: Player, index: number): number => scenario.moments[index]?.[0] ?? 0;

/** A time since the first step, such as `1:05.3`. */
function clock(ms: number): string {
	const tenths = Math.round(Math.abs(ms) / 100);
	const seconds = ((tenths % 600) / 10).toFixed(1).padStart(4, '0');
	return `${ms < 0 && tenths > 0 ? '−' : ''}${Math.floor(tenths / 600)}:${seconds}`;
}

function show(player: Player, atMs: number, index = momentAt(player, atMs)): void {
	const {section, data, scenario, slider, status, cursor} = player;
	if (index !== player.shown) {
		player.shown = index;
		drawMoment(section, looksAt(data, scenario, index));
	}
	player.atMs = atMs;
	const faults = scenario.moments[index]?.[2] ?? [];
	const broken = faults.length === 0 ? 'nothing is broken' : faults.join('; ');
	const text = `${clock(atMs - scenario.zero)} of ${clock(scenario.ms - scenario.zero)}: ${broken}`;
	slider.value = String(atMs);
	slider.setAttribute('aria-valuetext', text);
	if (status.textContent !== text) {
		status.textContent = text;
	}
	const x = String(data.axis.x + (atMs / Math.max(1, scenario.ms)) * data.axis.width);
	cursor?.setAttribute('x1', x);
	cursor?.setAttribute('x2', x);
}

/** From change to change where motion is not wanted. */
function play(player: Player): void {
	const {scenario, playButton, status} = player;
	const fromMs = player.atMs >= scenario.ms ? 0 : player.atMs;
	const rate = Math.max(1, scenario.ms / PLAY_MS_MAX);
	const lessMotion = matchMedia('(prefers-reduced-motion: reduce)');
	let firstFrameMs: number | undefined;
	playButton.textContent = 'Pause';
	status.setAttribute('aria-live', 'off');
	const tick = (frameMs: number): void => {
		firstFrameMs ??= frameMs;
		const atMs = Math.min(scenario.ms, fromMs + (frameMs - firstFrameMs) * rate);
		show(player, lessMotion.matches ? beginOf(player, momentAt(player, atMs)) : atMs);
		if (atMs < scenario.ms) {
			player.frame = requestAnimationFrame(tick);
		} else {
			stop(player);
		}
	};
	player.frame = requestAnimationFrame(tick);
}

function stop(player: Player): void {
	cancelAnimationFrame(player.frame);
	player.frame = 0;
	player.playButton.textContent = 'Play';
	player.status.setAttribute('aria-live', 'polite');
}

function step(player: Player, by: -1 | 1): void {
	const {scenario, shown, atMs} = player;
	stop(player);
	const wanted = shown + (by < 0 && atMs > beginOf(player, shown) ? 0 : by);
	const index = Math.max(0, Math.min(scenario.moments.length - 1, wanted));
	show(player, beginOf(player, index), index);
}
