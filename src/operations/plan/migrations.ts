/** A plan cannot promise that a migration works. Each one is a condition of the answer "yes", and a step asks Proxmox VE before the guest moves. */
import {uniq, compact} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import type {DeviceId} from '../../core/ids.ts';
import {naturalOrder} from '../../core/name-ranges.ts';
import {guestsText, formatNameList} from '../../engines/readings/words.ts';
import {haManagerOf} from '../../model/network/queries/moved-guests.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import {HA_SHUTDOWN_OPTION} from '../procedures/stop-or-migrate-guests.ts';
import {migrationCheck} from '../procedures/migration-check.ts';
import {isProxmoxNode, proxmoxVersion} from '../procedures/servers.ts';
import type {PlanStep} from '../procedures/step.types.ts';
import type {Plan} from './plan.types.ts';
import {withCondition} from './state/condition.ts';
import type {Live, MigrationTarget} from './state/live.types.ts';
import type {PlanStart} from './state/start.ts';
import {planSection, withSection} from './draft.ts';
import {guestNamesIn} from './evacuation.ts';

export type PlannedMigration = {
	readonly guest: Guest;
	/** The node that the plan expects, and then the others that the HA manager may pick. */
	readonly targets: readonly [DeviceId, ...DeviceId[]];
};

/** The advice for a guest that cannot migrate. It depends on whether its node is only stopped, or is removed. */
const IF_IT_STAYS = {
	stop:
		'Remove what is in the way, or let that guest stay: leave it out of the migrations, ' +
		`shut it down with \`qm shutdown VMID ${HA_SHUTDOWN_OPTION}\` or \`pct shutdown VMID\`, and start it when its node is back.`,
	removal:
		'Remove what is in the way, or shut that guest down and migrate it offline. ' +
		'If Proxmox VE refuses that too, restore it from a backup on another node. Keep its node until it runs there.',
};

export function withMigrationCondition(
	plan: Plan,
	start: PlanStart,
	moves: readonly PlannedMigration[],
): Plan {
	const {design, live} = start;
	// Pacemaker stops and starts its resources, and migrates none.
	const migrations = moves.filter(
		({guest}) => !guest.highlyAvailable || haManagerOf(design) !== 'pacemaker',
	);
	if (migrations.length === 0) {
		return plan;
	}
	const obstacles = obstacleLines(migrations, live);
	const unread = guestNamesIn(migrations).filter(name => live?.migratability.has(name) !== true);
	const lines = compact([
		proxmoxVersion(design) === 0
			? 'No migration is promised. Try each before the work, and shut down a guest that stays.'
			: 'No migration is promised. A step asks Proxmox VE first, and says what to do with a guest that stays.',
		...obstacles,
		unread.length > 0 &&
			`The configuration of ${guestsText(design, unread)} was not read, and a design does not show what ties a guest to its node.`,
	]);
	const doubted = guestNamesIn(
		migrations.filter(migration => doubtsAbout(migration, live).length > 0),
	);
	const conditional = withCondition(plan, {
		onlyIf: `${guestsText(design, guestNamesIn(migrations))} can migrate`,
		...(doubted.length > 0 && {
			reason: `the reports show an obstacle for ${guestsText(design, doubted)}`,
		}),
	});
	const section = planSection('migrations', 'Migrations', lines);
	return plan.answer === 'yes'
		? {...conditional, sections: [section, ...plan.sections]}
		: withSection(plan, section);
}

function doubtsAbout({guest, targets}: PlannedMigration, live: Live | null): readonly string[] {
	const known = live?.migratability.get(guest.name);
	return known === undefined
		? []
		: uniq([...known.doubts, ...targets.flatMap(node => known.targetAt(node).doubts)]);
}

/** One sentence for all guests that have the same obstacle. */
function obstacleLines(
	migrations: readonly PlannedMigration[],
	live: Live | null,
): readonly string[] {
	const pairs = migrations.flatMap(migration =>
		doubtsAbout(migration, live).map(why => ({...migration, why})),
	);
	return [...groupBy(pairs, ({why}) => why)].map(
		([why, same]) => `${formatNameList(guestNamesIn(same))} may not migrate: ${why}.`,
	);
}

/** The step that asks Proxmox VE, or `null` if no guest leaves one of its nodes. */
export function checkOfMigrations(
	{network, live}: PlanStart,
	migrations: readonly PlannedMigration[],
	work: keyof typeof IF_IT_STAYS,
): PlanStep | null {
	const onProxmox = migrations.filter(({guest}) => isProxmoxNode(network, guest.server));
	return onProxmox.length === 0
		? null
		: migrationCheck(network, {
				guests: onProxmox.map(({guest}) => guest),
				targets: uniq(onProxmox.flatMap(({targets}) => targets)).sort(naturalOrder),
				obstacles: obstacleLines(onProxmox, live),
				ifFails: IF_IT_STAYS[work],
			});
}

/** Why this guest cannot go to that node, as the cluster is now. */
export function refusalAt(live: Live, name: string, node: DeviceId): string | null {
	const target = migrationTarget(live, name, node);
	const noReplica = target?.needsReplica === true ? 'that is no target of its replication' : null;
	return target?.refusal ?? noReplica;
}

/** What the reports show about a guest's migration to one node, if its configuration was read. */
export const migrationTarget = (
	live: Live | null,
	name: string,
	node: DeviceId,
): MigrationTarget | undefined => live?.migratability.get(name)?.targetAt(node);
