/** The visitor's actions on the running cluster: selecting, breaking and repairing its parts. */
import type {Network} from '../../model/network/network.types.ts';
import {signal} from '@preact/signals';
import {compact} from 'es-toolkit/array';
import type {ClickedFault} from '../play/clicks.ts';
import type {HarmfulStep, ClickablePart, FailureMode} from '../play/failure-modes.ts';
import {sendSteps, setMode, startAfresh} from './simulation.ts';
import {activeFaultSteps, tab} from './store.ts';
import {newId} from './work/saved.ts';

/** A selected part. If it was renamed, `firstId` is the id that it had when it was selected. */
export type Selection = ClickablePart & {readonly firstId?: string};

/** What was clicked last; the panel beside the picture is about it. */
export const chosen = signal<Selection | null>(null);

export function isSelected({kind, id}: ClickablePart): boolean {
	return chosen.value?.kind === kind && chosen.value.id === id;
}

/** The selected part, unless an edit has removed it. */
export function selectedIn({cables, overlays, devices}: Network): Selection | null {
	const part = chosen.value;
	const parts = part?.kind === 'cable' ? cables : part?.kind === 'tunnel' ? overlays : devices;
	return parts.some(({id}) => id === part?.id) ? part : null;
}

export function select(part: ClickablePart): void {
	chosen.value = part;
	tab.value = 'mode';
}

export function isInForce({harms}: FailureMode): boolean {
	return harms.every(wanted => stepOf(wanted) !== undefined);
}

export function toggleFailureMode(failureMode: FailureMode): void {
	const steps = failureMode.harms.map(stepOf);
	if (isInForce(failureMode)) {
		changeFaults({ended: compact(steps)});
	} else {
		changeFaults({begun: failureMode.harms.filter((_, index) => steps[index] === undefined)});
	}
}

/** Plays a failure on a fresh, healthy cluster, so that only its own effects show. */
export function playAlone(harms: readonly HarmfulStep[]): void {
	startAfresh();
	setMode('break');
	changeFaults({begun: harms});
	scrollTo({top: 0});
	// The row that had the focus is gone, so the four lines take it once they are drawn.
	requestAnimationFrame(() => document.querySelector<HTMLElement>('.situation')?.focus());
}

function stepOf(wanted: HarmfulStep): ClickedFault | undefined {
	return activeFaultSteps.value.find(
		({id: _, ...step}) => JSON.stringify(step) === JSON.stringify(wanted),
	);
}

type Change = {readonly ended?: readonly ClickedFault[]; readonly begun?: readonly HarmfulStep[]};

/** Ends some faults and begins others at one moment. Their ids are random, since a link brings faults of its own. */
export function changeFaults({ended = [], begun = []}: Change): void {
	sendSteps([
		...ended.map(({id}) => ({heal: id})),
		...begun.map(step => ({...step, id: `b${newId()}`})),
	]);
}
