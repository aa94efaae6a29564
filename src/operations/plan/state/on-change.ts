/**
 * Checks a planned change against the running cluster's state. The change's steps account only for parts that are
 * completely down.
 */
import {guestNamed} from '../../../model/network/queries/moved-guests.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {PlanStep} from '../../procedures/step.types.ts';
import {
	checkOfMigrations,
	type PlannedMigration,
	refusalAt,
	withMigrationCondition,
	migrationTarget,
} from '../migrations.ts';
import type {Plan} from '../plan.types.ts';
import {assessStop} from '../stop/assess.ts';
import {lockAmong, brokenLinks} from '../stop/objections.ts';
import {lostSection, verdictOn} from '../stop/plan-stop.ts';
import type {Live} from './live.types.ts';
import type {PlanStart} from './start.ts';
import {guestsOf} from '../../procedures/servers.ts';
import {answerNo} from '../draft.ts';

/** @param next the new design */
export function withStateRead(plan: Plan, start: PlanStart, next: Network): Plan {
	const migrations = plan.steps.length === 0 ? [] : migrationsTo(next, start);
	return withMigrationCondition(answeredByState(plan, start, migrations), start, migrations);
}

function answeredByState(
	plan: Plan,
	start: PlanStart,
	migrations: readonly PlannedMigration[],
): Plan {
	const {live} = start;
	if (live === null) {
		return plan;
	}
	// A stop of no parts finds the objections and doubts that apply to any work.
	const general = verdictOn(assessStop(start, []));
	const [broken] = brokenLinks(live);
	const doubt =
		broken === undefined ? null : `corosync’s link ${broken.linkNumber} is down between some nodes`;
	const reason = plan.answer === 'yes' ? (general.reason ?? doubt) : null;
	const refusal = migrations.map(migration => whyRefused(migration, live)).find(Boolean) ?? null;
	return {
		...plan,
		...(reason !== null && {answer: general.answer === 'no' ? 'no' : 'cannot-tell', reason}),
		...(refusal !== null && answerNo(refusal)),
		sections: [lostSection(start), ...plan.sections.filter(({id}) => id !== 'lost')],
	};
}

/** The running guests of the nodes that the change removes. */
function migrationsTo(next: Network, {network, off}: PlanStart): readonly PlannedMigration[] {
	return guestsOf(network)
		.filter(({name, server}) => !off.has(name) && !memberIds(next).includes(server))
		.flatMap((guest): readonly PlannedMigration[] => {
			const target = guestNamed(next, guest.name)?.server;
			return target === undefined ? [] : [{guest, targets: [target]}];
		});
}

/** The step that asks Proxmox VE before a node is emptied. */
export function checksBeforeEmptying(
	node: DeviceId,
	start: PlanStart,
	next: Network,
): readonly PlanStep[] {
	const leaving = migrationsTo(next, start).filter(({guest}) => guest.server === node);
	return [checkOfMigrations(start, leaving, 'removal') ?? []].flat();
}

function whyRefused({guest, targets: [target]}: PlannedMigration, live: Live): string | null {
	const {name, replication} = guest;
	const tie = live.unmovable.get(name);
	if (tie !== undefined) {
		return `${name} would have to leave ${guest.server}, but ${tie}`;
	}
	// Where the design has the guest replicated elsewhere, a step creates the missing job.
	const getsJob = replication?.devices.includes(target) === false;
	const why =
		live.obstacles.get(name)?.find(({node}) => node === target)?.why ??
		(getsJob ? migrationTarget(live, name, target)?.refusal : refusalAt(live, name, target)) ??
		null;
	return why === null
		? (lockAmong([guest], live)?.reason ?? null)
		: `${name} would go to ${target}, but ${why}`;
}
