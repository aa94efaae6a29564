/** Finds reasons in a running cluster's state why guests may not be able to move as forecast. */
import {compact} from 'es-toolkit/array';
import {sum} from 'es-toolkit/math';
import {groupBy, groupsOf} from '../../../core/group-by.ts';
import type {Live} from '../state/live.types.ts';
import {type PlannedMigration, refusalAt, migrationTarget} from '../migrations.ts';
import type {StopAssessment} from './assess.ts';
import {movedGuests} from '../../../model/network/queries/moved-guests.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {formatBytes} from '../../../core/quantity-text.ts';
import {formatNameList} from '../../../engines/readings/words.ts';

/** Returns the doubts as clauses that follow "Cannot tell: ". */
export function doubtsAboutGuests(assessment: StopAssessment, live: Live): readonly string[] {
	const {design} = assessment.start;
	const hasHaGuests = (live.ha?.occupied.size ?? 0) > 0;
	return compact([
		hasHaGuests &&
			movedGuests(design).length === 0 &&
			'the cluster has HA guests, whose watchdogs reset nodes, and the design has none; import the cluster again',
		...doubtsAboutTargets(assessment, live),
		...doubtsAboutSpace(assessment, live),
		...possibleObstacles(assessment, live).slice(0, 3),
	]);
}

function doubtsAboutTargets({moves}: StopAssessment, live: Live): readonly string[] {
	return [...groupBy([...moves], ([, node]) => node)].flatMap(([node, coming]) => {
		const storages = live.withoutStorage.get(node) ?? [];
		const neededBytes = sum(coming.map(([{memoryBytes}]) => memoryBytes));
		const freeBytes = live.freeMemoryBytes.get(node) ?? Infinity;
		return compact([
			storages.length > 0 &&
				`guests may move to ${node}, where ${formatNameList(storages)} is not active`,
			...(neededBytes <= freeBytes
				? []
				: [
						`the guests that move to ${node} have ${formatBytes(neededBytes)} of memory, and only ${formatBytes(freeBytes)} are free there now`,
					]),
		]);
	});
}

/** Reports targets with too little space for the copied disks. That is only a doubt, because a thin volume may need less than its size. */
function doubtsAboutSpace({moves}: StopAssessment, live: Live): readonly string[] {
	const copies = [...moves].flatMap(([{name}, node]) =>
		(migrationTarget(live, name, node)?.copies ?? []).map(copy => ({...copy, node})),
	);
	return groupsOf(copies, ({node, storage}) => `${node} ${storage}`).flatMap(same => {
		const [{node, storage}] = same;
		const neededBytes = sum(same.map(({sizeBytes}) => sizeBytes));
		const freeBytes = live.freeDiskBytes.get(node)?.get(storage) ?? Infinity;
		return neededBytes <= freeBytes
			? []
			: `disks of ${formatBytes(neededBytes)} are copied to ${storage} on ${node}, and only ${formatBytes(freeBytes)} are free there`;
	});
}

const isInService = ({start, surviving}: StopAssessment, node: DeviceId): boolean =>
	surviving.powered.has(node) && !start.maintenance.has(node);

/** Lists each move with its possible targets. The HA manager may pick any node in service that the guest's rules allow. */
export function listPlannedMigrations(assessment: StopAssessment): readonly PlannedMigration[] {
	return [...assessment.moves].map(([guest, target]) => {
		const others = guest.highlyAvailable ? guest.group : [];
		return {
			guest,
			targets: [target, ...others.filter(node => node !== target && isInService(assessment, node))],
		};
	});
}

/** Describes the obstacles on all possible targets. The HA manager does not know them, so it may pick any node that the guest's real rules allow. */
function possibleObstacles(assessment: StopAssessment, live: Live): readonly string[] {
	return listPlannedMigrations(assessment).flatMap(({guest: {name, highlyAvailable}, targets}) => {
		const refusals = targets.flatMap(node => {
			const why = refusalAt(live, name, node);
			return why === null ? [] : {node, why};
		});
		const found =
			live.obstacles
				.get(name)
				?.find(({node}) =>
					highlyAvailable ? isInService(assessment, node) : node === targets[0],
				) ?? refusals[0];
		return found === undefined ? [] : `${name} may be sent to ${found.node}, but ${found.why}`;
	});
}
