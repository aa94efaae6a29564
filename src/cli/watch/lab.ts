/** Follows a lab until the user quits: reads keys, starts and ends faults, and shows each node's view. */
import {readSoFar} from '../../outcome/history/so-far.ts';
import {watchRest} from '../../engines/scenario/rest.ts';
import type {Engine} from '../../engines/interface/engine.types.ts';
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {createLab, type ScenarioLab} from '../../engines/scenario/lab.ts';
import {patienceFor} from '../../engines/scenario/patience.ts';
import type {Watched} from './view.ts';
import {type WatchedPart, listWatchedParts} from './watched-parts.ts';
import {nextReadingMs, type Scene, sceneOf} from '../../studio/play/scene.ts';

export type Key = 'up' | 'down' | 'toggle' | 'heal' | 'quit';

export type WatchLabOptions = {
	readonly network: Network;
	/** The parts to break as soon as the cluster has formed. */
	readonly broken: readonly WatchedPart[];
	/** How long to watch, in the engine's time. With `null`, it runs until the user quits. */
	readonly forMs: number | null;
	/** Returns the keys pressed since the last call. */
	readonly keys: () => readonly Key[];
	/** Without a screen, only the events are passed on. */
	readonly show?: (watched: Watched) => void;
	/** Receives each event once, in the order in which the engine learnt of it. */
	readonly onEvent: (event: HistoryEvent) => void;
	/** Waits in real time for as long as a simulated step took. */
	readonly pace: (durationMs: number) => Promise<void>;
	readonly signal: AbortSignal;
};

/** The refresh interval. Four updates a second are as many as a person can read. */
const STEP_MS = 250;

/** Starts the cluster on an engine that is already up, and watches it. */
export async function watchLab(engine: Engine, options: WatchLabOptions): Promise<void> {
	const {network, forMs, keys, show, onEvent, pace, signal} = options;
	const lab = createLab(engine, network);
	const parts = listWatchedParts(network);
	const broken = new Set<string>();
	let seen = 0;
	let read: {readonly scene: Scene; readonly dueMs: number} | undefined;
	let chosen = 0;
	const refresh = (): void => {
		const history = engine.history();
		const [news, nowMs] = [history.slice(seen), engine.nowMs()];
		news.forEach(event => onEvent(event));
		seen = history.length;
		if (show === undefined) {
			return;
		}
		if (read === undefined || news.length > 0 || nowMs >= read.dueMs) {
			const scene = sceneOf(
				network,
				readSoFar(network, {history, atMs: nowMs, evidence: engine.evidence}),
			);
			read = {scene, dueMs: nextReadingMs(scene, history.at(-1)?.atMs ?? 0)};
		}
		const {scene} = read;
		show({network, evidence: engine.evidence, scene, nowMs, parts, broken, chosen, history});
	};
	if (lab.members.length > 0) {
		await engine.startCluster(lab.members);
		await lab.waitForHealthy(patienceFor(network).formLimitMs);
	}
	const lookAtRest = watchRestIfShown(lab, options);
	for (const part of options.broken) {
		await toggle(lab, part, broken);
	}
	const endMs = engine.nowMs() + (forMs ?? Infinity);
	while (!signal.aborted && engine.nowMs() < endMs) {
		for (const key of keys()) {
			if (key === 'quit') {
				return;
			}
			const step = Number(key === 'down') - Number(key === 'up');
			chosen = Math.max(0, Math.min(parts.length - 1, chosen + step));
			const part = parts[chosen];
			if (key === 'toggle' && part !== undefined) {
				await toggle(lab, part, broken);
			} else if (key === 'heal') {
				broken.clear();
				await lab.healAll();
			}
			refresh();
		}
		refresh();
		// The simulator's clock advances in fixed steps, so a remainder below one step would never pass.
		await lab.pass(Math.ceil(Math.min(STEP_MS, endMs - engine.nowMs())));
		await lookAtRest();
		await pace(STEP_MS);
	}
	refresh();
}

/** Only the screen needs to know, and the notes would otherwise be printed as events. */
const watchRestIfShown = (lab: ScenarioLab, {show}: WatchLabOptions) =>
	show === undefined ? () => Promise.resolve() : watchRest(lab);

async function toggle(lab: ScenarioLab, part: WatchedPart, broken: Set<string>): Promise<void> {
	if (broken.delete(part.id)) {
		await lab.heal(part.id);
	} else {
		broken.add(part.id);
		const {id, fault, title, effects} = part;
		await lab.start({id, fault, title, effects}, null);
	}
}
