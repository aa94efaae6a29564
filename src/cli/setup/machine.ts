/** Examines the Docker daemon and its host, and tries a lab there. It leaves nothing behind. */
import {RingproofError} from '../../core/errors.ts';
import {ownText} from '../../core/files/own.ts';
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
import {builtImages, nodeImageTag} from '../../engines/docker/image.ts';
import {
	listUnsupportedDriver,
	listUnsupportedOnHypervisor,
	listUnsupportedSignals,
} from '../../engines/docker/unsupported-by-machine.ts';
import {surveyMachine, type Survey} from '../../engines/docker/survey.ts';
import type {Lack} from '../../engines/interface/engine.types.ts';
import {tryLab} from './trial.ts';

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
		findings.push(...dockerDaemon(info), await nodeImage(images), await compose());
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
			findings.push({what: step, state: 'lack', found: message, remedy});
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

async function node(): Promise<MachineFinding> {
	const manifest = JSON.parse(await ownText('package.json')) as {
		readonly engines: {readonly node: string};
	};
	const range = manifest.engines.node;
	const [wantedMajor = 0, wantedMinor = 0] = numbers(range);
	const [major = 0, minor = 0] = numbers(process.versions.node);
	const enough = major > wantedMajor || (major === wantedMajor && minor >= wantedMinor);
	return {
		what: 'Node.js',
		state: enough ? 'fine' : 'lack',
		found: `${process.versions.node} (${range} is needed)`,
		remedy: enough ? null : `Install Node.js ${range}.`,
	};
}

const numbers = (version: string): number[] => (version.match(/\d+/g) ?? []).map(Number);

/** Looks for Docker Compose. Without it, labs are only limited, since just the tests with a compose file need it. */
async function compose(): Promise<MachineFinding> {
	try {
		return fine('Compose', `version ${await composeVersion()}`);
	} catch (error) {
		if (!(error instanceof RingproofError)) {
			throw error;
		}
		const found = 'not installed, so tests with a compose file cannot run';
		return {what: 'Compose', state: 'limit', found, remedy: error.problems[0]?.remedy ?? null};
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

async function nodeImage(images: readonly string[]): Promise<MachineFinding> {
	const what = 'node image';
	return images.length > 0
		? fine(what, images.join(', '))
		: {
				what,
				state: 'lack',
				found: `${await nodeImageTag()} is not built`,
				remedy: 'Run `ringproof setup`.',
			};
}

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
	const busy = load / cores > LOAD_PER_CORE_MAX;
	return {
		what: 'processors',
		state: busy ? 'limit' : 'fine',
		found: `${cores} × ${processorModel}, load ${load.toFixed(2)}`,
		remedy: busy
			? 'Labs still run, but more slowly. Figures that the load skews are marked, and fail no design.'
			: null,
	};
}

function memory({MemTotal: totalBytes}: DockerInfo, {availableBytes}: Survey): MachineFinding {
	const nodes = Math.floor(availableBytes / NODE_BYTES);
	const short = nodes < 3;
	return {
		what: 'memory',
		state: short ? 'lack' : 'fine',
		found: `${gib(availableBytes)} of ${gib(totalBytes)} GiB available, enough for about ${nodes} nodes`,
		remedy: short ? 'Free some memory: three nodes take about 300 MB.' : null,
	};
}

const gib = (bytes: number): string => (bytes / GIB).toFixed(1);

async function trial(client: DockerClient): Promise<readonly MachineFinding[]> {
	const {realTimeRefusal} = await tryLab(client);
	return [
		fine('trial lab', 'two containers formed a corosync cluster over one cable'),
		realTimeRefusal === null
			? fine('real time', 'granted')
			: {
					what: 'real time',
					state: 'limit',
					found: `${realTimeRefusal}; labs run without it`,
					remedy:
						'Run the latency tests on an idle machine, or on a Docker daemon that runs as root.',
				},
	];
}
