/** The page's state, as signals. Each component is redrawn when a signal that it reads changes. */
import {computed, signal} from '@preact/signals';
import type {Problem} from '../../core/errors.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import type {Network} from '../../model/network/network.types.ts';

import {type Click, type ClickedFault, stepsInForce} from '../play/clicks.ts';
import {anticipate} from '../play/anticipate.ts';
import type {Incident} from '../play/incident.ts';
import {type PageLayout, layoutIn, type Room} from '../play/layout.ts';
import type {ResultForPage} from '../play/assessment.ts';
import type {WorkerReply} from '../play/messages.types.ts';
import type {SceneGuest, Scene} from '../play/scene.ts';
import * as record from './record.ts';

export {complain, message} from './notes.ts';

type Opened = {
	/** The text that the network was compiled from. */
	readonly design: string;
	/** The parsed design, with its ranges written out. */
	readonly spec: DesignSpec;
	readonly network: Network;
};

export type DrawnDesign = Opened & PageLayout;

/** Whether the start page is shown instead of the workspace. */
export const showsWelcome = signal(false);

export const opened = signal<Opened | null>(null);
/** The space that the picture has on the screen. */
export const room = signal<Room>({width: innerWidth, height: Infinity});
/** Whether the panel stands beneath the picture, on a page that scrolls. */
export const isStacked = computed(() => room.value.height === Infinity);
/** Whether the picture leaves out power feeds and other shared risks. */
export const hidesRisks = signal(false);
export const stage = computed<DrawnDesign | null>(() => {
	const now = opened.value;
	return now && {...now, ...layoutIn(room.value, now.network, hidesRisks.value)};
});

/** The latest forecast. While `isForecastOld` is set, it belongs to the previous design. */
export const latestForecast = signal<ResultForPage | null>(null);
export const isForecastOld = signal(true);
/** The errors in the YAML that is being typed. The picture keeps showing the last valid design. */
export const problems = signal<readonly Problem[]>([]);
/** Whether the cluster is starting, or its history is being replayed. */
export const isBusy = signal(true);
/** Whether node logs are played instead of a simulation. They say nothing about switches. */
export const isReplay = signal(false);
/** The number of edits that the worker has not answered. */
export const editsWaiting = signal(0);
/** The number of fields that show something else than the design has, because it is being typed or was refused. */
export const unsettledFields = signal(0);

/** What a selected part offers: its faults, or its properties. */
export const mode = signal<'break' | 'build'>('break');
/** The panel's open tab. `mode` shows the events while breaking, and the properties while building. */
export const tab = signal<'mode' | 'guests' | 'prices' | 'yaml' | 'findings'>('mode');

/** The notice about the design that was opened last: an incident that is played, or what had to be assumed. */
export const notice = signal<
	| null
	| {readonly kind: 'incident'; readonly incident: Incident}
	| (WorkerReply & {readonly kind: 'explained' | 'assumed'})
>(null);

/** Whether the form for a new cluster is open. */
export const showsNewCluster = signal(false);
/** The spreadsheet of guests that was chosen in that form, or dropped on the page. */
export const guestFile = signal<File | null>(null);

/** The replies to the questions about that file, by question. */
export const guestListReplies = signal<Readonly<Record<string, string>>>({});

export function chooseGuestFile(file: File | null): void {
	guestListReplies.value = {};
	guestFile.value = file;
}

/** How far the simulation has got. */
export const nowMs = signal(0);
/** The past moment that is shown, or `null` for the present. */
export const pastMs = signal<number | null>(null);
/** The simulated seconds per real second. */
export const factor = signal(10);
export const isPaused = signal(false);

export const allClicks = signal<readonly Click[]>([]);
/** The clicks that the worker has not answered yet. */
export const sent = signal<readonly Click['step'][]>([]);

export const shownMs = computed(() => pastMs.value ?? nowMs.value);
/** The view of the shown moment. */
export const view = computed(
	() => (pastMs.value === null ? null : record.past.value) ?? record.present.value?.view ?? null,
);
const recordedScene = computed(() => view.value?.scene ?? null);
const countdowns = computed(() =>
	record.countdowns.value.findLast(({atMs}) => atMs <= shownMs.value),
);
/** The times at which the watchdogs that are no longer renewed will reset their nodes, as it stood at the shown time. */
export const resetsDueMs = computed(() => new Map(countdowns.value?.resetsDueMs));
/** The shown time in whole seconds, so that an otherwise still picture is redrawn only once for each. */
export const shownSecond = computed(() => Math.floor(shownMs.value / 1000));
/** How many clicks the scene knows of. The picture anticipates the others. */
const clicksRead = computed(() => record.present.value?.clicks ?? Infinity);
const clicks = computed(() => untilShown(allClicks.value.slice(0, clicksRead.value)));
const inForce = computed<readonly ClickedFault[]>(() =>
	stepsInForce(clicks.value.map(({step}) => step)),
);
/** The steps that the scene does not know of yet. While the past is shown, the later clicks are not among them. */
const unread = computed(() => [
	...untilShown(allClicks.value.slice(clicksRead.value)).map(({step}) => step),
	...sent.value,
]);
/** What is broken or about to be, oldest first. Some faults end by themselves. */
export const activeFaultSteps = computed<readonly ClickedFault[]>(() =>
	stepsInForce([
		...inForce.value.filter(({id}) => recordedScene.value?.faults.has(id) ?? false),
		...unread.value,
	]),
);
export const scene = computed<Scene | null>(() =>
	recordedScene.value === null || stage.value === null
		? null
		: anticipate(stage.value.network, recordedScene.value, {
				sent: unread.value,
				inForce: inForce.value,
			}),
);

/** The guests: on their designed nodes in build mode, and where they currently run in break mode. */
export const guests = computed<readonly SceneGuest[]>(
	() =>
		(mode.value === 'break' ? recordedScene.value?.guests : null) ??
		(opened.value?.network.workload.services ?? []).map(({name, server}) => ({name, at: server})),
);

/** Returns the items up to the shown time. While the present is shown, it returns the same array and not a copy. */
function untilShown<Item extends {readonly atMs: number}>(all: readonly Item[]): readonly Item[] {
	const untilMs = pastMs.value;
	return untilMs === null ? all : all.filter(({atMs}) => atMs <= untilMs);
}
