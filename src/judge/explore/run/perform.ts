/** Answers one job of a search. The same setting and job give the same answer in any thread and on any machine. */
import {effectsOfSteps} from '../../../engines/scenario/step-effects.ts';
import {simulateGuests} from '../cases/simulate-guests.ts';
import {type CaseRequest, runWithoutHa, simulateCase} from '../cases/simulate.ts';
import {type Menu, menuFor} from '../random/menu.ts';
import {drawSchedule} from '../random/draw.ts';
import {shrinkSchedule} from '../random/shrink.ts';
import {trySchedule} from '../random/try-schedule.ts';
import {proveNetwork} from './prove-network.ts';
import {simulatorForPool} from './simulator-jobs.ts';
import type {PoolSetting, Job, JobAnswer} from './jobs.types.ts';
import type {Failure} from '../../../outcome/catalogue/failure.types.ts';
import {failuresOf} from '../../../outcome/catalogue/failures.ts';

export type Performer = <J extends Job>(job: J) => Promise<JobAnswer<J>>;

export function createPerformer(setting: PoolSetting): Performer {
	const {network, seed} = setting;
	const elements = failuresOf(network);
	const runScenario = simulatorForPool(network);
	let menu: Menu | undefined;
	const perform = async (job: Job): Promise<JobAnswer<Job>> => {
		switch (job.kind) {
			case 'failures':
				return simulateCase(network, requestOf(setting, elements, job.elements));
			case 'services':
				return simulateGuests(network, requestOf(setting, elements, job.elements));
			case 'schedule': {
				menu ??= menuFor(network);
				return trySchedule(network, drawSchedule({menu, network, seed, number: job.number}), seed);
			}
			case 'shrink':
				return shrinkSchedule(network, {...job, seed});
			case 'scenario':
				return runScenario(job);
			case 'plan':
				return runWithoutHa(network, job.plan, job.seed);
			case 'prove':
				return proveNetwork(network, seed);
		}
	};
	return perform as Performer;
}

function requestOf(
	{network, seed}: PoolSetting,
	elements: readonly Failure[],
	numbers: readonly number[],
): CaseRequest {
	const failures = numbers.map(number => {
		const element = elements[number];
		if (element?.areStepsExact !== true) {
			throw new Error(`The simulator cannot make ${element?.id ?? `element ${number}`} fail.`);
		}
		return effectsOfSteps(network, element.steps);
	});
	const only = numbers.length === 1 ? elements[numbers[0] ?? 0] : undefined;
	// A running ring may outlast its multicast for minutes; only the forecast looks past that.
	return {failures, seed, element: only?.kind === 'multicast' ? undefined : only?.id};
}
