/** Compiles the replicas of a guest's local disk. */
import type {DocumentPath} from '../../../core/places.ts';
import {parseDurationMs} from '../../../core/units.ts';
import type {ServiceSpec} from '../../design/design.types.ts';
import type {Replication} from '../workload.types.ts';
import {type Compilation, isAlreadyReported, reportKey, reportMistake} from './compilation.ts';
import type {DraftDevices} from './draft.types.ts';
import {resolveServers} from './ends.ts';

/** A job runs every 15 minutes by default, and at most once a minute (pve-docs, pvesr). */
const EVERY = '15min';
const EVERY_MS_MIN = 60_000;

export function replicationOf(
	compilation: Compilation,
	devices: DraftDevices,
	{spec, path}: {readonly spec: ServiceSpec; readonly path: DocumentPath},
): Replication | null {
	const {replication, server, storage = 'local'} = spec;
	if (replication === undefined) {
		return null;
	}
	const replicationPath = [...path, 'replication'];
	if (storage !== 'local' && !isAlreadyReported(compilation, [...path, 'storage'])) {
		reportKey(compilation, replicationPath, {
			code: 'replicated-shared-disk',
			message:
				storage === 'none'
					? 'The guest has no disk to replicate.'
					: `The disk lies on \`${storage}\`, which other servers reach without a replica.`,
			remedy: 'Leave `replication` out, or write `storage: local`.',
		});
	}
	// A range of guests shares one list, so it may name a guest's own server beside others.
	if (replication.to.every(name => name === server)) {
		reportMistake(compilation, [...replicationPath, 'to', 0], {
			code: 'replica-at-home',
			message: `\`${server}\` holds the disk itself.`,
			remedy: 'Name other servers.',
		});
	}
	const everyMs = parseDurationMs(replication.every ?? EVERY) ?? 0;
	if (everyMs < EVERY_MS_MIN) {
		reportMistake(compilation, [...replicationPath, 'every'], {
			code: 'replication-too-often',
			message: `pvesr runs a job at most once a minute, not every ${replication.every ?? EVERY}.`,
			remedy: 'Write `1min` or more.',
		});
	}
	const targets = resolveServers(compilation, devices, {
		names: replication.to,
		path: [...replicationPath, 'to'],
	});
	return {devices: targets.map(({id}) => id).filter(id => id !== server), everyMs};
}
