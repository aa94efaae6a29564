/** HA is disarmed for work on corosync's links, addresses and MTU, and where quorum is lost (pve-docs, ha-manager). A watchdog waits only 60 s. */
import {intersection} from 'es-toolkit/array';
import type {PlanStep} from '../../procedures/step.types.ts';
import {pausedPacemaker} from '../../procedures/ha.ts';
import {nested} from '../../procedures/shell.ts';
import {haManagerOf, hasWatchdogs} from '../../../model/network/queries/moved-guests.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {disarming} from '../expected.ts';
import type {PlanStart} from '../state/start.ts';

export type ChangePhase = {
	readonly steps: readonly PlanStep[];
	/** Whether the phase may interrupt quorum, so that an armed HA manager could fence a node. */
	readonly isDelicate: boolean;
	/** The nodes that run throughout the phase. */
	readonly nodes: readonly DeviceId[];
};

/**
 * Disarms HA around delicate phases, once for each sequence of consecutive ones. HA stays armed in other phases, because only then does
 * it move guests.
 */
export function withHaDisarmedWhereDelicate(
	start: PlanStart,
	stage: Network,
	phases: readonly ChangePhase[],
): readonly PlanStep[] {
	const old = start.design;
	const runs: ChangePhase[] = [];
	for (const phase of phases.filter(({steps}) => steps.length > 0)) {
		const last = runs.at(-1);
		if (last?.isDelicate === phase.isDelicate) {
			const nodes = intersection(last.nodes, phase.nodes);
			runs.splice(-1, 1, {...last, nodes, steps: [...last.steps, ...phase.steps]});
		} else {
			runs.push(phase);
		}
	}
	// The simulated design leaves out guests that go to a new node, so it may have no HA guest and nothing to disarm.
	const asSimulated = (step: PlanStep): PlanStep =>
		hasWatchdogs(stage) ? step : {...step, scenario: []};
	return runs.flatMap(({steps, isDelicate, nodes}, index) => {
		if (isDelicate && haManagerOf(old) === 'pacemaker') {
			return nested([pausedPacemaker(old, nodes)], steps);
		}
		if (!isDelicate || !hasWatchdogs(old)) {
			return steps;
		}
		const {open, close} = disarming(start, `disarm-${index + 1}`, nodes);
		return [asSimulated(open), ...steps, asSimulated(close)];
	});
}
