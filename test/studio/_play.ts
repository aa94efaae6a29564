/** Plays clicks as the page does for a link, and looks at any moment up to the end. */
import type {Network} from '../../src/model/network/network.types.ts';
import type {Click} from '../../src/studio/play/clicks.ts';
import type {Play} from '../../src/studio/play/play.ts';
import {openRun} from '../../src/studio/play/run.ts';
import {type MomentView, viewAt} from '../../src/studio/play/view.ts';
import {deviceCard} from '../../src/studio/story/card.ts';

export const viewOf = (network: Network, play: Play): MomentView =>
	viewAt(network, {history: play.eventsFrom(0), atMs: play.nowMs(), evidence: 'simulated'});

export const lineOf = ({lines}: MomentView, label: MomentView['lines'][number]['label']) =>
	lines.find(line => line.label === label) ?? {label, text: '', isHarm: false};

export async function playClicks(network: Network, clicks: readonly Click[], endMs: number) {
	const {
		events,
		countdowns,
		nowMs: lastMs,
	} = (await openRun({network, clicks, atMs: endMs})).news();
	const at = (nowMs: number) => {
		const view = viewAt(network, {history: events, atMs: nowMs, evidence: 'simulated'});
		const resetsDueMs = new Map(countdowns.findLast(({atMs}) => atMs <= nowMs)?.resetsDueMs);
		const now = {scene: view.scene, resetsDueMs, nowMs};
		const cards = new Map(
			network.devices.map(device => [String(device.id), deviceCard(network, device, now)]),
		);
		return {...view, cards};
	};
	return {network, events, at, end: at(lastMs)};
}
