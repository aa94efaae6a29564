/** A migration is timed at the full rate of its cables, and none of its data is sent. So it confirms nothing on a path that is impaired. */
import {migrationRatesBps} from '../../../model/workload/traffic/migration-rates.ts';
import {NOTHING_REMOVED} from '../../../model/network/queries/removal.ts';
import {migrationDataPairs, migrationPairs} from '../../../model/workload/traffic/networks.ts';
import type {Claim} from '../../interface/expectation.types.ts';
import type {Case, ClaimAnswer} from '../expectations/answer.types.ts';
import {subjectOf} from '../expectations/claims.ts';
import {gapWords, mtuGap} from '../expectations/mtu-answer.ts';
import {effectsDuring, type MigrationInRun, listRunMigrations} from '../migrations.ts';
import {sshPaths} from '../tcp-paths.ts';
import {cripplingBy, isSlight, NEEDED_BYTES} from './crippled.ts';

export function unlessMigrationIsUnproven(
	answer: ClaimAnswer,
	claim: Claim,
	context: Case,
): ClaimAnswer {
	const namesGuestsNode =
		(claim.kind === 'service' || claim.kind === 'users') && typeof claim.at !== 'string';
	if (answer.status !== 'pass' || (!namesGuestsNode && subjectOf(claim) !== 'downtime')) {
		return answer;
	}
	const {network, run, mark, expectation} = context;
	const relevant = listRunMigrations(network, run).filter(
		({guest, fromMs}) => fromMs <= mark.atMs && (!namesGuestsNode || guest.name === claim.name),
	);
	const hasDeadline = namesGuestsNode && expectation.withinMs !== null;
	const timed = relevant.filter(({toMs}) => hasDeadline && toMs >= mark.sinceMs);
	const [found] = [
		...relevant.flatMap(migration => whyMayStall(context, migration) ?? []),
		...timed.flatMap(migration => whyMayBeSlower(context, migration) ?? []),
	];
	if (found !== undefined) {
		return {status: 'unknown', found};
	}
	const [caveat] = timed.flatMap(migration => whatTimeAssumes(context, migration) ?? []);
	return caveat === undefined ? answer : {caveat, ...answer};
}

function pathOf({network, run}: Case, migration: MigrationInRun, pairsOf: typeof migrationPairs) {
	const effects = effectsDuring(network, run, migration);
	const pairs = pairsOf(network, migration).filter(pair => pair !== null);
	const {cablesBetween} = sshPaths(network, INTACT);
	return {effects, pairs, cables: pairs.flatMap(cablesBetween)};
}

const INTACT = {effects: [], devices: []};

function whyMayStall(context: Case, migration: MigrationInRun): string | null {
	const {effects, pairs, cables} = pathOf(context, migration, migrationPairs);
	const addresses = new Set(pairs.flat().map(({address}) => address));
	const gap = mtuGap(context.network, effects, address => addresses.has(address));
	const obstacle =
		(gap && gapWords(gap)) ??
		cripplingBy(context.network, effects, NEEDED_BYTES.disk).along(cables) ??
		(migration.isUnproven ? 'a fault drops packets while links stay up' : null);
	return obstacle === null
		? null
		: `${obstacle}, which can stall a migration, but no engine sends its data`;
}

function whyMayBeSlower(context: Case, migration: MigrationInRun): string | null {
	const {effects, cables} = pathOf(context, migration, migrationDataPairs);
	const impaired = effects
		.filter(effect => effect.kind === 'impair')
		.find(effect => cables.includes(effect.cable) && !isSlight({effects: [effect]}));
	return impaired === undefined
		? null
		: `the cable ${impaired.cable} is impaired, but the migration was timed at its full rate`;
}

function whatTimeAssumes({network}: Case, migration: MigrationInRun): string | null {
	const {kind, memoryBytes} = migration.guest;
	if (kind !== 'vm') {
		return null;
	}
	const [rateBps] = migrationRatesBps(network, [migration], NOTHING_REMOVED);
	const missing = memoryBytes === 0 ? 'the guest’s `memory`' : 'the `rate` of its cables';
	return memoryBytes === 0 || rateBps === Infinity
		? `the migration itself took no time, as the design lacks ${missing}`
		: 'a busy guest or network makes a migration slower';
}
