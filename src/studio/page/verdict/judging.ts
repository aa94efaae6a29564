/** Controls the worker that runs `prove` and `advise`. A change to the design cancels its work. */
import {computed, effect, signal} from '@preact/signals';
import type {Advice} from '../../../app/advise/advice.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {ResultForPage} from '../../play/assessment.ts';
import type {ProverReply, ProverRequest} from '../../play/messages.types.ts';
import {complain, latestForecast, isForecastOld, isReplay, stage, tab} from '../store.ts';
import {download} from '../work/download.ts';
import {currentWork, draft} from '../work/history.ts';
import {inTurn} from '../work/turns.ts';
import {startWorker} from '../start-worker.ts';

type Work = {
	readonly what: ProverRequest['kind'];
	readonly now: string;
	/** Whether the page began it by itself. Its result then leaves the open tab as it is. */
	readonly isUnasked: boolean;
};

/** A small design is tested as it opens, which takes a few seconds. */
const isSmall = ({cluster, devices, workload}: Network): boolean =>
	(cluster?.members ?? devices).length <= 8 && workload.services.length <= 100;

/** What the worker is doing, or `null` if it is idle. */
export const work = signal<Work | null>(null);
/** The result of all simulated tests for the present design, or `null` if they have not been run on it. */
export const proved = signal<ResultForPage | null>(null);
export const assessment = computed(() => proved.value ?? latestForecast.value);
export const advised = signal<{
	readonly advice: Advice;
	readonly changedTexts: readonly string[];
} | null>(null);

let worker: Worker | null = null;

let judgedDesign: string | undefined;
effect(() => {
	const design = stage.value?.design;
	if (design !== judgedDesign) {
		judgedDesign = design;
		cancel();
		proved.value = null;
		advised.value = null;
	}
});

// While text is typed or has a mistake, `stage` holds an earlier design, whose report must not be delivered.
effect(() => {
	if (draft.value !== null && work.value?.isUnasked === false) {
		cancel();
	}
});

let autoTestedId: string | undefined;
effect(() => {
	// The forecast comes first, and tells that the design on the stage is the one that was opened.
	const [id, network] = [currentWork.peek()?.id, stage.peek()?.network];
	if (isForecastOld.value || id === autoTestedId || network === undefined) {
		return;
	}
	autoTestedId = id;
	if (isSmall(network) && !isReplay.peek() && work.peek() === null && proved.peek() === null) {
		begin('prove', true);
	}
});

export function cancel(): void {
	if (work.peek() !== null) {
		worker?.terminate();
		worker = null;
		work.value = null;
	}
}

export function requestJudging(what: Work['what']): void {
	void inTurn(() => begin(what));
}

function begin(what: Work['what'], isUnasked = false): void {
	const {design, network} = stage.peek() ?? {};
	if (design === undefined || network === undefined) {
		return;
	}
	cancel();
	work.value = {what, now: 'Starting', isUnasked};
	worker ??= startWorker<ProverReply>('prover', hear);
	worker.postMessage({kind: what, design, file: `${network.name}.yaml`} satisfies ProverRequest);
}

function hear(reply: ProverReply): void {
	const now = work.value;
	if (now === null) {
		return;
	}
	switch (reply.kind) {
		case 'progress':
			work.value = {...now, now: reply.text};
			break;
		case 'proved':
			showProof(reply, now);
			break;
		case 'advised':
			work.value = null;
			advised.value = reply;
			break;
		case 'reported':
			work.value = null;
			download(`${stage.value?.network.name ?? 'cluster'}-report.html`, reply.html);
			break;
		case 'failed':
			cancel();
			complain(reply.message);
			break;
	}
}

function showProof(proof: ResultForPage, now: Work): void {
	proved.value = proof;
	const isTyping = tab.value === 'yaml' || document.activeElement?.matches('.sheet input') === true;
	if (now.what === 'prove' && !now.isUnasked && !isTyping) {
		tab.value = 'findings';
	}
	work.value = now.what === 'report' ? {...now, now: 'Writing the report'} : null;
}
