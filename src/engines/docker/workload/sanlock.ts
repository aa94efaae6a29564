/**
 * Runs sanlock on every host that takes leases, and records who renews and what runs under a lease. It runs without a
 * watchdog, because a container has none.
 */
import {
	type LeasedDisk,
	type LeasePlace,
	splitBrainRepairMs,
} from '../../../model/network/queries/leases.ts';
import {executeOrThrow} from '../processes/exec.ts';
import {putFiles} from '../files.ts';
import {labNodeOf, type Lab, type LabNode} from '../lab.ts';
import {runDaemon} from '../processes/node-daemons.ts';
import {awaitServing} from '../processes/start-up.ts';
import {healFromFirstBrick, mountOf} from './gluster.ts';
import {backingOf, diskPathOf} from './shared-disks.ts';
import {createObserver, type Observer} from './observer.ts';
import {observerProgram} from './observers.ts';

const OBSERVER = '/etc/ringproof/sanlock-host.py';
const LOCKSPACE = 'ringproof';

/** The path of the leases within a Gluster volume. */
const LEASE_FILE = '/leases';

/** The size of a lockspace for up to 2000 hosts, and of each lease, with sectors of 512 bytes (sanlock(8), Disk Format). */
const AREA_BYTES = 1024 * 1024;

/**
 * sanlock's command line. SANLOCK_PRIVILEGED=0 (README.dev) keeps it from raising its resource limits, which a
 * container forbids. `-w 0` turns off wdmd, and `-e` gives the host a fixed name, as the runbook does.
 */
const COMMAND = [
	'env',
	'SANLOCK_PRIVILEGED=0',
	'sanlock',
	'daemon',
	'-D',
	'-w',
	'0',
	'-U',
	'root',
	'-G',
	'root',
	'-e',
] as const;

const offsetOf = (index: number): number => (index + 1) * AREA_BYTES;

/** Where a host finds the leases. */
const leasePath = ({disk, volume}: LeasePlace): string =>
	disk === null ? `${mountOf(volume)}${LEASE_FILE}` : diskPathOf(disk);

/** Writes empty leases once, before any host joins: to the file behind a disk, or through the first host's Gluster mount. */
export async function writeLeases(lab: Lab, leased: LeasedDisk): Promise<void> {
	const {disk, hosts, guests, ioTimeoutMs} = leased;
	const writer = disk?.target ?? hosts[0];
	if (writer === undefined) {
		return;
	}
	const {container} = labNodeOf(lab, writer.device);
	const file = disk === null ? leasePath(leased) : backingOf(disk);
	if (disk === null) {
		await executeOrThrow(container, ['truncate', `--size=${offsetOf(guests.length)}`, file]);
	}
	// The I/O timeout is stored on the disk, and the first host that joins uses it.
	const init = ['sanlock', 'direct', 'init', '-o', String(ioTimeoutMs / 1000)] as const;
	await executeOrThrow(container, [...init, '-s', `${LOCKSPACE}:0:${file}:0`]);
	for (const [index, {name}] of guests.entries()) {
		await executeOrThrow(container, [
			...init,
			'-r',
			`${LOCKSPACE}:${name}:${file}:${offsetOf(index)}`,
		]);
	}
}

export async function startSanlock(lab: Lab, leased: LeasedDisk): Promise<void> {
	const program = await observerProgram('sanlock-host');
	await Promise.all(
		leased.hosts.map(async ({device, hostId}) => {
			const node = labNodeOf(lab, device);
			await putFiles(node.container, [{path: OBSERVER, content: program, mode: 0o644}]);
			const observer = watchHost(lab, leased, {node, hostId});
			const start = async (): Promise<void> => {
				await executeOrThrow(node.container, ['mkdir', '-p', '/run/sanlock']);
				await runDaemon(lab, node, {
					daemon: 'sanlock',
					command: [...COMMAND, device],
					onLine: () => undefined,
					isOrdinary: true,
				});
				await observer.start();
			};
			node.wanted.set('sanlock', start);
			await start();
			const question = ['test', '-S', '/run/sanlock/sanlock.sock'] as const;
			await awaitServing(lab, node, {name: 'sanlock', question});
		}),
	);
}

type HostReport = {
	readonly renews: boolean;
	readonly alive: readonly number[];
	readonly held: readonly string[];
};

type Part = {readonly node: LabNode; readonly hostId: number};

function watchHost(lab: Lab, leased: LeasedDisk, {node, hostId}: Part): Observer {
	const {device} = node;
	const recordReport = reportRecorder(lab, leased, node);
	const config = {
		hostId,
		path: leasePath(leased),
		healCommand: leased.volume === null ? null : healFromFirstBrick(leased.volume, LEASE_FILE),
		healAfterS: splitBrainRepairMs(leased) / 1000,
		ioTimeoutS: leased.ioTimeoutMs / 1000,
		services: leased.guests
			.map(({name, home, hosts}, index) => ({name, home, hosts, offset: offsetOf(index)}))
			.filter(({hosts}) => hosts.includes(device.id))
			.map(({name, home, offset}) => ({name, offset, isHome: home === device.id})),
	};
	return createObserver(lab, node, {
		name: 'watch-sanlock',
		command: ['python3', OBSERVER, JSON.stringify(config)],
		onLine: line => {
			if (line.startsWith('{')) {
				recordReport(JSON.parse(line) as HostReport);
			}
		},
		onEnd: () => {
			recordReport({renews: false, alive: [], held: []});
		},
	});
}

function reportRecorder(
	{journal}: Lab,
	{hosts, guests}: LeasedDisk,
	{device: {id: node}}: LabNode,
): (report: HostReport) => void {
	let held: readonly string[] = [];
	let lastReported = '';
	return report => {
		const state = report.renews ? 'available' : 'blocked';
		const members = hosts.flatMap(({device, hostId}) =>
			report.alive.includes(hostId) ? [device] : [],
		);
		const text = `${state} ${members.join(' ')}`;
		if (text !== lastReported) {
			lastReported = text;
			journal.record({kind: 'storage', node, store: 'sanlock', state, members});
		}
		for (const {name} of guests) {
			const isHeld = report.held.includes(name);
			if (isHeld !== held.includes(name)) {
				journal.record({kind: 'holder', node, of: `lease:${name}`, held: isHeld});
			}
		}
		held = report.held;
	};
}
