/** Examines the Docker daemon and its host, and tries a lab there. It leaves nothing behind. */
import {RingproofError} from '../../core/errors.ts';
import {
	connectDocker,
	dockerInfo,
	isRootless,
	requireDocker,
	type DockerClient,
	type DockerInfo,
} from '../../engines/docker/client.ts';
import {composeVersion} from '../../engines/docker/compose/program.ts';
import {FUSE, TUN} from '../../engines/docker/containers.ts';
import {builtImages} from '../../engines/docker/image.ts';
import {
	listUnsupportedDriver,
	listUnsupportedOnHypervisor,
	listUnsupportedSignals,
} from '../../engines/docker/unsupported-by-machine.ts';
import {surveyMachine, type Survey} from '../../engines/docker/survey.ts';
import type {Lack} from '../../engines/interface/engine.types.ts';
import {tryLab} from './trial.ts';
import {isOlder, readManifest} from '../version.ts';

export type MachineFinding = {
	readonly what: string;
	/** With a `limit`, labs run less well. With a `lack`, no live lab runs until it is fixed. */
	readonly state: 'fine' | 'limit' | 'lack';
	readonly found: string;
	readonly remedy: string | null;
};

const GIB = 2 ** 30;

/** A corosync node with knet and encryption adds about 100 MB (measured: 16 nodes, 1.6 GB). */
const NODE_BYTES = 100 * 2 ** 20;

/** The highest acceptable load per core. Timings suffer when other work takes the CPU time that the lab's daemons need. */
const LOAD_PER_CORE_MAX = 0.7;

/** Examines the machine step by step. Each step needs the one before it, so the findings end with the first failure. */
export async function examine(): Promise<readonly MachineFinding[]> {
	const findings = [await node(), rights()];
	let step = 'Docker';
	try {
		const client = connectDocker();
		await requireDocker(client);
		const info = await dockerInfo(client);
		const images = await builtImages(client);
		findings.push(...dockerDaemon(info), nodeImage(images), await compose());
		step = 'containers';
		if (images[0] !== undefined) {
			findings.push(...(await machine(client, info, await surveyMachine(client, images[0]))));
		}
		step = 'trial lab';
		if (findings.every(({state}) => state !== 'lack')) {
			findings.push(...(await trial(client)));
		}
	} catch (error) {
		if (!(error instanceof RingproofError)) {
			throw error;
		}
		for (const {message, remedy = null} of error.problems) {
			findings.push(lacking(step, message, remedy));
		}
	}
	return findings;
}

const fine = (what: string, found: string): MachineFinding => ({
	what,
	state: 'fine',
	found,
	remedy: null,
});

const limited = (what: string, found: string, remedy: string | null): MachineFinding => ({
	what,
	state: 'limit',
	found,
	remedy,
});

const lacking = (what: string, found: string, remedy: string | null): MachineFinding => ({
	what,
	state: 'lack',
	found,
	remedy,
});

async function node(): Promise<MachineFinding> {
	const range = (await readManifest()).engines.node;
	const found = `${process.versions.node} (${range} is needed)`;
	return isOlder(process.versions.node, range.replace(/^\D+/, ''))
		? lacking('Node.js', found, `Install Node.js ${range}.`)
		: fine('Node.js', found);
}

/** Looks for Docker Compose. Without it, labs are only limited, since just the tests with a compose file need it. */
async function compose(): Promise<MachineFinding> {
	try {
		return fine('Compose', `version ${await composeVersion()}`);
	} catch (error) {
		if (!(error instanceof RingproofError)) {
			throw error;
		}
		const found = 'not installed, so tests with a compose file cannot run';
		return limited('Compose', found, error.problems[0]?.remedy ?? null);
	}
}

function rights(): MachineFinding {
	const uid = process.getuid?.();
	return fine(
		'rights',
		uid === 0 ? 'root' : 'an ordinary user, which is enough where Docker answers',
	);
}

function dockerDaemon(info: DockerInfo): readonly MachineFinding[] {
	return [
		fine('Docker', `version ${info.ServerVersion} answers${isRootless(info) ? ', rootless' : ''}`),
		fine('system', `${info.OperatingSystem}, kernel ${info.KernelVersion}`),
	];
}

const nodeImage = (images: readonly string[]): MachineFinding =>
	images.length > 0
		? fine('node image', images.join(', '))
		: lacking(
				'node image',
				'none is built yet, so no lab can be tried',
				'Run `ringproof setup`, or prove a design. Both build it.',
			);

async function machine(
	client: DockerClient,
	info: DockerInfo,
	survey: Survey,
): Promise<readonly MachineFinding[]> {
	const [tap = fine('TAP devices', TUN)] = listUnsupportedDriver(survey, TUN).map(
		asFinding('TAP devices', 'lack'),
	);
	return [
		...(await listUnsupportedOnHypervisor(client, survey)).map(asFinding('hypervisor', 'lack')),
		...listUnsupportedSignals(survey).map(asFinding('signals', 'lack')),
		tap,
		// Only labs with Gluster, iSCSI or NFS need FUSE.
		...listUnsupportedDriver(survey, FUSE).map(asFinding('storage', 'limit')),
		processors(info, survey),
		memory(info, survey),
	];
}

const asFinding =
	(what: string, state: MachineFinding['state']) =>
	({why, remedy}: Lack): MachineFinding => ({what, state, found: why, remedy});

function processors({NCPU: cores}: DockerInfo, {load, processorModel}: Survey): MachineFinding {
	const found = `${cores} × ${processorModel}, load ${load.toFixed(2)}`;
	const remedy =
		'Labs still run, but more slowly. Figures that the load skews are marked, and fail no design.';
	return load / cores > LOAD_PER_CORE_MAX
		? limited('processors', found, remedy)
		: fine('processors', found);
}

function memory({MemTotal: totalBytes}: DockerInfo, {availableBytes}: Survey): MachineFinding {
	const nodes = Math.floor(availableBytes / NODE_BYTES);
	const found = `${gib(availableBytes)} of ${gib(totalBytes)} GiB available, enough for about ${nodes} nodes`;
	return nodes < 3
		? lacking('memory', found, 'Free some memory: three nodes take about 300 MB.')
		: fine('memory', found);
}

const gib = (bytes: number): string => (bytes / GIB).toFixed(1);

async function trial(client: DockerClient): Promise<readonly MachineFinding[]> {
	const {realTimeRefusal} = await tryLab(client);
	return [
		fine('trial lab', 'two containers formed a corosync cluster over one cable'),
		realTimeRefusal === null
			? fine('real time', 'granted')
			: limited(
					'real time',
					`${realTimeRefusal}; labs run without it`,
					'Run the latency tests on an idle machine, or on a Docker daemon that runs as root.',
				),
	];
}
