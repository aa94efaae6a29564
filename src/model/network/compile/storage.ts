/** Gluster and leases, with the daemons' own defaults. */
import {uniq} from 'es-toolkit/array';
import type {StackSpec} from '../../design/design.types.ts';
import {writtenDisks} from '../../design/storage.ts';
import type {GlusterQuorum, GlusterVolume, Sanlock, StorageName} from '../workload.types.ts';
import {
	type Compilation,
	numberClaims,
	reportKey,
	entryAt,
	isKnown,
	reportMistake,
} from './compilation.ts';
import type {DraftDevices} from './draft.types.ts';
import {resolveEnds, findEnd, resolveServers} from './ends.ts';
import {storageName} from './storage-name.ts';

/** glusterfs, xlators/mgmt/glusterd/src/glusterd-volume-set.c: network.ping-timeout and network.frame-timeout, in s. */
const PING_TIMEOUT_S = 42;
const FRAME_TIMEOUT_S = 1800;
/** sanlock(8): io_timeout. */
const IO_TIMEOUT_S = 10;

type VolumeSpec = NonNullable<StackSpec['gluster']>['volumes'][string];

export function compileGluster(
	compilation: Compilation,
	devices: DraftDevices,
): readonly GlusterVolume[] {
	const spec = compilation.spec.stack.gluster;
	return Object.entries(spec?.volumes ?? {}).map(([name, volume]) => {
		const path = ['stack', 'gluster', 'volumes', name];
		const over = spec?.over ?? '';
		const endsUnder = (key: string, names: readonly string[]) =>
			resolveEnds(
				compilation,
				resolveServers(compilation, devices, {names, path: [...path, key]}),
				{over, path: ['stack', 'gluster', 'over']},
			);
		const {bricks, arbiter = false, options = {}} = volume;
		const wholes = Object.entries(spec?.volumes ?? {})
			.filter(([other, {distributedWith = []}]) => other === name || distributedWith.includes(name))
			.map(([other]) => `gluster:${other}`);
		const withData = arbiter ? bricks.slice(0, -1) : bricks;
		const withGuests = Object.values(compilation.spec.services ?? {})
			.filter(({storage = ''}) => wholes.includes(storage))
			.map(({server}) => server)
			.filter(server => {
				const device = devices.get(server);
				return device?.kind === 'server' && findEnd(device, over) !== null;
			});
		checkArbiter(compilation, volume, path);
		return {
			name,
			bricks: endsUnder('bricks', bricks),
			arbiter,
			distributedWith: otherSetsOf(compilation, name, path),
			clients: endsUnder('clients', volume.clients ?? uniq([...withData, ...withGuests])),
			pingTimeoutMs: 1000 * (options['network.ping-timeout'] ?? PING_TIMEOUT_S),
			frameTimeoutMs: 1000 * (options['network.frame-timeout'] ?? FRAME_TIMEOUT_S),
			quorum: quorumOf(compilation, volume, path),
			serverQuorum: options['cluster.server-quorum-type'] === 'server',
		};
	});
}

function otherSetsOf(
	compilation: Compilation,
	name: string,
	path: readonly string[],
): readonly string[] {
	const volumes = compilation.spec.stack.gluster?.volumes ?? {};
	const candidates = Object.keys(volumes).filter(
		other => other !== name && entryAt(volumes, other)?.distributedWith === undefined,
	);
	return (entryAt(volumes, name)?.distributedWith ?? []).filter((other, index) =>
		isKnown(compilation, {
			name: other,
			path: [...path, 'distributedWith', index],
			what: 'another volume without `distributedWith`',
			candidates,
		}),
	);
}

/** glusterd refuses an arbiter with any other number of bricks (glusterd-volume-ops.c). */
function checkArbiter(
	compilation: Compilation,
	{bricks, arbiter = false}: VolumeSpec,
	path: readonly string[],
): void {
	if (arbiter && bricks.length !== 3) {
		reportMistake(compilation, [...path, 'bricks'], {
			code: 'arbiter-bricks',
			message: `An arbiter needs exactly three bricks; the volume has ${bricks.length}.`,
			remedy: 'List two bricks with data and then the arbiter.',
		});
	}
}

/** Returns a volume's quorum rule. The default is `auto` if there are more than two copies (xlators/cluster/afr/src/afr.c). */
function quorumOf(
	compilation: Compilation,
	{bricks, options = {}}: VolumeSpec,
	path: readonly string[],
): GlusterQuorum {
	const type = options['cluster.quorum-type'] ?? (bricks.length > 2 ? 'auto' : 'none');
	if (type !== 'fixed') {
		return {type};
	}
	const count = options['cluster.quorum-count'];
	if (count === undefined || count > bricks.length) {
		reportMistake(compilation, [...path, 'options'], {
			code: 'quorum-count',
			message: 'A `fixed` quorum needs a `cluster.quorum-count` of at most the number of bricks.',
			remedy: `Write one from 1 to ${bricks.length}.`,
		});
	}
	return {type, count: count ?? 1};
}

export function compileSanlock(compilation: Compilation, devices: DraftDevices): Sanlock | null {
	const spec = compilation.spec.stack.sanlock;
	if (spec === undefined) {
		return null;
	}
	const path = ['stack', 'sanlock'];
	const claimHostId = numberClaims(compilation, {
		code: 'duplicate-host-id',
		what: 'host_id',
		remedy: 'Two hosts with one host_id share every lease: give each its own.',
	});
	Object.entries(spec.hosts).forEach(([name, id]) =>
		claimHostId(name, id, [...path, 'hosts', name]),
	);
	checkHostsSeeDisk(compilation, spec);
	return {
		hosts: resolveServers(compilation, devices, {names: spec.hosts, path: [...path, 'hosts']}).map(
			({id}) => ({device: id, hostId: spec.hosts[id] ?? 0}),
		),
		storage: sharedStorage(compilation, spec.storage),
		ioTimeoutMs: 1000 * (spec.io_timeout ?? IO_TIMEOUT_S),
		watchdog: spec.watchdog ?? true,
		...(spec.fixedHostNames === true && {hasFixedHostNames: true}),
	};
}

/** sanlock opens its lockspace by a path, which only an initiator of the disk has. */
function checkHostsSeeDisk(
	compilation: Compilation,
	{hosts, storage}: NonNullable<StackSpec['sanlock']>,
): void {
	const disk = writtenDisks(compilation.spec).find(
		({kind, name}) => storage === `${kind}:${name}`,
	)?.disk;
	for (const name of disk === undefined ? [] : Object.keys(hosts)) {
		if (disk?.initiators.includes(name) === false) {
			reportKey(compilation, ['stack', 'sanlock', 'hosts', name], {
				code: 'host-without-disk',
				message: `\`${name}\` takes leases on \`${storage}\` without being one of its initiators.`,
				remedy: 'Name it under `initiators`, or take it out here.',
			});
		}
	}
}

function sharedStorage(compilation: Compilation, written: string): StorageName {
	const path = ['stack', 'sanlock', 'storage'];
	const storage = storageName(compilation, written, path);
	if (written === 'local' || written === 'ceph') {
		reportMistake(compilation, path, {
			code: 'leases-not-shared',
			message: `sanlock’s lockspace is a file or disk that all hosts see; \`${storage}\` is none.`,
			remedy: 'Name a volume `gluster:NAME` or a disk `iscsi:NAME`.',
		});
	}
	return storage;
}
