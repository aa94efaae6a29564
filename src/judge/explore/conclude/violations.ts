/** Chooses which of the random schedules that violated a property are shrunk and reported. */
import {range} from 'es-toolkit/math';
import {uniqBy} from 'es-toolkit/array';

import type {Network} from '../../../model/network/network.types.ts';
import type {WorkerPool} from '../run/jobs.types.ts';
import type {ShrunkSchedule} from '../random/shrink.ts';
import {drawSchedule} from '../random/draw.ts';
import {menuFor} from '../random/menu.ts';
import {PROPERTIES, type Property} from '../random/properties.ts';
import type {SearchOptions} from '../run/search-plan.ts';
import {type TaskResults, scheduleAnswer} from '../run/tasks.ts';

export type FoundViolation = ShrunkSchedule & {
	readonly property: Property;
	/** The random schedule's number. */
	readonly number: number;
	readonly eventsBefore: number;
};

/** This many of the shortest schedules are shrunk for each property. Further ones would shrink to the same few causes. */
const SHRUNK_PER_PROPERTY = 4;

export type ViolationsRequest = {
	readonly network: Network;
	readonly options: Pick<SearchOptions, 'schedules' | 'seed'>;
	readonly answers: TaskResults;
	readonly pool: WorkerPool;
};

/** The result depends only on the answers, so a search that was split into shards finds the same violations. */
export async function shrinkViolations(
	request: ViolationsRequest,
): Promise<readonly FoundViolation[]> {
	const {network, options, pool} = request;
	const chosen = PROPERTIES.flatMap(property => shortest(request, property));
	const menu = chosen.length === 0 ? [] : menuFor(network);
	const found = await Promise.all(
		chosen.map(async ({property, number, eventsBefore}) => {
			const schedule = drawSchedule({menu, network, seed: options.seed, number});
			const shrunk = await pool.ask({kind: 'shrink', schedule, property});
			return {...shrunk, property, number, eventsBefore};
		}),
	);
	return withoutDuplicates(found);
}

/** Counts the schedules that violated each property. */
export function violatingCounts({
	options,
	answers,
}: Pick<ViolationsRequest, 'options' | 'answers'>) {
	return Object.fromEntries(
		PROPERTIES.map(property => [property, violating({options, answers}, property).length]),
	);
}

type Candidate = Pick<FoundViolation, 'property' | 'number' | 'eventsBefore'>;

function violating(
	{options, answers}: Pick<ViolationsRequest, 'options' | 'answers'>,
	property: Property,
): readonly Candidate[] {
	return range(options.schedules).flatMap(number => {
		const answer = scheduleAnswer(answers, number);
		const isViolated = answer?.violations.some(violation => violation.property === property);
		return isViolated === true ? [{property, number, eventsBefore: answer?.eventCount ?? 0}] : [];
	});
}

function shortest(request: ViolationsRequest, property: Property): readonly Candidate[] {
	return violating(request, property)
		.toSorted((a, b) => a.eventsBefore - b.eventsBefore || a.number - b.number)
		.slice(0, SHRUNK_PER_PROPERTY);
}

/** Keeps only the first of the schedules that shrank to the same faults and differ only in their times. */
function withoutDuplicates(found: readonly FoundViolation[]): readonly FoundViolation[] {
	const keyOf = ({property, schedule}: FoundViolation): string =>
		JSON.stringify([
			property,
			schedule.events.map(({fault, target, params}) => [fault, target, params]),
		]);
	const sorted = found.toSorted(
		(a, b) =>
			PROPERTIES.indexOf(a.property) - PROPERTIES.indexOf(b.property) ||
			a.schedule.events.length - b.schedule.events.length ||
			a.number - b.number,
	);
	return uniqBy(sorted, keyOf);
}
