/** The visitor's actions on the running cluster: selecting, breaking and repairing its parts. */
import {signal} from '@preact/signals';
import {compact} from 'es-toolkit/array';
import type {ClickedFault} from '../play/clicks.ts';
import {
	type HarmfulStep,
	defaultFaultOf,
	type ClickablePart,
	type FailureMode,
	hitsSamePart,
} from '../play/failure-modes.ts';
import {sendStep, setMode, startAfresh} from './simulation.ts';
import {allClicks, activeFaultSteps, mode, scene, stage, tab} from './store.ts';

/** A selected part. If it was renamed, `firstId` is the id that it had when it was selected. */
export type Selection = ClickablePart & {readonly firstId?: string};

/** What was clicked last; the panel beside the picture is about it. */
export const chosen = signal<Selection | null>(null);

/** Whether a part is selected. This applies only in build mode, since a click in break mode selects nothing. */
export function isSelected({kind, id}: ClickablePart): boolean {
	return mode.value === 'build' && chosen.value?.kind === kind && chosen.value.id === id;
}

export function press(part: ClickablePart): void {
	chosen.value = part;
	tab.value = 'mode';
	if (mode.value === 'break') {
		toggle(part);
	}
}

/** Breaks a part, or repairs it if it has any fault. */
function toggle(part: ClickablePart): void {
	const network = stage.value?.network;
	if (network === undefined) {
		return;
	}
	const plain = defaultFaultOf(network, part);
	const index = network.cables.findIndex(({id}) => part.kind === 'cable' && id === part.id);
	// A partition names nodes, but is drawn as the cables that it cuts.
	const isCut = scene.value?.moment.cables[index] === 'down';
	const own = activeFaultSteps.value.filter(step => hitsSamePart(step, plain));
	const partFaults =
		own.length === 0 && isCut
			? activeFaultSteps.value.filter(({fault}) => fault === 'partition')
			: own;
	if (partFaults.length === 0) {
		injectFault(plain);
	} else {
		partFaults.forEach(healFault);
	}
}

export function isInForce({harms}: FailureMode): boolean {
	return harms.every(wanted => stepOf(wanted) !== undefined);
}

export function toggleFailureMode(failureMode: FailureMode): void {
	const steps = failureMode.harms.map(stepOf);
	if (isInForce(failureMode)) {
		compact(steps).forEach(healFault);
	} else {
		failureMode.harms.filter((_, index) => steps[index] === undefined).forEach(injectFault);
	}
}

/** Plays a failure on a fresh, healthy cluster, so that only its own effects show. */
export function playAlone(harms: readonly HarmfulStep[]): void {
	startAfresh();
	setMode('break');
	harms.forEach(injectFault);
	scrollTo({top: 0});
	// The row that had the focus is gone, so the headline takes it once it is drawn.
	requestAnimationFrame(() => document.querySelector<HTMLElement>('.situation')?.focus());
}

function stepOf(wanted: HarmfulStep): ClickedFault | undefined {
	return activeFaultSteps.value.find(
		({id: _, ...step}) => JSON.stringify(step) === JSON.stringify(wanted),
	);
}

let lastFaultNumber = 0;

export function injectFault(wanted: HarmfulStep): void {
	lastFaultNumber = Math.max(lastFaultNumber, allClicks.value.length) + 1;
	sendStep({...wanted, id: `b${lastFaultNumber}`});
}

export function healFault({id}: ClickedFault): void {
	sendStep({heal: id});
}
