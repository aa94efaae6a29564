/** Networks and limits of migration, replication and backup. */
import {uniq} from 'es-toolkit/array';
import type {DocumentPath} from '../../../core/places.ts';
import {parseDurationMs, parseLimitBps, parseRatio} from '../../../core/units.ts';
import type {Cluster} from '../cluster.types.ts';
import {
	MIGRATIONS_AT_ONCE,
	type Backup,
	type Traffic,
	type TransferSettings,
} from '../traffic.types.ts';
import {memberIds} from '../queries/lookup.ts';
import {type Compilation, entryAt, reportKey, reportMistake} from './compilation.ts';
import type {DraftDevices} from './draft.types.ts';
import {resolveEnds, findEnd, resolveServers} from './ends.ts';

/** pve-common, JSONSchema.pm, `bwlimit`: limits are in KiB/s, and 0 means none. */
const LIMIT_BPS_MIN = 8192;
const BACKUP_EVERY_MS_MIN = 60_000;

export function compileTraffic(
	compilation: Compilation,
	devices: DraftDevices,
	cluster: Cluster | null,
): Traffic {
	const {traffic = {}, switches = {}, services = {}} = compilation.spec;
	const nodes =
		cluster === null
			? uniq(Object.values(services).map(({server}) => server))
			: memberIds({cluster});
	const servers = nodes.map(name => devices.get(name)).filter(device => device?.kind === 'server');
	const settingsOf = (kind: 'migration' | 'replication'): TransferSettings => {
		const {over, limit} = traffic[kind] ?? {};
		const path = ['traffic', kind];

		return {
			ends:
				over === undefined
					? null
					: resolveEnds(compilation, servers, {over, path: [...path, 'over']}),
			limitBps: limitOf(compilation, limit, path),
		};
	};
	const {stoppedHaGuests = 0} = traffic.migration ?? {};
	return {
		migration: settingsOf('migration'),
		migrationsAtOnce: traffic.migration?.workers ?? MIGRATIONS_AT_ONCE,
		...(stoppedHaGuests > 0 && {stoppedHaGuests}),
		replication: settingsOf('replication'),
		backup: backupOf(compilation, devices),
		guestLimitBps: limitOf(compilation, traffic.guests?.limit, ['traffic', 'guests']),
		changedPerDayRatio: changedPerDay(compilation),
		prioritySwitches: [...devices.values()]
			.filter(({id}) => entryAt(switches, id)?.corosyncPriority === true)
			.filter(({id}) => canPrioritise(compilation, id))
			.map(({id}) => id),
	};
}

function backupOf(compilation: Compilation, devices: DraftDevices): Backup | null {
	const spec = compilation.spec.traffic?.backup;
	if (spec === undefined) {
		return null;
	}
	const path = ['traffic', 'backup'];
	const servers = resolveServers(compilation, devices, {names: spec.to, path: [...path, 'to']});
	const ends =
		spec.over === undefined
			? servers.flatMap(server => server.ports.flatMap(({name}) => findEnd(server, name) ?? []))
			: resolveEnds(compilation, servers, {over: spec.over, path: [...path, 'over']});
	const everyMs = parseDurationMs(spec.every ?? '1d') ?? 0;
	if (everyMs < BACKUP_EVERY_MS_MIN) {
		reportMistake(compilation, [...path, 'every'], {
			code: 'out-of-range',
			message: `A backup job runs at most once a minute, not every ${spec.every ?? ''}.`,
			remedy: 'Write `1min` or more.',
		});
	}
	return {
		ends,
		everyMs,
		limitBps: limitOf(compilation, spec.limit, path),
		isIncremental: spec.incremental ?? false,
		readsContainersWhole: spec.changeDetection !== 'metadata',
	};
}

function limitOf(
	compilation: Compilation,
	text: string | undefined,
	path: DocumentPath,
): number | null {
	const limitBps = text === undefined ? null : (parseLimitBps(text) ?? 0);
	if (limitBps !== null && limitBps < LIMIT_BPS_MIN) {
		reportMistake(compilation, [...path, 'limit'], {
			code: 'out-of-range',
			message: `A limit of ${text ?? ''} is too low to transfer anything.`,
			remedy: 'Write `10kbit` or more, or remove the key for no limit.',
		});
	}
	return limitBps;
}

function changedPerDay(compilation: Compilation): number | null {
	const text = compilation.spec.traffic?.changedPerDay;
	const ratio = text === undefined ? null : parseRatio(text);
	if (ratio === undefined) {
		reportMistake(compilation, ['traffic', 'changedPerDay'], {
			code: 'out-of-range',
			message: `${text ?? ''} is more than the whole disk.`,
			remedy: 'Write a share from 0% to 100%.',
		});
	}
	return ratio ?? null;
}

function canPrioritise(compilation: Compilation, name: string): boolean {
	const isUnmanaged = entryAt(compilation.spec.switches, name)?.kind === 'unmanaged';
	if (isUnmanaged) {
		reportKey(compilation, ['switches', name, 'corosyncPriority'], {
			code: 'unmanaged-switch',
			message: `\`${name}\` is unmanaged, so no priority queue can be set up on it.`,
			remedy: 'Remove `corosyncPriority`, or use a managed switch.',
		});
	}
	return !isUnmanaged;
}
