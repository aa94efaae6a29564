/** Sends the visitor's actions to the simulation or the live lab, and writes their replies into the page's state. */
import {batch} from '@preact/signals';
import type {Click} from '../play/clicks.ts';
import type {WorkerReply} from '../play/messages.types.ts';
import {sendToWorker, listen} from './channel.ts';
import {actInLab, endLab, lab, requestLiveLab} from './live.ts';
import * as record from './record.ts';
import * as store from './store.ts';

/** The limit of the history, which a cluster that flaps for days would grow until the memory is full. It is enough for about a thousand memberships. */
const EVENTS_MAX = 100_000;

listen(reply => lab.value !== 'running' && hear(reply));

/** Switches the mode. Simulated time stands still in build mode. */
export function setMode(mode: 'break' | 'build'): void {
	store.mode.value = mode;
	store.tab.value = 'mode';
	keepPace();
}

/** Breaks and repairs parts at one moment. If an earlier one is shown, the simulation continues from there. */
export function sendSteps(steps: readonly Click['step'][]): void {
	returnToPast();
	store.message.value = null;
	store.sent.value = [...store.sent.value, ...steps];
	if (lab.value === 'running') {
		steps.forEach(actInLab);
	} else {
		sendToWorker({kind: 'act', steps});
	}
}

export function setSimulationPaused(isPaused: boolean): void {
	if (!isPaused) {
		returnToPast();
	}
	store.isPaused.value = isPaused;
	keepPace();
}

export function setFactor(factor: number): void {
	store.factor.value = factor;
	keepPace();
}

/** Shows an earlier moment. Simulated time stands still meanwhile. */
export function lookBack(atMs: number): void {
	store.pastMs.value = atMs >= store.nowMs.value ? null : atMs;
	record.lookBack(atMs);
	store.isPaused.value = true;
	keepPace();
}

/** Goes back to -1 ms, so that even a click at the time 0 is dropped. */
export function rewindToStart(): void {
	store.pastMs.value = null;
	sendToWorker({kind: 'back', atMs: -1});
	setSimulationPaused(false);
}

/** Restarts the same cluster with nothing broken, and drops the rest of an incident. */
export function startAfresh(): void {
	leaveLab();
	store.isReplay.value = false;
	store.pastMs.value = null;
	store.notice.value = null;
	sendToWorker({kind: 'afresh'});
	setSimulationPaused(false);
}

/** The simulation stands still until the visitor leaves the lab. */
export function enterLab(): void {
	store.pastMs.value = null;
	store.message.value = null;
	sendToWorker({kind: 'pace', factor: 0, isWatched: true});
	requestLiveLab(reply => {
		batch(() => hear(reply));
		// A lab that could not be built has ended by itself.
		if (lab.value === 'off') keepPace();
	});
}

export function leaveLab(): void {
	if (lab.value !== 'off') {
		endLab();
		rewindToStart();
	}
}

function returnToPast(): void {
	const atMs = store.pastMs.value;
	if (atMs !== null) {
		sendToWorker({kind: 'back', atMs});
	}
}

function keepPace(): void {
	const factor = store.isPaused.value ? 0 : store.factor.value;
	sendToWorker({kind: 'pace', factor, isWatched: store.mode.value === 'break'});
}

function hear(reply: WorkerReply): void {
	switch (reply.kind) {
		case 'opened':
			store.opened.value = reply;
			// A pause that only came from looking at the past ends here.
			store.isPaused.value &&= store.pastMs.value === null;
			begin([]);
			store.nowMs.value = 0;
			store.isBusy.value = true;
			store.isReplay.value = false;
			keepPace();
			break;
		case 'renewed':
			begin(reply.clicks);
			break;
		case 'passed':
			hearTime(reply);
			break;
		case 'clicked': {
			const {step} = reply.click;
			store.allClicks.value = [...store.allClicks.value, reply.click];
			store.sent.value = store.sent.value.filter(
				other => JSON.stringify(other) !== JSON.stringify(step),
			);
			break;
		}
		case 'failed':
			store.sent.value = [];
			store.complain(reply.message);
			break;
		case 'assumed':
		case 'edited':
		case 'explained':
		case 'forecast':
		case 'refused':
			// These replies are about the design, and work/editing.ts handles them.
			break;
	}
}

function begin(clicks: readonly Click[]): void {
	const network = store.stage.value?.network;
	if (network !== undefined) {
		record.begin(network, lab.value === 'off' && !store.isReplay.value ? 'simulated' : 'measured');
	}
	store.isBusy.value = false;
	store.pastMs.value = null;
	store.allClicks.value = clicks;
	store.sent.value = [];
}

function hearTime(news: WorkerReply & {readonly kind: 'passed'}): void {
	store.nowMs.value = news.nowMs;
	if (
		record.add(news, store.allClicks.value.length) > EVENTS_MAX &&
		!store.isPaused.value &&
		lab.value === 'off'
	) {
		store.complain('The cluster keeps flapping, so the simulation is paused.');
		setSimulationPaused(true);
	}
}
