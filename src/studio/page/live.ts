/** Where `ringproof studio` serves the page: the switch that runs the design on real daemons. */
import {signal} from '@preact/signals';
import type {Click} from '../play/clicks.ts';
import type {WorkerReply} from '../play/messages.types.ts';
import {stage} from './store.ts';

export const hasLab = document.documentElement.dataset['studio'] !== undefined;
/** `building`: containers start, and the cluster forms in them. */
export const lab = signal<'off' | 'building' | 'running'>('off');

let stream: EventSource | null = null;

/** Receives the lab's messages, which have the same form as those of the simulation's worker. */
type Hear = (reply: WorkerReply) => void;

export function requestLiveLab(hear: Hear): void {
	lab.value = 'building';
	stream = new EventSource('live');
	stream.addEventListener('open', () => {
		if (lab.value === 'building') {
			void post({design: stage.value?.design});
		}
	});
	stream.addEventListener('message', ({data}: MessageEvent<string>) => {
		const reply = JSON.parse(data) as WorkerReply;
		if (reply.kind === 'renewed') {
			lab.value = 'running';
		} else if (reply.kind === 'failed' && lab.value === 'building') {
			endLab();
		}
		hear(reply);
	});
}

export function endLab(): void {
	stream?.close();
	stream = null;
	lab.value = 'off';
	void post({});
}

export function actInLab(step: Click['step']): void {
	void post({step});
}

/** A body with `design` starts the lab, one with `step` breaks or repairs a part, and an empty one ends the lab. */
async function post(body: object): Promise<void> {
	await fetch('live', {method: 'POST', body: JSON.stringify(body)});
}
