/** The replay's slider and buttons. */
import type {ReplayData, ScenarioData} from '../replay-data.ts';
import {find} from './find.ts';
import {drawMoment, looksAt, showTimeline} from './stage.ts';

/** No scenario plays longer. */
const PLAY_MS_MAX = 12_000;
const SLIDER_STEPS = 400;

export function addPlayer(section: HTMLElement): void {
	const data = JSON.parse(section.dataset['replay'] ?? '') as ReplayData;
	const choice = find(section, 'select') as HTMLSelectElement;
	let chosen = new AbortController();
	const choose = (index: number): void => {
		const scenario = data.scenarios[index];
		if (scenario === undefined) {
			return;
		}

		chosen.abort();
		chosen = new AbortController();
		choice.value = String(index);
		addControls(section, {scenario, show: openStage(section, data, scenario)}, chosen.signal);
	};
	choice.addEventListener('change', () => choose(Number(choice.value)));
	for (const [index, {anchor}] of data.scenarios.entries()) {
		for (const link of document.querySelectorAll<HTMLElement>(`.to-replay[data-of="${anchor}"]`)) {
			link.hidden = false;
			link.addEventListener('click', () => choose(index));
		}
	}
	find(section, '.player').hidden = false;
	choose(data.first);
}

/** Shows a time, and the moment of this index. */
type Show = (atMs: number, index: number) => void;

function openStage(section: HTMLElement, data: ReplayData, scenario: ScenarioData): Show {
	const {ms, zero, moments} = scenario;
	const [slider, status] = [find(section, 'input') as HTMLInputElement, find(section, '.now')];
	const cursor = showTimeline(section, scenario);
	let drawn = -1;
	slider.max = String(ms);
	slider.step = String(Math.max(1, Math.round(ms / SLIDER_STEPS)));
	return (atMs, index) => {
		if (index !== drawn) {
			drawn = index;
			drawMoment(section, looksAt(data, scenario, index));
		}
		const broken = (moments[index]?.[2] ?? []).join('; ') || 'nothing is broken';
		const text = `${clock(atMs - zero)} of ${clock(ms - zero)}: ${broken}`;
		slider.value = String(atMs);
		slider.setAttribute('aria-valuetext', text);
		if (status.textContent !== text) {
			status.textContent = text;
		}
		const x = String(data.axis.x + (atMs / Math.max(1, ms)) * data.axis.width);
		cursor?.setAttribute('x1', x);
		cursor?.setAttribute('x2', x);
	};
}

/** Lets the slider and the buttons move through a scenario, until `signal` says that another is chosen. */
function addControls(
	section: HTMLElement,
	{scenario: {ms, at, moments}, show}: {readonly scenario: ScenarioData; readonly show: Show},
	signal: AbortSignal,
): void {
	const slider = find(section, 'input') as HTMLInputElement;
	const playButton = find(section, '[data-do=play]');
	const momentAt = (atMs: number): number => moments.findLastIndex(([beginMs]) => beginMs <= atMs);
	const beginOf = (index: number): number => moments[index]?.[0] ?? 0;
	// The slider rounds to its steps, so the time is kept here. `frame` is the requested animation frame, or 0 while it does not play.
	let [nowMs, shown, frame] = [0, 0, 0];
	const goTo = (atMs: number, index = momentAt(atMs)): void => {
		[nowMs, shown] = [atMs, index];
		show(atMs, index);
	};
	const setFrame = (next: number): void => {
		cancelAnimationFrame(frame);
		if (next === 0 || frame === 0) {
			playButton.textContent = next === 0 ? 'Play' : 'Pause';
			find(section, '.now').ariaLive = next === 0 ? 'polite' : 'off';
		}
		frame = next;
	};
	const play = (): void => {
		const fromMs = nowMs >= ms ? 0 : nowMs;
		const lessMotion = matchMedia('(prefers-reduced-motion: reduce)');
		let firstFrameMs: number | undefined;
		const tick = (frameMs: number): void => {
			firstFrameMs ??= frameMs;
			const atMs = Math.min(ms, fromMs + (frameMs - firstFrameMs) * Math.max(1, ms / PLAY_MS_MAX));
			// Where motion is not wanted, it goes from change to change.
			goTo(lessMotion.matches ? beginOf(momentAt(atMs)) : atMs);
			setFrame(atMs < ms ? requestAnimationFrame(tick) : 0);
		};
		setFrame(requestAnimationFrame(tick));
	};
	const step = (wanted: number): void => {
		const index = Math.max(0, Math.min(moments.length - 1, wanted));
		setFrame(0);
		goTo(beginOf(index), index);
	};
	const onClick = (action: string, act: () => void): void =>
		find(section, `[data-do=${action}]`).addEventListener('click', act, {signal});
	const slide = (): void => {
		setFrame(0);
		goTo(Number(slider.value));
	};
	onClick('play', () => (frame === 0 ? play() : setFrame(0)));
	onClick('back', () => step(nowMs > beginOf(shown) ? shown : shown - 1));
	onClick('next', () => step(shown + 1));
	slider.addEventListener('input', slide, {signal});
	signal.addEventListener('abort', () => setFrame(0));
	goTo(at);
}

/** A time since the first step, such as `1:05.3`. */
function clock(ms: number): string {
	const tenths = Math.round(Math.abs(ms) / 100);
	const seconds = ((tenths % 600) / 10).toFixed(1).padStart(4, '0');
	return `${ms < 0 && tenths > 0 ? '−' : ''}${Math.floor(tenths / 600)}:${seconds}`;
}
